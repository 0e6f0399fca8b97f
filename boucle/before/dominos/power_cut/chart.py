"""The timeline of a power cut as a chart: one bar for each site, which ends when the site stops."""

import math
from dataclasses import dataclass
from xml.sax.saxutils import escape

from django.utils.translation import gettext as _

from boucle.before.dominos.power_cut.queries import HORIZON_MINUTES, Outcome, Result
from boucle.foundation.core.text import shorten

TICK_HOURS = (0, 2, 6, 12, 24, 48, 72)
WIDTH, NAME_WIDTH, TRACK_WIDTH, ROW_HEIGHT = 720, 250, 330, 20
MAX_PRINTED, MAX_NAME_LENGTH = 30, 38
RUNNING, STOPPED, INK = "#1c7a4a", "#f3d3cf", "#1b1f24"


@dataclass(frozen=True)
class Bar:
    outcome: Outcome
    percent: int  # of the axis, during which the site runs
    label: str


def place(minute: int) -> int:
    """Return a time's place on the axis, in percent. The first hours, when most things stop, get more room."""
    return round(100 * math.sqrt(min(minute, HORIZON_MINUTES) / HORIZON_MINUTES))


def list_ticks() -> list[tuple[int, str]]:
    return [(place(60 * hours), _("%(hours)d h") % {"hours": hours}) for hours in TICK_HOURS]


def list_bars(result: Result) -> list[Bar]:
    lost = [Bar(each, place(each.minute), each.when) for each in result.lost]
    return [*lost, *(Bar(each, 100, _("Keeps running")) for each in result.holding)]


def draw(result: Result) -> str:
    """Return the chart as SVG, for paper. Of a long list, it has the vital sites."""
    bars = list_bars(result)
    bars = [each for each in bars if each.outcome.site.is_vital or len(bars) <= MAX_PRINTED][:MAX_PRINTED]
    height = ROW_HEIGHT * (len(bars) + 1) + 6
    shapes = [_draw_bar(each, ROW_HEIGHT * row) for row, each in enumerate(bars, start=1)]
    for percent, label in list_ticks():
        x = NAME_WIDTH + TRACK_WIDTH * percent / 100
        shapes.append(f'<path d="M{x} {ROW_HEIGHT - 4}V{height}" stroke="{INK}" stroke-opacity=".25"/>')
        shapes.append(f'<text x="{x}" y="11" text-anchor="middle">{escape(label)}</text>')
    style = f'font-family="Public Sans,sans-serif" font-size="12" fill="{INK}"'
    return f'<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {WIDTH} {height}" {style}>{"".join(shapes)}</svg>'


def _draw_bar(bar: Bar, top: int) -> str:
    name = escape(shorten(bar.outcome.site.name, MAX_NAME_LENGTH))
    label = escape(bar.label) + " *" * bar.outcome.is_assumed
    track = f'x="{NAME_WIDTH}" y="{top + 4}" height="{ROW_HEIGHT - 8}"'
    return (
        f'<text x="0" y="{top + 14}">{name}</text>'
        f'<rect {track} width="{TRACK_WIDTH}" fill="{STOPPED}"/>'
        f'<rect {track} width="{TRACK_WIDTH * bar.percent / 100}" fill="{RUNNING}"/>'
        f'<text x="{NAME_WIDTH + TRACK_WIDTH + 14}" y="{top + 14}">{label}</text>'
    )
