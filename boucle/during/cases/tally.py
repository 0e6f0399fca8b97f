"""Count the people of a crisis's list by state, and its doors apart."""

from collections import Counter, defaultdict
from collections.abc import Collection, Mapping
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any

from django.db.models import BooleanField, Count, ExpressionWrapper, Min, Q, QuerySet, Sum
from django.db.models.functions import Coalesce

from boucle.during.cases import engine
from boucle.during.cases.engine import doubts
from boucle.during.cases.enums import STATES, UNSETTLED, CaseKind, CaseState, CaseStatus, StatusSource
from boucle.during.cases.models import Case, Listing, StatusUpdate
from boucle.during.cases.queries import (
    IS_ADDRESS,
    IS_NAMED,
    IS_NOT_HOME,
    IS_REGISTERED,
    IS_RELEASED,
    IS_RETURNING,
    is_open,
    match_latest,
    match_listed,
    select_all,
    select_held,
    select_registered,
)
from boucle.foundation.situations.models import Situation

DOOR_COLUMNS = ("status", "instruction", "is_displaced")
GROUP_COLUMNS = ("territory", "current", "source", "is_displaced", "is_at_least", "is_uncompared")
HEAD_COLUMNS = ("pk", "territory_id", "kind", "current", "headcount", "counts", "status_at")
DOUBT_COLUMNS = (*HEAD_COLUMNS, "similar_to_id", "evacuated", "returning")
IS_BY_HEAD = Q(counts__isnull=False)  # a site, or a household of which only some are in a shelter
FLAGS = {"is_by_head": IS_BY_HEAD, "is_not_home": IS_NOT_HOME, "returning": IS_RETURNING}


@dataclass
class Tally:
    """People are counted by head. A door's occupants are unknown: it counts as one only if its status is grave."""

    people: Counter[str] = field(default_factory=Counter)  # by status
    rows: Counter[str] = field(default_factory=Counter)  # by state; also "named", "return", "displaced" and "similar"
    addresses: int = 0
    open_addresses: int = 0
    evacuated: int = 0
    self_declared: int = 0  # among the safe people
    in_doubt: int = 0  # said to be safe, but perhaps counted already: they count as without news
    oldest_at: datetime | None = None  # of the good news that still counts, apart from shelters' registers
    uncompared: int = 0  # rows that wait for the worker
    uncounted: set[str] = field(default_factory=set)  # the statuses that have a household of unknown size
    by_head: defaultdict[CaseState, list[int]] = field(default_factory=lambda: defaultdict(list))  # ids of cases

    @property
    def states(self) -> dict[CaseState, int]:
        """The six figures, which add up to `total`."""
        counts = {state: self.count(*_list_statuses(state)) for state in CaseState}
        counts[CaseState.SAFE] -= self.in_doubt
        counts[CaseState.NO_NEWS] += self.in_doubt
        return counts

    @property
    def total(self) -> int:
        return self.people.total()

    @property
    def safe(self) -> int:
        return self.states[CaseState.SAFE]

    @property
    def open_people(self) -> int:
        return sum(count for state, count in self.states.items() if state in UNSETTLED)

    @property
    def has_list(self) -> bool:
        return bool(self.rows["named"] or self.addresses)

    def is_state_at_least(self, state: CaseState) -> bool:
        return self.states[state] > 0 and self.is_at_least(*_list_statuses(state))

    def is_at_least(self, *statuses: str) -> bool:
        return not self.uncounted.isdisjoint(statuses)

    def count(self, *statuses: str) -> int:
        return sum(self.people[status] for status in statuses)


def count_cases(situation: Situation, *conditions: Q) -> Tally:
    """Count a crisis's list in two statements, and one more each for head counts and for possible duplicates."""
    tally = Tally()
    # Addresses are many, but never expire or merge, so the index alone counts them.
    doors = _select_doors().filter(*conditions).values_list(*DOOR_COLUMNS)
    shared = doors.filter(listings__situation=situation).exclude(situation=situation)
    held = doors.filter(situation=situation)
    for row in held.annotate(count=Count("*")).union(shared.annotate(count=Count("*")), all=True):
        _add_doors(tally, *row)
    cases = select_all(situation).filter(IS_NAMED, *conditions, merged_into=None).order_by()
    _add_people(cases, _match_evacuated_by(situation), tally, defaultdict(Tally))
    return tally


