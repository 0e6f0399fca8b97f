"""Select, search and count the parties of a crisis."""

from collections import Counter, defaultdict
from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any

from django.db.models import Case, Count, F, Min, Q, QuerySet, Sum, Value, When
from django.db.models.functions import Coalesce

from boucle.during.crisis.enums import Instruction, PartyKind, PartyStatus, StatusSource
from boucle.during.crisis.models import AlertCall, Party, StatusUpdate
from boucle.during.crisis.people import engine
from boucle.during.crisis.shelters import matching
from boucle.during.mutual_aid.enums import Outcome
from boucle.during.mutual_aid.models import Callee, Need
from boucle.during.mutual_aid.queries.needs import select_open_needs
from boucle.foundation.core import clock, phones
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.queries import match_containing, match_within

# Somebody who was told to evacuate is not accounted for until they have left.
IS_OPEN = Q(current__in=(*engine.GRAVE, PartyStatus.TO_WARN)) | Q(
    current=PartyStatus.WARNED, instruction=Instruction.LEAVE
)
IS_ADDRESS = Q(kind=PartyKind.ADDRESS)
IS_NAMED = Q(kind__in=(PartyKind.PERSON, PartyKind.HOUSEHOLD, PartyKind.SITE))  # not negated, so that it uses the index
# Nobody can tell an empty house that it may come back: the alert does that. Its row stays, for marks sent late.
IS_RELEASED = IS_ADDRESS & Q(instruction=Instruction.RETURN) & ~Q(status__in=(*engine.EMERGENCIES, *engine.CASUALTIES))
TABS = {
    "open": IS_OPEN,
    "known": ~IS_OPEN & ~Q(current__in=engine.CASUALTIES),
    "casualties": Q(current__in=engine.CASUALTIES),
    "return": IS_NAMED & Q(instruction=Instruction.RETURN) & ~Q(current__in=(PartyStatus.WELL, *engine.CASUALTIES)),
    "similar": Q(similar_to__isnull=False),
}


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
    oldest_at: datetime | None = None  # of the good news that still counts, apart from shelters' registers
    has_sites: bool = False
    grave_addresses: Counter[str] = field(default_factory=Counter)

    @property
    def total(self) -> int:
        return self.people.total()

    @property
    def safe(self) -> int:
        return sum(self.people[status] for status in engine.SAFE)

    @property
    def done_addresses(self) -> int:
        return self.addresses - self.open_addresses

    def count(self, *statuses: str) -> int:
        """Count the people with these statuses. An address with a grave status stands for at least one person."""
        return sum(self.people[status] + self.grave_addresses[status] for status in statuses)


def select_all(situation: Situation) -> QuerySet[Party]:
    """Select the parties with `current`, their status now: it expires on time even if no worker runs."""
    is_expired = Q(expires_at__lte=situation.closed_at or clock.now())
    current = Case(When(is_expired, then=Value(PartyStatus.TO_WARN.value)), default=F("status"))
    parties: QuerySet[Party] = Party.objects.filter(situation=situation).annotate(current=current)
    return parties


def select_parties(situation: Situation) -> QuerySet[Party]:
    """Select one row for each party: rows that were confirmed to be the same as another are left out."""
    return select_all(situation).filter(merged_into=None).exclude(IS_RELEASED)


def rank(parties: QuerySet[Party]) -> QuerySet[Party]:
    by_status = Case(*(When(current=status, then=at) for at, status in enumerate(PartyStatus.values)))
    is_plain_address = Case(When(IS_ADDRESS & ~Q(status__in=engine.GRAVE), then=1), default=0)
    is_elsewhere = Case(When(instruction=Instruction.LEAVE, then=0), default=1)
    return parties.order_by(is_plain_address, by_status, is_elsewhere, "-is_fragile", "street", "number", "id")


def list_ranked(situation: Situation, parties: QuerySet[Party], start: int, stop: int) -> list[Party]:
    """Return a slice of `rank(parties)`. Plain addresses are many and come last, so they are sorted only if needed."""
    listed = Party.objects.filter(situation=situation).order_by().values("pk")
    first = listed.filter(IS_NAMED).union(listed.filter(IS_ADDRESS, status__in=engine.GRAVE), all=True)
    found = list(rank(parties.filter(pk__in=first))[start:stop])
    return found if len(found) == stop - start else list(rank(parties)[start:stop])


