"""Draw a plan's map as one self-contained SVG: streets, borders, hazard zones and numbered places."""

import gzip
import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from html import escape
from string import ascii_uppercase
from typing import Any, NamedTuple

import shapely
from django.utils.translation import gettext as _

from boucle.before.plans.entries import types
from boucle.before.plans.models import Plan
from boucle.before.plans.sections.command_posts import CommandPost
from boucle.before.town.exposure import queries as exposure_queries
from boucle.before.town.models import Entry, HazardZone, Means, Refuge, Stake
from boucle.commons.maps.queries import background, streets
from boucle.foundation.core import tiles
from boucle.foundation.territories.basemap import stylesheet, tilefile
from boucle.foundation.territories.basemap.kinds import TILE_SIZE
from boucle.foundation.territories.engine import outlines
from boucle.foundation.territories.models import Territory

WIDTH, HEIGHT = 720, 540
MIN_RADIUS_METRES = 400
MAX_RADIUS_METRES = 30_000  # a zone may cover a whole river basin
COLOURS = ("#1f5fa8", "#b3401c", "#6b3fa0", "#1c7a4a", "#8a6400")
STREETS_CREDIT = "© OpenStreetMap contributors"
TEXT_STYLE = (
    "font-family:Public Sans,sans-serif;font-weight:700;text-anchor:middle;dominant-baseline:central;stroke:none"
)


class Area(NamedTuple):
    name: str
    kind: str
    geometry: dict[str, Any]  # GeoJSON: polygons, lines or points


@dataclass(frozen=True)
class PlanMap:
    svg: str
    legend: Sequence[tuple[str, str, str]]  # mark, name, type

    @property
    def has_streets(self) -> bool:
        return STREETS_CREDIT in self.svg


def list_zones(plan: Plan, *, is_staff: bool) -> list[HazardZone]:
    return exposure_queries.list_zones(plan.territory, is_staff=is_staff)


def build_map(
    plan: Plan, zones: Sequence[HazardZone], entries: Iterable[Entry], posts: Iterable[CommandPost] = ()
) -> PlanMap | None:
    """Draw the map. Return None if there is no zone and no entry with coordinates."""
    places = [(post.place, post.label, point) for post in posts if (point := post.locate(plan.territory))] + [
        (str(entry), str(types.BY_MODEL[type(entry)].content.label), (entry.lat, entry.lon))
        for entry in entries
        if isinstance(entry, Refuge | Stake | Means) and entry.lat is not None and entry.lon is not None
    ]
    return draw_map(
        plan.territory, [Area(each.name, each.get_hazard_display(), each.geometry) for each in zones], places
    )


