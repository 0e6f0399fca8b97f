"""Select and search the cases of a crisis."""

from collections.abc import Collection
from datetime import datetime
from typing import Any

from django.db.models import Case as Switch
from django.db.models import Count, Exists, F, OuterRef, Q, QuerySet, Sum, Value, When
from django.db.models.functions import Coalesce

from boucle.during.cases import engine, registry
from boucle.during.cases.engine import matching, visits
from boucle.during.cases.enums import (
    LIFTED,
    MUST_BE_FOUND,
    STATES,
    CaseInstruction,
    CaseKind,
    CaseOrigin,
    CaseState,
    CaseStatus,
    StatusSource,
)
from boucle.during.cases.models import Case, Listing, StatusUpdate
from boucle.during.cases.retention import NAME_RETENTION
from boucle.foundation.core import clock, fast_select, person_names
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.addresses import stored
from boucle.foundation.territories.addresses.values import Precision
from boucle.foundation.territories.enums import GroupAccess
from boucle.foundation.territories.queries import list_refusing, match_containing, match_granting

UNMARKED = (CaseStatus.TO_WARN, CaseStatus.WARNED, CaseStatus.REFUSES)
# Somebody who was told to evacuate is not accounted for until they have left.
IS_OPEN = Q(current__in=(*engine.AT_RISK, CaseStatus.TO_WARN)) | Q(
    current=CaseStatus.WARNED, instruction__in=MUST_BE_FOUND
)
IN_EMERGENCY = Q(status__in=engine.EMERGENCIES)
IS_ADDRESS = Q(kind=CaseKind.ADDRESS)
IS_NAMED = Q(kind__in=(CaseKind.PERSON, CaseKind.HOUSEHOLD, CaseKind.SITE))  # not negated, so that it uses the index
# What a crisis's closing does not end, and a later crisis takes over.
OUTLASTS_CRISIS = IN_EMERGENCY | Q(IS_NAMED, status=CaseStatus.REFUSES, is_erased=False)
IS_UNLISTED = Q(kind=CaseKind.VICTIM)
IS_REGISTERED = Q(kind=CaseKind.PERSON, origin=CaseOrigin.REGISTER)
# A door that nobody need visit, and of which there is no news. Its row stays, for marks sent late.
IS_RELEASED = IS_ADDRESS & Q(instruction=CaseInstruction.RETURN, is_displaced=False, status__in=UNMARKED)
# They had all left when a round asked for news again, or when their shelter was evacuated in its turn.
HAS_LEFT = Q(status=CaseStatus.TO_WARN, evacuated__gt=0, evacuated__gte=F("headcount"))
# They are to confirm, but nobody is at their home.
IS_IN_EVACUATED_SHELTER = HAS_LEFT & Q(source=StatusSource.SHELTER)
IS_NOT_OUT = Q(status__in=(*engine.AT_RISK, CaseStatus.TO_WARN, CaseStatus.WARNED)) & ~HAS_LEFT
IS_STILL_SOUGHT = Q(IS_NOT_OUT, instruction=CaseInstruction.CHECK)  # some of them, at least
IS_AWAY = IS_NAMED & Q(instruction__in=LIFTED, is_displaced=False) & (~IS_STILL_SOUGHT | Q(evacuated__gt=0))
# An evacuee's own "I am safe" does not say where they are.
IS_HOME = Q(current=CaseStatus.WELL) & ~Q(source__in=engine.SELF_DECLARED, evacuated__gt=0)
IS_NOT_HOME = IS_AWAY & ~IS_HOME & ~Q(current__in=engine.CASUALTIES)
# An order may hold their address, and nothing else is known of them. They are addresses to check, and in no figure.
IS_UNSURE = Q(is_unlocated=True, status=CaseStatus.TO_WARN, status_at=None)
# A member has since said that they live outside. The row keeps that answer, and any news of them counts at once.
IS_DISMISSED = IS_UNSURE & Q(instruction="", outside_of__isnull=False)
IS_TO_NOTIFY = Q(is_to_notify=True) & ~IN_EMERGENCY


