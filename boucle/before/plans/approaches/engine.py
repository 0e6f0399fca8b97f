"""Medians, quartiles and a scatter plot of the points at which people put a planning approach on two axes."""

import statistics
from collections.abc import Sequence
from dataclasses import dataclass
from xml.etree.ElementTree import Element

from boucle.foundation.figures.engine import scatter, shapes

QUARTILES = 4

Point = tuple[int, int]
AXIS_LIMIT = 100
TOP_LABEL_Y, AXIS_LABEL_OFFSET, BOTTOM_LABEL_OFFSET = 12, 6, 8


@dataclass(frozen=True)
class Spread:
    median: float
    low: float
    high: float

    @property
    def width(self) -> float:
        return self.high - self.low


@dataclass(frozen=True)
class Summary:
    people: int
    x: Spread
    y: Spread


def summarise_points(points: Sequence[Point], min_people: int) -> Summary | None:
    """Return the medians and quartiles of the points on both axes.

    Returns None for fewer than `min_people` points, since so few could identify their authors.
    """
    if len(points) < min_people:
        return None
    across, up = zip(*points, strict=True)
    return Summary(len(points), compute_spread(across), compute_spread(up))


def compute_spread(values: Sequence[int]) -> Spread:
    """Compute quartiles by linear interpolation (Hyndman and Fan, 1996, type 7)."""
    if len(values) == 1:
        return Spread(values[0], values[0], values[0])
    low, median, high = statistics.quantiles(values, n=QUARTILES, method="inclusive")
    return Spread(median, low, high)


@dataclass(frozen=True)
class QuadrantChart:
    """Scatter plot with one marker style per group of points (`clouds`).

    `ends` holds the labels at the ends of the axes: left, right, bottom, top.
    """

    clouds: Sequence[scatter.Cloud]
    ends: tuple[str, str, str, str]

    box: str = f"0 0 {scatter.WIDTH} {scatter.HEIGHT}"
    height: int = scatter.HEIGHT

    def draw(self, svg: Element) -> None:
        self.draw_axes(svg)
        for index, cloud in enumerate(self.clouds):
            outline = "L".join(scatter.format_point(corner) for corner in cloud.outline)
            dashes = {"stroke-linejoin": "round", "stroke-dasharray": "2 4"}
            shapes.add_element(svg, "path", scatter.get_group_style(index)[1], d=f"M{outline}Z", **dashes)
        for index, cloud in enumerate(self.clouds):
            scatter.draw_markers(
                svg, cloud.points, scatter.get_group_style(index)[0], scatter.get_group_style(index)[2]
            )

    def draw_axes(self, svg: Element) -> None:
        across = scatter.WIDTH / 2
        up = scatter.HEIGHT / 2
        left, right, low, high = self.ends
        shapes.add_element(svg, "line", "grid", x1=0, x2=scatter.WIDTH, y1=up, y2=up)
        shapes.add_element(svg, "line", "grid", x1=across, x2=across, y1=0, y2=scatter.HEIGHT)
        shapes.add_text(svg, "s halo", f"← {left}", x=0, y=up - AXIS_LABEL_OFFSET)
        shapes.add_text(svg, "s halo e", f"{right} →", x=scatter.WIDTH, y=up - AXIS_LABEL_OFFSET)
        shapes.add_text(svg, "s halo m", f"↑ {high}", x=across, y=TOP_LABEL_Y)
        shapes.add_text(svg, "s halo m", f"↓ {low}", x=across, y=scatter.HEIGHT - BOTTOM_LABEL_OFFSET)

    @property
    def legend(self) -> list[tuple[str, str]]:
        styles = [(scatter.get_group_style(index), cloud) for index, cloud in enumerate(self.clouds)]
        return [(scatter.render_swatch(style[0], style[2]), f"{cloud.name} ({cloud.size})") for style, cloud in styles]


def build_cloud(name: str, size: str, points: Sequence[Point], x: Spread, y: Spread) -> scatter.Cloud:
    corners = [(x.low, y.low), (x.high, y.low), (x.high, y.high), (x.low, y.high)]
    return scatter.Cloud(
        name, size, [_scale_point(point) for point in points], [_scale_point(corner) for corner in corners]
    )


def _scale_point(point: tuple[float, float]) -> scatter.Point:
    return point[0] / AXIS_LIMIT, point[1] / AXIS_LIMIT