def count_by_commune(crisis_ids: Collection[int], at: datetime) -> tuple[Tally, dict[int, Tally]]:
    """Count the cases of several crises: in all, and by the id of their commune.

    A case has one holder and one commune, so it counts once however many lists it is on.
    """
    total = Tally()
    by_commune = defaultdict[int, Tally](Tally)
    doors = _select_doors().filter(situation__in=crisis_ids).values_list("territory", *DOOR_COLUMNS)
    current = doors.filter(match_latest(crisis_ids))
    for commune_id, *row in current.annotate(count=Count("*")):
        _add_doors(total, *row)
        _add_doors(by_commune[commune_id], *row)
    _add_people(select_held(crisis_ids, at).filter(IS_NAMED, merged_into=None).order_by(), Q(), total, by_commune)
    return total, dict(by_commune)


def split_by_state(case: Any) -> Counter[CaseState]:
    """Share the people of a case that has `counts` between states."""
    shares = Counter[CaseState]()
    for status, count in _split_by_status(case).items():
        shares[STATES[status]] += count
    return shares


def _split_by_status(case: Any) -> Counter[str]:
    """An emergency is about somebody, even at a site whose counts say that everybody has left."""
    shares = engine.split_site(case.headcount, case.current, case.counts)
    if case.current in engine.EMERGENCIES and shares and not shares[case.current]:
        [(largest, _count)] = shares.most_common(1)
        shares[largest] -= 1
        shares[case.current] = 1
    return +shares


def _list_statuses(state: CaseState) -> list[str]:
    return [status for status, each in STATES.items() if each == state]


def _select_doors() -> QuerySet[Case]:
    return Case.objects.filter(IS_ADDRESS, ~IS_RELEASED).order_by()


def _add_doors(tally: Tally, status: str, instruction: str, is_displaced: bool, count: int) -> None:
    tally.rows["displaced"] += count * is_displaced
    tally.addresses += count
    tally.open_addresses += count * is_open(status, instruction)
    if status in engine.GRAVITY:
        tally.rows[STATES[status]] += count
        tally.people[status] += count
        tally.uncounted.add(status)


def _add_people(cases: QuerySet[Case], is_evacuated: Q, total: Tally, by_commune: defaultdict[int, Tally]) -> None:
    evacuated = Sum("evacuated", filter=is_evacuated, default=0)
    sums = {"rows": Count("id"), "people": Sum("headcount"), "gone": evacuated, "at": Min("status_at")}
    flagged = cases.annotate(**{name: ExpressionWrapper(each, BooleanField()) for name, each in FLAGS.items()})
    groups = list(flagged.values(*GROUP_COLUMNS, *FLAGS).annotate(similar=Count("similar_to"), **sums))
    for group in groups:
        _add_group(total, group)
        _add_group(by_commune[group["territory"]], group)
    if any(group["is_by_head"] for group in groups):
        for case in cases.filter(IS_BY_HEAD).values_list(*HEAD_COLUMNS, named=True):
            _add_by_head(total, case)
            _add_by_head(by_commune[case.territory_id], case)
    if total.rows["similar"]:
        doubtful = _list_doubtful(flagged)
        _take_lower_reading(total, doubtful)
        for commune_id in {case.territory_id for case in doubtful}:
            _take_lower_reading(by_commune[commune_id], [each for each in doubtful if each.territory_id == commune_id])


