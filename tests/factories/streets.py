"""A small extract as OpenStreetMap gives it: some streets of Bron, a river, a park with a pond, houses."""

from collections.abc import Sequence
from pathlib import Path
from xml.sax.saxutils import quoteattr

SOUTH, WEST = 45.7300, 4.9000
AVENUE = "Avenue <Franklin> & Roosevelt"
Way = tuple[Sequence[tuple[float, float]], dict[str, str]]  # metres east and north of the corner, tags


def square(east: float, north: float, side: float) -> list[tuple[float, float]]:
    corners = [(0, 0), (side, 0), (side, side), (0, side), (0, 0)]
    return [(east + x, north + y) for x, y in corners]


WAYS: Sequence[Way] = (
    ([(0, 300), (1500, 300)], {"highway": "primary", "name": AVENUE}),
    ([(700, 0), (700, 900)], {"highway": "residential", "name": "Rue des Tilleuls"}),
    ([(0, 700), (600, 760), (1500, 700)], {"waterway": "river", "name": "La Rize"}),
    (square(715, 315, 12), {"building": "yes"}),
    (square(735, 315, 12), {"building": "yes"}),
    (square(100, 400, 200), {"leisure": "park"}),
    ([(100, 100), (300, 100)], {"railway": "rail"}),
    ([(100, 120), (300, 120)], {"highway": "proposed", "name": "Boulevard jamais construit"}),
)


def write_extract(path: Path, ways: Sequence[Way] = WAYS, south: float = SOUTH, west: float = WEST) -> Path:
    """Write an .osm file, with a place named Bron in its corner."""
    nodes: list[str] = []
    lines = []
    for number, (points, tags) in enumerate(ways, 1):
        references = []
        for east, north in points[:-1] if points[0] == points[-1] else points:
            references.append(len(nodes) + 1)
            nodes.append(
                f'<node id="{references[-1]}" lat="{south + north / 111_200:.7f}" lon="{west + east / 77_700:.7f}"/>'
            )
        references += references[:1] if points[0] == points[-1] else []
        inside = "".join(f'<nd ref="{one}"/>' for one in references)
        inside += "".join(f"<tag k={quoteattr(key)} v={quoteattr(value)}/>" for key, value in tags.items())
        lines.append(f'<way id="{number}">{inside}</way>')
    place = '<tag k="place" v="town"/><tag k="name" v="Bron"/>'
    nodes.append(f'<node id="{len(nodes) + 1}" lat="{south}" lon="{west}">{place}</node>')
    path.write_text(f'<osm version="0.6">{"".join(nodes + lines)}</osm>', encoding="utf-8")
    return path
