"""Count the people and the doors of a crisis's list."""

from collections import Counter, defaultdict
from collections.abc import Collection, Mapping
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any

from django.db.models import BooleanField, Count, ExpressionWrapper, Min, Q, QuerySet, Sum
from django.db.models.functions import Coalesce

from boucle.during.cases import engine
from boucle.during.cases.engine import doubts
from boucle.during.cases.enums import CaseKind, CaseStatus, StatusSource
from boucle.during.cases.models import Case, Listing, StatusUpdate
from boucle.during.cases.queries import (
    IS_ADDRESS,
    IS_AWAY,
    IS_NAMED,
    IS_REGISTERED,
    IS_RELEASED,
    is_open,
    match_latest,
    match_listed,
    select_cases,
    select_held,
    select_registered,
)
from boucle.foundation.situations.models import Situation

DOOR_COLUMNS = ("status", "instruction", "is_displaced")
DOUBT_COLUMNS = ("pk", "territory_id", "similar_to_id", "kind", "current", "headcount", "counts", "evacuated")
IS_BY_HEAD = Q(kind=CaseKind.SITE) | Q(counts__isnull=False)  # or a household of which only some are in a shelter


@dataclass
class Tally:
    """People are counted by head. Addresses are counted apart, because nobody knows how many live there."""

    people: Counter[str] = field(default_factory=Counter)  # by status
    rows: Counter[str] = field(default_factory=Counter)  # by tab
    open_people: int = 0
    to_tell: int = 0  # that they may go home; they had left, so they are not among the open people
    addresses: int = 0
    open_addresses: int = 0
    evacuated: int = 0
    self_declared: int = 0  # among the safe people
    in_doubt: int = 0  # said to be safe, but perhaps counted already
    oldest_at: datetime | None = None  # of the good news that still counts, apart from shelters' registers
    uncompared: int = 0  # rows that wait for the worker
    uncounted: set[str] = field(default_factory=set)  # the statuses that have a household of unknown size
    is_open_at_least: bool = False
    has_head_counts: bool = False
    grave_addresses: Counter[str] = field(default_factory=Counter)

    @property
    def total(self) -> int:
        return self.people.total()

    @property
    def safe(self) -> int:
        return sum(self.people[status] for status in engine.SAFE) - self.in_doubt

    def is_at_least(self, *statuses: str) -> bool:
        return any(status in self.uncounted or self.grave_addresses[status] for status in statuses)

    def count(self, *statuses: str) -> int:
        """Count the people with these statuses. An address with a grave status stands for at least one person."""
        return sum(self.people[status] + self.grave_addresses[status] for status in statuses)


def count_cases(situation: Situation) -> Tally:
    tally = Tally()
    # Addresses are many, but never expire or merge, so the index alone counts them.
    doors = _select_doors().values_list(*DOOR_COLUMNS)
    shared = doors.filter(listings__situation=situation).exclude(situation=situation)
    held = doors.filter(situation=situation)
    for row in held.annotate(count=Count("*")).union(shared.annotate(count=Count("*")), all=True):
        _add_doors(tally, *row)
    cases = select_cases(situation).filter(IS_NAMED).order_by()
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


def _select_doors() -> QuerySet[Case]:
    return Case.objects.filter(IS_ADDRESS, ~IS_RELEASED).order_by()


def _add_doors(tally: Tally, status: str, instruction: str, is_displaced: bool, count: int) -> None:
    tally.rows[_get_tab(status, instruction)] += count
    tally.rows["displaced"] += count * is_displaced
    tally.addresses += count
    tally.open_addresses += count * is_open(status, instruction)
    tally.grave_addresses[status] += count * (status in engine.GRAVITY)


def _add_people(cases: QuerySet[Case], is_evacuated: Q, total: Tally, by_commune: defaultdict[int, Tally]) -> None:
    columns = ("territory", "current", "instruction", "source", "is_displaced", "is_at_least", "is_uncompared")
    evacuated = Sum("evacuated", filter=is_evacuated, default=0)
    sums = {"rows": Count("id"), "people": Sum("headcount"), "evacuated": evacuated, "at": Min("status_at")}
    flags = {"is_by_head": IS_BY_HEAD, "is_away": IS_AWAY}
    groups = cases.values(*columns, **{name: ExpressionWrapper(each, BooleanField()) for name, each in flags.items()})
    for group in groups.annotate(similar=Count("similar_to"), **sums):
        _add_group(total, group)
        _add_group(by_commune[group["territory"]], group)
    for case in cases.filter(IS_BY_HEAD) if total.has_head_counts else ():
        _add_by_head(total, case)
        _add_by_head(by_commune[case.territory_id], case)
    for tally in (total, *by_commune.values()):
        tally.open_people -= tally.to_tell
    if total.rows["similar"]:
        doubtful = _list_doubtful(cases)
        _take_lower_reading(total, doubtful)
        for commune_id in {case.territory_id for case in doubtful}:
            _take_lower_reading(by_commune[commune_id], [each for each in doubtful if each.territory_id == commune_id])


def _add_by_head(tally: Tally, case: Any) -> None:
    for status, count in engine.split_site(case.headcount, case.current, case.counts).items():
        tally.people[status] += count
        tally.open_people += count * is_open(status, case.instruction)
    if case.kind == CaseKind.SITE and case.counts and case.counts["left"] and case.status_at:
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
    shares = engine.split_site(case.headcount, case.current, case.counts)
    safe = sum(shares[status] for status in engine.SAFE)
    is_site = case.kind == CaseKind.SITE
    is_grave = case.current in engine.GRAVITY
    return doubts.Entry(case.pk, case.similar_to_id, is_site, is_grave, safe, case.evacuated)


def _add_group(tally: Tally, group: Mapping[str, Any]) -> None:
    status = group["current"]
    rows = group["rows"]
    opens = is_open(status, group["instruction"])
    tally.rows[_get_tab(status, group["instruction"])] += rows
    tally.rows["similar"] += group["similar"]
    tally.rows["displaced"] += rows * group["is_displaced"]
    if group["is_away"] and status not in (CaseStatus.WELL, *engine.CASUALTIES):
        tally.rows["return"] += rows
        if (status, group["source"]) == (CaseStatus.TO_WARN, StatusSource.ORDER):
            tally.to_tell += group["evacuated"]
    tally.evacuated += group["evacuated"]
    _add_unknowns(tally, group)
    if status in engine.SAFE and group["source"] != StatusSource.SHELTER:
        tally.oldest_at = min(tally.oldest_at or group["at"], group["at"])
    if group["is_by_head"]:
        tally.has_head_counts = True
    else:
        tally.people[status] += group["people"]
        tally.open_people += group["people"] * opens
        tally.self_declared += group["people"] * (status in engine.SAFE and group["source"] in engine.SELF_DECLARED)


def _add_unknowns(tally: Tally, group: Mapping[str, Any]) -> None:
    status = group["current"]
    if group["is_at_least"]:
        tally.uncounted.add(status)
        tally.is_open_at_least |= is_open(status, group["instruction"])
    if group["is_uncompared"]:
        tally.uncompared += group["rows"]
        tally.in_doubt += group["people"] if status in engine.SAFE else 0


def _get_tab(status: str, instruction: str) -> str:
    if is_open(status, instruction):
        return "open"
    return "casualties" if status in engine.CASUALTIES else "known"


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
