"""SVG elements, scales and ticks."""

import math
from collections.abc import Sequence
from xml.etree.ElementTree import Element, SubElement, tostring

Number = int | float


def create_svg(key: str, height: int, title: str, description: str) -> Element:
    svg = Element("svg", {"class": "chart", "height": str(height), "role": "img"})
    svg.set("aria-labelledby", f"{key}-t {key}-d")
    SubElement(svg, "title", {"id": f"{key}-t"}).text = title
    SubElement(svg, "desc", {"id": f"{key}-d"}).text = description
    return svg


def add_element(parent: Element, tag: str, kind: str, **attributes: Number | str) -> Element:
    formatted = {name: value if isinstance(value, str) else format_number(value) for name, value in attributes.items()}
    return SubElement(parent, tag, formatted | ({"class": kind} if kind else {}))


def add_text(parent: Element, css_class: str, text: str, *, x: Number | str, y: Number) -> None:
    """Add a text element. Its CSS class sets the size and the anchor (m: middle, e: end)."""
    add_element(parent, "text", css_class, x=x, y=y).text = text


def add_origin(parent: Element, share: float, y: Number) -> Element:
    """Add a nested `<svg>` at the fraction `share` of the chart's width. Its children are positioned in pixels."""
    return add_element(parent, "svg", "", x=format_percent(share), y=y, overflow="visible")


def format_percent(share: float) -> str:
    return f"{format_number(share * 100)}%"


def format_number(value: Number) -> str:
    return f"{value:.2f}".rstrip("0").rstrip(".") if isinstance(value, float) else str(value)


def serialize(element: Element) -> str:
    return tostring(element, encoding="unicode", short_empty_elements=True)


def compute_ticks(top: float, about: int = 3) -> list[float]:
    """Return axis ticks from 0 to at least `top`.

    `about` is the approximate number of steps. The step is 1, 2 or 5 times a power of ten.
    """
    if top <= 0:
        return [0.0, 1.0]
    rough = top / about
    power = 10.0 ** math.floor(math.log10(rough))
    step = next(factor * power for factor in (1, 2, 5, 10) if factor * power >= rough * (1 - 1e-9))
    return [step * count for count in range(math.ceil(top / step - 1e-9) + 1)]


def thin_labels(labels: Sequence[str], limit: int = 12) -> list[str]:
    """Keep at most `limit` evenly spaced labels, including the last, and replace the others with ""."""
    every = math.ceil(len(labels) / limit) if labels else 1
    last = len(labels) - 1
    return [label if (last - index) % every == 0 else "" for index, label in enumerate(labels)]


def render_swatch(tag: str, css_class: str, **attributes: Number | str) -> str:
    svg = Element("svg", {"width": "16", "height": "14", "aria-hidden": "true"})
    add_element(svg, tag, css_class, **attributes)
    return serialize(svg)
