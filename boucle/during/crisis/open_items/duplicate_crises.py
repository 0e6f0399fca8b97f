"""Find the crises that could be merged, and ask about those that have the same name."""

from django.db.models import Exists, OuterRef, Q, QuerySet
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.foundation.core.open_items import Words
from boucle.foundation.open_items.registry import Facts, ItemKind, Watch, name_columns
from boucle.foundation.situations.models import Situation


def select_mergeable(situation: Situation) -> QuerySet[Situation]:
    others = Situation.objects.filter(closed_at=None).exclude(pk=situation.pk)
    return others.filter(territory=situation.territory_id, nature=situation.nature)


def list_kinds() -> list[ItemKind]:
    running = Situation.objects.filter(closed_at=None)
    same = running.filter(territory=OuterRef("territory"), nature=OuterRef("nature"), name__iexact=OuterRef("name"))
    kind = ItemKind(
        name="duplicate_crisis",
        label=gettext_lazy("Crises started twice"),
        records=Situation.objects.select_related("territory"),
        is_open=Q(Exists(same.exclude(pk=OuterRef("pk"))), closed_at=None),
        columns=name_columns("territory activated_at"),
        build=lambda row: Facts(
            territory_id=row.territory, situation_id=row.pk, since=row.activated_at, due_at=row.activated_at
        ),
        describe=lambda situation: Words(
            title=situation.name,
            status=_("Another crisis has this name: merge them?"),
            url=reverse("moderation:situation_merge", args=[situation.territory.slug, situation.slug]),
        ),
        watches=[Watch(Situation), Watch(Situation, "territory", field="territory")],
    )
    return [kind]
