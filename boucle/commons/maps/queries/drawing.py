"""Draw a map, for paper or an image, as one self-contained SVG: streets, borders, hazard zones and numbered places."""

import math
import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from html import escape
from string import ascii_uppercase
from typing import NamedTuple

import shapely
from django.utils.translation import gettext as _
from shapely.geometry.base import BaseGeometry

from boucle.commons.maps import engine
from boucle.commons.maps.queries import background, streets
from boucle.commons.maps.registry import Area as Area
from boucle.commons.maps.registry import Place
from boucle.foundation.core import tiles
from boucle.foundation.core.text import shorten
from boucle.foundation.territories.basemap import stylesheet, tile_svg
from boucle.foundation.territories.basemap.kinds import FIRST_ZOOM, Kind
from boucle.foundation.territories.engine import outlines
from boucle.foundation.territories.models import Territory

WIDTH, HEIGHT = 720, 540
MIN_RADIUS_METRES = 400
MAX_ZONE_LENGTH = 60_000  # characters
MARK_SIZE, SMALL_MARK_SIZE = 26, 20
MANY_MARKS = 25
KEY_ROW_HEIGHT, MAX_KEYED_ZONES, MAX_KEY_NAME_LENGTH = 26, 8, 42
MIN_TILE_SIZE = 80  # paper is sharp enough for the small streets of a whole town
NAME_SIZE, MAX_NAMES = 10, 90
INK, SOFT, LAND = (stylesheet.LIGHT_COLOURS[name] for name in ("ink", "soft", "land"))
COLOURS = ("#1f5fa8", "#b3401c", "#6b3fa0", "#1c7a4a", "#8a6400")
STREETS_CREDIT = "© OpenStreetMap contributors"
TEXT_STYLE = (
    "font-family:Public Sans,sans-serif;font-weight:700;text-anchor:middle;dominant-baseline:central;stroke:none"
)
KEY_STYLE = f"font-family:Public Sans,sans-serif;font-size:14px;dominant-baseline:central;fill:{INK}"
NAME_STYLE = f"{TEXT_STYLE};font-weight:400;fill:{SOFT};stroke:{LAND};stroke-width:2.5;paint-order:stroke"


class Mark(NamedTuple):
    text: str
    point: background.Point
    colour: str
    rounding: int


class Layer(NamedTuple):
    zone: Area
    letter: str
    colour: str
    shape: BaseGeometry


@dataclass(frozen=True)
class PlanMap:
    svg: str
    legend: Sequence[tuple[str, str, str]]  # mark, name, type

    @property
    def has_streets(self) -> bool:
        return STREETS_CREDIT in self.svg


def draw_map(
    territory: Territory, zones: Sequence[Area], places: Sequence[Place], *, has_letters: bool = True
) -> PlanMap | None:
    """Draw lettered zones and numbered (name, kind, point) places, or else the territory. None if it would be blank."""
    points = [point for _name, _kind, point in places]
    geometries = [zone.geometry for zone in zones]
    box = background.choose_box(territory, points, geometries, radius=MIN_RADIUS_METRES, is_local=True)
    if box is None:
        return None
    key_rows = math.ceil(min(len(zones), MAX_KEYED_ZONES) / 2) if len(zones) > 1 else 0
    ground = background.build_background(territory, box, WIDTH, HEIGHT - key_rows * KEY_ROW_HEIGHT)
    view = ground.view
    shapes = [*_draw_background(territory, ground)]
    if not (zones or places or ground.borders or STREETS_CREDIT in shapes[-1]):
        return None
    layers = [_build_layer(index, zone, view) for index, zone in enumerate(zones)]
    legend = [(each.letter, each.zone.name, each.zone.kind) for each in layers]
    visible = [each for each in layers if not each.shape.is_empty]
    shapes += [_draw_area(engine.format_area(each.shape, MAX_ZONE_LENGTH), each.colour) for each in visible]
    marks = [Mark(each.letter, _find_own_point(each, visible), each.colour, 2) for each in visible if has_letters]
    for number, (place, point) in enumerate(zip(places, background.project_points(view, points), strict=True), 1):
        if view.contains(*point):
            marks.append(Mark(str(number), point, INK, MARK_SIZE))
            legend.append((str(number), *place[:2]))
        else:
            legend.append((str(number), _("%(name)s (beyond the map)") % {"name": place[0]}, place[1]))
    shapes += [*_draw_marks(marks, view), *_draw_scale(box, view)]
    if key_rows:
        shapes += _draw_key(visible, view.height)
    size = f'viewBox="0 0 {WIDTH} {HEIGHT}" width="{WIDTH}" height="{HEIGHT}"'
    return PlanMap(f'<svg xmlns="http://www.w3.org/2000/svg" {size}>{"".join(shapes)}</svg>', legend)