def draw_map(
    territory: Territory, zones: Sequence[Area], places: Sequence[tuple[str, str, background.Point]]
) -> PlanMap | None:
    """Draw lettered zones and numbered (name, kind, point) places, if there are any."""
    if not zones and not places:
        return None
    points = [point for _name, _kind, point in places]
    box = _choose_box(territory, zones, points)
    view = outlines.fit_viewport(box, WIDTH, HEIGHT)
    shapes = [*_draw_background(territory, box, view)]
    legend = []
    for index, zone in enumerate(zones):
        mark = ascii_uppercase[index % 26] + str(index // 26 or "")
        shapes.append(_draw_zone(zone, view, mark, COLOURS[index % len(COLOURS)]))
        legend.append((mark, zone.name, zone.kind))
    for index, (x, y) in enumerate(background.project_points(view, points)):
        shapes.append(_draw_mark(x, y, str(index + 1), "#1d2129", radius=13))
        legend.append((str(index + 1), *places[index][:2]))
    size = f'viewBox="0 0 {WIDTH} {HEIGHT}" width="{WIDTH}" height="{HEIGHT}"'
    return PlanMap(f'<svg xmlns="http://www.w3.org/2000/svg" {size}>{"".join(shapes)}</svg>', legend)


def _choose_box(territory: Territory, zones: Sequence[Area], points: Sequence[background.Point]) -> tiles.Box:
    boxes = [outlines.compute_box(zone.geometry) for zone in zones]
    centres = [((box.south + box.north) / 2, (box.west + box.east) / 2) for box in boxes]
    boxes += [tiles.box_around(*point, MIN_RADIUS_METRES) for point in (*points, *centres)]
    corners = [corner for box in boxes for corner in ((box.south, box.west), (box.north, box.east))]
    if territory.lat is not None and territory.lon is not None:
        limit = tiles.box_around(territory.lat, territory.lon, max(MAX_RADIUS_METRES, 3 * (territory.radius or 0)))
        corners = [
            (min(max(lat, limit.south), limit.north), min(max(lon, limit.west), limit.east)) for lat, lon in corners
        ]
    return background.compute_padded_box([*corners, *points])


def _draw_background(territory: Territory, box: tiles.Box, view: outlines.Viewport) -> Iterator[str]:
    yield f'<rect width="{WIDTH}" height="{HEIGHT}" fill="#f6f4ee"/>'
    street_tiles = "".join(_inline_tiles(view))
    yield street_tiles
    ground = background.build_background(territory, box, WIDTH, HEIGHT)
    for path in ground.borders:
        yield f'<path d="{path}" style="fill:none;stroke:#535a66;stroke-width:1.5;stroke-dasharray:6 4"/>'
    if street_tiles:
        yield _draw_text(WIDTH - 100, HEIGHT - 10, STREETS_CREDIT, "#535a66", 11)
    else:
        yield from (_draw_text(town.x, town.y, town.name, "#535a66", 16) for town in ground.towns)
    lat = (box.south + box.north) / 2
    (left, _y), (right, _y) = background.project_points(view, [(lat, box.west), (lat, box.east)])
    metres_per_unit = tiles.distance_metres(lat, box.west, lat, box.east) / (right - left)
    metres = round(100 * metres_per_unit, 1 - len(str(int(100 * metres_per_unit))))
    bar = f"M16 {HEIGHT - 22}v6h{metres / metres_per_unit:.0f}v-6"
    yield f'<path d="{bar}" style="fill:none;stroke:#1d2129;stroke-width:2"/>'
    yield _draw_text(
        16 + metres / metres_per_unit / 2, HEIGHT - 30, _("%(metres)d m") % {"metres": metres}, "#1d2129", 14
    )


def _inline_tiles(view: outlines.Viewport) -> Iterator[str]:
    """Embed the street tiles, without the CSS variables and media queries that Typst cannot read."""
    basemap = tilefile.get_basemap()
    for index, tile in enumerate(streets.place_tiles(view)):
        zoom, column, row = map(int, tile.address.removesuffix(".svg").split("/")[-3:])
        if basemap is None or (stored := basemap.get_tile(zoom, column, row)) is None:
            continue
        svg = re.sub(r"@media[^{]*\{(?:[^{}]*\{[^}]*\})*\}", "", gzip.decompress(stored.gzipped).decode())
        svg = re.sub(r"var\(--(\w+)\)", lambda match: stylesheet.LIGHT_COLOURS[match[1]], svg)
        svg = re.sub(r'(id="|href="#)r', rf"\g<1>t{index}r", svg)
        svg = re.sub(r"text\{font:[^;]*;", "text{font-family:Public Sans,sans-serif;", svg)
        # Labels keep their size when the tile is enlarged.
        svg = re.sub(r"(?<=svg\{font-size:)[\d.]+", f"{stylesheet.FONT_SIZE * TILE_SIZE / tile.side:.1f}", svg)
        svg = svg.replace("display:none", "display:inline") if tile.side > 4 * 256 else svg
        yield svg.replace("<svg ", f'<svg x="{tile.x}" y="{tile.y}" width="{tile.side}" height="{tile.side}" ', 1)


def _draw_zone(zone: Area, view: outlines.Viewport, mark: str, colour: str) -> str:
    shape = shapely.transform(shapely.geometry.shape(zone.geometry), view.project).simplify(0.3)
    if not shape.area and "Polygon" not in shape.geom_type:  # a road, or the houses of a street
        shape = shape.buffer(6, quad_segs=3)
    visible = shapely.make_valid(shape).intersection(shapely.box(0, 0, WIDTH, HEIGHT))
    rings = shapely.get_rings(shapely.get_parts(shape))
    path = "".join("M" + " ".join(f"{x:.1f} {y:.1f}" for x, y in ring.coords) + "z" for ring in rings)
    area = f'<path d="{path}" style="fill:{colour};fill-opacity:.22;fill-rule:evenodd;stroke:{colour};stroke-width:2"/>'
    if visible.is_empty:
        return area
    inside = visible.representative_point()
    return area + _draw_mark(inside.x, inside.y, mark, colour, radius=2)


def _draw_mark(x: float, y: float, mark: str, colour: str, *, radius: int) -> str:
    box = f'x="{x - 13:.1f}" y="{y - 13:.1f}" width="26" height="26" rx="{radius}"'
    return f'<rect {box} fill="{colour}" stroke="#fff" stroke-width="2"/>{_draw_text(x, y, mark, "#fff", 16)}'


def _draw_text(x: float, y: float, text: str, colour: str, size: int) -> str:
    return f'<text x="{x:.1f}" y="{y:.1f}" style="{TEXT_STYLE};font-size:{size}px;fill:{colour}">{escape(text)}</text>'
