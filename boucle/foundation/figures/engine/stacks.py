"""Horizontal stacked bar chart."""

from collections.abc import Sequence
from dataclasses import dataclass
from xml.etree.ElementTree import Element

from boucle.foundation.figures.engine import shapes

FIRST_ROW_Y, BAR_TOP, BAR_HEIGHT, ROW_STEP = 13, 6, 9, 40
LINE_HEIGHT = 16
MAX_LINE_CHARACTERS = 46  # of a name and its label, on a phone or in an aside


@dataclass(frozen=True)
class Stack:
    """One stacked bar. `parts` holds each segment's share, from 0 to 1. `label` is shown on the right."""

    name: str
    parts: Sequence[float]
    label: str
    is_marked: bool = False
    styles: Sequence[str] = ()  # overrides the chart's styles

    @property
    def label_drop(self) -> int:
        """How far below the name the label is written, so that the two do not overlap."""
        return LINE_HEIGHT if self.label and len(self.name + self.label) > MAX_LINE_CHARACTERS else 0


@dataclass(frozen=True)
class StackedBarChart:
    rows: Sequence[Stack]
    names: Sequence[str] = ()  # legend; empty when the labels suffice
    styles: Sequence[str] = ("f-loop", "f-line", "f-clay")
    has_track: bool = False

    def draw(self, svg: Element) -> None:
        y = FIRST_ROW_Y
        for stack in self.rows:
            self.draw_row(svg, stack, y)
            y += ROW_STEP + stack.label_drop

    def draw_row(self, svg: Element, stack: Stack, y: int) -> None:
        shapes.add_text(svg, "b" if stack.is_marked else "", stack.name, x="0", y=y)
        y += stack.label_drop
        shapes.add_text(svg, "e s", stack.label, x="100%", y=y)
        if self.has_track:
            shapes.add_element(svg, "rect", "f-line", width="100%", y=y + BAR_TOP, height=BAR_HEIGHT)
        left = 0.0
        for part, style in zip(stack.parts, stack.styles or self.styles, strict=False):
            place = {"x": shapes.format_percent(left)} if left else {}
            shapes.add_element(
                svg, "rect", style, **place, width=shapes.format_percent(part), y=y + BAR_TOP, height=BAR_HEIGHT
            )
            left += part

    @property
    def height(self) -> int:
        return sum(ROW_STEP + stack.label_drop for stack in self.rows) - 8

    @property
    def legend(self) -> list[tuple[str, str]]:
        shown = zip(self.styles, self.names, strict=False)
        return [(shapes.render_swatch("rect", style, y=1, width=16, height=12), name) for style, name in shown]
