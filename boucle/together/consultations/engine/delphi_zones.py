"""A stacked bar chart of low, middle and high ratings, with a line at the share that the rule requires."""

from collections.abc import Sequence
from dataclasses import dataclass
from xml.etree.ElementTree import Element

from boucle.foundation.figures.engine import shapes
from boucle.together.consultations.engine import delphi_summary, stability
from boucle.together.consultations.engine.delphi_types import Rule

ROW_HEIGHT, BAR_HEIGHT = 64, 26
CENTRE_TOLERANCE = 0.1  # share of the width; a threshold this close to the centre has a centred label
STYLES = ("f-clay", "f-line", "f-loop")


@dataclass(frozen=True)
class ZoneBounds:
    """The limits of the low and high rating zones. A limit is None if the rule has no such zone."""

    low: float | None
    high: float | None

    def count(self, opinions: Sequence[float]) -> tuple[int, int, int]:
        tolerance = delphi_summary.TOLERANCE
        low = sum(self.low is not None and rating <= self.low + tolerance for rating in opinions)
        high = sum(self.high is not None and rating >= self.high - tolerance for rating in opinions)
        return low, len(opinions) - low - high, high


def get_zone_bounds(rule: Rule) -> ZoneBounds:
    if rule.seventy_fifteen is not None:
        return ZoneBounds(rule.seventy_fifteen.low[1], rule.seventy_fifteen.high[0])
    return ZoneBounds(rule.median_at_most, stability.get_agreement_threshold(rule))


def get_required_share(rule: Rule) -> float | None:
    """Return the share of high ratings needed for agreement. It is ½ if the rule has only a median threshold."""
    if rule.seventy_fifteen is not None:
        return rule.seventy_fifteen.in_at_least
    return 0.5 if rule.median_at_least is not None else None


@dataclass(frozen=True)
class Row:
    name: str
    label: str
    counts: tuple[int, int, int]
    is_alarm: bool = False


@dataclass(frozen=True)
class ZoneChart:
    rows: Sequence[Row]
    names: tuple[str, str, str]  # zone labels; empty if the zone does not exist
    limit: float | None  # required share of high ratings
    limit_label: str

    def draw(self, svg: Element) -> None:
        for index, row in enumerate(self.rows):
            self.draw_row(svg, row, 14 + ROW_HEIGHT * index, is_last=index == len(self.rows) - 1)
        if self.limit is not None and self.rows:
            is_middle = abs(self.limit - 0.5) < CENTRE_TOLERANCE
            is_right = self.limit < 0.5
            if is_middle:
                side = "m b"
                x = shapes.format_percent(1 - self.limit)
            elif is_right:
                side = "e b"
                x = "100%"
            else:
                side = "b"
                x = "0"
            shapes.add_text(svg, side, self.limit_label, x=x, y=self.height - 6)

    def draw_row(self, svg: Element, row: Row, y: int, *, is_last: bool) -> None:
        shapes.add_text(svg, "b", row.name, x="0", y=y)
        if row.is_alarm:
            css_class = "e b k"
        elif is_last:
            css_class = "e b"
        else:
            css_class = "e"
        shapes.add_text(svg, css_class, row.label, x="100%", y=y)
        total = sum(row.counts) or 1
        left = 0.0
        for count, style in zip(row.counts, STYLES, strict=True):
            place = {"x": shapes.format_percent(left), "width": shapes.format_percent(count / total)}
            shapes.add_element(svg, "rect", style, **place, y=y + 8, height=BAR_HEIGHT)
            left += count / total
        if self.limit is not None:
            x = shapes.format_percent(1 - self.limit)
            shapes.add_element(svg, "line", "cursor", x1=x, x2=x, y1=y + 3, y2=y + BAR_HEIGHT + 13)

    @property
    def height(self) -> int:
        return ROW_HEIGHT * len(self.rows) + (12 if self.limit is not None else -8)

    @property
    def legend(self) -> list[tuple[str, str]]:
        shown = zip(STYLES, self.names, strict=True)
        return [(shapes.render_swatch("rect", style, y=1, width=16, height=12), name) for style, name in shown if name]
