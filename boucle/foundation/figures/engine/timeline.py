"""Timeline chart: each row's states over an axis in minutes."""

from collections.abc import Sequence
from dataclasses import dataclass
from xml.etree.ElementTree import Element

from boucle.foundation.figures.engine import shapes

TOP, ROW_STEP, BAR_HEIGHT = 32, 50, 16
HATCH = "hach"


@dataclass(frozen=True)
class Span:
    """A period from `start` to `end`, in minutes. `style` is a class of work.css, or HATCH for a hatched bar."""

    start: float
    end: float
    style: str


@dataclass(frozen=True)
class Line:
    name: str
    label: str  # shown on the right
    spans: Sequence[Span]
    tints: Sequence[tuple[float, float]] = ()  # periods of external events
    is_bad: bool = False


@dataclass(frozen=True)
class TimelineChart:
    """A timeline from `start` to `end`, in minutes. `ticks` and `cursor` are `(minute, label)` pairs."""

    lines: Sequence[Line]
    start: float
    end: float
    ticks: Sequence[tuple[float, str]]
    names: Sequence[tuple[str, str]] = ()  # legend: (style, label)
    cursor: tuple[float, str] | None = None

    def draw(self, svg: Element) -> None:
        _add_hatch_pattern(svg)
        for minute, label in self.ticks:
            at_end = self.scale_x(minute) > 0.97
            shapes.add_text(svg, "e s" if at_end else "m s", label, x=shapes.format_percent(self.scale_x(minute)), y=12)
        self.draw_background(svg)
        for index, line in enumerate(self.lines):
            self.draw_line(svg, line, TOP + ROW_STEP * index)
        if self.cursor:
            minute, label = self.cursor
            place = shapes.add_origin(svg, self.scale_x(minute), self.height - 6)
            place.set("class", "cursor-word")
            shapes.add_text(place, "m b halo", label, x=0, y=0)

    def draw_background(self, svg: Element) -> None:
        """Draw the tinted periods and the grid. Each tick is one dashed line across all rows, to keep the SVG small."""
        height = BAR_HEIGHT + 6
        for index, line in enumerate(self.lines):
            for start, end in line.tints:
                self.draw_span(svg, "f-warm", start, end, TOP + ROW_STEP * index + 11, height)
        bottom = TOP + ROW_STEP * len(self.lines)
        dashes = {"stroke-dasharray": f"{height} {ROW_STEP - height}"}
        for minute, _label in self.ticks:
            side = shapes.format_percent(self.scale_x(minute))
            shapes.add_element(svg, "line", "grid", x1=side, x2=side, y1=TOP + 11, y2=bottom, **dashes)

    def draw_line(self, svg: Element, line: Line, y: int) -> None:
        shapes.add_element(svg, "line", "l-loop", x1="0", x2="100%", y1=y + 22, y2=y + 22)
        for span in line.spans:
            self.draw_span(svg, span.style, span.start, span.end, y + 14, BAR_HEIGHT)
        if self.cursor:
            side = shapes.format_percent(self.scale_x(self.cursor[0]))
            shapes.add_element(svg, "line", "cursor", x1=side, x2=side, y1=y + 9, y2=y + 35)
        shapes.add_text(svg, "b halo", line.name, x="0", y=y + 6)
        shapes.add_text(svg, "e halo b k" if line.is_bad else "e halo s", line.label, x="100%", y=y + 6)

    def draw_span(self, svg: Element, style: str, start: float, end: float, y: int, height: int) -> None:
        left, right = self.scale_x(start), self.scale_x(end)
        if right <= left:
            return
        place = {"x": shapes.format_percent(left), "width": shapes.format_percent(right - left)}
        element = shapes.add_element(svg, "rect", "" if style == HATCH else style, **place, y=y, height=height)
        if style == HATCH:
            element.set("fill", f"url(#{HATCH})")

    def scale_x(self, minute: float) -> float:
        return min(1.0, max(0.0, (minute - self.start) / max(1.0, self.end - self.start)))

    @property
    def height(self) -> int:
        return TOP + ROW_STEP * len(self.lines) + (22 if self.cursor else 0)

    @property
    def legend(self) -> list[tuple[str, str]]:
        return [(_render_swatch(style), name) for style, name in self.names]


def _add_hatch_pattern(svg: Element) -> None:
    """Define the SVG pattern that fills the spans whose style is HATCH."""
    defs = shapes.add_element(svg, "defs", "")
    pattern = shapes.add_element(
        defs, "pattern", "", id=HATCH, width=6, height=6, patternUnits="userSpaceOnUse", patternTransform="rotate(45)"
    )
    shapes.add_element(pattern, "rect", "f-tint", width=6, height=6)
    shapes.add_element(pattern, "rect", "f-loop", width=2.5, height=6)


def _render_swatch(style: str) -> str:
    if style == HATCH:
        return shapes.render_swatch("rect", "", y=0, width=16, height=14, fill=f"url(#{HATCH})")
    if style.startswith("l-"):
        return shapes.render_swatch("path", style, d="M0 7h16")
    return shapes.render_swatch("rect", style, y=0, width=16, height=14)
