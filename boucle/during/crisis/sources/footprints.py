"""A territory's shape, names and codes, for matching against external alerts."""

import hashlib

import shapely
from shapely.geometry import base

from boucle.during.crisis.sources.engine import areas, geocodes
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.enums import Level
from boucle.foundation.territories.models import Outline, Territory, Within

DEFAULT_RADIUS_METRES = 2000.0  # the median French commune
HULL_MARGIN_DEGREES = 0.03  # around the centres of a territory's communes
# Without a border, a commune is assumed to extend this many radii from its centre, since few communes are round.
REACH_RADII = 3
DEFAULT_REACH_KM = 15.0  # for a commune of unknown area; some merged Belgian communes are this large
MATCHING_VERSION = "2"  # change it with the matching rules, so that the alerts in force are checked again
COUNTRY_NAMES = {"FR": ("France",), "BE": ("Belgique", "Belgium", "België")}


def load_footprint(territory: Territory) -> areas.Footprint:
    # Include the ancestors of every territory inside this one, because a river basin may span several provinces.
    inside = Within.objects.filter(outside=territory.pk).values("inside")
    related = dict(Within.objects.filter(inside__in=inside).values_list("outside__code", "outside__name").distinct())
    names = [*related.values(), *COUNTRY_NAMES.get(territory.country, ())]
    shape = load_shape(territory)
    return areas.Footprint(
        shape=shape,
        names=frozenset(map(areas.normalize_place_name, names)),
        country=territory.country,
        codes=geocodes.add_districts(related),
        margin=None if shape is None else _build_margin(territory, shape),
    )


def _build_margin(territory: Territory, shape: base.BaseGeometry) -> base.BaseGeometry | None:
    """Return a deliberately large shape around the territory's communes, for use when its border is not loaded.

    Return None if the border is loaded.
    """
    if Outline.objects.filter(territory=territory.pk).exists():
        return None
    communes = territories_queries.list_communes(territory).filter(lat__isnull=False)
    rows = list(
        communes.values_list("lon", "lat", "radius", "drawn__west", "drawn__south", "drawn__east", "drawn__north")
    )
    parts = [
        shapely.box(*box)
        if box[0] is not None
        else areas.build_circle(lon, lat, REACH_RADII * radius / 1000 if radius else DEFAULT_REACH_KM)
        for lon, lat, radius, *box in rows
    ]
    return shapely.GeometryCollection([shape, *parts]).convex_hull


def load_zone_names() -> frozenset[str]:
    """Return the normalized names of the départements and provinces, for which weather warnings are issued."""
    names = Territory.objects.filter(level=Level.DEPARTMENT).values_list("name", flat=True)
    return frozenset(map(areas.normalize_place_name, names))


def lacks_borders(territory: Territory) -> bool:
    return (
        not Outline.objects.filter(territory=territory.pk).exists()
        and territories_queries.list_communes(territory).filter(drawn=None).exists()
    )


def compute_digest(footprint: areas.Footprint) -> str:
    """Return a value that changes when the territory's border or communes do."""
    shapes = [each.normalize().wkb_hex for each in (footprint.shape, footprint.margin) if each is not None]
    return hashlib.sha256(" ".join([MATCHING_VERSION, *shapes, *sorted(footprint.codes)]).encode()).hexdigest()


def load_shape(territory: Territory) -> base.BaseGeometry | None:
    """Return the territory's border. Failing that, return a circle of the same area, or the hull of its communes."""
    border = Outline.objects.filter(territory=territory.pk).values_list("geometry", flat=True).first()
    if border:
        return shapely.make_valid(shapely.geometry.shape(border))
    if territory.lat is not None and territory.lon is not None:
        return areas.build_circle(territory.lon, territory.lat, (territory.radius or DEFAULT_RADIUS_METRES) / 1000)
    points = list(Territory.objects.filter(outward__outside=territory.pk, lat__isnull=False).values_list("lon", "lat"))
    return shapely.MultiPoint(points).convex_hull.buffer(HULL_MARGIN_DEGREES) if points else None
