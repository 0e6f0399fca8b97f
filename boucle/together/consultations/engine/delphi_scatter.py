"""Scatter plot of two-axis placements; a circle's area is proportional to its number of people."""

import math
from collections.abc import Sequence
from dataclasses import dataclass
from xml.etree.ElementTree import Element

from boucle.foundation.figures.engine import shapes

WIDTH, HEIGHT, MARGIN = 440, 380, 36
UNIT_RADIUS = 4.0  # for one person, in pixels
AXIS_EXTENT = 100.0  # on each side of the origin


@dataclass(frozen=True)
class ScatterPlot:
    """A scatter plot. `cloud` holds (x, y, people) from -100 to 100, and `axes` each axis's (low, high) labels."""

    cloud: Sequence[tuple[float, float, int]]
    axes: Sequence[tuple[str, str]]
    own: tuple[float, float] | None
    own_name: str
    circle: str  # legend text

    box: str = f"0 0 {WIDTH} {HEIGHT}"
    height: int = HEIGHT

    def draw(self, svg: Element) -> None:
        across, up = _to_pixels(0, 0)
        shapes.add_element(svg, "line", "grid", x1=MARGIN, x2=WIDTH - MARGIN, y1=up, y2=up)
        shapes.add_element(svg, "line", "grid", x1=across, x2=across, y1=MARGIN, y2=HEIGHT - MARGIN)
        for x, y, people in self.cloud:
            place = _to_pixels(x, y)
            radius = round(UNIT_RADIUS * math.sqrt(people), 1)
            shapes.add_element(svg, "circle", "f-loop", cx=place[0], cy=place[1], r=radius, opacity=".6")
        self.draw_axis_labels(svg, across, up)
        if self.own is not None:
            x, y = _to_pixels(*self.own)
            shapes.add_element(svg, "path", "f-clay", d=f"M{x} {y - 7}l7 7-7 7-7-7z")
            shapes.add_text(svg, "b k halo m", self.own_name, x=min(WIDTH - 30, max(30, x)), y=y - 13)

    def draw_axis_labels(self, svg: Element, across: float, up: float) -> None:
        if len(self.axes) != 2:
            return
        (left, right), (bottom, top) = self.axes
        shapes.add_text(svg, "s halo", left, x=0, y=up - 8)
        shapes.add_text(svg, "s halo e", right, x=WIDTH, y=up - 8)
        shapes.add_text(svg, "s halo m", top, x=across, y=MARGIN - 14)
        shapes.add_text(svg, "s halo m", bottom, x=across, y=HEIGHT - MARGIN + 24)

    @property
    def legend(self) -> list[tuple[str, str]]:
        entries = [(shapes.render_swatch("circle", "f-loop", cx=8, cy=7, r=UNIT_RADIUS, opacity=".6"), self.circle)]
        own = shapes.render_swatch("path", "f-clay", d="M8 0l7 7-7 7-7-7z")
        return entries + ([(own, self.own_name)] if self.own is not None else [])


def _to_pixels(across: float, up: float) -> tuple[float, float]:
    x = MARGIN + (WIDTH - 2 * MARGIN) * (across + AXIS_EXTENT) / (2 * AXIS_EXTENT)
    return round(x, 1), round(MARGIN + (HEIGHT - 2 * MARGIN) * (AXIS_EXTENT - up) / (2 * AXIS_EXTENT), 1)
