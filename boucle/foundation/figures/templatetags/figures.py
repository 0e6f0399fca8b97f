"""Template tags for charts."""

from collections.abc import Sequence
from typing import Any

from django import template
from django.utils.safestring import SafeString, mark_safe

from boucle.foundation.figures.engine import figure as figures_figure
from boucle.foundation.figures.engine import inline
from boucle.foundation.figures.engine.figure import Chart, Figure

register = template.Library()


@register.inclusion_tag("figures/figure.html")
def figure(shown: Figure) -> dict[str, Any]:
    legend = [(mark_safe(swatch), name) for swatch, name in shown.picture.legend]
    return {"figure": shown, "svg": mark_safe(shown.svg()), "legend": legend}


@register.simple_tag
def chart(shown: Chart, key: str, title: str, description: str) -> SafeString:
    """Render a chart alone; the page must give its data elsewhere."""
    return mark_safe(figures_figure.render_svg(key, shown, title, description))


@register.inclusion_tag("figures/legend.html")
def legend(shown: Chart) -> dict[str, Any]:
    return {"legend": [(mark_safe(swatch), name) for swatch, name in shown.legend]}


@register.simple_tag
def meter(share: float, style: str = "f-clay", height: int = 5, track: str = "") -> SafeString:
    """Render a bar for a table cell. `share` is from 0 to 1, and `track` is the CSS class of the unfilled part."""
    return mark_safe(inline.render_meter(float(share), style, height, track))


@register.simple_tag
def parts(shares: Sequence[float], styles: Sequence[str], height: int = 9) -> SafeString:
    """Render a stacked bar for a table cell; shares are from 0 to 1."""
    return mark_safe(inline.render_stacked_meter(shares, styles, height))


@register.simple_tag
def spark(values: Sequence[float], label: str, style: str = "l-loop") -> SafeString:
    return mark_safe(inline.render_sparkline(values, label, style))
