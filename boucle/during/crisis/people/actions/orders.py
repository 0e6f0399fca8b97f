"""Order an evacuation or the return home, start a round, and give streets to teams."""

from collections.abc import Sequence
from typing import Any

from django.db import connection, transaction
from django.db.models import Exists, OuterRef, Q
from django.utils.translation import gettext as _

from boucle.during.crisis import actions, rules
from boucle.during.crisis.enums import Instruction, PartyKind, PartyStatus, StatusSource, ZoneKind
from boucle.during.crisis.log.actions import entries
from boucle.during.crisis.models import DoorTeam, Party, Room, Shelter, StatusUpdate, Zone
from boucle.during.crisis.people import addresses, engine, queries
from boucle.during.crisis.people.actions import listing, occupants, residents, status
from boucle.during.crisis.queries import is_exercise
from boucle.during.crisis.shelters.queries import select_shelters
from boucle.during.crisis.zones.impact import Impact
from boucle.during.mutual_aid.calls import actions as calls_actions
from boucle.during.mutual_aid.models import Callee, RegisteredPerson
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, ids, text
from boucle.foundation.core.actions import bulk_update, insert_rows
from boucle.foundation.core.languages import site_gettext
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.territories.queries import match_within

ADDRESS_COLUMNS = ("key", "address", "street", "number", "lat", "lon")


@transaction.atomic
def order_evacuation(*, zone: Zone) -> None:
    """List the zone's addresses, people and sites as to warn. Those already told to leave keep their status."""
    room, impact = actions.lock_room(zone.room), Impact(zone)
    with occupants.follow_shelters(room):
        again = _list_addresses(zone, impact)
        order_parties(zone, _build_named_parties(room, impact), again)


def list_earlier_evacuations() -> int:
    """List the zones that a release without the list of people evacuated, and return their number."""
    doors = Party.objects.filter(queries.IS_ADDRESS, situation=OuterRef("room"), key__startswith="address:")
    zones = Zone.objects.filter(~Exists(doors), kind=ZoneKind.EVACUATED, ended_at=None, room__situation__closed_at=None)
    if not zones.exists():
        return 0
    with transaction.atomic():  # a crisis with one zone listed is not looked at again
        for zone in zones:
            order_evacuation(zone=zone)
    return len(zones)


@transaction.atomic
def place_shelter(*, shelter: Shelter, user: User, **kwargs: Any) -> None:
    """Apply the orders in force to a shelter that has just opened or moved."""
    lists = [shelter.room.situation, *queries.select_overlapping(shelter.room.situation)]
    zones = [zone for each in lists for zone in addresses.select_evacuated_zones(each)]
    holders = [zone for zone in zones if shelter in _list_shelters(Impact(zone))]
    for zone in holders:
        with occupants.follow_shelters(zone.room):
            order_parties(zone, [(_build_shelter(zone.room, shelter), True)], [])
    if zones and not holders:
        for party in Party.objects.filter(situation__in=lists, key=f"shelter:{shelter.pk}").exclude(instruction=""):
            remove_from_zone(party=party, user=user)


def order_parties(zone: Zone, found: list[residents.Found], again: list[int]) -> None:
    situation = zone.room.situation
    index = addresses.StreetIndex.load(situation)
    for draft, _cannot_leave in found:
        index.place(draft)
    stored = listing.add_parties(situation=situation, drafts=[draft for draft, _cannot_leave in found])
    roots = Party.objects.in_bulk({party.merged_into_id or party.pk for party in stored})
    ordered, stranded = {}, set()
    for party, (draft, cannot_leave) in zip(stored, found, strict=True):
        root = roots[party.merged_into_id or party.pk]
        if root.is_evacuating and root.pk not in ordered and not (root.is_unlocated and not draft.is_unlocated):
            continue
        root.zone, root.instruction, root.is_unlocated = zone, Instruction.LEAVE, draft.is_unlocated
        root.street, root.number, ordered[root.pk] = draft.street, draft.number, root
        stranded |= {root.pk} if cannot_leave and not draft.is_unlocated else set()
    bulk_update(list(ordered.values()), ["zone", "instruction", "is_unlocated", "street", "number"])
    for start in range(0, len(changed := [*again, *ordered]), status.CHUNK_SIZE):
        parties = Party.objects.filter(pk__in=changed[start : start + status.CHUNK_SIZE])
        parties.update(zone=zone, instruction=Instruction.LEAVE)
        status.ask_again(parties=parties, source=StatusSource.ORDER)
    _inherit_news(zone)
    waiting = Party.objects.filter(pk__in=stranded, status=PartyStatus.TO_WARN)
    note = site_gettext("Presumed unable to leave alone.")
    presumed = {"status": PartyStatus.TRANSPORT, "source": StatusSource.ORDER, "at": clock.now()}
    status.add_updates([StatusUpdate(party=party, note=note, **presumed) for party in waiting])
    status.announce(situation.pk)