def count_parties(situation: Situation) -> Tally:
    tally, parties = Tally(), select_parties(situation).filter(IS_NAMED).order_by()
    # Addresses are many, but never expire or merge, so the index alone counts them.
    doors = Party.objects.filter(IS_ADDRESS, ~IS_RELEASED, situation=situation).order_by()
    for status, instruction, count in doors.values_list("status", "instruction").annotate(count=Count("*")):
        tally.rows[_get_tab(status, instruction)] += count
        tally.addresses += count
        tally.open_addresses += count * is_open(status, instruction)
        tally.grave_addresses[status] += count * (status in engine.GRAVITY)
    columns = ("kind", "current", "instruction", "source")
    totals = {"rows": Count("id"), "people": Sum("headcount"), "evacuated": Sum("evacuated"), "at": Min("status_at")}
    for group in parties.values(*columns).annotate(similar=Count("similar_to"), **totals):
        _add_group(tally, group)
    for site in parties.filter(kind=PartyKind.SITE) if tally.has_sites else ():
        for status, count in engine.split_site(site.headcount, site.status, site.counts).items():
            tally.people[status] += count
            tally.open_people += count * is_open(status, site.instruction)
        if site.counts and site.counts["left"] and site.status_at:
            tally.oldest_at = min(tally.oldest_at or site.status_at, site.status_at)
    tally.open_people -= tally.to_tell
    return tally


def _add_group(tally: Tally, group: Mapping[str, Any]) -> None:
    status, rows = group["current"], group["rows"]
    opens = is_open(status, group["instruction"])
    tally.rows[_get_tab(status, group["instruction"])] += rows
    tally.rows["similar"] += group["similar"]
    if group["instruction"] == Instruction.RETURN and status not in (PartyStatus.WELL, *engine.CASUALTIES):
        tally.rows["return"] += rows
        if (status, group["source"]) == (PartyStatus.TO_WARN, StatusSource.ORDER):
            tally.to_tell += group["evacuated"]
    tally.evacuated += group["evacuated"]
    if status in engine.SAFE and group["source"] != StatusSource.SHELTER:
        tally.oldest_at = min(tally.oldest_at or group["at"], group["at"])
    if group["kind"] == PartyKind.SITE:
        tally.has_sites = True
    else:
        tally.people[status] += group["people"]
        tally.open_people += group["people"] * opens
        tally.self_declared += group["people"] * (status in engine.SAFE and group["source"] in engine.SELF_DECLARED)


def _get_tab(status: str, instruction: str) -> str:
    return "open" if is_open(status, instruction) else "casualties" if status in engine.CASUALTIES else "known"


def is_open(status: str, instruction: str) -> bool:
    is_still_inside = status == PartyStatus.WARNED and instruction == Instruction.LEAVE
    return is_still_inside or status in (*engine.GRAVE, PartyStatus.TO_WARN)


def select_registered(situation: Situation) -> QuerySet[Party]:
    """Select one row for each person of the register of vulnerable people who is on the list."""
    return select_all(situation).filter(kind=PartyKind.PERSON, key__startswith="register:")


def count_registered(situation: Situation) -> tuple[int, int, datetime | None]:
    """Return (vulnerable people safe or in hospital, those on the list, the date of the oldest such news)."""
    is_safe = Q(current__in=(*engine.SAFE, PartyStatus.HOSPITAL))
    counts = (
        select_registered(situation)
        .exclude(status=PartyStatus.DECEASED)
        .aggregate(safe=Count("id", filter=is_safe), total=Count("id"), oldest=Min("status_at", filter=is_safe))
    )
    return counts["safe"], counts["total"], counts["oldest"]


def count_peak_missing(situation: Situation) -> int:
    """Return the largest number of people who were missing at the same time."""
    updates = StatusUpdate.objects.filter(party__situation=situation).annotate(
        root=Coalesce("party__merged_into", "party")
    )
    roots = Party.objects.in_bulk(set(updates.filter(status=PartyStatus.MISSING).values_list("root", flat=True)))
    histories = defaultdict(list)
    for update in updates.filter(root__in=list(roots)):
        if (roots[update.root].kind, update.source) != (PartyKind.SITE, StatusSource.SHELTER):
            histories[update.root].append(update)
    return engine.find_peak_missing((root.headcount or 1, histories[pk]) for pk, root in roots.items())


def select_to_call(situation: Situation) -> QuerySet[Party]:
    waiting = select_parties(situation).filter(IS_NAMED, Q(current=PartyStatus.TO_WARN)).exclude(phones="")
    # A call does not move the occupants of an evacuated shelter: its own entry is the emergency.
    return waiting.exclude(status=PartyStatus.TO_WARN, source=StatusSource.SHELTER)


def search(situation: Situation, query: str) -> QuerySet[Party]:
    """Select the parties that match a name, an address or the digits of a phone number."""
    wanted = matching.Query(query)
    listed = Party.objects.filter(situation=situation).order_by()
    # Plain addresses are many and share few streets, so each street is compared once.
    streets = listed.filter(IS_ADDRESS, name="").values_list("street", flat=True).distinct()
    candidates = listed.filter(
        ~Q(IS_ADDRESS, name="") | Q(street__in=[each for each in streets if wanted.may_be_in(each)])
    )
    rows = candidates.values_list(Coalesce("merged_into", "id"), "name", "address", "phones")
    found = {pk for pk, *described in rows if wanted.finds(*described)}
    return rank(select_parties(situation).filter(pk__in=found))