def match_state(*states: CaseState) -> Q:
    """Match the cases whose `state` is one of these. They need `current`."""
    return Q(current__in=[status for status, state in STATES.items() if state in states])


def match_in_doubt() -> Q:
    """Match the cases that may be listed twice. The safe among them count as to confirm."""
    questions = Case.objects.filter(similar_to__isnull=False).order_by()
    return Q(similar_to__isnull=False) | Q(pk__in=questions.values("similar_to")) | Q(is_uncompared=True)


def match_listed(situation: Situation | int, path: str = "") -> Q:
    """Match the cases on a crisis's list: those that its room holds, and those that it shares with another."""
    shared = Listing.objects.filter(situation=situation).values("case")
    return Q(**{f"{path}situation": situation}) | Q(**{f"{path}id__in": shared})


def with_current(cases: QuerySet[Case], situation: Situation) -> QuerySet[Case]:
    """Annotate `current`, the status now: it expires on time even if no worker runs."""
    return _with_status_at(cases, situation.closed_at or clock.now())


def _with_status_at(cases: QuerySet[Case], at: datetime | Coalesce) -> QuerySet[Case]:
    is_expired = Q(expires_at__lte=at)
    current = Switch(When(is_expired, then=Value(CaseStatus.TO_WARN.value)), default=F("status"))
    annotated: QuerySet[Case] = cases.annotate(current=current)
    return annotated


def select_all(situation: Situation) -> QuerySet[Case]:
    """Select every row of a crisis's list, with `current`."""
    return _select_listed(situation.pk, situation.closed_at or clock.now())


def _select_listed(situation_id: int, at: datetime) -> QuerySet[Case]:
    return _with_status_at(Case.objects.filter(match_listed(situation_id), ~IS_UNLISTED), at)


def match_latest(crisis_ids: Collection[int]) -> Q:
    """Leave out what a closed crisis keeps of somebody whom another of these crises follows, or has listed again."""
    closed = Situation.objects.filter(pk__in=crisis_ids, closed_at__isnull=False).values_list("pk", flat=True)
    closed_ids = list(closed)
    if not closed_ids:
        return Q()
    same = Case.objects.filter(situation__in=crisis_ids, key=OuterRef("key"), territory=OuterRef("territory"))
    is_repeated = Q(continued_as__situation__in=crisis_ids) | Q(Exists(same.filter(pk__gt=OuterRef("pk"))))
    return ~(Q(situation__in=closed_ids) & is_repeated)


def select_held(crisis_ids: Collection[int], at: datetime) -> QuerySet[Case]:
    """Select the rows that these crises hold, with `current`. News stops expiring when its crisis closes."""
    held = Case.objects.filter(match_latest(crisis_ids), ~IS_UNLISTED, situation__in=crisis_ids)
    return _with_status_at(held, Coalesce("situation__closed_at", Value(at)))


def _match_known(situation: Situation) -> Q:
    is_ours = Q(match_granting([situation.territory_id], GroupAccess.ACT), situation__in=select_overlapping(situation))
    return (match_listed(situation) | is_ours | _match_left_open(situation, OUTLASTS_CRISIS)) & ~IS_UNLISTED


def select_known(situation: Situation) -> QuerySet[Case]:
    """Select the rows that a crisis's staff may work on.

    They are its list, its territory's cases in other open crises, and those that closed ones left in difficulty.
    """
    return with_current(Case.objects.filter(_match_known(situation)), situation)


def select_linkable(situation: Situation, case: Case) -> QuerySet[Case]:
    """Select the rows that staff may say are this case: those that they know, and the lookalike that it asks about.

    That one may be on the group's list alone, without a commune. The group may not read a commune's names, so the
    commune must answer. It is never shown another commune's resident.
    """
    unplaced = select_current(situation).filter(match_containing(situation.territory_id))
    asked = unplaced.filter(pk=case.similar_to_id or 0).values("pk")
    return with_current(Case.objects.filter(_match_known(situation) | Q(pk__in=asked)), situation)


