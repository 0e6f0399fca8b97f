"""A figure: headline, chart and data table."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Protocol
from xml.etree.ElementTree import Element

from boucle.foundation.figures.engine import shapes


class Chart(Protocol):
    """The interface of charts. A chart has a fixed height. If it also defines `box` (an SVG viewBox), it is scaled."""

    @property
    def height(self) -> int: ...

    @property
    def legend(self) -> list[tuple[str, str]]: ...

    def draw(self, svg: Element) -> None: ...


@dataclass(frozen=True)
class Table:
    caption: str
    head: Sequence[str]
    rows: Sequence[Sequence[str | float]]  # the first cell is the row header
    texts: Sequence[int] = ()  # zero-based indexes of non-numeric columns
    links: Sequence[str] = ()  # one URL per row, or ""

    @property
    def lines(self) -> list[tuple[str, Sequence[str | float]]]:
        return [(self.links[index] if self.links else "", row) for index, row in enumerate(self.rows)]


@dataclass(frozen=True)
class Figure:
    key: str  # HTML id, unique in the page
    headline: str  # the chart's main finding
    reading: str  # the caption: what is counted, when and how
    title: str  # for screen readers
    description: str
    picture: Chart
    table: Table

    def svg(self) -> str:
        return render_svg(self.key, self.picture, self.title, self.description)


def render_svg(key: str, chart: Chart, title: str, description: str) -> str:
    """Render a chart alone, for pages that give its data elsewhere."""
    root = shapes.create_svg(key, chart.height, title, description)
    if box := getattr(chart, "box", ""):
        root.set("class", "chart draw")
        root.set("viewBox", box)
        del root.attrib["height"]
    if any(getattr(chart, "links", ())):
        root.set("role", "group")  # screen readers skip the children of role=img, including links
    chart.draw(root)
    return shapes.serialize(root)
