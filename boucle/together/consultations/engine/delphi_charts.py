"""SVG charts of a Delphi: the distribution of ratings and each group's quartiles."""

from collections.abc import Sequence
from dataclasses import dataclass
from xml.etree.ElementTree import Element

from boucle.foundation.figures.engine import shapes

BASELINE_Y, MAX_BAR_HEIGHT, TOP_Y = 178, 127, 20  # pixels
MARKERS_Y, FIRST_BAND_Y, BAND_HEIGHT = 204, 262, 46
MIN_MARKER_GAP = 0.25  # share of the width; closer markers put their labels on two lines
EDGE_SHARE = 0.14
MAX_LABELLED_BARS = 21  # with more bars, the counts do not fit above them
IQR_OPACITY = ".35"


@dataclass(frozen=True)
class Axis:
    """A rating scale drawn as one equal column per value. Positions are fractions of the chart's width."""

    low: float
    high: float
    step: float = 1.0

    @property
    def count(self) -> int:
        return round((self.high - self.low) / self.step) + 1

    def position(self, value: float) -> float:
        return ((value - self.low) / self.step + 0.5) / self.count


@dataclass(frozen=True)
class QuartileRow:
    """A group's quartiles. If the group is hidden they are None, and `note` is shown instead."""

    name: str
    label: str  # shown on the right, such as "8 answers"
    q1: float | None = None
    median: float | None = None
    q3: float | None = None
    note: str = ""


@dataclass(frozen=True)
class Bands:
    """A chart with one quartile band per group on a shared scale, and a line at the reader's `own` answer."""

    axis: Axis
    rows: Sequence[QuartileRow]
    own: float | None = None
    legend_labels: tuple[str, str, str] = ("", "", "")  # legend: median, interquartile range, own answer
    ends: tuple[str, str] = ("", "")  # labels of the scale's ends
    first: int = 14

    def draw(self, svg: Element) -> None:
        for index, half in enumerate(self.rows):
            self.draw_row(svg, half, self.first + BAND_HEIGHT * index)
        for kind, x, end in (("s", "0", self.ends[0]), ("s e", "100%", self.ends[1])):
            if end:
                shapes.add_text(svg, kind, end, x=x, y=self.height - 4)

    def draw_row(self, svg: Element, row: QuartileRow, y: int) -> None:
        shapes.add_text(svg, "b halo", row.name, x="0", y=y)
        shapes.add_text(svg, "e s", row.label, x="100%", y=y)
        if row.q1 is None or row.median is None or row.q3 is None:
            shapes.add_text(svg, "s halo", row.note, x="0", y=y + 20)
            return
        extent = (
            shapes.format_percent(self.axis.position(self.axis.low)),
            shapes.format_percent(self.axis.position(self.axis.high)),
        )
        shapes.add_element(svg, "line", "grid", x1=extent[0], x2=extent[1], y1=y + 17, y2=y + 17)
        _draw_iqr_bar(svg, self.axis.position(row.q1), self.axis.position(row.q3), y + 11, 12)
        for edge in (row.q1, row.q3):
            x = shapes.format_percent(self.axis.position(edge))
            shapes.add_element(svg, "line", "l-loop", x1=x, x2=x, y1=y + 9, y2=y + 25)
        shapes.add_element(
            svg, "circle", "f-ink", cx=shapes.format_percent(self.axis.position(row.median)), cy=y + 17, r=6
        )
        if self.own is not None:
            x = shapes.format_percent(self.axis.position(self.own))
            shapes.add_element(svg, "line", "limit", x1=x, x2=x, y1=y + 6, y2=y + 28)

    @property
    def height(self) -> int:
        return self.first + BAND_HEIGHT * len(self.rows) - 16 + (18 if any(self.ends) else 0)

    @property
    def legend(self) -> list[tuple[str, str]]:
        median, half, own = self.legend_labels
        entries = [
            (shapes.render_swatch("circle", "f-ink", cx=8, cy=7, r=6), median),
            (shapes.render_swatch("rect", "f-loop", y=1, width=16, height=12, opacity=IQR_OPACITY), half),
        ]
        return entries + ([(shapes.render_swatch("path", "limit", d="M8 0v14"), own)] if self.own is not None else [])


