"""Count the people of a crisis's list by state, and its doors apart."""

from collections import Counter, defaultdict
from collections.abc import Collection, Mapping
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any

from django.db.models import BigIntegerField, Count, Exists, F, Min, OuterRef, Q, QuerySet, Sum, When
from django.db.models import Case as Switch
from django.db.models.functions import Coalesce

from boucle.during.cases import engine
from boucle.during.cases.engine import doubts, overlaps
from boucle.during.cases.enums import (
    STATES,
    UNSETTLED,
    CaseInstruction,
    CaseKind,
    CaseOrigin,
    CaseState,
    CaseStatus,
    StatusSource,
)
from boucle.during.cases.models import GROUPED, Case, Listing, StatusUpdate
from boucle.during.cases.queries import (
    IS_ADDRESS,
    IS_DISMISSED,
    IS_NAMED,
    IS_NOT_HOME,
    IS_REGISTERED,
    IS_RELEASED,
    IS_UNSURE,
    is_open,
    is_released,
    match_listed,
    select_all,
    select_held,
    select_registered,
    with_current,
)
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.enums import GroupAccess
from boucle.foundation.territories.models import Within

DOOR_COLUMNS = ("status", "instruction", "is_displaced")
HEAD_COLUMNS = ("current", "headcount", "counts", "evacuated")
DOUBT_COLUMNS = ("pk", "similar_to_id", "site_id", "kind", *HEAD_COLUMNS)
# Neither the address base nor an order places the words, if there are any: "camping, emplacement 12".
HAS_NO_KNOWN_HOME = Q(lat=None) & (Q(zone=None) | Q(is_unlocated=True) | Q(address=""))
# A building to empty, whose occupants have their own cases.
IS_SHELTER_TO_MOVE = IS_ADDRESS & Q(origin=CaseOrigin.SHELTER, status=CaseStatus.TRANSPORT)
IS_EXPIRED = ~Q(current=F("status"))


@dataclass
class Tally:
    """People are counted by head. A door's occupants are unknown: it counts as one only if its status is grave."""

    people: Counter[str] = field(default_factory=Counter)  # by status
    rows: Counter[str] = field(default_factory=Counter)  # by state, and by what `_add_group` and `_add_doors` name
    addresses: int = 0
    open_addresses: int = 0
    evacuated: int = 0
    self_declared: int = 0  # among the safe people
    in_doubt: int = 0  # said to be safe, but perhaps counted already: they count as to confirm
    oldest_at: datetime | None = None  # of the good news that still counts, apart from shelters' registers
    uncompared: int = 0  # rows that wait for the worker
    unsure: int = 0  # addresses to check: an order may hold them, and their people are in no other figure
    perhaps_outside: int = 0  # people who stay or were warned, and are safe if no order turns out to hold them
    unknown_sizes: int = 0  # households and doors that count as one person, and may have more
    shared: int = 0  # people whom another open crisis counts too
    uncompared_people: int = 0
    perhaps_campers: int = 0  # arrivals who gave no home, and may be among those who left a site
    lookalikes: list[list[doubts.Entry]] = field(default_factory=list, compare=False)  # whose question waits

    @property
    def states(self) -> dict[CaseState, int]:
        """The six figures, which add up to `total`."""
        counts = {state: self.count(*_list_statuses(state)) for state in CaseState}
        counts[CaseState.SAFE] -= self.in_doubt
        counts[CaseState.TO_CONFIRM] += self.in_doubt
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
        return bool(self.rows["named"] or self.addresses or self.unsure)

    @property
    def repeated(self) -> int:
        """How many people of the total may be counted twice."""
        return self.uncompared_people + self.perhaps_campers + sum(map(doubts.count_repeated, self.lookalikes))

    def count(self, *statuses: str) -> int:
        return sum(self.people[status] for status in statuses)


def count_cases(situation: Situation, *conditions: Q) -> Tally:
    """Count a crisis's list in three statements, and more if entries overlap or may, or if it shares cases."""
    # Rows that it holds and rows that it shares are counted apart, because an index cannot group an OR.
    lists = [Case.objects.filter(*conditions, situation=situation)]
    is_evacuated = Q()
    tally = Tally()
    if Listing.objects.filter(situation=situation).exists():
        tally.shared = _count_shared(situation, conditions)
        lists.append(Case.objects.filter(*conditions, listings__situation=situation).exclude(situation=situation))
        is_evacuated = _match_evacuated_by(situation)
    for row in _unite([_group_doors(each) for each in lists]):
        _add_doors(tally, *row)
    for group in _unite([_group_people(with_current(each, situation), is_evacuated) for each in lists]):
        _add_group(tally, group)
    _remove_overlaps(tally, select_all(situation).filter(*conditions))
    _remove_dismissed(tally, select_all(situation).filter(*conditions))
    if tally.rows["sites"] and tally.count(CaseStatus.ARRIVED):
        tally.perhaps_campers = _count_possible_campers(select_all(situation).filter(*conditions))
    if tally.rows["similar"]:
        _take_lower_reading(tally, _list_doubtful(select_all(situation).filter(*conditions)))
    return tally


