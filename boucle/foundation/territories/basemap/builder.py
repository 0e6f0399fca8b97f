"""Render the map's lines and rings (its traces) to tiles. Only one block of 16 × 16 tiles is in memory at a time."""

import gzip
from collections.abc import Callable, Iterator
from functools import cache

import numpy as np
import shapely

from boucle.foundation.territories.basemap import labels, tile_svg
from boucle.foundation.territories.basemap.kinds import FIRST_ZOOM, SURFACES, TILE_SIZE, ZOOMS, Kind
from boucle.foundation.territories.basemap.labels import Label
from boucle.foundation.territories.basemap.traces import Array, Traces

BLOCK_SIDE = 16  # tiles
MAX_TILE_BYTES = 15_000  # gzipped
MIN_TOLERANCE = 1.5  # tile units, at the deepest zoom
MAX_COARSENESS = 16
MIN_SURFACE_SIZE = 24  # tile units; smaller surfaces are invisible
TILE_BUFFER = 50  # tile units drawn past the edge; more than half the width of the widest road
COVERAGE_ZOOM = 14  # at this zoom, any tile that is not empty counts as covered by the extract

Tile = tuple[int, int, int]
RenderedTile = tuple[Tile, bytes]


def render_tiles(traces: Traces, on_progress: Callable[[int, int], object]) -> Iterator[RenderedTile]:
    """Yield gzipped tiles; `on_progress` receives the blocks done and their total."""
    if not len(traces.kinds):
        return
    all_labels = labels.place_labels(traces)
    boxes = traces.boxes()
    covered = _list_covered_squares(traces)
    blocks = [(zoom, *block) for zoom in ZOOMS for block in _list_blocks(covered, zoom)]
    labels_by_tile = {zoom: labels.group_labels_by_tile(all_labels, zoom) for zoom in ZOOMS}
    for number, (zoom, column, row) in enumerate(blocks):
        on_progress(number, len(blocks))
        yield from _render_block(traces, boxes, covered, labels_by_tile[zoom], (zoom, column, row))
    on_progress(len(blocks), len(blocks))


