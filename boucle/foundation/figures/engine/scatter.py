"""Scatter plot of participants, with a marker, colour and outline per group."""

from collections.abc import Sequence
from dataclasses import dataclass
from xml.etree.ElementTree import Element

from boucle.foundation.figures.engine import shapes

WIDTH, HEIGHT, MARGIN = 440, 380, 44
FIRST_ROW, ROW = 18, 20  # label positions
UNGROUPED_STYLE = "l-soft"
GROUP_STYLES = (
    ("f-loop", "l-loop", "m-3 0a3 3 0 1 0 6 0a3 3 0 1 0-6 0"),
    ("f-blue", "l-blue", "m-3-3h6v6h-6z"),
    ("f-clay", "l-clay", "m0-4l4 7h-8z"),
    ("f-ink", "l-ink", "m0-4l4 4-4 4-4-4z"),
    ("f-soft", "l-soft", "m-1-4h2v3h3v2h-3v3h-2v-3h-3v-2h3z"),
)  # point class, outline class, marker path: circle, square, triangle, diamond, cross
UNGROUPED_MARKER = "m-3 0h6"
LABEL_BELOW_THRESHOLD = 1.1  # a group's label goes below the group if the group is low enough in the plot
MAX_LABEL_INSET = 80  # from the side of the plot

Point = tuple[float, float]


@dataclass(frozen=True)
class Cloud:
    """A group's points and outline. Coordinates run from -1 to 1, with y pointing up."""

    name: str
    size: str  # formatted
    points: Sequence[Point]
    outline: Sequence[Point]
    short: str = ""  # shown on the plot when `name` is long; the legend has the full name


@dataclass(frozen=True)
class ScatterPlot:
    clouds: Sequence[Cloud]
    ungrouped: Sequence[Point] = ()
    ungrouped_name: str = ""
    mine: Point | None = None  # the viewer's own position
    mine_name: str = ""

    box: str = f"0 0 {WIDTH} {HEIGHT}"
    height: int = HEIGHT

    def draw(self, svg: Element) -> None:
        middle_x, middle_y = _to_pixels((0.0, 0.0))
        shapes.add_element(svg, "line", "grid", x1=0, x2=WIDTH, y1=middle_y, y2=middle_y)
        shapes.add_element(svg, "line", "grid", x1=middle_x, x2=middle_x, y1=0, y2=HEIGHT)
        for index, cloud in enumerate(self.clouds):
            outline = "L".join(format_point(place) for place in cloud.outline)
            dashes = {"stroke-linejoin": "round", "stroke-dasharray": "2 4"}
            shapes.add_element(svg, "path", get_group_style(index)[1], d=f"M{outline}Z", **dashes)
        draw_markers(svg, self.ungrouped, UNGROUPED_STYLE, UNGROUPED_MARKER)
        for index, cloud in enumerate(self.clouds):
            draw_markers(svg, cloud.points, get_group_style(index)[0], get_group_style(index)[2])
        for cloud, (x, y) in zip(self.clouds, place_labels(self.clouds), strict=True):
            shapes.add_text(svg, f"b halo {_choose_anchor(x)}", cloud.short or cloud.name, x=x, y=y)
            shapes.add_text(svg, f"s halo {_choose_anchor(x)}", cloud.size, x=x, y=y + ROW)
        if self.mine is not None:
            self.draw_mine(svg, self.mine)

    def draw_mine(self, svg: Element, mine: Point) -> None:
        x, y = _to_pixels(mine)
        shapes.add_element(svg, "circle", "o-ink", cx=x, cy=y, r=8)
        shapes.add_element(svg, "circle", "f-ink", cx=x, cy=y, r=3)
        shapes.add_text(svg, "b halo m", self.mine_name, x=min(WIDTH - 20, max(20, x)), y=y - 13)

    @property
    def legend(self) -> list[tuple[str, str]]:
        found = [
            (render_swatch(get_group_style(index)[0], get_group_style(index)[2]), cloud.name)
            for index, cloud in enumerate(self.clouds)
        ]
        return found + (
            [(render_swatch(UNGROUPED_STYLE, UNGROUPED_MARKER), self.ungrouped_name)] if self.ungrouped_name else []
        )


def get_group_style(index: int) -> tuple[str, str, str]:
    return GROUP_STYLES[index % len(GROUP_STYLES)]


def _to_pixels(point: Point) -> tuple[int, int]:
    # Round to whole pixels, which keeps the SVG small.
    x, y = point
    across = MARGIN + (WIDTH - 2 * MARGIN) * (x + 1) / 2
    return round(across), round(MARGIN + (HEIGHT - 2 * MARGIN) * (1 - y) / 2)


def format_point(point: Point) -> str:
    x, y = _to_pixels(point)
    return f"{x} {y}"


def draw_markers(svg: Element, points: Sequence[Point], css_class: str, shape: str) -> None:
    """Draw a marker per point. Points on the same pixel are drawn once."""
    places = sorted({_to_pixels(point) for point in points})
    if places:
        opacity = {} if css_class == UNGROUPED_STYLE else {"opacity": ".75"}
        shapes.add_element(svg, "path", css_class, d="".join(f"M{x} {y}{shape}" for x, y in places), **opacity)


def _choose_anchor(x: int) -> str:
    return "e" if x > WIDTH / 2 else ""


def place_labels(clouds: Sequence[Cloud]) -> list[tuple[int, int]]:
    """Return a position in pixels for each group's label, above or below the group and clear of other labels."""
    taken: list[tuple[bool, int]] = []
    found = []
    for cloud in clouds:
        corners = [_to_pixels(corner) for corner in cloud.outline]
        left, right = min(x for x, _y in corners), max(x for x, _y in corners)
        top = min(y for _x, y in corners)
        foot = max(y for _x, y in corners)
        is_right, is_low = left + right > WIDTH, top + foot > LABEL_BELOW_THRESHOLD * HEIGHT
        wanted = foot + FIRST_ROW if is_low else top - ROW - 8
        rows = [row for side, row in taken if side == is_right]
        y = _find_free_row(min(HEIGHT - ROW - 4, max(FIRST_ROW, wanted)), rows, is_low)
        taken.append((is_right, y))
        found.append((max(right, WIDTH - MAX_LABEL_INSET) if is_right else min(left, MAX_LABEL_INSET), y))
    return found


def _find_free_row(y: int, taken: Sequence[int], is_low: bool) -> int:
    while any(abs(y - row) < 2 * ROW for row in taken):
        y += -2 * ROW if is_low else 2 * ROW
    return y


def render_swatch(css_class: str, shape: str) -> str:
    return shapes.render_swatch("path", css_class, d=f"M8 7{shape}")
