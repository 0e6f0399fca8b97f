"""Range chart: a typical and an extreme value per row, against a limit."""

import math
from collections.abc import Sequence
from dataclasses import dataclass
from xml.etree.ElementTree import Element

from boucle.foundation.figures.engine import shapes

FIRST_ROW, ROW_STEP = 36, 48
MAX_HALF_LIMIT_TICKS = 5
LABEL_FLIP_SHARE = 0.86  # a label past this share of the width goes on the left


@dataclass(frozen=True)
class Range:
    name: str
    typical: float
    extreme: float
    label: str  # the formatted extreme value: "2,1 h"


@dataclass(frozen=True)
class RangeChart:
    rows: Sequence[Range]
    typical: str  # legend of the circle
    extreme: str
    unit: str  # suffix of axis labels: "h"
    limit: float | None = None
    limit_label: str = ""

    def draw(self, svg: Element) -> None:
        steps = self.compute_ticks(max([span.extreme for span in self.rows] + [self.limit or 0]))
        top = steps[-1]
        for step in steps[:-1]:
            self.draw_tick(svg, step, top)
        if self.limit is not None:
            share = shapes.format_percent(self.limit / top)
            shapes.add_element(svg, "line", "limit", x1=share, x2=share, y1=16, y2=self.height - 6)
            anchor = "e" if self.limit == top else "m"  # at the right edge, a centred label would be cut
            shapes.add_text(svg, f"{anchor} b k halo", self.limit_label, x=share, y=10)
        for index, span in enumerate(self.rows):
            self.draw_row(svg, span, FIRST_ROW + ROW_STEP * index, top)

    def compute_ticks(self, top: float) -> list[float]:
        half = (self.limit or 0) / 2
        if half and top / half <= MAX_HALF_LIMIT_TICKS:
            return [half * count for count in range(math.ceil(top / half - 1e-9) + 1)]
        return shapes.compute_ticks(top)

    def draw_tick(self, svg: Element, step: float, top: float) -> None:
        share = shapes.format_percent(step / top)
        shapes.add_element(svg, "line", "grid", x1=share, x2=share, y1=16, y2=self.height - 6)
        if self.limit is None or abs(step - self.limit) > top / 5:
            shapes.add_text(svg, "s m" if step else "s", f"{step:g} {self.unit}", x=share, y=10)

    def draw_row(self, svg: Element, span: Range, y: int, top: float) -> None:
        is_late = self.limit is not None and span.extreme > self.limit
        shapes.add_text(svg, "b halo", span.name, x="0", y=y)
        left, right = span.typical / top, span.extreme / top
        shapes.add_element(
            svg, "line", "l-soft", x1=shapes.format_percent(left), x2=shapes.format_percent(right), y1=y + 16, y2=y + 16
        )
        shapes.add_element(svg, "circle", "f-loop", cx=shapes.format_percent(left), cy=y + 16, r=5.5)
        place = shapes.add_origin(svg, right, y + 16)
        shapes.add_element(place, "path", "f-clay" if is_late else "o-loop", d="M0-7 7 0 0 7-7 0z")
        kind = "k b halo" if is_late else "halo"
        is_far = right > LABEL_FLIP_SHARE
        shapes.add_text(place, f"{kind} e" if is_far else kind, span.label, x=-13 if is_far else 13, y=4)

    @property
    def height(self) -> int:
        return FIRST_ROW + ROW_STEP * len(self.rows) - 24

    @property
    def legend(self) -> list[tuple[str, str]]:
        circle = shapes.render_swatch("circle", "f-loop", cx=7, cy=7, r=5.5)
        return [(circle, self.typical), (shapes.render_swatch("path", "o-loop", d="M7 0l7 7-7 7-7-7z"), self.extreme)]
