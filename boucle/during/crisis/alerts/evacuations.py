"""The areas under an order to evacuate, which a later alert may leave out and must not hide."""

from typing import Any, TypedDict

from boucle.during.crisis.alerts import display, queries
from boucle.during.crisis.enums import ZoneKind
from boucle.during.crisis.geometry import shapes
from boucle.during.crisis.instructions import areas as zone_areas
from boucle.during.crisis.instructions import queries as instructions_queries
from boucle.during.crisis.models import PublicAlert, Room, Zone
from boucle.during.crisis.queries import is_exercise
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.models import Territory


class Exclusion(TypedDict):
    """An evacuated area, as `PublicAlert.exclusions` stores it. It has streets, a polygon or a circle."""

    order: str  # its key among the orders
    name: str
    streets: list[str]
    stretches: list[dict[str, Any]]
    polygon: str
    circle: str
    communes: list[int]  # the territories that hold it


def list_evacuated(room: Room, *, follows: PublicAlert | None = None) -> dict[str, Exclusion]:
    """Return the evacuated areas by key ("alert-3", "zone-2"), without that of the alert being updated or lifted."""
    territory = room.situation.territory
    if is_exercise(room):
        alerts = list(filter(queries.is_shown, queries.list_room_alerts(room)))
        zones = list(room.zones.filter(kind=ZoneKind.EVACUATED, ended_at=None))
    else:
        alerts = queries.list_shown(territory)
        zones = list_public_zones(territory)
    found = {f"alert-{each.pk}": _describe_alert(each) for each in alerts if instructions_queries.is_evacuation(each)}
    found |= {f"zone-{each.pk}": describe_zone(each) for each in zones if not is_announced(each, alerts)}
    if follows is not None:
        found.pop(f"alert-{follows.pk}", None)
    return {key: each for key, each in found.items() if each["streets"] or each["polygon"] or each["circle"]}


def list_contradicted(alert: PublicAlert) -> list[Exclusion]:
    """Return the evacuated areas that an alert to stay in has still to leave out."""
    if not queries.says_to_stay(alert):
        return []
    evacuated = list_evacuated(alert.room, follows=alert.follows)
    keys = (f"alert-{each.pk}" for each, is_opposite in queries.list_overlapping(alert).items() if is_opposite)
    return [evacuated[key] for key in keys if key in evacuated]


def _get_zone_area(zone: Zone) -> list[int]:
    return [zone.room.situation.territory_id]


@territories_queries.cache_by_group(_get_zone_area)
def list_public_zones(territory: Territory) -> list[Zone]:
    zones = Zone.objects.filter(
        territories_queries.match_overlapping(territory.pk, "room__situation__territory"),
        kind=ZoneKind.EVACUATED,
        ended_at=None,
        room__situation__nature__in=PUBLIC_NATURES,
    )
    return list(zones.select_related("room__situation__territory"))


def is_announced(zone: Zone, alerts: list[PublicAlert]) -> bool:
    """Return whether the orders to evacuate among `alerts` name the whole zone."""
    area = describe_zone(zone)
    orders = [each for each in alerts if instructions_queries.is_evacuation(each)]
    if area["polygon"]:
        return any(each.polygon == area["polygon"] for each in orders)
    announced = (street for each in orders for street in each.list_stretches())
    return not zone_areas.list_uncovered(zone.list_stretches(), by=announced)


def describe_zone(zone: Zone) -> Exclusion:
    drawing = shapes.load_shape(zone.geometry) if zone.is_drawn and zone.geometry else None
    stretches = [] if drawing else zone.list_stretches()
    streets = [each.label for each in stretches]
    return Exclusion(
        order=instructions_queries.get_key(zone) if zone.uid else "",
        name=", ".join(streets) or zone.title.partition(":")[2].strip() or zone.title,
        streets=streets,
        stretches=[each.serialize() for each in stretches],
        polygon=shapes.format_alert_polygon(drawing) if drawing else "",
        circle="",
        communes=[zone.room.situation.territory_id],
    )


def _describe_alert(alert: PublicAlert) -> Exclusion:
    first = alert.texts[0]
    return Exclusion(
        order=instructions_queries.get_key(alert.zone) if alert.zone else alert.uid.hex,
        name=", ".join(display.list_places(alert, first["language"])) or first["headline"],
        streets=alert.streets,
        stretches=[each.serialize() for each in alert.list_stretches()],
        polygon=alert.polygon,
        circle=alert.circle,
        communes=[each.pk for each in alert.communes.all()] or [alert.room.situation.territory_id],
    )