@dataclass(frozen=True)
class Histogram:
    axis: Axis
    counts: Sequence[int]
    labels: Sequence[str]  # one per rating
    half: QuartileRow  # the whole panel's quartiles; the label goes above the shaded range
    own: float | None
    # Three labels: the reader's answer, the group's median, and both at the same position.
    markers: tuple[str, str, str]
    bands: Bands

    def draw(self, svg: Element) -> None:
        self.draw_iqr_background(svg)
        column_width = 1 / self.axis.count
        shown = shapes.thin_labels(self.labels)
        for index, count in enumerate(self.counts):
            bar_height = round(MAX_BAR_HEIGHT * count / (max(self.counts) or 1))
            left = {
                "x": shapes.format_percent(column_width * (index + 0.081)),
                "width": shapes.format_percent(column_width * 0.838),
            }
            shapes.add_element(svg, "rect", "f-loop", **left, y=BASELINE_Y - bar_height, height=bar_height)
            middle = shapes.format_percent(column_width * (index + 0.5))
            if count and self.axis.count <= MAX_LABELLED_BARS:
                shapes.add_text(svg, "m b", str(count), x=middle, y=BASELINE_Y - bar_height - 6)
            if shown[index]:
                shapes.add_text(svg, "m s", shown[index], x=middle, y=BASELINE_Y + 18)
        shapes.add_element(svg, "line", "axis", x1="0", x2="100%", y1=BASELINE_Y, y2=BASELINE_Y)
        self.draw_markers(svg)
        self.placed_bands.draw(svg)

    def draw_iqr_background(self, svg: Element) -> None:
        if self.half.q1 is None or self.half.q3 is None:
            return
        edge = 0.5 / self.axis.count
        left, right = self.axis.position(self.half.q1) - edge, self.axis.position(self.half.q3) + edge
        place = {"x": shapes.format_percent(left), "width": shapes.format_percent(right - left)}
        shapes.add_element(svg, "rect", "f-tint", **place, y=TOP_Y, height=BASELINE_Y - TOP_Y)
        if right > 0.5:
            shapes.add_text(svg, "s e", self.half.label, x=shapes.format_percent(right), y=14)
        else:
            shapes.add_text(svg, "s", self.half.label, x=shapes.format_percent(left), y=14)

    def draw_markers(self, svg: Element) -> None:
        own, group, both = self.markers
        if self.own is not None and self.own == self.half.median:
            _draw_marker(svg, self.axis.position(self.own), "f-ink", "b", both)
            return
        if self.own is not None:
            _draw_marker(svg, self.axis.position(self.own), "f-clay", "b k", own)
        if self.half.median is not None:
            _draw_marker(
                svg, self.axis.position(self.half.median), "f-ink", "b", group, 46 if self.markers_overlap else 28
            )

    @property
    def markers_overlap(self) -> bool:
        if self.own is None or self.half.median is None or self.own == self.half.median:
            return False
        return abs(self.axis.position(self.own) - self.axis.position(self.half.median)) < MIN_MARKER_GAP

    @property
    def placed_bands(self) -> Bands:
        first = FIRST_BAND_Y + (18 if self.markers_overlap else 0)
        return Bands(self.bands.axis, self.bands.rows, self.bands.own, self.bands.legend_labels, first=first)

    @property
    def height(self) -> int:
        return self.placed_bands.height + 4

    @property
    def legend(self) -> list[tuple[str, str]]:
        return self.bands.legend


def _draw_iqr_bar(svg: Element, left: float, right: float, y: int, height: int) -> None:
    place = {"x": shapes.format_percent(left), "width": shapes.format_percent(right - left), "opacity": IQR_OPACITY}
    shapes.add_element(svg, "rect", "f-loop", **place, y=y, height=height, rx=2)


def _draw_marker(svg: Element, share: float, style: str, kind: str, label: str, y: int = 28) -> None:
    place = shapes.add_origin(svg, share, MARKERS_Y)
    shapes.add_element(place, "path", style, d="M0 0l8 12h-16z")
    if share < EDGE_SHARE:
        side = ""
        x = -8
    elif share > 1 - EDGE_SHARE:
        side = "e "
        x = 8
    else:
        side = "m "
        x = 0
    shapes.add_text(place, f"{side}{kind}", label, x=x, y=y)


def render_mini_boxplot(axis: Axis, q1: float, median: float, q3: float) -> str:
    """Render the median and interquartile range for a table cell; aria-hidden, as the table gives the numbers."""
    svg = Element("svg", {"class": "chart", "height": "18", "aria-hidden": "true"})
    span = axis.high - axis.low

    def at(value: float) -> float:
        return (value - axis.low) / span

    shapes.add_element(svg, "line", "grid", x1="0", x2="100%", y1=9, y2=9)
    place = {
        "x": shapes.format_percent(at(q1)),
        "width": shapes.format_percent(at(q3) - at(q1)),
        "opacity": IQR_OPACITY,
    }
    shapes.add_element(svg, "rect", "f-loop", **place, y=4, height=10)
    shapes.add_element(svg, "circle", "f-ink", cx=shapes.format_percent(at(median)), cy=9, r=5)
    return shapes.serialize(svg)
