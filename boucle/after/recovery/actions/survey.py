"""List the doors to survey, give them to the crisis's teams, and record what the teams see."""

import re
from collections.abc import Iterable, Sequence

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.after.recovery import rules
from boucle.after.recovery.actions import files
from boucle.after.recovery.engine.addresses import build_address_key
from boucle.after.recovery.enums import Damage
from boucle.after.recovery.models import Door, File, Recovery
from boucle.during.crisis import actions as crisis_actions
from boucle.during.crisis.enums import ZoneKind
from boucle.during.crisis.maps import address_base
from boucle.during.crisis.maps.engine import shapes
from boucle.during.crisis.models import Team, Zone
from boucle.during.crisis.people.addresses import parse_house_number
from boucle.during.crisis.team.actions import teams
from boucle.during.crisis.zones.impact import Impact
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, ids, text
from boucle.foundation.core.columns import fit
from boucle.foundation.core.languages import site_language
from boucle.foundation.privacy.addresses import strip_house_number

BARE_NUMBER = re.compile(r"\d{1,5} ?[a-zA-Z]{0,3}")


def add_zones(*, recovery: Recovery) -> None:
    for zone in Zone.objects.filter(room=recovery.situation_id, kind__in=(ZoneKind.EVACUATED, ZoneKind.FLOOD)):
        _add_houses(recovery, Impact(zone).list_houses())


@transaction.atomic
def add_places(*, recovery: Recovery, user: User, lines: Sequence[str]) -> None:
    """Each line is an address, or a street: the address base then gives its houses."""
    rules.check_operate(recovery, user)
    commune = recovery.territory
    for line in lines:
        street = strip_house_number(line) or line
        houses, _unknown = address_base.locate_streets(commune, [line] if street == line else [])
        if houses is None:
            _add_door(recovery, line, street)
        else:
            _add_houses(recovery, address_base.list_houses(commune, shapes.add_margin(houses, metres=1)))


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
    mark_door(door=_add_door(neighbour.recovery, address, neighbour.street), damage=damage, team=team)


@transaction.atomic
@site_language()
def mark_door(*, door: Door, damage: str, team: Team) -> None:
    """Damage at an address without a file opens one. A mark may worsen a household's file, never improve it."""
    files.lock(door.recovery)
    is_latest = Door.objects.filter(pk=door.pk).exclude(visited_at__gt=clock.acted_at())
    if not is_latest.update(damage=damage, visited_at=clock.acted_at()):
        return
    note = _("Visit by %(team)s: %(damage)s.") % {"team": team.name, "damage": Damage(damage).label}
    there = list(door.recovery.files.filter(address_key=door.address_key).exclude(contact=None))
    if not there and damage != Damage.NONE:
        values = {"street": door.address, "damage": damage}
        there = [files.open_file(recovery=door.recovery, form_key=ids.uuid7(), values=values)[0]]
    for file in there:
        if file.damage == damage:
            files.add_note(file, note)
        elif _rests_on_marks_alone(file):
            _correct(file, damage, note)
        else:
            worst = max(file.damage, damage, key=Damage.values.index)
            files.save_changes(file, {"damage": worst, "is_checked": False, "closed_at": None}, note)


def _rests_on_marks_alone(file: File) -> bool:
    return file.version == 1 and not file.case_id and not file.household.name


def _correct(file: File, damage: str, note: str) -> None:
    stored = File.objects.filter(pk=file.pk)
    stored.update(damage=damage, closed_at=clock.now() if damage == Damage.NONE else None)
    files.add_note(file, note)


def _add_houses(recovery: Recovery, houses: Iterable[address_base.House]) -> None:
    town = f" ({recovery.territory.name})"
    own = (each for each in houses if each.territory_id == recovery.territory_id)
    doors = [_build_door(recovery, each.address.removesuffix(town), each.street.removesuffix(town)) for each in own]
    _save_doors(recovery, doors)


def _add_door(recovery: Recovery, address: str, street: str) -> Door:
    door = _build_door(recovery, address, street)
    _save_doors(recovery, [door])
    return recovery.doors.get(address_key=door.address_key)


def _build_door(recovery: Recovery, address: str, street: str) -> Door:
    address = fit(Door, "address", address)
    key = build_address_key(address, recovery.territory.name)
    return Door(recovery=recovery, address=address, address_key=key, street=street, number=parse_house_number(address))


def _save_doors(recovery: Recovery, doors: list[Door]) -> None:
    """A new door takes the spelling and the team of its street."""
    listed = recovery.doors.order_by().values_list("street", "team").distinct()
    known = {text.fold(street): (street, team_id) for street, team_id in listed}
    for door in doors:
        door.street, door.team_id = known.get(text.fold(door.street), (door.street, None))
    Door.objects.bulk_create(doors, ignore_conflicts=True)
