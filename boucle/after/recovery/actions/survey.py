"""Choose which of the crisis's doors to survey, give them to its teams, and record what the teams see."""

import re
from collections.abc import Collection, Iterable, Sequence
from typing import Any

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.after.recovery import rules
from boucle.after.recovery.actions import files, households
from boucle.after.recovery.enums import STRICKEN, Damage, get_worst
from boucle.after.recovery.models import Recovery, VictimFile, Visit
from boucle.after.recovery.queries import files as queries
from boucle.during.cases.enums import CaseInstruction, CaseKind, CaseOrigin
from boucle.during.cases.models import Case
from boucle.during.cases.queries import IS_NAMED
from boucle.during.crisis import actions as crisis_actions
from boucle.during.crisis.enums import ZoneKind
from boucle.during.crisis.maps.impact import Impact
from boucle.during.crisis.models import Team, Zone
from boucle.during.crisis.orders import addresses
from boucle.during.crisis.teams.actions import teams
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.core.actions import bulk_insert
from boucle.foundation.core.columns import fit
from boucle.foundation.core.languages import site_language
from boucle.foundation.territories.addresses import reader, street_lines, tokens
from boucle.foundation.territories.addresses.areas import Area
from boucle.foundation.territories.addresses.values import Address, Precision

BARE_NUMBER = re.compile(r"\d{1,5} ?[a-zA-Z]{0,3}")


def add_zones(*, recovery: Recovery) -> None:
    for zone in Zone.objects.filter(room=recovery.situation_id, kind__in=(ZoneKind.EVACUATED, ZoneKind.FLOOD)):
        homes = [each.location for each in zone.cases.filter(IS_NAMED, is_unlocated=False, merged_into=None)]
        lacking = [each for each in homes if each.precision != Precision.HOUSE and (each.house_key or each.pin)]
        _add_houses(
            recovery, [*Impact(zone).list_houses(), *(each._replace(unit="") for each in lacking if each.words)]
        )


def follow_zone(*, instance: Zone, created: bool, update_fields: Collection[str] | None, **kwargs: Any) -> None:
    """Survey a zone that is recorded or widened after the recovery has started. This receives `post_save`."""
    if created or "streets" in (update_fields or ()):
        for recovery in Recovery.objects.filter(situation=instance.room_id, closed_at=None):
            add_zones(recovery=recovery)


@transaction.atomic
def add_places(*, recovery: Recovery, user: User, lines: Sequence[str]) -> None:
    """Each line is an address, or a street: the address base then gives its houses."""
    rules.check_operate(recovery, user)
    commune = recovery.territory
    for line in lines:
        stretch = street_lines.LineReader(commune).read(line).stretch
        address = reader.read_address(line, commune)
        has_number = any(each.number for each in (address, *address.candidates))
        names_a_house = stretch.is_building or (has_number and not stretch.has_range)
        if stretch.is_in_base and not names_a_house:
            _add_houses(recovery, Area(commune, (stretch,)).houses)
        else:
            _add_door(
                recovery, address, addresses.Doors(recovery.situation).name_street(address) if address.street else line
            )


@transaction.atomic
def assign_streets(*, recovery: Recovery, user: User, name: str, streets: Sequence[str]) -> Team:
    rules.check_operate(recovery, user)
    situation = crisis_actions.lock_room(crisis_actions.get_or_create_room(recovery.situation)).situation
    suffix = f" ({recovery.territory.code})"
    if situation.territory_id != recovery.territory_id:  # a village must not obtain the link of another's team
        name = name.removesuffix(suffix) + suffix
    team = teams.get_or_create_team(situation=situation, name=name)
    recovery.visits.filter(door__street__in=streets).update(team=team)
    recovery.teams.add(team)
    with site_language():
        teams.text_streets(team, _("Damage survey, %(team)s: %(streets)s."), streets)
    return team


@transaction.atomic
def release_team(*, recovery: Recovery, user: User, team_id: int) -> None:
    rules.check_operate(recovery, user)
    recovery.visits.filter(team=team_id).update(team=None)
    recovery.teams.remove(team_id)


