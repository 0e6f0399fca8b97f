"""The resources that a room may use, with their commitments in every overlapping crisis."""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass, field
from functools import cached_property
from uuid import NAMESPACE_URL, UUID, uuid5

from django.db.models import Exists, OuterRef, Prefetch, Q, QuerySet
from django.utils.translation import gettext as _

from boucle.before.plans.entries import presets
from boucle.before.town.models import Equipment, Reserve
from boucle.before.town.records import offers
from boucle.during.crisis.enums import RequestStepKind
from boucle.during.crisis.models import Commitment, Resource, ResourceRequest, Room
from boucle.during.crisis.queries import find_lending_group, is_exercise
from boucle.foundation.core import stored_labels
from boucle.foundation.files.cells import statuses
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.tasks.enums import OPEN_STATUSES
from boucle.foundation.territories.enums import GroupAccess
from boucle.foundation.territories.models import Territory
from boucle.foundation.territories.queries import match_containing, match_granting


@dataclass(frozen=True)
class Stock:
    """A resource and its current commitments.

    `entry` is the plan's equipment or team, if the resource comes from a plan. `resource` is None until a crisis first
    uses `entry`.
    """

    entry: Equipment | Reserve | None
    resource: Resource | None
    commitments: list[Commitment]
    loans: list[ResourceRequest] = field(default_factory=list)
    is_usable: bool = True  # False: the room still holds some units, but may not commit more

    @property
    def used(self) -> int:
        return sum(each.quantity for each in self.commitments) + sum(each.quantity for each in self.loans)

    @property
    def source(self) -> Equipment | Reserve | Resource:
        source = self.entry or self.resource
        assert source is not None
        return source

    @property
    def key(self) -> str:
        return f"{stored_labels.get_name(self.source)}-{self.source.pk}"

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
        return max(0, self.quantity - faulty - self.used)

    @property
    def excess(self) -> int:
        """Units committed beyond what exists, as when the site and its standby laptop each sent them."""
        return 0 if self.quantity is None else max(0, self.used - self.quantity)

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


def match_in_play() -> Q:
    """Match the real requests, and those of an exercise that is still running."""
    asking = ResourceRequest.objects.filter(uid=OuterRef("uid"), is_incoming=False, neighbour=None)
    is_running = Exists(asking.filter(room__situation__closed_at=None))
    return Q(is_exercise=False) | Q(partner=None) | Q(is_running)


def map_loans(means: Sequence[Equipment], *, is_played: bool) -> dict[int | None, list[ResourceRequest]]:
    """Return the loans that are still out, by id of equipment. Those of exercises count only in exercises."""
    lent = ResourceRequest.objects.filter(is_incoming=True, state=RequestStepKind.ACCEPTED, is_exercise=is_played)
    loans = defaultdict(list)
    for loan in lent.filter(match_in_play(), means__in=means).select_related("partner").prefetch_related("steps"):
        loans[loan.means_id].append(loan)
    return loans


def build_stock(entry: Equipment | Reserve | None, rows: Sequence[Resource], loans: Sequence[ResourceRequest]) -> Stock:
    """A plan's entry has two rows if the site and its standby laptop each made one."""
    return Stock(entry, next(iter(rows), None), [each for row in rows for each in row.commitments.all()], list(loans))


def list_owner_stocks(means: Sequence[Equipment], *, is_played: bool) -> list[Stock]:
    """Return each piece of equipment as its owner has it, in real crises or in running exercises."""
    is_counted = Q(room__isnull=False, room__situation__closed_at=None) if is_played else Q(room=None)
    counted = Resource.objects.filter(is_counted, means__in=means)
    rows = defaultdict(list)
    loans = map_loans(means, is_played=is_played)
    for row in counted.prefetch_related(Prefetch("commitments", select_current())):
        rows[row.means_id].append(row)
    return [build_stock(each, rows[each.pk], loans[each.pk]) for each in means]


def select_usable_means(territory: Territory) -> QuerySet[Equipment]:
    """Select what a room commits without asking. What its group offers is lent, even if a shared plan lists it."""
    usable = presets.select_usable_entries(Equipment, territory)
    group = find_lending_group(territory)
    if group is None or group == territory:
        return usable
    return usable.exclude(pk__in=offers.select_offered_means(group).filter(town=group).values("pk"))


def _match_added_in_nearby_crisis(room: Room) -> Q:
    """Match the resources that staff added by hand in another open, real crisis whose territory overlaps."""
    path = "room__situation__territory"
    territory_id = room.situation.territory_id
    is_running = Q(room__situation__nature__in=PUBLIC_NATURES, room__situation__closed_at=None)
    return is_running & Q(match_containing(territory_id, path) | match_granting([territory_id], GroupAccess.ACT, path))


def list_stocks(room: Room) -> list[Stock]:
    territory = room.situation.territory
    means = list(select_usable_means(territory).select_related("town"))
    teams = list(presets.select_usable_entries(Reserve, territory).select_related("town"))
    is_listed = Q(room=room) | Q(pk__in=room.commitments.filter(released_at=None).values("resource"))
    if not is_exercise(room):
        is_listed |= _match_added_in_nearby_crisis(room) | (Q(room=None) & (Q(means__in=means) | Q(reserve__in=teams)))
    rows = list(Resource.objects.filter(is_listed).prefetch_related(Prefetch("commitments", select_current())))
    loans = map_loans(means, is_played=is_exercise(room))
    planned = [
        *(build_stock(each, [row for row in rows if row.means_id == each.pk], loans[each.pk]) for each in means),
        *(build_stock(each, [row for row in rows if row.reserve_id == each.pk], []) for each in teams),
    ]
    means_ids = {each.pk for each in means}
    team_ids = {each.pk for each in teams}
    others = [row for row in rows if row.means_id not in means_ids and row.reserve_id not in team_ids]
    return planned + [
        Stock(None, row, list(row.commitments.all()), is_usable=not (row.means_id or row.reserve_id)) for row in others
    ]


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


def describe_loan(loan: ResourceRequest) -> str:
    return _("Lent to %(place)s: %(count)d") % {"place": loan.party.name, "count": loan.quantity}