def _inherit_news(zone: Zone) -> None:
    """Copy what overlapping crises already know of the zone's parties: who has evacuated, and who is in difficulty."""
    is_known = Q(status__in=engine.GRAVITY) | Q(status__in=engine.OUT, instruction=Instruction.LEAVE)
    elsewhere = Party.objects.filter(situation__in=queries.select_overlapping(zone.room.situation))
    twins = (
        elsewhere.filter(is_known | Q(counts__isnull=False)).exclude(source=StatusSource.ORDER).exclude(status_at=None)
    )
    by_key = {twin.key: twin for twin in twins.filter(stay=None).select_related("situation")}
    updates = []
    for party in zone.parties.filter(status_at=None, key__in=twins.values("key")) if by_key else ():
        if (twin := by_key.get(party.key)) and twin.status_at:
            Party.objects.filter(pk=party.pk).update(size=twin.size, since=twin.since)
            source = StatusSource.STAFF if twin.source in ("", StatusSource.SHELTER) else twin.source
            known = {"status": twin.status, "at": twin.status_at, "place": twin.place, "counts": twin.counts}
            note = site_gettext("Known from the crisis “%(name)s”.") % {"name": twin.situation.name}
            updates.append(StatusUpdate(party=party, source=source, note=note, **known))
    status.add_updates(updates)


def _list_addresses(zone: Zone, impact: Impact) -> list[int]:
    """Insert the zone's new addresses, and return the ids of those that were listed without an order to leave."""
    rows = {}
    for house in impact.list_houses():
        rows[f"address:{house.address}"] = (house.address, house.street, house.number, house.lat, house.lon)
    listed = zone.room.situation.parties.filter(queries.IS_ADDRESS).values_list("key", "pk", "instruction")
    again = [pk for key, pk, instruction in listed if rows.pop(key, None) and instruction != Instruction.LEAVE]
    # Tuples, because a zone may have 20,000 addresses.
    blank = Party(situation_id=zone.room_id, kind=PartyKind.ADDRESS.value, size=0, headcount=0, zone=zone)
    blank.instruction, blank.status = Instruction.LEAVE.value, PartyStatus.TO_WARN.value
    blank.since = connection.ops.adapt_datetimefield_value(clock.now())
    fields = [each for each in Party._meta.concrete_fields if each.name not in ("id", *ADDRESS_COLUMNS)]
    shared = {str(each.column): value for each in fields if (value := getattr(blank, each.attname)) is not None}
    values = tuple(shared.values())
    insert_rows(Party, [*ADDRESS_COLUMNS, *shared], [(key, *row, *values) for key, row in rows.items()])
    return again


def _build_named_parties(room: Room, impact: Impact) -> list[residents.Found]:
    return [
        *residents.iter_sites(impact, impact.select_sites()),
        *((_build_shelter(room, shelter), True) for shelter in _list_shelters(impact)),
        *residents.iter_people(impact, impact.select_people()),
        *residents.iter_subscribers(impact, impact.select_subscribers()),
    ]


def _list_shelters(impact: Impact) -> list[Shelter]:
    shelters = select_shelters(impact.zone.room).filter(closed_at=None)
    return [each for each in shelters if impact.contains_place(each.address, each.territory_id, each.lat, each.lon)]


def _build_shelter(room: Room, shelter: Shelter) -> Party:
    """Its occupants are listed already. The entry makes staff move them, and stops others from being sent there."""
    remarks = site_gettext("This shelter is inside the zone. Close it, and transfer its occupants.")
    identity = listing.describe(room.situation, shelter.name, [shelter.phone], shelter.address, remarks)
    return Party(key=f"shelter:{shelter.pk}", kind=PartyKind.ADDRESS, size=0, **identity)


