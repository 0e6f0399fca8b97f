"""Dot chart of amounts by lane and day, which shows gaps in activity."""

import math
from collections.abc import Sequence
from dataclasses import dataclass
from xml.etree.ElementTree import Element

from boucle.foundation.figures.engine import shapes

FIRST_LANE, LANE_STEP = 34, 46
MIN_RADIUS, MAX_RADIUS = 1.7, 8.4  # pixels


@dataclass(frozen=True)
class Lane:
    name: str
    values: Sequence[float]
    note: str = ""  # shown on the right; marks the lane as a warning


@dataclass(frozen=True)
class DotChart:
    """A chart with one dot per lane and day. A dot's area grows with its amount, and zero draws nothing."""

    labels: Sequence[str]
    lanes: Sequence[Lane]
    min_label: str  # legend: "1 fiche"
    max_label: str  # legend: "15 fiches"
    warning_label: str
    marked: int | None = None

    def draw(self, svg: Element) -> None:
        for index, label in enumerate(shapes.thin_labels(self.labels, limit=10)):
            kind = "m b" if index == self.marked else "m s"
            shapes.add_text(svg, kind, label, x=shapes.format_percent(self.scale_x(index)), y=10)
        for rank, lane in enumerate(self.lanes):
            self.draw_lane(svg, lane, FIRST_LANE + LANE_STEP * rank)

    def draw_lane(self, svg: Element, lane: Lane, y: int) -> None:
        shapes.add_text(svg, "b", lane.name, x="0", y=y)
        if lane.note:
            shapes.add_text(svg, "e b k", f"▲ {lane.note}", x="100%", y=y)
        shapes.add_element(svg, "line", "limit" if lane.note else "grid", x1="0", x2="100%", y1=y + 16, y2=y + 16)
        for index, value in enumerate(lane.values):
            if value > 0:
                place = shapes.format_percent(self.scale_x(index))
                shapes.add_element(svg, "circle", "f-loop", cx=place, cy=y + 16, r=self.radius(value))

    def scale_x(self, index: int) -> float:
        return 0.06 + 0.88 * index / max(1, len(self.labels) - 1)

    def radius(self, value: float) -> float:
        return round(MIN_RADIUS + (MAX_RADIUS - MIN_RADIUS) * math.sqrt(value / self.largest), 1)

    @property
    def largest(self) -> float:
        return max((value for lane in self.lanes for value in lane.values), default=1) or 1

    @property
    def height(self) -> int:
        return FIRST_LANE + LANE_STEP * len(self.lanes) - 8

    @property
    def legend(self) -> list[tuple[str, str]]:
        small = shapes.render_swatch("circle", "f-loop", cx=7, cy=7, r=self.radius(1))
        large = shapes.render_swatch("circle", "f-loop", cx=8, cy=7, r=7)
        entries = []
        if self.largest > 1:
            entries.append((small, self.min_label))
        if any(value > 0 for lane in self.lanes for value in lane.values):
            entries.append((large, self.max_label))
        if any(lane.note for lane in self.lanes):
            entries.append((shapes.render_swatch("path", "limit", d="M0 7h16"), self.warning_label))
        return entries