def select_findable(situation: Situation) -> QuerySet[Case]:
    """Select what a relative may be told: also the people of a crisis that closed during this one.

    Of an earlier crisis, only the casualties and those found since it closed are still news.
    """
    is_news = Q(status__in=engine.CASUALTIES) | Q(status_at__gt=F("situation__closed_at"))
    is_news |= Q(situation__closed_at__gte=situation.activated_at)
    earlier = Case.objects.filter(_match_left_open(situation, IS_NAMED & is_news)).values("pk")
    return with_current(Case.objects.filter(_match_known(situation) | Q(pk__in=earlier)), situation)


def select_former(situation: Situation) -> QuerySet[Case]:
    """Select, newest first, the people of recently closed crises whom this one has not taken over."""
    is_recent = Q(situation__closed_at__gte=clock.now() - NAME_RETENTION)
    rows = Case.objects.filter(_match_left_open(situation, is_recent & IS_NAMED))
    return rows.exclude(_match_known(situation)).order_by("-pk")


def select_former_households(situation: Situation) -> QuerySet[Case]:
    """Select those of `select_former` that may still live at their address."""
    at_home = Q(kind=CaseKind.HOUSEHOLD, merged_into=None, site=None, is_displaced=False)
    return select_former(situation).filter(at_home).exclude(status=CaseStatus.DECEASED)


def select_current(situation: Situation) -> QuerySet[Case]:
    """Select the rows that may be the same people as this crisis's, and that it may list or link."""
    return _select_with_overlapping(situation, GroupAccess.ACT)


def select_compared(situation: Situation) -> QuerySet[Case]:
    """Like `select_current`, with the rows of communes that keep their names, whose staff then settle any doubt."""
    return _select_with_overlapping(situation, GroupAccess.FIGURES)


def _select_with_overlapping(situation: Situation, access: GroupAccess) -> QuerySet[Case]:
    ids = [situation.pk, *list_overlapping_ids(situation, access)]
    return Case.objects.filter(Q(situation__in=ids) | _match_left_open(situation, OUTLASTS_CRISIS))


def _match_left_open(situation: Situation, condition: Q) -> Q:
    """Match the cases of the territory's closed real crises that meet `condition`, and still have their name."""
    closed = _list_closed_crises(situation.territory_id) if situation.nature in PUBLIC_NATURES else ()
    if not closed:
        return Q(pk__in=[])
    return condition & Q(situation__in=[pk for (pk,) in closed], continued_as=None, is_erased=False)


@fast_select.cache_sql
def _list_closed_crises(territory_id: int) -> QuerySet[Any, Any]:
    real = Situation.objects.public().filter(match_granting([territory_id], GroupAccess.ACT))
    return real.exclude(closed_at=None).order_by().values_list("pk")


def select_crises(case: Case) -> QuerySet[Situation]:
    """Select the crises that list a case."""
    return Situation.objects.filter(Q(pk=case.situation_id) | Q(pk__in=case.listings.values("situation")))


def select_cases(situation: Situation) -> QuerySet[Case]:
    """Select one row for each case: rows that were confirmed to be the same as another are left out."""
    return select_all(situation).filter(merged_into=None).exclude(IS_RELEASED)


def select_unaccounted(situation: Situation) -> QuerySet[Case]:
    """Select the emergencies, and the people and doors that an order to leave, even a lifted one, has not cleared."""
    return select_cases(situation).filter(IN_EMERGENCY | Q(IS_NOT_OUT, instruction__in=MUST_BE_FOUND))


def select_people(situation: Situation) -> QuerySet[Case]:
    """Select the cases that the six states count: all but the doors of which nothing grave is known."""
    # A union, so that the index skips the doors, which are many.
    listed = Case.objects.filter(match_listed(situation)).order_by().values("pk")
    counted = listed.filter(IS_NAMED, ~IS_UNSURE).union(listed.filter(IS_ADDRESS, status__in=engine.GRAVITY), all=True)
    return with_current(Case.objects.filter(pk__in=counted, merged_into=None), situation).exclude(IS_RELEASED)


