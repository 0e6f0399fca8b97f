"""Compute which services a zone stops, and which other services then fail because they depend on them."""

from dataclasses import dataclass, field
from datetime import datetime, timedelta

import numpy as np
import shapely
from django.db.models import Q, QuerySet

from boucle.before.dominos import rules as dominos_rules
from boucle.before.dominos.engine import run, timeline
from boucle.before.dominos.inventory import queries as inventory_queries
from boucle.before.dominos.models import Inventory, Service
from boucle.before.dominos.power_cut import draft
from boucle.before.dominos.power_cut import queries as power_cut_queries
from boucle.before.plans import rules as plans_rules
from boucle.during.crisis.enums import ZoneKind
from boucle.during.crisis.geometry import shapes
from boucle.during.crisis.models import Zone
from boucle.foundation.accounts.models import User
from boucle.foundation.territories.models import Territory

HORIZON_HOURS = 72


@dataclass(frozen=True)
class Failure:
    service: Service
    at: datetime
    cause: Service | None  # None if the zone itself stops it


@dataclass
class Cascade:
    has_data: bool = False
    is_partial: bool = False  # True if the user may not see the private services of a wider territory's inventory
    failures: list[Failure] = field(default_factory=list)
    unlocated: int = 0


def list_inventories(territory: Territory, user: User) -> list[Inventory]:
    near = Q(territory__outward__outside=territory) | Q(territory__inward__inside=territory)
    return [each for each in Inventory.objects.filter(near).distinct() if dominos_rules.can_read(each, user)]


def select_services(territory: Territory, user: User) -> QuerySet[Service]:
    inventories = list_inventories(territory, user)
    whole = [each for each in inventories if dominos_rules.is_staff(each, user)]
    return Service.objects.filter(Q(inventory__in=whole) | Q(inventory__in=inventories, is_open=True)).order_by("name")


def compute_cascade(zone: Zone, user: User) -> Cascade:
    """Return the services that fail, or fail sooner, because of this zone.

    Other zones in force are taken into account.
    """
    others = list(zone.room.zones.filter(ended_at=None).exclude(pk=zone.pk))
    origin = min(each.created_at for each in (zone, *others))
    horizon = _count_minutes(origin, zone.created_at) + HORIZON_HOURS * 60
    cascade = Cascade()
    for town in _list_towns(zone.room.situation.territory, user):
        cascade.has_data |= bool(town.services)
        cascade.is_partial |= not town.is_whole
        cascade.unlocated += sum(service.lat is None or zone.geometry is None for service in town.services)
        own = _list_outages(town, zone, origin)
        if not own:
            continue
        rest = [outage for other in others for outage in _list_outages(town, other, origin)]
        before = _find_first_losses(town, rest, horizon)
        after = _find_first_losses(town, rest + own, horizon)
        direct = dict(own)
        cascade.failures += [Failure(town.services[row], zone.created_at, None) for row in direct]
        cascade.failures += [
            Failure(town.services[row], origin + timedelta(minutes=minute), town.services[cause])
            for row, (minute, cause) in after.items()
            if row not in direct and cause != timeline.NOBODY and minute < before.get(row, (horizon, 0))[0]
        ]
    cascade.failures.sort(key=lambda each: (each.cause is not None, each.at, not each.service.is_vital))
    return cascade


def _list_towns(territory: Territory, user: User) -> list[inventory_queries.Town]:
    """Return the inventories and, unless the town has its own, the sites of its power cut test."""
    inventories = list_inventories(territory, user)
    towns = [inventory_queries.get_town(each, is_whole=dominos_rules.is_staff(each, user)) for each in inventories]
    if any(town.services and each.territory_id == territory.pk for each, town in zip(inventories, towns, strict=True)):
        return towns
    test = power_cut_queries.find_current(territory)
    if test and plans_rules.is_staff(test.plan, user):
        towns.append(draft.compile_draft(draft.build_draft(test.plan, test.answers)))
    return towns


def _count_minutes(origin: datetime, at: datetime) -> int:
    return int((at - origin).total_seconds() // 60)


def _list_outages(town: inventory_queries.Town, zone: Zone, origin: datetime) -> list[tuple[int, int]]:
    """Return (row, minute) for each service that the zone stops. A closed road stops no service.

    `row` is the service's index in `town.services`. `minute` is when the zone was recorded, counted from `origin`.
    """
    rows = [town.rows[zone.service_id]] if zone.service_id in town.rows else []
    if zone.geometry and zone.kind in (ZoneKind.FLOOD, ZoneKind.EVACUATED) and town.services:
        lons, lats = np.array([(service.lon, service.lat) for service in town.services], dtype=float).T
        area = shapes.add_margin(shapes.load_shape(zone.geometry))
        rows = np.flatnonzero(shapely.contains_xy(area, lons, lats)).tolist()
    return [(row, _count_minutes(origin, zone.created_at)) for row in rows]


def _find_first_losses(
    town: inventory_queries.Town, outages: list[tuple[int, int]], horizon: int
) -> dict[int, tuple[int, int]]:
    """Simulate the outages, and return {service index: (minute of its first failure, index of the cause)}.

    Indexes refer to `town.services`. The simulation ends after `horizon` minutes.
    """
    if not outages:
        return {}
    rows, starts = zip(*outages, strict=True)
    ends = np.full(len(rows), timeline.NEVER, dtype=np.int32)
    losses = run.run(town.model, timeline.Outages(np.array(rows, np.int64), np.array(starts, np.int32), ends), horizon)
    found = zip(losses.service.tolist(), losses.start.tolist(), losses.because.tolist(), strict=True)
    return {row: (minute, cause) for row, minute, cause in reversed(list(found))}