def _list_covered_squares(traces: Traces) -> set[tuple[int, int]]:
    squares = np.unique(traces.points // (TILE_SIZE << (ZOOMS[-1] - COVERAGE_ZOOM)), axis=0)
    return set(map(tuple, squares.tolist()))


def _list_blocks(covered: set[tuple[int, int]], zoom: int) -> list[tuple[int, int]]:
    side = BLOCK_SIDE * 2.0 ** (COVERAGE_ZOOM - zoom)
    return sorted({(int(column // side), int(row // side)) for column, row in covered})


def _render_block(
    traces: Traces,
    boxes: Array,
    covered: set[tuple[int, int]],
    labels_by_tile: dict[tuple[int, int], list[Label]],
    block: Tile,
) -> Iterator[RenderedTile]:
    zoom, column, row = block
    layers = {}
    for kind in Kind:
        if FIRST_ZOOM[kind] <= zoom:
            chosen = _select_visible_traces(traces, boxes, kind, block)
            if len(chosen):
                layers[kind] = Layer(traces, kind, chosen, block)
    for down in range(BLOCK_SIDE):
        for across in range(BLOCK_SIDE):
            tile = (zoom, column * BLOCK_SIDE + across, row * BLOCK_SIDE + down)
            texts = labels_by_tile.get(tile[1:], [])
            shown = {kind: layer for kind, layer in layers.items() if tile[1:] in layer.traces_of}
            if shown or texts:
                yield tile, _render_tile(tile, shown, texts)
            elif _is_covered(covered, tile):
                yield tile, render_empty_tile(zoom)


def _select_visible_traces(traces: Traces, boxes: Array, kind: Kind, block: Tile) -> Array:
    zoom, column, row = block
    unit = 2 ** (ZOOMS[-1] - zoom)
    side = TILE_SIZE * BLOCK_SIDE * unit
    left, top, right, bottom = boxes.T
    x, y = column * side, row * side
    is_visible = (traces.kinds == kind) & (right >= x) & (left <= x + side) & (bottom >= y) & (top <= y + side)
    if kind in SURFACES and unit > 1:
        is_visible &= np.maximum(right - left, bottom - top) >= MIN_SURFACE_SIZE * unit
    return np.flatnonzero(is_visible)


def _is_covered(covered: set[tuple[int, int]], tile: Tile) -> bool:
    zoom, column, row = tile
    return zoom >= COVERAGE_ZOOM and (column >> (zoom - COVERAGE_ZOOM), row >> (zoom - COVERAGE_ZOOM)) in covered


class Layer:
    """The lines or rings of one feature kind in a block of tiles. They are simplified once for the whole block."""

    def __init__(self, traces: Traces, kind: Kind, chosen: Array, block: Tile) -> None:
        zoom, column, row = block
        unit = 2 ** (ZOOMS[-1] - zoom)
        self.is_surface = kind in SURFACES
        shapes = shapely.transform(traces.shapes(chosen), lambda points: points / unit)
        tolerance = MIN_TOLERANCE if unit == 1 else 2 * MIN_TOLERANCE
        self.shapes = shapely.simplify(shapes, tolerance, preserve_topology=False)
        if self.is_surface:
            self.shapes = orient_rings(self.shapes, traces.is_hole[chosen])
        self.boxes = shapely.bounds(self.shapes)
        self.traces_of = self.index_by_tile(column * BLOCK_SIDE, row * BLOCK_SIDE)

    def index_by_tile(self, column: int, row: int) -> dict[tuple[int, int], Array]:
        """Map each tile to the indexes of the shapes near it. `column` and `row` give the block's first tile."""
        low = np.floor((self.boxes[:, :2] - TILE_BUFFER) / TILE_SIZE).astype(np.int64) - [column, row]
        high = np.floor((self.boxes[:, 2:] + TILE_BUFFER) / TILE_SIZE).astype(np.int64) - [column, row]
        low, high = np.clip(low, 0, BLOCK_SIDE), np.clip(high, -1, BLOCK_SIDE - 1)
        wide, tall = np.maximum(high - low + 1, 0).T
        times = wide * tall
        owners = np.repeat(np.arange(len(times)), times)
        within = np.arange(times.sum()) - np.repeat(np.cumsum(times) - times, times)
        places = (low[owners, 1] + within // wide[owners]) * BLOCK_SIDE + low[owners, 0] + within % wide[owners]
        order = np.argsort(places, kind="stable")
        numbers, begins = np.unique(places[order], return_index=True)
        parts = np.split(owners[order], begins[1:])
        return {
            (column + number % BLOCK_SIDE, row + number // BLOCK_SIDE): part
            for number, part in zip(numbers.tolist(), parts, strict=False)
        }

    def clip_to_tile(self, place: tuple[int, int], coarseness: int) -> tile_svg.TileGeometry:
        """Return the shapes clipped to the tile at `place` (column, row). A `coarseness` above 1 simplifies them.

        A shape that extends only slightly past the tile is left whole, and the browser clips it.
        """
        chosen = self.traces_of[place]
        corner = np.array(place) * TILE_SIZE
        boxes = self.boxes[chosen]
        if self.is_surface and coarseness > 1:
            is_large = (boxes[:, 2:] - boxes[:, :2]).prod(axis=1) >= (MIN_SURFACE_SIZE * coarseness) ** 2
            chosen = chosen[is_large]
            boxes = boxes[is_large]
        shapes = self.shapes[chosen]
        if coarseness > 1:
            shapes = shapely.simplify(shapes, 2 * MIN_TOLERANCE * coarseness, preserve_topology=False)
        low, high = corner - TILE_SIZE / 4, corner + TILE_SIZE * 5 / 4
        is_long = (boxes[:, :2] < low).any(axis=1) | (boxes[:, 2:] > high).any(axis=1)
        points = [shapely.get_coordinates(shapes[~is_long])]
        lengths = [shapely.get_num_coordinates(shapes[~is_long])]
        low, high = corner - TILE_BUFFER, corner + TILE_SIZE + TILE_BUFFER
        if self.is_surface:
            for ring in shapes[is_long]:
                points.append(tile_svg.clip_ring(shapely.get_coordinates(ring), low, high))
                lengths.append([len(points[-1])])
        elif is_long.any():
            lines = shapely.get_parts(shapely.clip_by_rect(shapes[is_long], *low, *high))
            points.append(shapely.get_coordinates(lines))
            lengths.append(shapely.get_num_coordinates(lines))
        return tile_svg.TileGeometry(np.concatenate(points) - corner, np.concatenate(lengths))


def orient_rings(rings: Array, is_hole: Array) -> Array:
    """Make holes wind in the opposite direction to outer rings.

    SVG then fills overlapping surfaces and leaves holes empty.
    """
    wrong = shapely.is_ccw(rings) != is_hole
    rings = rings.copy()
    rings[wrong] = shapely.reverse(rings[wrong])
    return rings


def _render_tile(tile: Tile, layers: dict[Kind, Layer], texts: list[Label]) -> bytes:
    """Return a gzipped tile, simplifying further until it is small enough."""
    zoom, *place = tile
    side = TILE_SIZE * 2 ** (ZOOMS[-1] - zoom)
    coarseness = 1
    while True:
        shown = {kind: layer.clip_to_tile(tile[1:], coarseness) for kind, layer in layers.items()}
        gzipped = compress(tile_svg.render_svg(zoom, shown, texts, (place[0] * side, place[1] * side)))
        if len(gzipped) <= MAX_TILE_BYTES or coarseness == MAX_COARSENESS:
            return gzipped
        coarseness *= 2


@cache
def render_empty_tile(zoom: int) -> bytes:
    return compress(tile_svg.render_svg(zoom, {}, [], (0, 0)))


def compress(content: str) -> bytes:
    return gzip.compress(content.encode(), 9, mtime=0)
