"""Causal chain diagram: boxes from top to bottom, labelled arrows and one optional branch."""

from collections.abc import Sequence
from dataclasses import dataclass
from xml.etree.ElementTree import Element

from boucle.foundation.core.text import truncate
from boucle.foundation.figures.engine import shapes

WIDTH, NARROW_BOX_WIDTH, BOX_HEIGHT, ROW_STEP = 460, 222, 56, 116
NARROW_BOX_CHARACTERS, WIDE_BOX_CHARACTERS = 22, 46
ARROW_LABEL_CHARACTERS = 17  # longer labels take two lines


@dataclass(frozen=True)
class Box:
    """One box of the chain. `wait` is the label of the arrow that leads to it."""

    title: str
    note: str
    wait: str = ""


@dataclass(frozen=True)
class ChainDiagram:
    """A causal chain. `main` runs from the root cause to the effect, and `branch` starts from `main[fork]`."""

    main: Sequence[Box]
    branch: Sequence[Box] = ()
    fork: int = 0

    def draw(self, svg: Element) -> None:
        last = len(self.main) - 1
        for index, box in enumerate(self.main):
            is_wide = bool(self.branch) and index <= self.fork
            self.draw_box(svg, box, 0, index, _choose_box_style(index, last), is_wide)
        for index, box in enumerate(self.branch, start=self.fork + 1):
            self.draw_box(svg, box, WIDTH - NARROW_BOX_WIDTH, index, "o-ink", False)

    def draw_box(self, svg: Element, box: Box, x: int, row: int, style: str, is_wide: bool) -> None:
        y = ROW_STEP * row
        max_length = WIDE_BOX_CHARACTERS if is_wide else NARROW_BOX_CHARACTERS
        if row:
            shapes.add_element(svg, "path", "l-ink", d=f"M{x + 60} {y - 60}V{y - 8}")
            shapes.add_element(svg, "path", "f-ink", d=f"M{x + 60} {y}l-5-8h10z")
            for line, text in enumerate(_split_label(box.wait)):
                shapes.add_text(svg, "", text, x=x + 74, y=y - 24 - 10 * (len(_split_label(box.wait)) - 1) + 20 * line)
        shapes.add_element(
            svg, "rect", style, x=x, y=y, width=WIDTH if is_wide else NARROW_BOX_WIDTH, height=BOX_HEIGHT, rx=4
        )
        inverse = " inv" if style == "f-clay" else ""
        shapes.add_text(svg, f"b{inverse}", truncate(box.title, max_length), x=x + 12, y=y + 23)
        shapes.add_text(svg, "inv" if inverse else "s", truncate(box.note, max_length + 3), x=x + 12, y=y + 44)

    @property
    def rows(self) -> int:
        return max(len(self.main), self.fork + 1 + len(self.branch))

    @property
    def height(self) -> int:
        return ROW_STEP * self.rows - (ROW_STEP - BOX_HEIGHT) + 4

    @property
    def box(self) -> str:
        return f"-2 -2 {WIDTH + 4} {self.height}"

    @property
    def legend(self) -> list[tuple[str, str]]:
        return []


def _choose_box_style(index: int, last: int) -> str:
    if index == 0:
        return "o-clay"
    return "f-clay" if index == last else "o-ink"


def _split_label(wait: str) -> list[str]:
    first, bracket, rest = wait.partition(" (")
    return [wait] if len(wait) <= ARROW_LABEL_CHARACTERS or not bracket else [first, f"({rest}"]
