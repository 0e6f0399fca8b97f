"""Serialize a tile as SVG."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import groupby, pairwise
from xml.sax.saxutils import escape, unescape

import numpy as np

from boucle.foundation.core.text import NOT_XML
from boucle.foundation.territories.basemap import stylesheet
from boucle.foundation.territories.basemap.kinds import ROADS, SURFACES, TILE_SIZE, ZOOMS, Kind
from boucle.foundation.territories.basemap.labels import Label
from boucle.foundation.territories.basemap.traces import Array

LABEL_GROUP = re.compile(r'<g(?: class="([a-e]?) ?(?:h(\d))?")?>(.*?)</g>', re.DOTALL)
LABEL_TEXT = re.compile(r'<text transform="translate\((\S+) (\S+?)\)(?:rotate\((\S+?)\))?">([^<]*)')


@dataclass(frozen=True)
class TileLabel:
    text: str
    x: int  # tile units
    y: int
    angle: float
    style: str  # a class of `stylesheet.LABEL_STYLES`; empty for a street
    step: int  # how many times the tile must double before the label has room


@dataclass(frozen=True)
class TileGeometry:
    """A tile's lines or rings, stored as one array of points and the number of points in each shape."""

    points: Array
    lengths: Array


def render_svg(zoom: int, shown: dict[Kind, TileGeometry], labels: Sequence[Label], corner: tuple[float, float]) -> str:
    """Render a tile as SVG. `corner` is the tile's origin in world units."""
    paths = {kind: build_path_data(geometry, kind in SURFACES) for kind, geometry in sorted(shown.items())}
    parts = [
        f'<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {TILE_SIZE} {TILE_SIZE}">'
        f"<style>{stylesheet.build_tile_css(zoom)}</style>",
        f'<path class="l" d="M0 0h{TILE_SIZE}v{TILE_SIZE}H0z"/>',
    ]
    roads = {kind: data for kind, data in paths.items() if kind in ROADS}
    parts += [f'<path class="k{kind:d}" d="{data}"/>' for kind, data in paths.items() if kind not in ROADS]
    if stylesheet.get_casing_width(zoom) and roads:
        parts += ["<defs>", *(f'<path id="r{kind:d}" d="{data}"/>' for kind, data in roads.items()), "</defs>"]
        parts += [f'<use class="{css_prefix}{kind:d}" href="#r{kind:d}"/>' for css_prefix in "ek" for kind in roads]
    else:
        parts += [f'<path class="k{kind:d}" d="{data}"/>' for kind, data in roads.items()]
    return "".join([*parts, *_render_labels(zoom, labels, corner), "</svg>"])


def render_hatched_svg(zoom: int) -> str:
    step = TILE_SIZE // 16
    lines = "".join(f"M{x} {TILE_SIZE}L{x + TILE_SIZE} 0" for x in range(-TILE_SIZE, TILE_SIZE, step))
    return (
        f'<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {TILE_SIZE} {TILE_SIZE}">'
        f"<style>{stylesheet.build_tile_css(zoom)}</style>"
        f'<path class="l" d="M0 0h{TILE_SIZE}v{TILE_SIZE}H0z"/><path class="u" d="{lines}"/></svg>'
    )


def build_path_data(geometry: TileGeometry, is_closed: bool) -> str:
    # Relative moves make the path shorter.
    points = np.rint(geometry.points).astype(np.int64)
    owners = np.repeat(np.arange(len(geometry.lengths)), geometry.lengths)
    is_first = np.ones(len(points), bool)
    is_first[1:] = owners[1:] != owners[:-1]
    is_repeat = np.zeros(len(points), bool)
    is_repeat[1:] = (points[1:] == points[:-1]).all(axis=1)
    mask = is_first | ~is_repeat
    points = points[mask]
    is_first = is_first[mask]
    steps = np.diff(points, axis=0, prepend=0)
    moves = [f"{x} {y}" for x, y in steps.tolist()]
    begins = np.flatnonzero(is_first).tolist()
    subpaths = []
    for begin, end in pairwise([*begins, len(moves)]):
        if end - begin > (3 if is_closed else 1):
            x, y = points[begin].tolist()
            last = end - 1 if is_closed else end  # a ring closes itself
            subpaths.append(f"M{x} {y}l{' '.join(moves[begin + 1 : last])}")
    return ("z".join([*subpaths, ""]) if is_closed else "".join(subpaths)).replace(" -", "-")


def _render_labels(zoom: int, labels: Sequence[Label], corner: tuple[float, float]) -> Iterator[str]:
    scale = 2.0 ** (zoom - ZOOMS[-1])

    def get_css_classes(label: Label) -> str:
        css_prefix = stylesheet.LABEL_STYLES.get(label.style, ("",))[0]
        return f"{css_prefix} h{label.first - zoom}".strip() if label.first > zoom else css_prefix

    for classes, members in groupby(
        sorted(labels, key=lambda label: (get_css_classes(label), label.text, label.x)), key=get_css_classes
    ):
        yield f'<g class="{classes}">' if classes else "<g>"
        for label in members:
            x, y = round((label.x - corner[0]) * scale), round((label.y - corner[1]) * scale)
            turn = f"rotate({label.angle})" if label.angle else ""
            yield f'<text transform="translate({x} {y}){turn}">{escape(NOT_XML.sub("", label.text))}</text>'
        yield "</g>"


def remove_labels(svg: str) -> str:
    return LABEL_GROUP.sub("", svg)


def read_labels(svg: str) -> list[TileLabel]:
    return [
        TileLabel(unescape(text), int(x), int(y), float(angle or 0), style, int(step or 0))
        for style, step, group in LABEL_GROUP.findall(svg)
        for x, y, angle, text in LABEL_TEXT.findall(group)
    ]


def clip_ring(ring: Array, low: Array, high: Array) -> Array:
    """Clip a closed ring to a box and return a single ring (Sutherland and Hodgman, 1974)."""
    for axis, limit, sign in ((0, low[0], 1), (0, high[0], -1), (1, low[1], 1), (1, high[1], -1)):
        depth = (ring[:, axis] - limit) * sign
        inside = depth >= 0
        if inside.all():
            continue
        crosses = inside[1:] != inside[:-1]
        share = np.where(crosses, depth[:-1] / np.where(crosses, depth[:-1] - depth[1:], 1), 0)[:, None]
        cuts = ring[:-1] + share * (ring[1:] - ring[:-1])
        # Follow each kept point with the point where its segment crosses the edge.
        both = np.stack([ring[:-1], cuts], axis=1).reshape(-1, 2)
        ring = both[np.stack([inside[:-1], crosses], axis=1).reshape(-1)]
        if not len(ring):
            return ring
        ring = np.vstack([ring, ring[:1]])
    return ring
