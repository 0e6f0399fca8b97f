"""Horizontal bar chart with optional bounds, notes and a reference mark."""

from collections.abc import Sequence
from dataclasses import dataclass
from xml.etree.ElementTree import Element

from boucle.foundation.core.text import truncate
from boucle.foundation.figures.engine import shapes

FIRST_ROW_Y, BAR_HEIGHT = 12, 9
MAX_NAME_LENGTH = 38  # what fits beside the amount on a phone
STEP_PLAIN, STEP_NOTED = 42, 72


@dataclass(frozen=True)
class Level:
    """A bar from `start` to `end`. `low` and `high` give the uncertainty range of `end`."""

    name: str
    end: float
    label: str
    start: float = 0
    low: float | None = None
    high: float | None = None
    note: str = ""
    is_bad: bool = False


@dataclass(frozen=True)
class LevelChart:
    """Horizontal bars on an axis from `bottom` to `top`. `mark` is a reference value drawn on each row."""

    rows: Sequence[Level]
    top: float
    bottom: float = 0
    mark: float | None = None
    has_track: bool = False

    def draw(self, svg: Element) -> None:
        for index, level in enumerate(self.rows):
            self.draw_row(svg, level, FIRST_ROW_Y + self.step * index)

    def draw_row(self, svg: Element, level: Level, y: int) -> None:
        shapes.add_text(svg, "b", truncate(level.name, MAX_NAME_LENGTH), x="0", y=y)
        if level.is_bad:
            css_class = "e b k"
        elif level.note:
            css_class = "e b"
        else:
            css_class = "e s"
        shapes.add_text(svg, css_class, level.label, x="100%", y=y)
        if self.has_track:
            shapes.add_element(svg, "rect", "f-line", width="100%", y=y + 8, height=BAR_HEIGHT)
        left, right = sorted((self.scale_x(level.start), self.scale_x(level.end)))
        place = {"x": shapes.format_percent(left), "width": shapes.format_percent(max(right - left, 0.004))}
        shapes.add_element(svg, "rect", "f-clay" if level.is_bad else "f-loop", **place, y=y + 8, height=BAR_HEIGHT)
        if level.low is not None and level.high is not None:
            self.draw_bounds(svg, self.scale_x(level.low), self.scale_x(level.high), y + 22)
        if self.mark is not None:
            side = shapes.format_percent(self.scale_x(self.mark))
            shapes.add_element(svg, "line", "cursor", x1=side, x2=side, y1=y + 4, y2=y + 21)
        if level.note:
            shapes.add_text(svg, "s", level.note, x="0", y=y + 42)

    def draw_bounds(self, svg: Element, left: float, right: float, y: int) -> None:
        low, high = shapes.format_percent(left), shapes.format_percent(right)
        shapes.add_element(svg, "line", "l-soft", x1=low, x2=high, y1=y, y2=y)
        for side in (low, high):
            shapes.add_element(svg, "line", "l-soft", x1=side, x2=side, y1=y - 3, y2=y + 3)

    def scale_x(self, value: float) -> float:
        width = self.top - self.bottom
        return min(1.0, max(0.0, (value - self.bottom) / width)) if width else 0.0

    @property
    def step(self) -> int:
        return STEP_NOTED if any(level.note or level.low is not None for level in self.rows) else STEP_PLAIN

    @property
    def height(self) -> int:
        return self.step * len(self.rows) - (
            self.step - FIRST_ROW_Y - BAR_HEIGHT - 10 - (21 if self.step == STEP_NOTED else 0)
        )

    @property
    def legend(self) -> list[tuple[str, str]]:
        return []
