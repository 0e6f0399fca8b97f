"""Find the communes that a drawing touches, and the areas that need no drawing."""

import shapely
from django.db.models import QuerySet

from boucle.before.town.models import HazardZone
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.engine import outlines
from boucle.foundation.territories.models import Outline, Territory


def list_communes_in_polygon(territory: Territory, polygon: shapely.Polygon) -> list[Territory]:
    communes = list(territories_queries.list_communes(territory))
    outline_by_id = Outline.objects.in_bulk([each.pk for each in communes])
    geometry = outlines.to_geojson(polygon)

    def intersects(commune: Territory) -> bool:
        if commune.pk in outline_by_id:
            return bool(polygon.intersects(shapely.geometry.shape(outline_by_id[commune.pk].geometry)))
        distance = outlines.distance_to_border(geometry, commune.lat or 0, commune.lon or 0)
        return distance <= territories_queries.estimate_reach(commune.radius)

    return [each for each in communes if intersects(each)]


def select_ready_areas(territory: Territory) -> QuerySet[HazardZone]:
    """Select the hazard zones that an alert or an order may use. A wider territory's zone reaches beyond this one."""
    return HazardZone.objects.filter(town__outward__outside=territory).select_related("town").defer("geometry")