@transaction.atomic
def mark_new_door(*, neighbour: Visit, address: str, damage: str, team: Team) -> None:
    """Mark a house that the list lacks. A bare number is in the neighbour's street."""
    if BARE_NUMBER.fullmatch(address):
        address = f"{address} {neighbour.door.location.street or neighbour.door.street}"
    house = reader.read_address(address, neighbour.recovery.territory)
    mark_door(visit=_add_door(neighbour.recovery, house, neighbour.door.street), damage=damage, team=team)


@transaction.atomic
@site_language()
def mark_door(*, visit: Visit, damage: str, team: Team) -> None:
    """Damage opens the files of those who live there. A mark may worsen what somebody said, never improve it."""
    files.lock(visit.recovery)
    is_latest = Visit.objects.filter(pk=visit.pk).exclude(visited_at__gt=clock.acted_at())
    if not is_latest.update(damage=damage, visited_at=clock.acted_at()):
        return
    note = _("Visit by %(team)s: %(damage)s.") % {"team": team.name, "damage": Damage(damage).label}
    if damage != Damage.NONE:
        households.open_at_door(recovery=visit.recovery, door=visit.door)
    for file in queries.list_at(visit.recovery, visit.door.location):
        if _rests_on_marks_alone(file):
            _correct(file, damage, note)
        elif file.damage == damage or (file.damage in STRICKEN and damage == Damage.DAMAGED):  # one flat may be worse
            files.add_note(file, note)
        else:
            files.save_changes(
                file, {"damage": get_worst(file.damage, damage), "is_checked": False, "closed_at": None}, note
            )


def _rests_on_marks_alone(file: VictimFile) -> bool:
    return file.version == 1 and not (file.is_declared or file.is_checked)


def _correct(file: VictimFile, damage: str, note: str) -> None:
    stored = VictimFile.objects.filter(pk=file.pk)
    is_over = damage == Damage.NONE and not file.lodging
    stored.update(damage=damage, closed_at=clock.now() if is_over else None)
    files.add_note(file, note)


def _add_houses(recovery: Recovery, houses: Iterable[Address]) -> None:
    names = addresses.Doors(recovery.situation)
    own = (each for each in houses if each.commune == recovery.territory.code)
    _add_visits(recovery, [(each, names.name_street(each) if each.street else each.words) for each in own])


def _add_door(recovery: Recovery, address: Address, street: str) -> Visit:
    return _add_visits(recovery, [(address._replace(unit=""), street)])[address.key]


def _add_visits(recovery: Recovery, houses: list[tuple[Address, str]]) -> dict[str, Visit]:
    """Add each (house, its street) once, and return every visit by `Address.key`.

    A new door takes the spelling and the team of its street.
    """
    files.lock(recovery)
    visits = {each.door.location.key: each for each in recovery.visits.select_related("door")}
    teams = {each.door.street: each.team_id for each in visits.values()}
    spellings = {tokens.build_street_key(street): street for street in teams}
    drafts = {
        house.key: _build_door(recovery, house, spellings.get(tokens.build_street_key(street), street))
        for house, street in houses
        if house.key not in visits
    }
    listed = list(queries.select_listed(recovery).filter(origin=CaseOrigin.ADDRESS)) if drafts else []
    known = {key: door for door in listed for key in (door.key, door.location.key)}
    doors = {key: known.get(key) or known.setdefault(draft.key, draft) for key, draft in drafts.items()}
    bulk_insert([draft for key, draft in drafts.items() if doors[key] is draft])
    new = {key: Visit(recovery=recovery, door=door, team_id=teams.get(door.street)) for key, door in doors.items()}
    bulk_insert(list(new.values()))
    return visits | new


def _build_door(recovery: Recovery, house: Address, street: str) -> Case:
    """No order holds it, so it counts in none of the crisis's figures: see `cases.queries.IS_RELEASED`."""
    name = street if tokens.build_street_key(house.street) in tokens.build_street_key(street) else house.street
    words = addresses.format_house(house, name) if house.street else house.words
    return Case(
        situation_id=recovery.situation_id,
        territory_id=recovery.territory_id,
        origin=CaseOrigin.ADDRESS,
        key=fit(Case, "key", addresses.build_door_key(house) if house.street else f"address:{words}"),
        kind=CaseKind.ADDRESS,
        instruction=CaseInstruction.RETURN,
        size=0,
        headcount=0,
        street=street,
        number=house.number,
        door=addresses.identify_door(house),
        **Case.build_columns(house._replace(words=fit(Case, "address", words))),
    )
