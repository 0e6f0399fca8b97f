"""Place the labels once for the whole extract, so that they continue across tile edges.

A label keeps its position at every deeper zoom. Each zoom adds more labels in the space that is left.
"""

import math
from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Any

import numpy as np
import shapely

from boucle.foundation.territories.basemap import kinds
from boucle.foundation.territories.basemap.kinds import MAX_ZOOM, ZOOMS, Kind
from boucle.foundation.territories.basemap.traces import NO_NAME, Array, Place, Traces

CHARACTER_WIDTH = 6.3  # pixels, at the size of street names
LABEL_MARGIN = 8  # pixels
GRID_CELL_SIZE = 9  # pixels
MIN_REPEAT_DISTANCE = 260  # pixels
MIN_STRAIGHTNESS = 0.95  # straight-line distance divided by length; labels are not curved
FIRST_LABEL_ZOOM = {
    Kind.RIVER: 11,
    Kind.STREAM: 15,
    Kind.PATH: 17,
    Kind.SERVICE: 17,
    Kind.STREET: 14,
    Kind.TERTIARY: 14,
    Kind.SECONDARY: 14,
    Kind.PRIMARY: 13,
    Kind.MOTORWAY: 13,
}
FONT_SCALES = {"city": 1.6, "town": 1.4, "village": 1.2}  # relative to street names


@dataclass(frozen=True)
class Label:
    text: str
    style: str  # city, town, village, quarter, street, water
    x: float  # world units
    y: float
    angle: int  # degrees, clockwise
    first: int  # the first zoom at which the label is shown
    last: int
    length: float  # pixels


def place_labels(traces: Traces) -> list[Label]:
    streets = _merge_named_lines(traces)
    places = sorted(traces.places, key=lambda place: (kinds.PLACES[place.rank][0], place.text, place.x))
    labels: list[Label] = []
    for zoom in range(ZOOMS[0], MAX_ZOOM):
        grid = CollisionGrid(zoom)
        for label in labels:
            if label.last >= zoom:
                grid.occupy(label)
        labels += grid.label_places(places)
        for street in streets:
            if zoom >= FIRST_LABEL_ZOOM[street.kind]:
                labels += grid.label_line(street)
    return labels


@dataclass(frozen=True)
class NamedLine:
    text: str
    kind: Kind
    points: Array
    along: Array  # distance of each point from the start


def _merge_named_lines(traces: Traces) -> list[NamedLine]:
    pieces: dict[int, list[int]] = defaultdict(list)
    for index in np.flatnonzero(traces.names != NO_NAME).tolist():
        if traces.kinds[index] in FIRST_LABEL_ZOOM:
            pieces[int(traces.names[index])].append(index)
    lines = []
    for name, indexes in pieces.items():
        kind = Kind(int(traces.kinds[indexes].max()))
        merged = shapely.line_merge(shapely.multilinestrings(traces.shapes(np.array(indexes))))
        for part in shapely.get_parts(merged):
            points = shapely.get_coordinates(part)
            along = np.concatenate([[0], np.cumsum(np.hypot(*np.diff(points, axis=0).T))])
            lines.append(NamedLine(traces.texts[name], kind, points, along))
    return sorted(lines, key=lambda line: (-line.kind, -line.along[-1], line.text))


