"""Line chart of one series, with horizontal thresholds."""

from collections.abc import Sequence
from dataclasses import dataclass
from xml.etree.ElementTree import Element

from boucle.foundation.figures.engine import shapes

HEIGHT, TOP, BOTTOM = 280, 20, 28
PLOT_WIDTH = 1000  # width of the line's viewBox, which is stretched to the chart's width
MIN_LABEL_GAP = 15

Mark = tuple[float, str]  # a position and its label


@dataclass(frozen=True)
class LineChart:
    """A line chart. x values go from 0 to 1. y values go from the first value of `ticks` to the last.

    `dates` holds the labels of the x axis, and `ticks` holds those of the y axis. Each of the `thresholds` is drawn as
    a dashed horizontal line.
    """

    runs: Sequence[Sequence[tuple[float, float]]]  # each run is an unbroken series of (x, y) points
    ticks: Sequence[Mark]
    dates: Sequence[Mark]
    thresholds: Sequence[Mark]
    name: str
    threshold_name: str
    height: int = HEIGHT

    def draw(self, svg: Element) -> None:
        for value, label in self.ticks:
            self._draw_rule(svg, "grid", value)
            shapes.add_text(svg, "s halo", label, x=0, y=self._to_y(value) - 4)
        for share, label in self.dates:
            x = shapes.format_percent(share)
            shapes.add_element(svg, "line", "grid", x1=x, x2=x, y1=TOP, y2=HEIGHT - BOTTOM + 5)
            shapes.add_text(svg, "s m", label, x=x, y=HEIGHT - 8)
        box = {"viewBox": f"0 0 {PLOT_WIDTH} {HEIGHT}", "preserveAspectRatio": "none", "overflow": "visible"}
        plot = shapes.add_element(svg, "svg", "", width="100%", height=HEIGHT, **box)
        # The path command "h0" draws an isolated point, because the line has round caps.
        path = "".join(
            "M" + "L".join(f"{x * PLOT_WIDTH:.0f} {self._to_y(y):.1f}" for x, y in run) + "h0" for run in self.runs
        )
        stroke = {"vector-effect": "non-scaling-stroke", "stroke-linecap": "round", "stroke-linejoin": "round"}
        shapes.add_element(plot, "path", "l-blue", d=path, **stroke)
        previous_y = float(HEIGHT + MIN_LABEL_GAP)
        for value, label in sorted(self.thresholds):
            self._draw_rule(svg, "l-clay", value).set("stroke-dasharray", "6 4")
            previous_y = min(self._to_y(value) - 5, previous_y - MIN_LABEL_GAP)
            shapes.add_text(svg, "k b halo m", label, x="50%", y=previous_y)

    @property
    def legend(self) -> list[tuple[str, str]]:
        series = (shapes.render_swatch("path", "l-blue", d="M0 7h16"), self.name)
        threshold = (shapes.render_swatch("path", "l-clay", d="M0 7h6m4 0h6"), self.threshold_name)
        return [series, threshold] if self.thresholds else [series]

    def _draw_rule(self, svg: Element, css_class: str, value: float) -> Element:
        return shapes.add_element(svg, "line", css_class, x1=0, x2="100%", y1=self._to_y(value), y2=self._to_y(value))

    def _to_y(self, value: float) -> float:
        low, high = self.ticks[0][0], self.ticks[-1][0]
        return TOP + (HEIGHT - TOP - BOTTOM) * (high - value) / (high - low)
