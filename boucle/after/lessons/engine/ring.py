"""Ring chart of a lesson's six stages, with the number of items at each stage and the delays between stages."""

import math
from collections.abc import Sequence
from dataclasses import dataclass
from xml.etree.ElementTree import Element

from boucle.foundation.figures.engine import shapes

CENTRE = (230.0, 176.0)
RADIUS = 110.0
NODE_RADIUS = 23
MAX_HALF_WIDTH, MIN_HALF_WIDTH = 15.0, 1.5  # half the width of a band, in pixels
DELAY_LABEL_RADIUS = 75.0
START_ANGLE, STEP_ANGLE = -90.0, 60.0  # degrees: the first station is at the top, the others follow clockwise
LABEL_POSITIONS = (
    (230, 34, "m b"),
    (355, 119, "b"),
    (355, 243, "b"),
    (230, 330, "m b"),
    (105, 243, "e b"),
    (105, 119, "e b"),
)


@dataclass(frozen=True)
class Station:
    """One stage on the ring. `delay` is the formatted time to the next stage. `is_stuck` marks the bottleneck."""

    label: str
    count: int
    delay: str = ""
    is_stuck: bool = False


@dataclass(frozen=True)
class RingChart:
    """A ring of six stages, the first at the top. A band's width is proportional to the square root of its count."""

    stations: Sequence[Station]
    centre: str  # main text, such as "9 out of 46"
    subtitle: str  # text under it, such as "went all the way round"
    bottleneck_label: str = ""

    box = "-22 6 506 350"
    height = 350

    @property
    def legend(self) -> list[tuple[str, str]]:
        return []

    def draw(self, svg: Element) -> None:
        max_count = max((item.count for item in self.stations), default=0)
        for number, item in enumerate(self.stations[:-1]):
            if item.count:
                _draw_band(svg, number, item, max_count)
        _draw_return_arrow(svg, len(self.stations) - 1)
        for number, item in enumerate(self.stations):
            _draw_station(svg, number, item, self.stations[number - 1].is_stuck if number else False)
        if self.bottleneck_label:
            shapes.add_text(svg, "k b", f"▲ {self.bottleneck_label}", x=298, y=303)
        shapes.add_text(svg, "m xl", self.centre, x=CENTRE[0], y=172)
        shapes.add_text(svg, "m s", self.subtitle, x=CENTRE[0], y=194)


def _polar_to_xy(degrees: float, radius: float) -> tuple[float, float]:
    angle = math.radians(degrees)
    return CENTRE[0] + radius * math.cos(angle), CENTRE[1] + radius * math.sin(angle)


def _format_point(degrees: float, radius: float) -> str:
    x, y = _polar_to_xy(degrees, radius)
    return f"{shapes.format_number(round(x, 1))} {shapes.format_number(round(y, 1))}"


def _draw_band(svg: Element, number: int, item: Station, max_count: int) -> None:
    start = START_ANGLE + number * STEP_ANGLE
    end = START_ANGLE + (number + 1) * STEP_ANGLE
    half = max(MIN_HALF_WIDTH, MAX_HALF_WIDTH * math.sqrt(item.count / max_count))
    outer = RADIUS + half
    inner = RADIUS - half
    path = (
        f"M{_format_point(start, outer)}A{_format_radii(outer)} 0 0 1 {_format_point(end, outer)}"
        f"L{_format_point(end, inner)}A{_format_radii(inner)} 0 0 0 {_format_point(start, inner)}z"
    )
    if item.is_stuck:
        css_class = "f-clay"
    elif number == 0:
        css_class = "f-tint"
    else:
        css_class = "f-loop"
    shapes.add_element(svg, "path", css_class, d=path)
    if item.delay:
        x, y = _polar_to_xy((start + end) / 2, DELAY_LABEL_RADIUS)
        shapes.add_text(svg, "m b k" if item.is_stuck else "m s", item.delay, x=round(x), y=round(y + 4))


def _format_radii(radius: float) -> str:
    formatted = shapes.format_number(round(radius, 1))
    return f"{formatted} {formatted}"


def _draw_return_arrow(svg: Element, last: int) -> None:
    start = START_ANGLE + last * STEP_ANGLE
    shapes.add_element(
        svg,
        "path",
        "l-loop",
        d=f"M{_format_point(start, RADIUS)}A{_format_radii(RADIUS)} 0 0 1 {_format_point(START_ANGLE + 348, RADIUS)}",
        **{"stroke-dasharray": "5 5"},
    )
    shapes.add_element(svg, "path", "f-loop", d="M214 65l-14-4 3 13z")


def _draw_station(svg: Element, number: int, item: Station, is_after_stop: bool) -> None:
    x, y = _polar_to_xy(START_ANGLE + number * STEP_ANGLE, RADIUS)
    shapes.add_element(svg, "circle", "o-clay" if is_after_stop else "o-ink", cx=round(x), cy=round(y), r=NODE_RADIUS)
    shapes.add_text(svg, "m b", str(item.count), x=round(x), y=round(y) + 5)
    left, top, css_class = LABEL_POSITIONS[number]
    shapes.add_text(svg, css_class, item.label, x=left, y=top)
