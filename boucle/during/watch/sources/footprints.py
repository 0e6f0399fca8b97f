"""A territory's shape and names, for matching against external alerts."""

import shapely

from boucle.during.watch.sources.engine import areas
from boucle.foundation.territories.models import Outline, Territory

DEFAULT_RADIUS_METRES = 2000.0  # the median French commune
COUNTRY_NAMES = {"FR": ("France",), "BE": ("Belgique", "Belgium", "België")}


def load_footprint(territory: Territory) -> areas.Footprint:
    ancestors = Territory.objects.filter(inward__inside=territory.pk)
    names = [*ancestors.values_list("name", flat=True), *COUNTRY_NAMES.get(territory.country, ())]
    border = Outline.objects.filter(territory=territory.pk).values_list("geometry", flat=True).first()
    shape = shapely.make_valid(shapely.geometry.shape(border)) if border else None
    if shape is None and territory.lat is not None and territory.lon is not None:
        shape = areas.build_circle(territory.lon, territory.lat, (territory.radius or DEFAULT_RADIUS_METRES) / 1000)
    return areas.Footprint(shape, frozenset(map(areas.normalize_place_name, names)), territory.country)
