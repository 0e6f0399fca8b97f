"""Position this server's street tiles under a static map."""

import math
from dataclasses import dataclass

from boucle.foundation.territories.basemap import tile_source
from boucle.foundation.territories.engine import outlines

MIN_TILE_SIZE = 190  # drawing units, so that labels are legible


@dataclass(frozen=True)
class StreetTile:
    address: str  # the tile's URL
    x: float
    y: float
    side: float


def place_tiles(view: outlines.Viewport, min_size: int = MIN_TILE_SIZE) -> list[StreetTile]:
    """Return the street tiles that cover the view, with their positions in drawing units.

    Return [] if this server has no basemap of its own, because tiles are never loaded from another server.
    """
    config = tile_source.get_tile_config()
    if not config["zooms"]:
        return []
    world = 2 * math.pi * view.scale  # the Earth's circumference in drawing units
    zooms = [int(zoom) for zoom in str(config["zooms"]).split()]
    zoom = max([zoom for zoom in zooms if world / 2**zoom >= min_size] or zooms[:1])
    side = world / 2**zoom
    left = (view.middle[0] + math.pi) * view.scale - view.width / 2
    top = (math.pi - view.middle[1]) * view.scale - view.height / 2
    return [
        StreetTile(
            str(config["tiles"]).format(z=zoom, x=column, y=row),
            round(column * side - left, 2),
            round(row * side - top, 2),
            round(side, 2),
        )
        for row in range(int(top // side), int((top + view.height) // side) + 1)
        for column in range(int(left // side), int((left + view.width) // side) + 1)
    ]