def _count_shared(situation: Situation, conditions: tuple[Q, ...]) -> int:
    """Count the people of this crisis whom another open one lists too."""
    others = Listing.objects.filter(case=OuterRef("pk"), situation__closed_at=None).exclude(situation=situation)
    is_shared = Q(Exists(others))
    counts = Case.objects.filter(*conditions, listings__situation=situation).aggregate(
        named=Sum("headcount", filter=IS_NAMED & ~IS_UNSURE & Q(merged_into=None) & is_shared, default=0),
        doors=Count(
            "pk", filter=IS_ADDRESS & Q(status__in=engine.GRAVITY) & ~IS_RELEASED & ~IS_SHELTER_TO_MOVE & is_shared
        ),
    )
    return int(counts["named"] + counts["doors"])


def count_by_commune(crisis_ids: Collection[int], at: datetime) -> tuple[Tally, dict[int, Tally]]:
    """Count the cases of several crises: in all, and by the id of their commune.

    A case has one holder and one commune, so it counts once however many lists it is on.
    """
    total = Tally()
    by_commune = defaultdict[int, Tally](Tally)
    departed = [When(lives_there, then=pk) for pk, lives_there in match_departed(crisis_ids).items()]
    commune = Switch(*departed, default="territory", output_field=BigIntegerField()) if departed else F("territory")
    held = select_held(crisis_ids, at).annotate(commune=commune)
    for commune_id, *row in _group_doors(held, "commune"):
        _add_doors(total, *row)
        _add_doors(by_commune[commune_id], *row)
    for group in _group_people(held, Q(), "commune"):
        _add_group(total, group)
        _add_group(by_commune[group["commune"]], group)
    _remove_overlaps(total, held)
    _remove_dismissed(total, held)
    for commune_id, tally in by_commune.items():
        _remove_overlaps(tally, held.filter(commune=commune_id))
        _remove_dismissed(tally, held.filter(commune=commune_id))
    doubtful = _list_doubtful(held, "commune") if total.rows["similar"] else []
    _take_lower_reading(total, doubtful)
    for commune_id in {case.commune for case in doubtful}:
        _take_lower_reading(by_commune[commune_id], [each for each in doubtful if each.commune == commune_id])
    return total, dict(by_commune)


def match_departed(crisis_ids: Collection[int]) -> dict[int, Q]:
    """For each commune that has left the site, match its residents: their cases belong to the group that took them."""
    left = Within.objects.filter(outside__situations__in=crisis_ids, inside__group_access=GroupAccess.NONE)
    groups = left.filter(distance__gt=0).values_list("inside", "inside__code", "outside")
    return {pk: Q(territory=group_id, address_parts__commune=code) for pk, code, group_id in groups}


def split_by_state(case: Any) -> Counter[CaseState]:
    """Share the people of a case that has `counts` between states."""
    shares = Counter[CaseState]()
    for status, count in _split_by_status(case.headcount, case.current, case.counts).items():
        shares[STATES[status]] += count
    return shares


def _split_by_status(headcount: int, status: str, counts: Mapping[str, int] | None) -> Counter[str]:
    """An emergency is about somebody, even at a site whose counts say that everybody has left."""
    shares = +engine.split_site(headcount, status, counts)
    if status in engine.EMERGENCIES and shares and not shares[status]:
        [(largest, _count)] = shares.most_common(1)
        shares[largest] -= 1
        shares[status] = 1
    return +shares


def _list_statuses(state: CaseState) -> list[str]:
    return [status for status, each in STATES.items() if each == state]


def _unite(parts: list[QuerySet[Any, Any]]) -> QuerySet[Any, Any]:
    first, *others = parts
    return first.union(*others, all=True).order_by() if others else first


def _group_doors(rows: QuerySet[Case], *keys: str) -> QuerySet[Any, Any]:
    """Doors are many, but never expire or merge, so few columns count them."""
    return rows.filter(IS_ADDRESS).order_by().values_list(*keys, *DOOR_COLUMNS).annotate(count=Count("*"))


def _add_doors(tally: Tally, status: str, instruction: str, is_displaced: bool, count: int) -> None:
    if is_released(status, instruction, is_displaced):
        return
    tally.rows["displaced"] += count * is_displaced
    tally.addresses += count
    tally.open_addresses += count * is_open(status, instruction)
    if status in engine.GRAVITY:
        tally.rows[STATES[status]] += count
        tally.people[status] += count
        tally.unknown_sizes += count
        tally.rows["doors"] += count