@transaction.atomic
def order_return(*, zone: Zone) -> bool:
    """Lift a zone's order: its people are to be told that they may go home.

    Those whom another zone holds, in any crisis, pass to that zone. Return whether there are any.
    """
    situation, now, impact = zone.room.situation, clock.now(), Impact(zone)
    stays = situation.parties.filter(instruction="", merged_into=None).exclude(stay=None).exclude(address="")
    from_zone = [each.pk for each in stays if impact.contains_address(each.address, situation.territory)]
    situation.parties.filter(pk__in=from_zone).update(zone=zone, instruction=Instruction.LEAVE)
    lists = [situation, *queries.select_overlapping(situation)]
    others = [other for each in lists for other in addresses.select_evacuated_zones(each) if other != zone]
    held = [_pass_parties(zone, other) for other in others]
    with occupants.follow_shelters(zone.room):
        zone.parties.update(instruction=Instruction.RETURN)
    lapsed = Q(status=PartyStatus.REFUSES) | Q(status=PartyStatus.TRANSPORT, source=StatusSource.ORDER)
    lifted = {"status": PartyStatus.TO_WARN, "source": StatusSource.ORDER, "at": now}
    parties = zone.parties.filter(merged_into=None)
    ended = [StatusUpdate(party=each, seen_at=each.status_at, **lifted) for each in parties.filter(lapsed)]
    status.ask_again(parties=parties.exclude(lapsed | queries.IS_ADDRESS), source=StatusSource.ORDER)
    status.add_updates(ended)
    status.announce(situation.pk)
    return any(held)


def _pass_parties(zone: Zone, other: Zone) -> int:
    impact, territory = Impact(other), zone.room.situation.territory
    keys = {f"address:{house.address}" for house in impact.list_houses()}
    keys |= {f"shelter:{shelter.pk}" for shelter in _list_shelters(impact)}
    held = [
        party
        for party in zone.parties.all()
        if party.key in keys or (party.kind != PartyKind.ADDRESS and impact.contains_address(party.address, territory))
    ]
    for party in held:
        party.zone = other
    bulk_update(held, ["zone"])
    return len(held)


@transaction.atomic
def remove_from_zone(*, party: Party, user: User) -> None:
    """Record that a party's address is outside the zone, so that the order does not concern it."""
    with occupants.follow_shelters(party.situation.room):
        Party.objects.filter(queries.match_group(party)).update(
            zone=None, instruction="", is_unlocated=False, street=""
        )
    update = StatusUpdate(party=party, source=StatusSource.STAFF, user=user, at=clock.now())
    update.note = site_gettext("The address is outside the zone.")
    if (party.status, party.source) == (PartyStatus.TRANSPORT, StatusSource.ORDER):
        update.status, update.seen_at = PartyStatus.TO_WARN, party.status_at
    status.add_updates([update])


@transaction.atomic
def start_round(
    *, room: Room, user: User, is_for_all: bool = False, hours: int | None = None, script: str = ""
) -> None:
    """Ask again for news of the register's people, or of everybody. `hours` sets how often rounds then repeat."""
    rules.check_operate(room, user)
    situation = _lock_open_room(room).situation
    Room.objects.filter(pk=room.pk).update(round_hours=hours or room.round_hours)
    parties = queries.select_parties(situation)
    status.ask_again(
        parties=parties if is_for_all else parties.filter(kind=PartyKind.PERSON), source=StatusSource.ROUND
    )
    running = Callee.objects.filter(campaign__situation=situation, campaign__ended_at=None)
    register = RegisteredPerson.objects.filter(match_within([situation.territory_id], "territory"))
    people = [] if is_exercise(room) else list(register.exclude(contact__in=running.values("contact")))
    if people:
        calls_actions.start_campaign(
            territory=situation.territory,
            user=user,
            name=situation.name,
            script=script,
            people=people,
            situation=situation,
        )
    elif not parties.exists():
        raise NotAllowedError(_("Nobody is on the list, and the register of vulnerable people is empty."))
    else:
        entries.create_entry(
            room=room, draft=entries.EntryDraft(site_gettext("New round of calls and visits.")), user=user
        )


@transaction.atomic
def assign_streets(*, room: Room, user: User, name: str, streets: Sequence[str]) -> DoorTeam:
    """Give the streets to the team of that name, which is created if needed, and take them from other teams."""
    rules.check_operate(room, user)
    teams = list(_lock_open_room(room).situation.door_teams.all())
    team = next((each for each in teams if text.fold(each.name) == text.fold(name)), None)
    team = team or DoorTeam(situation=room.situation, name=name)
    for each in teams:
        each.streets = [street for street in each.streets if street not in streets]
        each.save(update_fields=["streets"])
    team.streets, team.link_key = sorted([*team.streets, *streets]), team.link_key or ids.generate_secret()
    team.save()
    entry = site_gettext("Door to door, %(team)s: %(streets)s.") % {"team": team.name, "streets": ", ".join(streets)}
    entries.create_entry(room=room, draft=entries.EntryDraft(entry[:2000], is_follow_up=True), user=user)
    return team


def dismiss_team(*, team: DoorTeam) -> None:
    """Disable the team's link and free its streets."""
    DoorTeam.objects.filter(pk=team.pk).update(link_key="", streets=[])


def _lock_open_room(room: Room) -> Room:
    locked = actions.lock_room(room)
    if locked.situation.is_closed:
        raise NotAllowedError(_("This situation is closed."))
    return locked