def count_not_home(situation: Situation) -> int:
    """Return how many people left and are not known to be home again."""
    heads = Switch(When(IS_STILL_SOUGHT, then=F("evacuated")), default=F("headcount"))
    away = select_cases(situation).filter(IS_NOT_HOME)
    away = away.exclude(site__in=away.filter(kind=CaseKind.SITE).values("pk"))
    return int(away.aggregate(people=Sum(heads, default=0))["people"])


def select_unplaced(situation: Situation) -> QuerySet[Case]:
    """Select those whom a team may have to find, and whose door or zone is not sure."""
    is_unsure = Q(address_parts__precision=Precision.STREET.value) | Q(is_unlocated=True)
    has_no_address = Q(address="", lat=None, is_unlocated=True)
    sought = select_cases(situation).filter(IS_NAMED, IN_EMERGENCY | Q(instruction__in=MUST_BE_FOUND) | IS_UNSURE)
    is_unsettled = is_unsure & ~Q(address="") & ~stored.match_settled()
    return sought.filter(stored.match_doubtful() | is_unsettled | has_no_address | IS_UNSURE).exclude(IS_DISMISSED)


def select_unchecked_doors(situation: Situation) -> QuerySet[Case]:
    """Select the doors that no team had cleared when their order was lifted, unless they hold an emergency."""
    is_unchecked = Q(instruction=CaseInstruction.CHECK, status__in=(CaseStatus.TO_WARN, CaseStatus.WARNED))
    return select_cases(situation).filter(IS_ADDRESS, is_unchecked)


def rank(cases: QuerySet[Case]) -> QuerySet[Case]:
    by_status = Switch(*(When(current=status, then=at) for at, status in enumerate(CaseStatus.values)))
    is_plain_address = Switch(When(IS_ADDRESS & ~Q(status__in=engine.AT_RISK), then=1), default=0)
    is_elsewhere = Switch(When(instruction__in=MUST_BE_FOUND, then=0), default=1)
    return cases.order_by(
        is_plain_address, by_status, is_elsewhere, "is_unlocated", "-is_fragile", "street", "number", "id"
    )


def rank_by_state(cases: QuerySet[Case]) -> QuerySet[Case]:
    by_state = Switch(*(When(match_state(state), then=at) for at, state in enumerate(CaseState)))
    return cases.order_by(by_state, *rank(cases).query.order_by)


def is_open(status: str, instruction: str) -> bool:
    is_still_inside = status == CaseStatus.WARNED and instruction in MUST_BE_FOUND
    return is_still_inside or status in (*engine.AT_RISK, CaseStatus.TO_WARN)


def is_released(status: str, instruction: str, is_displaced: bool) -> bool:
    """As `IS_RELEASED`, for a door."""
    return instruction == CaseInstruction.RETURN and status in UNMARKED and not is_displaced


def select_registered(situation: Situation) -> QuerySet[Case]:
    """Select one row for each person of the register of vulnerable people who is on the list."""
    return select_all(situation).filter(IS_REGISTERED)


def match_settled(path: str = "") -> Q:
    """Match the cases that need no more calls. A person's own word is not enough."""
    is_self_declared = Q(**{f"{path}source__in": engine.SELF_DECLARED})
    return Q(**{f"{path}status__in": (*engine.SAFE, *engine.CASUALTIES)}) & ~is_self_declared


def match_urgent_visit(path: str = "") -> Q:
    """Match the visits that cannot wait: after three unanswered calls, or to somebody on life support."""
    is_worrying = Q(**{f"{path}unanswered__gte": visits.MAX_UNANSWERED}) | Q(**{f"{path}is_fragile": True})
    return Q(**{f"{path}visit_at__isnull": False}) & is_worrying


def select_to_call(situation: Situation) -> QuerySet[Case]:
    """Select those without news, those to tell of the return, and the vulnerable who gave only their own word."""
    is_unchecked = Q(contact__isnull=False, source__in=engine.SELF_DECLARED) & ~Q(status__in=engine.GRAVITY)
    is_due = Q(current=CaseStatus.TO_WARN) | is_unchecked | IS_TO_NOTIFY
    waiting = select_cases(situation).filter(IS_NAMED, is_due).exclude(phones="").exclude(IS_DISMISSED)
    # A call does not move the occupants of an evacuated shelter: its own entry is the emergency.
    return waiting.exclude(status=CaseStatus.TO_WARN, source=StatusSource.SHELTER)