def format_letter(index: int) -> str:
    return ascii_uppercase[index % 26] + str(index // 26 or "")


def _draw_background(territory: Territory, ground: background.Background) -> Iterator[str]:
    has_small_streets = any(tile.key[0] >= FIRST_ZOOM[Kind.STREET] for tile in ground.tiles)
    placed = ground.tiles if has_small_streets else streets.place_tiles(ground.view, MIN_TILE_SIZE)
    street_tiles = "".join(_inline_tiles(placed))
    yield f'<rect width="{WIDTH}" height="{HEIGHT}" fill="{LAND}"/>{street_tiles}'
    for path in ground.borders:
        yield f'<path d="{path}" style="fill:none;stroke:{SOFT};stroke-width:1.5;stroke-dasharray:6 4"/>'
    names = background.list_names(background.list_largest_communes(territory), placed, ground.view)
    for name in streets.choose_names(names, ground.view, NAME_SIZE, MAX_NAMES):
        style = f"{NAME_STYLE};font-size:{NAME_SIZE + 4 * name.is_town}px"
        position = f"translate({name.x} {name.y})rotate({name.angle})"
        yield f'<text transform="{position}" style="{style}">{escape(name.text)}</text>'
    if street_tiles:
        yield _draw_text(WIDTH - 100, ground.view.height - 10, STREETS_CREDIT, SOFT, 11)


def _build_layer(index: int, zone: Area, view: outlines.Viewport) -> Layer:
    return Layer(zone, format_letter(index), COLOURS[index % len(COLOURS)], engine.project_area(zone.geometry, view))


def _draw_area(path: str, colour: str) -> str:
    style = f"fill:{colour};fill-opacity:.22;fill-rule:evenodd;stroke:{colour};stroke-width:1.5"
    return f'<path d="{path}" style="{style}"/>'


def _find_own_point(layer: Layer, layers: Sequence[Layer]) -> background.Point:
    """Return a point of the zone that no smaller zone covers, if there is one."""
    smaller = [each.shape for each in layers if each.shape.area < layer.shape.area]
    own = layer.shape.difference(shapely.union_all([each for each in smaller if each.intersects(layer.shape)]))
    point = (own if own.area else layer.shape).representative_point()
    return point.x, point.y


def _draw_key(layers: Sequence[Layer], top: float) -> Iterator[str]:
    """Zones are translucent, so each swatch has all the colours that lie under its letter on the map."""
    yield f'<path d="M0 {top}H{WIDTH}V{HEIGHT}H0z" fill="#fff"/>'
    for index, layer in enumerate(layers[:MAX_KEYED_ZONES]):
        x = 8 + index % 2 * WIDTH // 2
        y = top + (index // 2 + 0.5) * KEY_ROW_HEIGHT
        swatch = f"M{x} {y - 9}h36v18h-36z"
        point = shapely.Point(_find_own_point(layer, layers))
        yield f'<path d="{swatch}" fill="{LAND}"/>'
        yield from (_draw_area(swatch, each.colour) for each in layers if each.shape.intersects(point))
        yield f'<path d="{swatch}" style="fill:none;stroke:{layer.colour};stroke-width:2"/>'
        yield _draw_text(x + 18, y, layer.letter, INK, 14)
        name = escape(shorten(layer.zone.name, MAX_KEY_NAME_LENGTH))
        yield f'<text x="{x + 44}" y="{y}" style="{KEY_STYLE}">{name}</text>'


def _draw_scale(box: tiles.Box, view: outlines.Viewport) -> Iterator[str]:
    lat = (box.south + box.north) / 2
    (left, _y), (right, _y) = background.project_points(view, [(lat, box.west), (lat, box.east)])
    metres_per_unit = tiles.distance_metres(lat, box.west, lat, box.east) / (right - left)
    metres = round(100 * metres_per_unit, 1 - len(str(int(100 * metres_per_unit))))
    bar = f"M16 {view.height - 22}v6h{metres / metres_per_unit:.0f}v-6"
    yield f'<path d="{bar}" style="fill:none;stroke:#1d2129;stroke-width:2"/>'
    yield _draw_text(
        16 + metres / metres_per_unit / 2, view.height - 30, _("%(metres)d m") % {"metres": metres}, INK, 14
    )


def _inline_tiles(placed: Sequence[streets.StreetTile]) -> Iterator[str]:
    """Embed the street tiles, without the CSS variables and media queries that Typst cannot read."""
    for index, tile in enumerate(placed):
        svg = tile_svg.remove_labels(streets.read_tile(tile))
        svg = re.sub(r"text\{font:.*?</style>", "</style>", svg)
        svg = re.sub(r"@media[^{]*\{(?:[^{}]*\{[^}]*\})*\}", "", svg)
        svg = re.sub(r"var\(--(\w+)\)", lambda match: stylesheet.LIGHT_COLOURS[match[1]], svg)
        svg = re.sub(r'(id="|href="#)r', rf"\g<1>t{index}r", svg)
        yield svg.replace("<svg ", f'<svg x="{tile.x}" y="{tile.y}" width="{tile.side}" height="{tile.side}" ', 1)


def _draw_marks(marks: Sequence[Mark], view: outlines.Viewport) -> Iterator[str]:
    """Draw each mark on its point or, if that spot is taken, nearby with a line to the point."""
    size = MARK_SIZE if len(marks) <= MANY_MARKS else SMALL_MARK_SIZE
    spots = engine.spread([mark.point for mark in marks], size + 1, WIDTH, view.height)
    for mark, (x, y) in zip(marks, spots, strict=True):
        if (x, y) != mark.point:
            start = f"M{mark.point[0]:.1f} {mark.point[1]:.1f}"
            style = f"stroke:{mark.colour};stroke-linecap:round"
            yield f'<path d="{start}L{x:.1f} {y:.1f}" style="{style}"/>'
            yield f'<path d="{start}h.1" style="{style};stroke-width:5"/>'
    for mark, (x, y) in zip(marks, spots, strict=True):
        box = f'x="{x - size / 2:.1f}" y="{y - size / 2:.1f}" width="{size}" height="{size}" rx="{mark.rounding}"'
        yield f'<rect {box} fill="{mark.colour}" stroke="#fff" stroke-width="1.5"/>'
        yield _draw_text(x, y, mark.text, "#fff", round(size * (0.6 if len(mark.text) < 3 else 0.45)))


def _draw_text(x: float, y: float, text: str, colour: str, size: int) -> str:
    return f'<text x="{x:.1f}" y="{y:.1f}" style="{TEXT_STYLE};font-size:{size}px;fill:{colour}">{escape(text)}</text>'