def select_overlapping(situation: Situation) -> QuerySet[Situation]:
    """Select the other open real crises that may list the same people. An exercise has none."""
    place = situation.territory_id
    others = Situation.objects.public().filter(
        match_within([place], "territory") | match_containing(place, "territory")
    )
    return (
        others.filter(closed_at=None).exclude(pk=situation.pk) if situation.nature in PUBLIC_NATURES else others.none()
    )


def list_searched_situations(situation: Situation) -> list[Situation]:
    """A relative does not know which crisis listed somebody. A wider territory's crises may not be read from here."""
    return [situation, *select_overlapping(situation).filter(match_within([situation.territory_id], "territory"))]


def select_twins(party: Party) -> QuerySet[Party]:
    """Select the same person, site or address on the lists of overlapping crises."""
    keys = Party.objects.filter(match_group(party)).values("key")
    found = Party.objects.filter(situation__in=select_overlapping(party.situation), key__in=keys)
    roots = Party.objects.filter(pk__in=found.values(root=Coalesce("merged_into", "id"))).select_related("situation")
    # A household linked to a site is only a part of it.
    return roots.filter(key=party.key) if party.kind == PartyKind.SITE else roots.exclude(kind=PartyKind.SITE)


def list_streets(situation: Situation, names: list[str] | None = None) -> list[dict[str, Any]]:
    """Return each street's `street`, `doors`, `remaining` and `grave`, those with the most to do first."""
    doors = select_parties(situation).exclude(street="").order_by().values("street")
    doors = doors.filter(instruction=Instruction.LEAVE, **({} if names is None else {"street__in": names}))
    counts = doors.annotate(
        doors=Count("id"), remaining=Count("id", filter=IS_OPEN), grave=Count("id", filter=Q(status__in=engine.GRAVE))
    )
    return sorted(map(dict, counts), key=lambda row: (not row["grave"], not row["remaining"], row["street"]))


def select_doors(situation: Situation, streets: list[str]) -> QuerySet[Party]:
    doors = select_parties(situation).filter(street__in=streets, instruction=Instruction.LEAVE)
    return doors.order_by("street", "number", "address", "name", "id")


def match_group(party: Party, path: str = "") -> Q:
    """Match the party and the rows merged into it. `path` is the lookup prefix that leads to a party."""
    return Q(**{f"{path}id": party.pk}) | Q(**{f"{path}merged_into": party.pk})


def is_movable(party: Party) -> bool:
    """Return whether a party may change lists. One that comes from a register or a shelter belongs with its source."""
    return party.key.startswith(("self:", "staff:")) and party.merged_into_id is None and not party.merged.exists()


def select_history(party: Party) -> QuerySet[StatusUpdate]:
    return StatusUpdate.objects.filter(match_group(party, "party__")).select_related("user").order_by("-at", "-id")


def select_callees(party: Party) -> QuerySet[Callee]:
    """Select the party's entries in the crisis's running welfare calls."""
    contacts = Party.objects.filter(match_group(party)).values("contact")
    running = Callee.objects.filter(campaign__situation=party.situation_id, campaign__ended_at=None)
    return running.filter(contact__in=contacts).select_related("campaign", "owner").order_by("-pk")


def exclude_own_calls(callees: QuerySet[Callee], party: Party) -> QuerySet[Callee]:
    """Keep the emergencies and visits of other crises, which this party's status does not show."""
    return callees.exclude(campaign__situation=party.situation_id).exclude(outcome=Outcome.WAITING)


def select_alert_calls(party: Party) -> QuerySet[AlertCall]:
    subscribers = Party.objects.filter(match_group(party)).values("subscriber")
    return AlertCall.objects.filter(alert__room=party.situation_id, subscriber__in=subscribers, is_reached=False)


def list_similar_requests(party: Party) -> list[tuple[Need, Contact]]:
    """Return the open requests for help that have the party's name or phone number, and are not linked to it yet."""
    territory = party.situation.territory
    if party.situation.nature not in PUBLIC_NATURES or not (party.name or party.phones):
        return []
    linked = select_history(party).exclude(need=None).order_by().values("need")
    inside = select_open_needs().filter(match_within([territory.pk], "contribution__territory"))
    needs = {need.pk: need for need in inside.exclude(pk__in=linked)}
    numbers = set(party.phones.split("\n"))
    return [
        (needs[each.contribution_id or 0], each)
        for each in Contact.objects.authors().filter(contribution__in=needs)
        if matching.Name(each.name).is_same(matching.Name(party.name))
        or numbers.intersection(phones.list_numbers(each.phone, territory.country))
    ]
