"""Meters and sparklines for table cells."""

from collections.abc import Sequence
from xml.etree.ElementTree import Element

from boucle.foundation.figures.engine import shapes


def render_meter(share: float, style: str, height: int, track: str = "") -> str:
    """Render a bar filled to `share`, from 0 to 1. `style` and `track` are the CSS classes of fill and background."""
    svg = Element("svg", {"width": "100%", "height": str(height), "aria-hidden": "true"})
    round_end = {"rx": "2"} if track else {}
    if track:
        shapes.add_element(svg, "rect", track, width="100%", height=height, **round_end)
    bounded = min(1.0, max(0.0, share))
    shapes.add_element(svg, "rect", style, width=shapes.format_percent(bounded), height=height, **round_end)
    return shapes.serialize(svg)


def render_stacked_meter(shares: Sequence[float], styles: Sequence[str], height: int) -> str:
    svg = Element("svg", {"width": "100%", "height": str(height), "aria-hidden": "true"})
    left = 0.0
    for share, style in zip(shares, styles, strict=True):
        place = {"x": shapes.format_percent(left)} if left else {}
        shapes.add_element(svg, "rect", style, **place, width=shapes.format_percent(share), height=height)
        left += share
    return shapes.serialize(svg)


def render_sparkline(values: Sequence[float], label: str, style: str = "l-loop") -> str:
    """Render a line chart that fills its cell's width. It is 28 pixels high, scaled from 0 to the largest value."""
    svg = Element("svg", {"class": "spark", "viewBox": "0 0 100 28", "preserveAspectRatio": "none", "role": "img"})
    svg.set("aria-label", label)
    top = max(values, default=0) or 1
    across = 100 / max(1, len(values) - 1)
    points = [
        f"{shapes.format_number(index * across)} {shapes.format_number(26 - 24 * v / top)}"
        for index, v in enumerate(values)
    ]
    attributes = {"d": "M" + "L".join(points or ["0 26"]), "vector-effect": "non-scaling-stroke"}
    shapes.add_element(svg, "path", style, **attributes)
    return shapes.serialize(svg)