def _add_group(tally: Tally, group: Mapping[str, Any]) -> None:
    status = CaseStatus.LEFT if group["returning"] else group["current"]
    rows = group["rows"]
    tally.rows["named"] += rows
    tally.rows[STATES[status]] += rows
    tally.rows["similar"] += group["similar"]
    tally.rows["displaced"] += rows * group["is_displaced"]
    tally.rows["return"] += rows * group["is_not_home"]
    tally.uncompared += rows * group["is_uncompared"]
    tally.evacuated += group["gone"]
    if group["is_at_least"]:
        tally.uncounted.add(status)
    if group["current"] in engine.SAFE and group["source"] != StatusSource.SHELTER:
        tally.oldest_at = min(tally.oldest_at or group["at"], group["at"])
    if group["is_by_head"]:
        return
    tally.people[status] += group["people"]
    if status in engine.SAFE:
        tally.self_declared += group["people"] * (group["source"] in engine.SELF_DECLARED)
        tally.in_doubt += group["people"] * group["is_uncompared"]


def _add_by_head(tally: Tally, case: Any) -> None:
    tally.people.update(_split_by_status(case))
    for state in split_by_state(case):
        tally.by_head[state].append(case.pk)
    if case.kind == CaseKind.SITE and case.counts["left"] and case.status_at:
        tally.oldest_at = min(tally.oldest_at or case.status_at, case.status_at)


def _match_evacuated_by(situation: Situation) -> Q:
    """A crisis that only phones the evacuees of another has not evacuated them."""
    only_followed = Listing.objects.filter(situation=situation, is_ordered=False).values("case")
    return Q(zone=None) | ~Q(pk__in=only_followed)


def _list_doubtful(cases: QuerySet[Case]) -> list[Any]:
    asking = cases.exclude(similar_to=None)
    doubtful = cases.filter(Q(similar_to__isnull=False) | Q(pk__in=asking.values("similar_to")))
    return list(doubtful.filter(is_uncompared=False).values_list(*DOUBT_COLUMNS, named=True))


def _take_lower_reading(tally: Tally, doubtful: list[Any]) -> None:
    """Until somebody answers, count possible duplicates as the same people wherever that gives the lower figure."""
    entries = list(map(_describe_doubt, doubtful))
    tally.in_doubt += doubts.count_doubtfully_safe(entries)
    tally.evacuated -= min(tally.evacuated, doubts.count_evacuated_twice(entries))


def _describe_doubt(case: Any) -> doubts.Entry:
    safe = case.headcount if case.returning else split_by_state(case)[CaseState.SAFE]
    is_site = case.kind == CaseKind.SITE
    is_grave = case.current in engine.GRAVITY
    return doubts.Entry(case.pk, case.similar_to_id, is_site, is_grave, safe, case.evacuated)


def count_registered(situation: Situation) -> tuple[int, int, datetime | None]:
    return count_vulnerable(select_registered(situation))


def count_vulnerable(cases: QuerySet[Case]) -> tuple[int, int, datetime | None]:
    """Return (vulnerable people safe or in hospital, those among the cases, the date of the oldest such news)."""
    is_safe = Q(current__in=(*engine.SAFE, CaseStatus.HOSPITAL))
    counts = (
        cases.filter(IS_REGISTERED)
        .exclude(status=CaseStatus.DECEASED)
        .aggregate(safe=Count("id", filter=is_safe), total=Count("id"), oldest=Min("status_at", filter=is_safe))
    )
    return counts["safe"], counts["total"], counts["oldest"]


def count_peak_missing(situation: Situation) -> int:
    """Return the largest number of people who were missing at the same time."""
    updates = StatusUpdate.objects.filter(match_listed(situation, "case__")).annotate(
        root=Coalesce("case__merged_into", "case")
    )
    roots = Case.objects.in_bulk(set(updates.filter(status=CaseStatus.MISSING).values_list("root", flat=True)))
    histories = defaultdict(list)
    for update in updates.filter(root__in=list(roots)):
        if (roots[update.root].kind, update.source) != (CaseKind.SITE, StatusSource.SHELTER):
            histories[update.root].append(update)
    return engine.find_peak_missing((root.headcount or 1, histories[pk]) for pk, root in roots.items())
