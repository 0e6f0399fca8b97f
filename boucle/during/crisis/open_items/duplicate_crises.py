"""Find the crises that could be merged, and ask about those that have the same name."""

from django.db.models import Exists, OuterRef, QuerySet
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.foundation.core.open_items import ItemSource, OpenItem
from boucle.foundation.situations.models import Situation


def select_mergeable(situation: Situation) -> QuerySet[Situation]:
    others = Situation.objects.filter(closed_at=None).exclude(pk=situation.pk)
    return others.filter(territory=situation.territory_id, nature=situation.nature)


def list_item_sources() -> list[ItemSource]:
    running = Situation.objects.filter(closed_at=None)
    same = running.filter(territory=OuterRef("territory"), nature=OuterRef("nature"), name__iexact=OuterRef("name"))
    return [
        ItemSource(
            kind="duplicate_crisis",
            label=_("Crises started twice"),
            rows=running.filter(Exists(same.exclude(pk=OuterRef("pk")))).select_related("territory"),
            build=_build_item,
            territory_field="territory",
            situation_field="room__situation",
        )
    ]


def _build_item(situation: Situation) -> OpenItem:
    return OpenItem(
        key=f"duplicate_crisis:{situation.pk}",
        title=situation.name,
        status=_("Another crisis has this name: merge them?"),
        url=reverse("moderation:situation_merge", args=[situation.territory.slug, situation.slug]),
        territory_id=situation.territory_id,
        situation_id=situation.pk,
        since=situation.activated_at,
        due_at=situation.activated_at,
    )
