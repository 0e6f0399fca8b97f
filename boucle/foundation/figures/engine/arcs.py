"""Arc diagram: a column of names with an arc for each pair, narrow enough for a phone."""

from collections import defaultdict, deque
from collections.abc import Sequence
from dataclasses import dataclass
from xml.etree.ElementTree import Element

from boucle.foundation.core.text import truncate
from boucle.foundation.figures.engine import shapes

WIDTH, ROW_HEIGHT, MARKER_X = 460, 32, 292  # names are drawn to the left of the markers, and arcs to the right
MAX_NAME_LENGTH = 30
BULGE_PER_ROW = 30
MAX_ARC_WIDTH = WIDTH - MARKER_X - 4
MARKERS = (("circle", "f-loop"), ("square", "f-clay"))  # each colour has its own shape, for colour-blind readers


@dataclass(frozen=True)
class Node:
    """A name in the diagram. `mark` is an index into `MARKERS`."""

    name: str
    mark: int


@dataclass(frozen=True)
class ArcDiagram:
    """An arc diagram. `pairs` holds the indexes of linked nodes, and `names` holds the legend's labels."""

    nodes: Sequence[Node]
    pairs: Sequence[tuple[int, int]]
    names: Sequence[str]

    @property
    def height(self) -> int:
        return ROW_HEIGHT * len(self.nodes)

    @property
    def box(self) -> str:
        return f"0 0 {WIDTH} {self.height}"

    @property
    def legend(self) -> list[tuple[str, str]]:
        used = sorted({node.mark for node in self.nodes})
        return [(_render_swatch(mark), self.names[mark]) for mark in used]

    def draw(self, svg: Element) -> None:
        at = {rank: row for row, rank in enumerate(self.order_nodes())}
        for first, other in self.pairs:
            _draw_arc(svg, *sorted((at[first], at[other])))
        for rank, node in enumerate(self.nodes):
            y = _row_centre(at[rank])
            _draw_marker(svg, node.mark, MARKER_X, y)
            shapes.add_text(svg, "e", truncate(node.name, MAX_NAME_LENGTH), x=MARKER_X - 14, y=y + 5)

    def order_nodes(self) -> list[int]:
        """Order the nodes breadth-first, starting from the best connected one.

        Linked nodes then end up close together.
        """
        neighbours: defaultdict[int, set[int]] = defaultdict(set)
        for first, other in self.pairs:
            neighbours[first].add(other)
            neighbours[other].add(first)
        ordered: dict[int, None] = {}
        for start in sorted(range(len(self.nodes)), key=lambda rank: (-len(neighbours[rank]), rank)):
            queue = deque([start])
            while queue:
                rank = queue.popleft()
                if rank not in ordered:
                    ordered[rank] = None
                    queue.extend(sorted(neighbours[rank] - ordered.keys()))
        return list(ordered)


def _row_centre(row: int) -> int:
    return ROW_HEIGHT * row + ROW_HEIGHT // 2


def _draw_arc(svg: Element, first: int, last: int) -> None:
    top, bottom = _row_centre(first), _row_centre(last)
    wide = min(MAX_ARC_WIDTH, BULGE_PER_ROW * (last - first) + 10)
    tall = (bottom - top) / 2
    shapes.add_element(
        svg, "path", "l-ink", d=f"M{MARKER_X} {top}A{wide} {shapes.format_number(tall)} 0 0 1 {MARKER_X} {bottom}"
    )


def _draw_marker(svg: Element, mark: int, x: int, y: int) -> None:
    shape, style = MARKERS[mark]
    if shape == "circle":
        shapes.add_element(svg, "circle", style, cx=x, cy=y, r=6)
    else:
        shapes.add_element(svg, "rect", style, x=x - 6, y=y - 6, width=12, height=12)


def _render_swatch(mark: int) -> str:
    shape, style = MARKERS[mark]
    if shape == "circle":
        return shapes.render_swatch("circle", style, cx=8, cy=7, r=6)
    return shapes.render_swatch("rect", style, x=2, y=1, width=12, height=12)
