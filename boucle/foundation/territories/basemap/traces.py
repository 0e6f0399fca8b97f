"""Store an extract's lines and rings (its *traces*) in flat arrays, since a département has millions of points."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import Any

import numpy as np
import shapely

from boucle.foundation.core import tiles
from boucle.foundation.territories.basemap.kinds import TILE_SIZE, ZOOMS

WORLD_SIZE = TILE_SIZE << ZOOMS[-1]  # world units are tile units at the deepest stored zoom
NO_NAME = -1

Array = np.ndarray[Any, Any]


@dataclass(frozen=True)
class Place:
    text: str
    rank: str  # OpenStreetMap's `place` tag
    x: int
    y: int


@dataclass(frozen=True)
class Traces:
    points: Array  # x, y in world units, y downward
    starts: Array  # each trace's offset in `points`, then the total
    kinds: Array
    is_hole: Array
    names: Array  # indexes into `texts`, or NO_NAME
    texts: list[str]
    places: list[Place]

    def boxes(self) -> Array:
        """Return each trace's bounding box as (left, top, right, bottom)."""
        if not len(self.kinds):
            return np.empty((0, 4), dtype=np.int32)
        first = self.starts[:-1]
        return np.hstack([np.minimum.reduceat(self.points, first), np.maximum.reduceat(self.points, first)])

    def shapes(self, chosen: Array) -> Array:
        lengths = np.diff(self.starts)[chosen]
        owners = np.repeat(np.arange(len(chosen)), lengths)
        within = np.arange(lengths.sum()) - np.repeat(np.cumsum(lengths) - lengths, lengths)
        places = np.repeat(self.starts[:-1][chosen], lengths) + within
        lines: Array = shapely.linestrings(self.points[places].astype(np.float64), indices=owners)
        return lines


@dataclass
class TraceCollector:
    """Collects batches of shapes given in degrees, and discards the shapes outside the area."""

    area: tiles.Box | None
    points: list[Array] = field(default_factory=list)
    lengths: list[Array] = field(default_factory=list)
    kinds: list[Array] = field(default_factory=list)
    holes: list[Array] = field(default_factory=list)
    names: list[Array] = field(default_factory=list)
    texts: dict[str, int] = field(default_factory=dict)
    places: list[Place] = field(default_factory=list)

    def name(self, text: str) -> int:
        """Store a name, and return its index in `texts`."""
        return self.texts.setdefault(text, len(self.texts)) if text else NO_NAME

    def add_place(self, text: str, rank: str, lat: float, lon: float) -> None:
        if text and (self.area is None or _is_inside(self.area, lat, lon)):
            x, y = to_world(np.array([[lon, lat]]))[0].tolist()
            self.places.append(Place(text, rank, x, y))

    def add_lines(self, shapes: Array, kinds: Sequence[int], names: Sequence[int]) -> None:
        self.add(shapes, np.array(kinds, np.uint8), np.zeros(len(shapes), bool), np.array(names, np.int32))

    def add_surfaces(self, shapes: Array, kinds: Sequence[int], names: Sequence[int]) -> None:
        polygons, of_shape = shapely.get_parts(shapes, return_index=True)
        rings, of_polygon = shapely.get_rings(polygons, return_index=True)
        is_hole = np.zeros(len(rings), bool)
        is_hole[1:] = of_polygon[1:] == of_polygon[:-1]  # a polygon's first ring is its shell
        owners = of_shape[of_polygon]
        self.add(rings, np.array(kinds, np.uint8)[owners], is_hole, np.array(names, np.int32)[owners])

    def add(self, shapes: Array, kinds: Array, is_hole: Array, names: Array) -> None:
        if self.area is not None and len(shapes):
            west, south, east, north = shapely.bounds(shapes).T
            area = self.area
            is_near = (west <= area.east) & (east >= area.west) & (south <= area.north) & (north >= area.south)
            shapes = shapes[is_near]
            kinds = kinds[is_near]
            is_hole = is_hole[is_near]
            names = names[is_near]
        self.points.append(to_world(shapely.get_coordinates(shapes)))
        self.lengths.append(shapely.get_num_coordinates(shapes).astype(np.int64))
        self.kinds.append(kinds)
        self.holes.append(is_hole)
        self.names.append(names)

    def build(self) -> Traces:
        lengths = _concatenate(self.lengths, np.int64)
        points = np.concatenate(self.points) if self.points else np.empty((0, 2), np.int32)
        self.points.clear()  # avoid holding the points twice
        return Traces(
            points,
            np.concatenate([[0], np.cumsum(lengths)]),
            _concatenate(self.kinds, np.uint8),
            _concatenate(self.holes, np.bool_),
            _concatenate(self.names, np.int32),
            list(self.texts),
            self.places,
        )


def _concatenate(pieces: list[Array], kind: type) -> Array:
    return np.concatenate(pieces) if pieces else np.empty(0, kind)


def _is_inside(area: tiles.Box, lat: float, lon: float) -> bool:
    return area.south <= lat <= area.north and area.west <= lon <= area.east


def to_world(points: Array) -> Array:
    """Project longitudes and latitudes to integer world units (spherical Mercator)."""
    lat = np.radians(np.clip(points[:, 1], -tiles.LAT_LIMIT, tiles.LAT_LIMIT))
    x = (points[:, 0] + 180) / 360
    y = (1 - np.arcsinh(np.tan(lat)) / np.pi) / 2
    world: Array = np.rint(np.column_stack([x, y]) * WORLD_SIZE).astype(np.int32)
    return world
