"""List the doors to survey, give them to the crisis's teams, and record what the teams see."""

import re
from collections.abc import Iterable, Sequence
from typing import Any

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.after.recovery import rules
from boucle.after.recovery.actions import files
from boucle.after.recovery.enums import Damage
from boucle.after.recovery.models import Door, File, Recovery
from boucle.during.cases.queries import IS_NAMED
from boucle.during.crisis import actions as crisis_actions
from boucle.during.crisis.enums import ZoneKind
from boucle.during.crisis.models import Team, Zone
from boucle.during.crisis.orders import addresses
from boucle.during.crisis.team.actions import teams
from boucle.during.crisis.zones.impact import Impact
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, ids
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


@transaction.atomic
def add_places(*, recovery: Recovery, user: User, lines: Sequence[str]) -> None:
    """Each line is an address, or a street: the address base then gives its houses."""
    rules.check_operate(recovery, user)
    commune = recovery.territory
    for line in lines:
        stretch = street_lines.LineReader(commune).read(line).stretch
        address = reader.read_address(line, commune)
        names_a_house = any(each.number for each in (address, *address.candidates)) and not stretch.has_range
        if stretch.is_in_base and not names_a_house:
            _add_houses(recovery, Area(commune, (stretch,)).houses)
        else:
            _add_door(recovery, address, _name_street(address) or line)


@transaction.atomic
def assign_streets(*, recovery: Recovery, user: User, name: str, streets: Sequence[str]) -> Team:
    rules.check_operate(recovery, user)
    situation = crisis_actions.lock_room(crisis_actions.get_or_create_room(recovery.situation)).situation
    suffix = f" ({recovery.territory.code})"
    if situation.territory_id != recovery.territory_id:  # a village must not obtain the link of another's team
        name = name.removesuffix(suffix) + suffix
    team = teams.get_or_create_team(situation=situation, name=name)
    recovery.doors.filter(street__in=streets).update(team=team)
    recovery.teams.add(team)
    with site_language():
        teams.text_streets(team, _("Damage survey, %(team)s: %(streets)s."), streets)
    return team


@transaction.atomic
def release_team(*, recovery: Recovery, user: User, team_id: int) -> None:
    rules.check_operate(recovery, user)
    recovery.doors.filter(team=team_id).update(team=None)
    recovery.teams.remove(team_id)


@transaction.atomic
def mark_new_door(*, neighbour: Door, address: str, damage: str, team: Team) -> None:
    """Mark a house that the list lacks. A bare number is in the neighbour's street."""
    if BARE_NUMBER.fullmatch(address):
        address = f"{address} {neighbour.street}"
    house = reader.read_address(address, neighbour.recovery.territory)
    mark_door(door=_add_door(neighbour.recovery, house, neighbour.street), damage=damage, team=team)


@transaction.atomic
@site_language()
def mark_door(*, door: Door, damage: str, team: Team) -> None:
    """Damage at an address without a file opens one. A mark may worsen a household's file, never improve it."""
    files.lock(door.recovery)
    is_latest = Door.objects.filter(pk=door.pk).exclude(visited_at__gt=clock.acted_at())
    if not is_latest.update(damage=damage, visited_at=clock.acted_at()):
        return
    note = _("Visit by %(team)s: %(damage)s.") % {"team": team.name, "damage": Damage(damage).label}
    key = fit(File, "address_key", door.location.key)
    there = list(door.recovery.files.filter(address_key=key).exclude(contact=None))
    if not there and damage != Damage.NONE:
        values = {"street": door.address, "location": door.location, "damage": damage}
        there = [files.open_file(recovery=door.recovery, form_key=ids.uuid7(), values=values)[0]]
    for file in there:
        if file.damage == damage:
            files.add_note(file, note)
        elif _rests_on_marks_alone(file):
            _correct(file, damage, note)
        else:
            worst = max(file.damage, damage, key=Damage.values.index)
            files.save_changes(file, {"damage": worst, "is_checked": False, "closed_at": None}, note)


def follow_addresses(*, ids: Sequence[int], **kwargs: Any) -> None:
    """Give their new key to doors that were read again. Of two that prove to be one house, both marks are kept."""
    for door in Door.objects.filter(pk__in=ids):
        key = fit(Door, "address_key", door.location.key)
        if not Door.objects.filter(recovery=door.recovery_id, address_key=key).exists():
            Door.objects.filter(pk=door.pk).update(address_key=key, number=door.location.number)


def _rests_on_marks_alone(file: File) -> bool:
    return file.version == 1 and not file.case_id and not file.household.name


def _correct(file: File, damage: str, note: str) -> None:
    stored = File.objects.filter(pk=file.pk)
    stored.update(damage=damage, closed_at=clock.now() if damage == Damage.NONE else None)
    files.add_note(file, note)


def _add_houses(recovery: Recovery, houses: Iterable[Address]) -> None:
    doors = []
    for house in (each for each in houses if each.commune == recovery.territory.code):
        street = _name_street(house) or house.words
        doors.append(_build_door(recovery, house._replace(words=addresses.format_house(house, street)), street))
    _save_doors(recovery, doors)


def _name_street(address: Address) -> str:
    return addresses.format_street(address.street, address.locality)


def _add_door(recovery: Recovery, address: Address, street: str) -> Door:
    door = _build_door(recovery, address, street)
    _save_doors(recovery, [door])
    return recovery.doors.get(address_key=door.address_key)


def _build_door(recovery: Recovery, address: Address, street: str) -> Door:
    door = Door(
        recovery=recovery, address_key=fit(Door, "address_key", address.key), street=street, number=address.number
    )
    door.location = address._replace(words=fit(Door, "address", address.words))
    return door


def _save_doors(recovery: Recovery, doors: list[Door]) -> None:
    """A new door takes the spelling and the team of its street."""
    listed = recovery.doors.order_by().values_list("street", "team").distinct()
    known = {tokens.build_street_key(street): (street, team_id) for street, team_id in listed}
    for door in doors:
        door.street, door.team_id = known.get(tokens.build_street_key(door.street), (door.street, None))
    Door.objects.bulk_create(doors, ignore_conflicts=True)