class CollisionGrid:
    def __init__(self, zoom: int) -> None:
        self.zoom = zoom
        self.pixel = 8 * 2.0 ** (ZOOMS[-1] - zoom)  # world units
        self.cells: set[tuple[int, int]] = set()
        self.where: dict[str, list[tuple[float, float]]] = defaultdict(list)

    def occupy(self, label: Label) -> None:
        self.cells |= self.list_cells(label)
        self.where[label.text].append((label.x, label.y))

    def try_place(self, label: Label) -> bool:
        if not self.cells.isdisjoint(self.list_cells(label)):
            return False
        self.occupy(label)
        return True

    def list_cells(self, label: Label) -> set[tuple[int, int]]:
        radians = math.radians(label.angle)
        across = math.cos(radians)
        down = math.sin(radians)
        half = label.length / 2
        side = self.pixel * GRID_CELL_SIZE
        high = GRID_CELL_SIZE * FONT_SCALES.get(label.style, 1) / 2
        steps = max(2, math.ceil(label.length / GRID_CELL_SIZE) + 1)
        cells = set()
        for step in range(steps):
            s = -half + label.length * step / (steps - 1)
            for t in (-high, high):
                x, y = label.x + (s * across - t * down) * self.pixel, label.y + (s * down + t * across) * self.pixel
                cells.add((int(x // side), int(y // side)))
        return cells

    def label_places(self, places: Sequence[Place]) -> Iterator[Label]:
        for place in places:
            first, last = kinds.PLACES[place.rank]
            if not first <= self.zoom <= last or self.has_duplicate_nearby(place.text, place.x, place.y):
                continue
            style = place.rank if place.rank in FONT_SCALES else "quarter"
            length = len(place.text) * CHARACTER_WIDTH * FONT_SCALES.get(style, 1) + LABEL_MARGIN
            label = Label(place.text, style, place.x, place.y, 0, self.zoom, last, length)
            if self.try_place(label):
                yield label

    def label_line(self, line: NamedLine) -> Iterator[Label]:
        length = len(line.text) * CHARACTER_WIDTH + LABEL_MARGIN
        width = length * self.pixel
        total_length = float(line.along[-1])
        if width > total_length:
            return
        times = max(1, int(total_length / (2 * MIN_REPEAT_DISTANCE * self.pixel)))
        for number in range(times):
            middle = (number + 0.5) * total_length / times
            for shift in (0.0, width / 2, -width / 2, width, -width):
                label = self.fit_label(line, middle + shift, width, length)
                if (
                    label is not None
                    and not self.has_duplicate_nearby(label.text, label.x, label.y)
                    and self.try_place(label)
                ):
                    yield label
                    break

    def fit_label(self, line: NamedLine, middle: float, width: float, length: float) -> Label | None:
        """Return a label centred at the distance `middle` along the line, or None if the line bends or ends there.

        `width` is the label's size in world units, and `length` is the same size in pixels.
        """
        begin = middle - width / 2
        end = middle + width / 2
        if begin < 0 or end > line.along[-1]:
            return None
        xs = np.interp((begin, middle, end), line.along, line.points[:, 0]).tolist()
        ys = np.interp((begin, middle, end), line.along, line.points[:, 1]).tolist()
        dx, dy = xs[2] - xs[0], ys[2] - ys[0]
        if math.hypot(dx, dy) < MIN_STRAIGHTNESS * width:
            return None
        angle = round(math.degrees(math.atan2(dy, dx)))
        # never upside down
        if angle > 90:
            angle = angle - 180
        elif angle <= -90:
            angle = angle + 180
        x, y = (xs[0] + xs[2] + 2 * xs[1]) / 4, (ys[0] + ys[2] + 2 * ys[1]) / 4
        style = "water" if line.kind in (Kind.RIVER, Kind.STREAM) else "street"
        return Label(line.text, style, x, y, angle, self.zoom, MAX_ZOOM, length)

    def has_duplicate_nearby(self, text: str, x: float, y: float) -> bool:
        """Return whether the same label is already placed nearby, as happens on the two sides of an avenue."""
        apart = MIN_REPEAT_DISTANCE * self.pixel
        return any(math.hypot(x - one, y - other) < apart for one, other in self.where.get(text, ()))


def _iter_label_tiles(label: Label, zoom: int) -> Iterator[tuple[int, int]]:
    side = kinds.TILE_SIZE * 2.0 ** (ZOOMS[-1] - zoom)
    reach = label.length * 0.6 * 8 * 2.0 ** (ZOOMS[-1] - max(zoom, label.first))
    radians = math.radians(label.angle)
    high = reach / label.length * 24
    x, y = reach * abs(math.cos(radians)) + high, reach * abs(math.sin(radians)) + high
    for column in range(int((label.x - x) // side), int((label.x + x) // side) + 1):
        for row in range(int((label.y - y) // side), int((label.y + y) // side) + 1):
            yield column, row


def group_labels_by_tile(labels: Sequence[Label], zoom: int) -> dict[tuple[int, int], list[Label]]:
    shown = MAX_ZOOM if zoom == ZOOMS[-1] else zoom + 1
    by_tile: dict[tuple[int, int], list[Any]] = defaultdict(list)
    for label in labels:
        if label.first <= shown and label.last >= zoom:
            for tile in _iter_label_tiles(label, zoom):
                by_tile[tile].append(label)
    return by_tile