def _group_people(rows: QuerySet[Case], is_evacuated: Q, *keys: str) -> QuerySet[Any, Any]:
    named = rows.filter(IS_NAMED, merged_into=None).order_by()
    groups: QuerySet[Any, Any] = named.values(*keys, *GROUPED).annotate(
        rows=Count("*"),
        unsure=Count("pk", filter=IS_UNSURE),
        expired=Count("pk", filter=IS_EXPIRED),
        not_home=Count("pk", filter=IS_NOT_HOME & ~IS_UNSURE),
        similar=Count("similar_to"),
        residents=Count("site"),
        unlocated=Count("pk", filter=Q(is_unlocated=True, instruction=CaseInstruction.LEAVE)),
        gone=Sum("evacuated", filter=is_evacuated, default=0),
        oldest_at=Min("status_at", filter=~IS_EXPIRED),
    )
    return groups


def _add_group(tally: Tally, group: Mapping[str, Any]) -> None:
    rows = group["rows"] - group["unsure"]
    tally.unsure += group["unsure"]
    tally.rows["unsure_at_home"] += 0 if group["instruction"] else group["unsure"]
    tally.rows["named"] += rows
    tally.rows["similar"] += group["similar"]
    tally.rows["residents"] += group["residents"]
    tally.rows["sites"] += rows * (group["kind"] == CaseKind.SITE)
    tally.rows["displaced"] += rows * group["is_displaced"]
    tally.rows["return"] += group["not_home"]
    tally.uncompared += rows * group["is_uncompared"]
    tally.evacuated += group["gone"]
    if group["status"] in (CaseStatus.WARNED, CaseStatus.REFUSES):
        tally.perhaps_outside += group["unlocated"] * group["headcount"]
    _add_age(tally, group)
    _add_heads(tally, group, CaseStatus.TO_WARN, group["expired"])
    _add_heads(tally, group, group["status"], rows - group["expired"])


def _add_age(tally: Tally, group: Mapping[str, Any]) -> None:
    if group["oldest_at"] and _has_ageing_news(group):
        tally.oldest_at = min(tally.oldest_at or group["oldest_at"], group["oldest_at"])


def _has_ageing_news(group: Mapping[str, Any]) -> bool:
    """A shelter's register is kept up to date; other good news grows old."""
    if group["kind"] == CaseKind.SITE and group["counts"]:
        return bool(group["counts"]["left"])
    return group["status"] in engine.SAFE and group["source"] != StatusSource.SHELTER


def _add_heads(tally: Tally, group: Mapping[str, Any], status: str, rows: int) -> None:
    if not rows:
        return
    tally.rows[STATES[status]] += rows
    tally.unknown_sizes += rows * group["is_at_least"]
    for share, heads in _split_by_status(group["headcount"], status, group["counts"]).items():
        people = heads * rows
        tally.people[share] += people
        tally.uncompared_people += people * group["is_uncompared"]
        if share in engine.SAFE:
            tally.in_doubt += people * group["is_uncompared"]
            tally.self_declared += people * (group["source"] in engine.SELF_DECLARED and not group["counts"])


def _remove_dismissed(tally: Tally, rows: QuerySet[Case]) -> None:
    """An address that a member has checked is no longer one to check."""
    if tally.rows["unsure_at_home"]:
        tally.unsure -= rows.filter(IS_NAMED, IS_DISMISSED, merged_into=None).count()


def _remove_overlaps(tally: Tally, rows: QuerySet[Case]) -> None:
    """Count once the people whom both a site and its residents stand for, or a building and its households."""
    named = rows.filter(IS_NAMED, ~IS_UNSURE, merged_into=None).order_by()
    if tally.rows["residents"]:
        _remove_residents(tally, named)
    if tally.rows["doors"] and tally.rows[CaseState.TRANSPORT]:
        shelters = rows.filter(IS_SHELTER_TO_MOVE).count()
        tally.people -= Counter({CaseStatus.TRANSPORT.value: shelters})
        tally.unknown_sizes -= shelters
    if tally.rows["doors"] and tally.rows["named"]:
        _remove_doors(tally, named, rows.filter(IS_ADDRESS, ~IS_RELEASED, status__in=engine.GRAVITY))


