"""Find the communes that a drawing touches."""

import shapely

from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.engine import outlines
from boucle.foundation.territories.models import Outline, Territory


def list_communes_in_polygon(territory: Territory, polygon: shapely.Polygon) -> list[Territory]:
    communes = list(territories_queries.list_communes(territory))
    outline_by_id, geometry = Outline.objects.in_bulk([each.pk for each in communes]), outlines.to_geojson(polygon)

    def intersects(commune: Territory) -> bool:
        if commune.pk in outline_by_id:
            return bool(polygon.intersects(shapely.geometry.shape(outline_by_id[commune.pk].geometry)))
        distance = outlines.distance_to_border(geometry, commune.lat or 0, commune.lon or 0)
        return distance <= territories_queries.estimate_reach(commune.radius)

    return [each for each in communes if intersects(each)]
