"""Grouped vertical bar chart."""

from collections.abc import Sequence
from dataclasses import dataclass
from xml.etree.ElementTree import Element

from boucle.foundation.figures.engine import shapes

TOP, BASELINE, HEIGHT = 25, 205, 232


@dataclass(frozen=True)
class Series:
    name: str
    values: Sequence[float]
    style: str = "f-loop"  # a class of work.css: f-loop, o-soft, f-clay, f-blue


@dataclass(frozen=True)
class BarChart:
    labels: Sequence[str]
    series: Sequence[Series]
    marked: int | None = None  # index of the highlighted label
    note: str = ""  # shown above the highlighted label
    max_labels: int = 12  # on the axis; lower it for long labels
    links: Sequence[str] = ()  # one URL per label, or ""

    def draw(self, svg: Element) -> None:
        values = [value for series in self.series for value in series.values]
        steps = shapes.compute_ticks(max(values, default=0))
        for step in steps[1:]:
            y = self.scale_y(step, steps[-1])
            shapes.add_element(svg, "line", "grid", x1="0", x2="100%", y1=y, y2=y)
            shapes.add_text(svg, "s", f"{step:g}", x="0", y=y - 4)
        for index, label in enumerate(shapes.thin_labels(self.labels, self.max_labels)):
            self.draw_group(svg, index, label, steps[-1])
        shapes.add_element(svg, "line", "axis", x1="0", x2="100%", y1=BASELINE, y2=BASELINE)
        if self.note and self.marked is not None:
            place = shapes.add_origin(svg, (self.marked + 0.5) / len(self.labels), 14)
            shapes.add_text(place, "b m halo", self.note, x=0, y=0)

    def draw_group(self, svg: Element, index: int, label: str, top: float) -> None:
        group_width = 1 / len(self.labels)
        svg = self.wrap_in_link(svg, index, group_width)
        bar = group_width * 0.72 / len(self.series)
        for rank, series in enumerate(self.series):
            y = self.scale_y(series.values[index], top)
            left = group_width * (index + 0.14) + bar * rank
            rect = {"x": shapes.format_percent(left), "width": shapes.format_percent(bar * 0.94)}
            shapes.add_element(svg, "rect", series.style, **rect, y=y, height=round(BASELINE - y, 1))
        if label or index == self.marked:
            kind = "m b" if index == self.marked else "m s"
            shapes.add_text(
                svg, kind, self.labels[index], x=shapes.format_percent(group_width * (index + 0.5)), y=HEIGHT - 9
            )

    def wrap_in_link(self, svg: Element, index: int, group_width: float) -> Element:
        """Return the element in which to draw a group's bars.

        This is a new link if the group has a URL, and `svg` itself otherwise.
        """
        if not self.links or not self.links[index]:
            return svg
        figures = ", ".join(f"{series.values[index]:g}" for series in self.series)
        link = shapes.add_element(svg, "a", "", href=self.links[index])
        link.set("aria-label", f"{self.labels[index]}: {figures}")
        place = {"x": shapes.format_percent(group_width * index), "width": shapes.format_percent(group_width)}
        hit = shapes.add_element(link, "rect", "hit", **place, y=0, height=HEIGHT, fill="none")
        hit.set("pointer-events", "all")
        return link

    @staticmethod
    def scale_y(value: float, top: float) -> float:
        return round(BASELINE - (BASELINE - TOP) * value / top, 1)

    @property
    def height(self) -> int:
        return HEIGHT

    @property
    def legend(self) -> list[tuple[str, str]]:
        return [
            (shapes.render_swatch("rect", series.style, x=3, y=1, width=9, height=12), series.name)
            for series in self.series
        ]
