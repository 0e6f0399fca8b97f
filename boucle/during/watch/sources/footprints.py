"""A territory's shape, names and codes, for matching against external alerts."""

import shapely
from shapely.geometry import base

from boucle.during.watch.sources.engine import areas, geocodes
from boucle.foundation.territories.models import Outline, Territory, Within

DEFAULT_RADIUS_METRES = 2000.0  # the median French commune
HULL_MARGIN_DEGREES = 0.03  # around the centres of a territory's communes
COUNTRY_NAMES = {"FR": ("France",), "BE": ("Belgique", "Belgium", "België")}


def load_footprint(territory: Territory) -> areas.Footprint:
    ancestors = Territory.objects.filter(inward__inside=territory.pk)
    names = [*ancestors.values_list("name", flat=True), *COUNTRY_NAMES.get(territory.country, ())]
    # The ancestors of everything inside: a basin may span several provinces without lying in any.
    inside = Within.objects.filter(outside=territory.pk).values("inside")
    codes = Within.objects.filter(inside__in=inside).values_list("outside__code", flat=True).distinct()
    return areas.Footprint(
        shape=load_shape(territory),
        names=frozenset(map(areas.normalize_place_name, names)),
        country=territory.country,
        codes=geocodes.add_districts(codes),
    )


def load_shape(territory: Territory) -> base.BaseGeometry | None:
    """Return the border, else a circle of the same area, else the hull of the communes inside."""
    border = Outline.objects.filter(territory=territory.pk).values_list("geometry", flat=True).first()
    if border:
        return shapely.make_valid(shapely.geometry.shape(border))
    if territory.lat is not None and territory.lon is not None:
        return areas.build_circle(territory.lon, territory.lat, (territory.radius or DEFAULT_RADIUS_METRES) / 1000)
    points = list(Territory.objects.filter(outward__outside=territory.pk, lat__isnull=False).values_list("lon", "lat"))
    return shapely.MultiPoint(points).convex_hull.buffer(HULL_MARGIN_DEGREES) if points else None
