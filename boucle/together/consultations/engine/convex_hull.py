"""Convex hull of a group of points (Andrew, Information Processing Letters 9, 1979)."""

from collections.abc import Sequence

Point = tuple[float, float]

PADDING = 0.05  # so that no point lies on the outline


def compute_hull(points: Sequence[Point], padding: float = PADDING) -> list[Point]:
    """Return the vertices of the convex hull, anticlockwise. It is padded, so even a single point has an outline."""
    padded = [
        (x + dx, y + dy) for x, y in points for dx in (-padding, padding) for dy in (-padding / 2, padding / 2)
    ] + [(x + dx, y + dy) for x, y in points for dx in (-padding / 2, padding / 2) for dy in (-padding, padding)]
    corners = sorted(set(padded))
    return _build_half_hull(corners) + _build_half_hull(corners[::-1])


def _build_half_hull(corners: Sequence[Point]) -> list[Point]:
    side: list[Point] = []
    for corner in corners:
        while len(side) > 1 and cross_product(side[-2], side[-1], corner) <= 0:
            side.pop()
        side.append(corner)
    return side[:-1]


def cross_product(one: Point, two: Point, three: Point) -> float:
    """Return the cross product of one→two and one→three, which is positive for a left turn."""
    return (two[0] - one[0]) * (three[1] - one[1]) - (two[1] - one[1]) * (three[0] - one[0])
