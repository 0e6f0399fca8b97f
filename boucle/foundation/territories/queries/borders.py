"""Borders as SVG paths and bounding boxes, and the communes that a drawing touches."""

from collections.abc import Sequence

import shapely
from django.db.models import Max, Min

from boucle.foundation.core import tiles
from boucle.foundation.territories.engine import outlines
from boucle.foundation.territories.models import Outline, Territory
from boucle.foundation.territories.queries import hierarchy, reverse_geocoder

MAX_PATHS_LENGTH = 12_000  # characters of borders in one page


def build_outline_paths(
    territories: Sequence[Territory], box: tiles.Box, width: float, height: float, *, max_length: int = MAX_PATHS_LENGTH
) -> list[tuple[Territory, str]]:
    """Return `(territory, SVG path data)` for each territory that has a border, in the given order.

    The box is projected with Mercator and centred in `width` × `height` units. The paths are simplified to about
    `max_length` characters in total.
    """
    drawn = Outline.objects.in_bulk([territory.pk for territory in territories])
    shown = [territory for territory in territories if territory.pk in drawn]
    view = outlines.fit_viewport(box, width, height)
    paths = outlines.build_svg_paths([drawn[territory.pk].geometry for territory in shown], view, max_length)
    return list(zip(shown, paths, strict=True))


def get_outlines_box(territories: Sequence[Territory]) -> tiles.Box | None:
    rows = Outline.objects.filter(territory__in=[territory.pk for territory in territories])
    sides = rows.aggregate(Min("south"), Min("west"), Max("north"), Max("east"))
    values = [sides[name] for name in ("south__min", "west__min", "north__max", "east__max")]
    return None if None in values else tiles.Box(*values)


def get_communes_box(territory: Territory, margin: float) -> tiles.Box | None:
    """Return the bounding box of a territory's communes.

    If any commune has no border, the box also covers `margin` degrees around the centre of every commune.
    """
    borders = Outline.objects.filter(territory__outward__outside=territory)
    drawn = borders.aggregate(south=Min("south"), west=Min("west"), north=Max("north"), east=Max("east"))
    communes = hierarchy.list_communes(territory).filter(lat__isnull=False).order_by()
    centres = communes.aggregate(south=Min("lat"), west=Min("lon"), north=Max("lat"), east=Max("lon"))
    if centres["south"] is None:
        return None if drawn["south"] is None else tiles.Box(**drawn)
    margins = {"south": -margin, "west": -margin, "north": margin, "east": margin}
    around = tiles.Box(**{side: centres[side] + margins[side] for side in margins})
    if drawn["south"] is None:
        return around
    if Outline.objects.filter(territory__in=communes.values("pk")).count() == communes.count():
        return tiles.Box(**drawn)  # every commune has a border
    outermost = {side: (min if side in ("south", "west") else max) for side in margins}
    return tiles.Box(**{side: outermost[side](drawn[side], getattr(around, side)) for side in margins})


def list_communes_in_polygon(territory: Territory, polygon: shapely.Polygon) -> list[Territory]:
    communes = list(hierarchy.list_communes(territory))
    outline_by_id = Outline.objects.in_bulk([each.pk for each in communes])
    geometry = outlines.to_geojson(polygon)

    def intersects(commune: Territory) -> bool:
        if commune.pk in outline_by_id:
            return bool(polygon.intersects(shapely.geometry.shape(outline_by_id[commune.pk].geometry)))
        distance = outlines.distance_to_border(geometry, commune.lat or 0, commune.lon or 0)
        return distance <= reverse_geocoder.estimate_reach(commune.radius)

    return [each for each in communes if intersects(each)]
