"""The open items of resources that are committed."""

from typing import Any

from django.db.models import BigIntegerField, F, Func, OuterRef, Q, Subquery
from django.db.models.functions import Coalesce
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.during.crisis.models import Commitment, Resource
from boucle.foundation.core.open_items import Words
from boucle.foundation.open_items.enums import Tab
from boucle.foundation.open_items.registry import Facts, ItemKind, Watch, name_columns
from boucle.foundation.situations.models import Situation

SAME_THING = ("resource", "resource__means", "resource__reserve")


def list_kinds() -> list[ItemKind]:
    is_same_means = Q(resource__means=OuterRef("resource__means"))
    is_same_reserve = Q(resource__reserve=OuterRef("resource__reserve"))
    owner = Coalesce(OuterRef("resource__room"), 0, output_field=BigIntegerField())
    is_planned_twin = (is_same_means | is_same_reserve) & Q(owner=owner)
    current = Commitment.objects.alias(owner=Coalesce("resource__room", 0, output_field=BigIntegerField()))
    same = current.filter(Q(resource=OuterRef("resource")) | is_planned_twin, released_at=None)
    excess = Subquery(same.order_by().values(total=Func("quantity", function="SUM"))) - F("resource__quantity")
    kind = ItemKind(
        name="commitment",
        label=gettext_lazy("Committed resources"),
        records=Commitment.objects.select_related("resource").annotate(excess=excess),
        is_open=Q(released_at=None, is_out_of_service=False),
        columns=name_columns("room since", territory="room__situation__territory", excess=excess),
        build=_build,
        describe=_describe,
        watches=[
            Watch(Commitment),
            Watch(Resource, "resource"),
            *(Watch(Commitment, "resource", field="resource", siblings=each) for each in SAME_THING),
            Watch(Situation, "room", changing="territory"),
        ],
    )
    return [kind]


def _is_in_excess(commitment: Any) -> bool:
    return bool(commitment.excess and commitment.excess > 0)


def _build(commitment: Any) -> Facts:
    due_at = commitment.since if _is_in_excess(commitment) else None
    return Facts(
        territory_id=commitment.territory,
        situation_id=commitment.room,
        tab=Tab.ONGOING,
        since=commitment.since,
        due_at=due_at,
        attend_at=[due_at],
    )


def _describe(commitment: Any) -> Words:
    question = _("More are committed than exist: where are they really?")
    return Words(
        title=commitment.resource.name,
        status=question if _is_in_excess(commitment) else _("Committed: %(count)d") % {"count": commitment.quantity},
        url=reverse("crisis:resources", args=[commitment.room_id]),
    )
