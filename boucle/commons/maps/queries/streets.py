"""Position this server's street tiles under a static map, and choose the names to write over them."""

import gzip
import math
from collections.abc import Sequence
from dataclasses import dataclass
from functools import lru_cache

import shapely
from shapely import affinity

from boucle.foundation.territories.basemap import tile_source, tile_svg, tilefile
from boucle.foundation.territories.basemap.kinds import TILE_SIZE
from boucle.foundation.territories.engine import outlines

MIN_TILE_SIZE = 190  # drawing units; smaller tiles would add much to a page's weight
TOWN_STYLES = ("a", "b", "c")
LETTER_WIDTH = 0.56  # of the font's size


@dataclass(frozen=True)
class StreetTile:
    address: str  # the URL of the tile without its names
    x: float
    y: float
    side: float
    key: tuple[int, int, int]  # zoom, column, row


@dataclass(frozen=True)
class Name:
    text: str
    x: float
    y: float
    angle: int = 0
    is_town: bool = False


def place_tiles(view: outlines.Viewport, min_size: int = MIN_TILE_SIZE) -> list[StreetTile]:
    """Return the street tiles that cover the view, with their positions in drawing units.

    Return [] if this server has no streets of its own there, because tiles are never loaded from another server.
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
    placed = [
        StreetTile(
            str(config["tiles"]).format(z=zoom, x=column, y=f"{row}-plain"),
            round(column * side - left, 2),
            round(row * side - top, 2),
            round(side, 2),
            (zoom, column, row),
        )
        for row in range(int(top // side), int((top + view.height) // side) + 1)
        for column in range(int(left // side), int((left + view.width) // side) + 1)
    ]
    return placed if any(map(_find_stored, placed)) else []


def read_tile(tile: StreetTile) -> str:
    """Return the tile's SVG, or "" outside the loaded area."""
    stored = _find_stored(tile)
    return gzip.decompress(stored.gzipped).decode() if stored else ""


def _find_stored(tile: StreetTile) -> tilefile.StoredTile | None:
    basemap = tilefile.get_basemap()
    return basemap.get_tile(*tile.key) if basemap else None


@lru_cache(maxsize=256)
def _read_labels(stored: tilefile.StoredTile) -> list[tile_svg.TileLabel]:
    return tile_svg.read_labels(gzip.decompress(stored.gzipped).decode())


def list_names(placed: Sequence[StreetTile]) -> list[Name]:
    """Return the names on the tiles: towns first, then those that the basemap shows soonest."""
    found = [(label, tile) for tile in placed if (stored := _find_stored(tile)) for label in _read_labels(stored)]
    found.sort(key=lambda pair: (pair[0].style not in TOWN_STYLES, pair[0].step))
    return [
        Name(
            label.text,
            round(tile.x + label.x * tile.side / TILE_SIZE),
            round(tile.y + label.y * tile.side / TILE_SIZE),
            round(label.angle),
            label.style in TOWN_STYLES,
        )
        for label, tile in found
    ]


def choose_names(names: Sequence[Name], view: outlines.Viewport, size: int, limit: int) -> list[Name]:
    """Keep the first `limit` different names that fit in the view, at this font size, without overlapping."""
    frame = shapely.box(0, 0, view.width, view.height - size)  # the last line is for the credit
    chosen: dict[str, Name] = {}
    taken: list[shapely.Polygon] = []
    for name in names:
        if len(chosen) == limit:
            break
        if name.text in chosen or not view.contains(name.x, name.y):
            continue
        half = LETTER_WIDTH * size * len(name.text) * (1.2 if name.is_town else 1) / 2
        room = affinity.rotate(shapely.box(name.x - half, name.y - size, name.x + half, name.y + size), name.angle)
        if frame.contains(room) and not any(shapely.intersects(room, taken)):
            chosen[name.text] = name
            taken.append(room)
    return list(chosen.values())
