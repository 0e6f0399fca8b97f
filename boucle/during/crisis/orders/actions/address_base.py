"""Keep orders and doors true when stored addresses are read again."""

from collections.abc import Sequence
from typing import Any

import shapely
from django.db import transaction
from django.db.models import Q

from boucle.during.cases import queries
from boucle.during.cases.enums import CaseInstruction, CaseStatus
from boucle.during.cases.models import DOOR_FIELDS, Case
from boucle.during.crisis import actions
from boucle.during.crisis.alerts import queries as alerts_queries
from boucle.during.crisis.alerts.subscribers.actions import instruct
from boucle.during.crisis.enums import ORDER_KINDS
from boucle.during.crisis.instructions import queries as instructions_queries
from boucle.during.crisis.models import PublicAlert, Team, Zone
from boucle.during.crisis.orders import addresses
from boucle.during.crisis.orders.actions import occupants, releases, roll
from boucle.foundation.core import clock
from boucle.foundation.core.actions import bulk_update
from boucle.foundation.situations.actions import invalidate_pages
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.addresses.areas import Area


def store_street_keys(**kwargs: Any) -> None:
    """Give their keys to the zones and alerts of an earlier release."""
    for alert in PublicAlert.objects.filter(stretches__isnull=True):
        _read_published(alert)
        bulk_update([alert], ["streets", "stretches"])
    for zone in Zone.objects.filter(stretches__isnull=True):
        _read_published(zone)
        _link_alerts(zone)
        _save_area(zone)


def follow_new_base(**kwargs: Any) -> None:
    for alert in PublicAlert.objects.filter(Q(expires_at__gt=clock.now()) | Q(zone__isnull=False, zone__ended_at=None)):
        _read_again(alert)
        bulk_update([alert], ["stretches"])
    for pk in Zone.objects.filter(Q(ended_at=None) | instructions_queries.match_recent()).values_list("pk", flat=True):
        with transaction.atomic():
            zone = Zone.objects.get(pk=pk)
            actions.lock_room(zone.room)
            zone.refresh_from_db()
            _read_again(zone)
            _save_area(zone)
    rooms = Zone.objects.filter(kind__in=ORDER_KINDS, ended_at=None).values("room")
    for situation in Situation.objects.running().filter(pk__in=rooms):
        with transaction.atomic():
            actions.lock_room(situation.room)
            releases.review(situation, releases.IS_UNDER_ORDER | releases.IS_PERHAPS_INSIDE)
    instruct.notify_everybody()


def follow_cases(*, ids: Sequence[int], **kwargs: Any) -> None:
    """Move the cases that a team must visit to the door that their address now gives."""
    cases = Case.objects.filter(pk__in=ids, situation__closed_at=None).exclude(instruction="")
    for situation in Situation.objects.filter(pk__in=cases.values("situation")):
        own = list(cases.filter(situation=situation))
        doors = addresses.Doors(situation)
        renamed = set()
        for case in own:
            former = case.street
            is_door = case.origin == "address"
            is_house = is_door and bool(case.number)  # its street keeps the name that teams know
            if not (is_house or case.location.is_doubtful):
                doors.assign(case)
            if is_door:
                case.door = addresses.identify_door(case.location)
            renamed.add((former, case.street))
        bulk_update(own, DOOR_FIELDS)
        _follow_teams(situation, renamed)


def _link_alerts(zone: Zone) -> None:
    """Before 0.5, an alert did not refer to the evacuation that it announced: only their areas match."""
    if zone.ended_at or not zone.is_evacuation:
        return
    unlinked = zone.room.alerts.filter(zone=None, sent_at__isnull=False)
    for alert in filter(instructions_queries.is_evacuation, unlinked):
        if alerts_queries.has_area_of(alert, zone):
            alert.zone = zone
            bulk_update([alert], ["zone"])


def _read_published(row: Zone | PublicAlert) -> None:
    row.set_stretches([each for line in row.streets for each in row.build_line_reader().read_published(line)])


def _read_again(row: Zone | PublicAlert) -> None:
    lines_reader = row.build_line_reader()
    row.set_stretches([lines_reader.read_again(each) for each in row.list_stretches()])


@transaction.atomic
def _save_area(zone: Zone) -> None:
    situation = zone.room.situation
    is_in_force = zone.ended_at is None
    if is_in_force and zone.streets and not zone.is_drawn:
        houses = Area(situation.territory, tuple(zone.list_stretches())).shape
        zone.geometry = shapely.geometry.mapping(houses) if houses else zone.geometry
    bulk_update([zone], ["streets", "stretches", "geometry"])
    if is_in_force:
        invalidate_pages(situation)
        occupants.confine_shelters(zone=zone)
    # `add_earlier_evacuations` lists an order that has no case at all.
    if (
        is_in_force
        and zone.is_evacuation
        and not situation.is_closed
        and zone.cases.filter(queries.IS_ADDRESS).exists()
    ):
        roll.complete_evacuation(zone=zone)
        _replace_whole_streets(zone)


def _replace_whole_streets(zone: Zone) -> None:
    """A street's one row gives way to its houses, unless it has news. It is released, so that a late mark is kept."""
    situation = zone.room.situation
    doors = addresses.Doors(situation)
    renamed = set()
    for stretch in (each for each in zone.list_stretches() if each.is_in_base and not each.is_hamlet):
        rows = zone.cases.filter(key=f"address:{stretch.label}", status=CaseStatus.TO_WARN)
        for former in rows.values_list("street", flat=True):
            renamed |= {(former, doors.name_street(house)) for house in Area(situation.territory, (stretch,)).houses}
        rows.update(zone=None, instruction=CaseInstruction.RETURN)
    _follow_teams(situation, renamed)


def _follow_teams(situation: Situation, renamed: set[tuple[str, str]]) -> None:
    """A team keeps its doors under their street's new name, unless another team has that street."""
    teams = list(Team.objects.filter(situation=situation))
    for former, new in sorted(renamed):
        holders = {street: team for team in teams for street in team.streets}
        if new and former in holders and new not in holders:
            holders[former].streets.append(new)
    names = {former for former, _new in renamed}
    gone = names - set(queries.select_cases(situation).filter(street__in=names).values_list("street", flat=True))
    for team in teams:
        team.streets = [street for street in team.streets if street not in gone]
    bulk_update(teams, ["streets"])