def _remove_residents(tally: Tally, named: QuerySet[Case]) -> None:
    residents = defaultdict(list)
    for row in named.filter(site__isnull=False).values_list("site_id", *HEAD_COLUMNS, named=True):
        residents[row.site_id].append(row)
    lines = Case.objects.filter(merged_into__in=list(residents), stays__is_superseded=False, stays__left_at=None)
    checked_in = dict(lines.order_by().values_list("merged_into").annotate(Sum("size")))
    for site in named.filter(pk__in=list(residents)).values_list("pk", *HEAD_COLUMNS, named=True):
        own = checked_in.get(site.pk, 0)
        shares = _sum_shares(residents[site.pk])
        tally.people -= overlaps.find_within_site(_sum_shares([site]), shares, own)
        gone = sum(row.evacuated for row in residents[site.pk])
        among_checked_in = min(own, max(0, gone - shares[CaseStatus.ARRIVED]))
        tally.evacuated -= max(0, min(gone, site.evacuated - own + among_checked_in, tally.evacuated))


def _count_possible_campers(rows: QuerySet[Case]) -> int:
    """Count the arrivals of unknown home, up to the number of people who left a site and were not seen to arrive."""
    is_lodging = Q(kind=CaseKind.SITE, is_lodging=True)
    is_arrival = Q(HAS_NO_KNOWN_HOME, origin=CaseOrigin.STAY, site=None, similar_to=None)
    named = rows.filter(IS_NAMED, is_lodging | is_arrival, merged_into=None).order_by()
    found = list(named.values_list("kind", *HEAD_COLUMNS, named=True))
    unseen = _sum_shares([row for row in found if row.kind == CaseKind.SITE])[CaseStatus.LEFT]
    return min(unseen, sum(int(row.headcount) for row in found if row.kind != CaseKind.SITE))


def _remove_doors(tally: Tally, named: QuerySet[Case], doors: QuerySet[Case]) -> None:
    marks = dict(doors.filter(origin=CaseOrigin.ADDRESS).exclude(door="").values_list("door", "status"))
    households = defaultdict(list)
    for row in named.filter(door__in=list(marks)).values_list("door", *HEAD_COLUMNS, named=True):
        households[row.door].append(row)
    for door, rows in households.items():
        if status := overlaps.find_behind_door(marks[door], _sum_shares(rows)):
            tally.people -= Counter([status])
            tally.unknown_sizes -= 1


def _sum_shares(rows: list[Any]) -> Counter[str]:
    return sum((_split_by_status(row.headcount, row.current, row.counts) for row in rows), Counter())


def _match_evacuated_by(situation: Situation) -> Q:
    """A crisis that only phones the evacuees of another has not evacuated them."""
    only_followed = Listing.objects.filter(situation=situation, is_ordered=False).values("case")
    return Q(zone=None) | ~Q(pk__in=only_followed)


def _list_doubtful(rows: QuerySet[Case], *keys: str) -> list[Any]:
    cases = rows.filter(IS_NAMED, ~IS_UNSURE, merged_into=None).order_by()
    # From the small index of questions, whatever their crisis, so that the list itself is not scanned.
    questions = Case.objects.filter(similar_to__isnull=False).order_by()
    involved = questions.values("pk").union(questions.values("similar_to"), all=True)
    doubtful = cases.filter(pk__in=involved, is_uncompared=False)
    return list(doubtful.values_list(*DOUBT_COLUMNS, *keys, named=True))


def _take_lower_reading(tally: Tally, doubtful: list[Any]) -> None:
    """Until somebody answers, count possible duplicates as the same people wherever that gives the lower figure."""
    within = {frozenset((case.pk, case.site_id)) for case in doubtful if case.site_id}
    entries = [_describe_doubt(case, frozenset((case.pk, case.similar_to_id)) in within) for case in doubtful]
    tally.lookalikes = doubts.group_lookalikes(entries)
    tally.in_doubt += doubts.count_doubtfully_safe(entries)
    tally.evacuated -= min(tally.evacuated, doubts.count_evacuated_twice(entries))


def _describe_doubt(case: Any, is_counted_once: bool) -> doubts.Entry:
    """Describe a case for `doubts`. A resident who looks like their own site is counted once, whatever the answer."""
    similar_id = None if is_counted_once else case.similar_to_id
    safe = split_by_state(case)[CaseState.SAFE]
    is_site = case.kind == CaseKind.SITE
    is_grave = case.current in engine.GRAVITY
    return doubts.Entry(case.pk, similar_id, is_site, is_grave, safe, case.evacuated, case.headcount)


def count_registered(situation: Situation) -> tuple[int, int, datetime | None]:
    return count_vulnerable(select_registered(situation))


def count_vulnerable(cases: QuerySet[Case]) -> tuple[int, int, datetime | None]:
    """Return (vulnerable people who are safe, all but the casualties, the date of the oldest good news)."""
    is_safe = Q(current__in=engine.SAFE)
    counts = (
        cases.filter(IS_REGISTERED)
        .exclude(status__in=engine.CASUALTIES)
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