def search(situation: Situation, query: str) -> QuerySet[Case]:
    """Select the cases that match a name, an address or the digits of a phone number."""
    wanted = matching.Query(query)
    listed = select_findable(situation).order_by()
    # Plain addresses are many and share few streets, so each street is compared once.
    streets = listed.filter(IS_ADDRESS, name="").values_list("street", flat=True).distinct()
    candidates = listed.filter(
        ~Q(IS_ADDRESS, name="") | Q(street__in=[each for each in streets if wanted.may_be_in(each)])
    )
    rows = candidates.values_list(
        Coalesce("continued_as", "merged_into", "id"), "name", stored.build_search_text("address"), "phones"
    )
    found = {pk for pk, *described in rows if wanted.finds(*described)}
    return rank(with_current(Case.objects.filter(pk__in=found), situation).exclude(IS_RELEASED))


def select_overlapping(situation: Situation) -> QuerySet[Situation]:
    return Situation.objects.filter(pk__in=list_overlapping_ids(situation))


def list_overlapping_ids(situation: Situation, access: GroupAccess = GroupAccess.ACT) -> list[int]:
    """Return the other open real crises that may list the same people. An exercise has none.

    A group's crisis has only those of the communes that grant it `access`.
    """
    if situation.nature not in PUBLIC_NATURES:
        return []
    return [pk for (pk,) in _list_open_crises(situation.territory_id, access) if pk != situation.pk]


@fast_select.cache_sql
def _list_open_crises(territory_id: int, access: GroupAccess) -> QuerySet[Any, Any]:
    is_overlapping = match_granting([territory_id], access) | match_containing(territory_id)
    return Situation.objects.public().filter(is_overlapping, closed_at=None).order_by().values_list("pk")


def list_streets(situation: Situation, names: list[str] | None = None) -> list[dict[str, Any]]:
    """Return each street's `street`, `doors`, `remaining` and `grave`, those with the most to do first.

    `unchecked` is the part of `remaining` that the tally counts as doors, because no name goes with them.
    """
    doors = select_cases(situation).exclude(street="").order_by().values("street")
    doors = doors.filter(instruction__in=MUST_BE_FOUND, **({} if names is None else {"street__in": names}))
    counts = doors.annotate(
        doors=Count("id"),
        remaining=Count("id", filter=IS_OPEN & ~IS_IN_EVACUATED_SHELTER),
        unchecked=Count("id", filter=IS_OPEN & IS_ADDRESS),
        grave=Count("id", filter=Q(status__in=engine.AT_RISK)),
    )
    return sorted(map(dict, counts), key=lambda row: (not row["grave"], not row["remaining"], row["street"]))


def select_doors(situation: Situation, streets: list[str]) -> QuerySet[Case]:
    return _keep_doors(select_all(situation)).filter(street__in=streets)


def _keep_doors(rows: QuerySet[Case]) -> QuerySet[Case]:
    doors = rows.filter(merged_into=None, instruction__in=MUST_BE_FOUND)
    return doors.order_by("street", "number", "address", "name", "id")


@fast_select.cache_sql
def list_in_street(situation_id: int, *, pk: int, at: datetime) -> QuerySet[Case]:
    """Return this row of a crisis's list, if it has a street."""
    return _select_listed(situation_id, at).exclude(street="").filter(pk=pk)


@fast_select.cache_sql
def list_at_number(situation_id: int, *, street: str, number: int, at: datetime) -> QuerySet[Case]:
    """Return the rows of `select_doors` at one number of a street."""
    return _keep_doors(_select_listed(situation_id, at)).filter(street=street, number=number)


def match_group(case: Case, path: str = "") -> Q:
    """Match the case and the rows merged into it. `path` is the lookup prefix that leads to a case."""
    return Q(**{f"{path}id": case.pk}) | Q(**{f"{path}merged_into": case.pk})


def is_movable(case: Case) -> bool:
    """Return whether a case may change lists. One that comes from a register or a shelter belongs with its source."""
    return case.origin in ("self", "staff") and case.merged_into_id is None and not case.merged.exists()


