"""The resources that a room may use, with their commitments in every overlapping crisis."""

from collections.abc import Sequence
from dataclasses import dataclass
from functools import cached_property
from typing import Any
from uuid import NAMESPACE_URL, UUID, uuid5

from django.db.models import BigIntegerField, F, Func, OuterRef, Prefetch, Q, QuerySet, Subquery
from django.db.models.functions import Coalesce
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.before.plans.entries import presets
from boucle.before.town.models import Means, Reserve
from boucle.during.crisis.models import Commitment, Resource, Room
from boucle.during.crisis.queries import is_exercise
from boucle.foundation.core.open_items import ItemSource, OpenItem
from boucle.foundation.files.cells import statuses
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.tasks.enums import OPEN_STATUSES
from boucle.foundation.territories.queries import match_containing, match_within


@dataclass(frozen=True)
class Stock:
    """A resource and its current commitments.

    `entry` is the plan's equipment or team, if the resource comes from a plan. `resource` is None until a crisis first
    uses `entry`.
    """

    entry: Means | Reserve | None
    resource: Resource | None
    commitments: list[Commitment]

    @property
    def source(self) -> Means | Reserve | Resource:
        source = self.entry or self.resource
        assert source is not None
        return source

    @property
    def key(self) -> str:
        return f"{self.source._meta.model_name}-{self.source.pk}"

    @property
    def is_team(self) -> bool:
        return self.source.is_team if isinstance(self.source, Resource) else isinstance(self.source, Reserve)

    @property
    def quantity(self) -> int | None:
        return self.source.people if isinstance(self.source, Reserve) else self.source.quantity

    @property
    def available(self) -> int | None:
        if self.fault and not self.fault[0].isdigit():
            return 0
        if self.quantity is None:
            return None
        faulty = int(self.fault.split()[0]) if self.fault else 0
        return max(0, self.quantity - faulty - sum(each.quantity for each in self.commitments))

    @property
    def excess(self) -> int:
        """Units committed beyond what exists, as when the site and its standby laptop each sent them."""
        return 0 if self.quantity is None else max(0, sum(each.quantity for each in self.commitments) - self.quantity)

    @cached_property
    def fault(self) -> str:
        """The words of the name that say it is out of order (“en panne”, “1 HS”), unless it was repaired since."""
        found = "" if self.is_team else statuses.find_condition(self.source.name.replace(" · ", ", "))
        if not found or found.lower().startswith("fermé"):  # a closed trailer works
            return ""
        return "" if self.resource and Commitment.objects.filter(form_key=self.repair_key).exists() else found

    @property
    def repair_key(self) -> UUID:
        """The key of the released commitment that records the repair of the fault that the name states."""
        assert self.resource is not None
        return uuid5(NAMESPACE_URL, f"repair {self.resource.pk} {self.source.name}")


def select_current() -> QuerySet[Commitment]:
    return Commitment.objects.filter(released_at=None).select_related("resource", "task", "room__situation")


def build_stock(entry: Means | Reserve | None, rows: Sequence[Resource]) -> Stock:
    """A plan's entry has two rows if the site and its standby laptop each made one."""
    return Stock(entry, next(iter(rows), None), [each for row in rows for each in row.commitments.all()])


def _match_added_in_nearby_crisis(room: Room) -> Q:
    """Match the resources that staff added by hand in another open, real crisis whose territory overlaps."""
    path, territory_id = "room__situation__territory", room.situation.territory_id
    is_running = Q(room__situation__nature__in=PUBLIC_NATURES, room__situation__closed_at=None)
    return is_running & Q(match_containing(territory_id, path) | match_within([territory_id], path))


def list_stocks(room: Room) -> list[Stock]:
    territory = room.situation.territory
    means, teams = presets.select_usable_entries(Means, territory), presets.select_usable_entries(Reserve, territory)
    is_listed = Q(room=room) | Q(pk__in=room.commitments.filter(released_at=None).values("resource"))
    if not is_exercise(room):
        is_listed |= _match_added_in_nearby_crisis(room) | (Q(room=None) & (Q(means__in=means) | Q(reserve__in=teams)))
    rows = list(Resource.objects.filter(is_listed).prefetch_related(Prefetch("commitments", select_current())))
    planned: list[tuple[Means | Reserve, list[Resource]]] = [
        *((entry, [row for row in rows if row.means_id == entry.pk]) for entry in means),
        *((entry, [row for row in rows if row.reserve_id == entry.pk]) for entry in teams),
    ]
    used = {row for _entry, own in planned for row in own}
    return [build_stock(*each) for each in planned] + [build_stock(None, [row]) for row in rows if row not in used]


def select_idle_commitments(room_id: int) -> QuerySet[Commitment]:
    """Return the room's unreleased commitments whose task has ended."""
    committed = select_current().filter(room=room_id, is_out_of_service=False, task__isnull=False)
    return committed.exclude(task__status__in=OPEN_STATUSES)


def describe(commitment: Commitment, room: Room) -> str:
    """Format a commitment's quantity, task and place.

    For a commitment made by another crisis, that crisis's name replaces the task and place.
    """
    count = {"count": commitment.quantity}
    state = (_("Out of service: %(count)d") if commitment.is_out_of_service else _("Committed: %(count)d")) % count
    if commitment.room_id != room.pk:
        return f"{state} · {commitment.room.situation.name}"
    return " · ".join(filter(None, [state, commitment.task.title if commitment.task else "", commitment.place]))


def list_item_sources() -> list[ItemSource]:
    is_planned_twin = Q(resource__means=OuterRef("resource__means")) | Q(
        resource__reserve=OuterRef("resource__reserve")
    )
    is_same = Q(resource=OuterRef("resource")) | (is_planned_twin & Q(owner=OuterRef("owner")))
    current = select_current().alias(owner=Coalesce("resource__room", 0, output_field=BigIntegerField()))
    total = current.filter(is_same).order_by().values(total=Func("quantity", function="SUM"))
    rows = current.filter(is_out_of_service=False).annotate(excess=Subquery(total) - F("resource__quantity"))
    return [
        ItemSource(
            kind="commitment",
            label=_("Committed resources"),
            rows=rows.order_by(F("excess").desc(nulls_last=True), "id"),
            unattended=Q(excess__gt=0),
            build=_build_item,
            territory_field="room__situation__territory",
            situation_field="room__situation",
        )
    ]


def _build_item(commitment: Any) -> OpenItem:
    due_at = commitment.since if (commitment.excess or 0) > 0 else None
    question = _("More are committed than exist: where are they really?")
    return OpenItem(
        key=f"commitment:{commitment.pk}",
        title=commitment.resource.name,
        status=question if due_at else _("Committed: %(count)d") % {"count": commitment.quantity},
        due_at=due_at,
        unattended_since=due_at,
        url=reverse("crisis:resources", args=[commitment.room_id]),
        territory_id=commitment.room.situation.territory_id,
        situation_id=commitment.room_id,
        since=commitment.since,
    )
