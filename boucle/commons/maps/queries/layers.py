"""The town's hazard zones and places, as JSON for the interactive map."""

import shapely

from boucle.commons.maps import engine, registry
from boucle.foundation.territories.models import Territory

MAX_PUBLIC_POINTS, MAX_STAFF_POINTS = 6_000, 20_000  # in all zones; 6,000 points compress to about 35 kB


def serialize_zones(territory: Territory, *, is_staff: bool) -> list[dict[str, object]]:
    zones = [zone for find in registry.ZONE_FINDERS for zone in find(territory, is_staff)]
    sizes = [int(shapely.get_num_coordinates(shapely.geometry.shape(zone.geometry))) for zone in zones]
    budget = MAX_STAFF_POINTS if is_staff else MAX_PUBLIC_POINTS
    serialized: list[dict[str, object]] = []
    # Small zones take what they need of an equal share, and leave the rest to the large ones.
    for size, zone in sorted(zip(sizes, zones, strict=True), key=lambda pair: pair[0]):
        share = min(size, budget // (len(zones) - len(serialized)))
        budget -= share
        geometry = engine.simplify_geometry(zone.geometry, share)
        serialized.append({"name": zone.name, "kind": zone.kind, "geometry": geometry})
    return serialized


def serialize_places(territory: Territory, *, is_staff: bool) -> list[dict[str, object]]:
    return [
        {"name": name, "kind": kind, "geometry": {"type": "Point", "coordinates": [lon, lat]}}
        for find in registry.PLACE_FINDERS
        for name, kind, (lat, lon) in find(territory, is_staff)
    ]


LAYERS = {"zones": serialize_zones, "places": serialize_places}