def select_history(case: Case) -> QuerySet[StatusUpdate]:
    return StatusUpdate.objects.filter(match_group(case, "case__")).select_related("user").order_by("-at", "-id")


def list_absent_names(case: Case) -> list[str]:
    """Return the names that a household has besides those of its arrivals, if only some of it is in a shelter."""
    if case.kind == CaseKind.SITE or not case.counts:
        return []
    rows = list(Case.objects.filter(match_group(case)).exclude(name="").values_list("origin", "name"))
    arrived = [name for origin, name in rows if origin == CaseOrigin.STAY]
    absent = (name for _origin, name in rows if not any(person_names.may_be_same(name, each) for each in arrived))
    return list({person_names.build_name_key(name): name for name in absent}.values()) if arrived else []


def select_unread_notes(case: Case) -> QuerySet[StatusUpdate]:
    return StatusUpdate.objects.filter(match_group(case, "case__"), is_unread=True)


def select_roots(rows: QuerySet[Case]) -> QuerySet[Case]:
    """Select the cases of which these rows are part."""
    return Case.objects.filter(pk__in=rows.order_by().values_list(build_root_id()))


def build_root_id(path: str = "") -> Coalesce:
    """Return the id of the case of which a row is part. `path` leads to the row, as "case__" does."""
    return Coalesce(f"{path}continued_as", f"{path}merged_into", f"{path}id")


def match_without_alarm(*conditions: Q) -> Q:
    """Match the messages or requests whose `case` was never given an emergency that meets the conditions."""
    return ~Q(Exists(StatusUpdate.objects.filter(IN_EMERGENCY, *conditions, case=OuterRef("case"))))


def find_sure_match(row: Case) -> Case | None:
    """Return the only other case that has the row's phone number, if its name or its address matches too."""
    if not row.phones:
        return None
    users = [each for each in list_with_phone(row.situation, row.phones.splitlines()) if each != row]
    if len(users) != 1 or users[0].pk in (row.distinct_ids or ()) or would_disclose(row, users[0]):
        return None
    if row.name and users[0].name:  # two people may share a phone and a house
        return users[0] if person_names.may_be_same(row.name, users[0].name) else None
    return users[0] if row.location.is_same_home(users[0].location) else None


def would_disclose(row: Case, listed: Case) -> bool:
    """A link shows the row to the crisis that holds the other. Only its commune's staff may show it to their group."""
    if listed.situation_id == row.situation_id:
        return False
    return row.situation.territory in list_refusing(listed.situation.territory, GroupAccess.ACT)


def list_known_numbers(situation: Situation) -> set[str]:
    """Return the phone numbers on the lists of this crisis and of the overlapping ones."""
    rows = select_current(situation).filter(IS_NAMED).exclude(phones="").order_by()
    return set("\n".join(rows.values_list("phones", flat=True)).splitlines())


def list_with_phone(situation: Situation, numbers: list[str]) -> list[Case]:
    """Return the people who have one of these numbers, in this crisis or an overlapping one. Sites are left out."""
    people = select_current(situation).filter(kind__in=(CaseKind.PERSON, CaseKind.HOUSEHOLD), merged_into=None)
    people = people.exclude(origin=CaseOrigin.SMS, similar_to__isnull=False)  # it waits to be one of them
    found = {case.pk: case for number in numbers for case in people.filter(phones__contains=number)}
    return [case for case in found.values() if not set(numbers).isdisjoint(case.phones.splitlines())]


def match_followed() -> Q:
    """Match the cases that outlive their crisis and their message, because a shelter or a recovery continues them."""
    return Q(Q(pk__in=[]), *(match() for match in registry.STILL_FOLLOWED), _connector=Q.OR)


@fast_select.cache_sql
def list_crises(*, holder: int, case: int) -> QuerySet[Situation]:
    """As `select_crises`, oldest first."""
    listing = Listing.objects.filter(case=case).values("situation")
    return Situation.objects.filter(Q(pk=holder) | Q(pk__in=listing)).order_by("pk")
