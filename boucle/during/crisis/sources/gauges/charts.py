"""The chart of a gauge's recent heights and thresholds."""

import math
from collections.abc import Sequence
from datetime import datetime, timedelta

from django.utils import formats
from django.utils.translation import gettext as _

from boucle.before.plans.models import Trigger
from boucle.during.crisis.models import GaugeReading
from boucle.during.crisis.sources.gauges import queries
from boucle.foundation.core import clock, formatting
from boucle.foundation.figures.engine import shapes
from boucle.foundation.figures.engine.figure import Figure, Table
from boucle.foundation.figures.engine.lines import LineChart, Mark

MAX_GAP = timedelta(hours=2)  # measurements further apart are not joined by a line
MIN_RANGE_METRES = 0.5  # minimum range of the height axis, so that small changes do not look like a flood


def build_height_chart(readings: Sequence[GaugeReading], thresholds: Sequence[Trigger]) -> Figure:
    """Build the chart of a gauge. `readings` must not be empty, and must be sorted oldest first."""
    latest = readings[-1]
    peak = max(readings, key=lambda each: each.height_mm)
    levels = sorted({(each.height_mm or 0) / 1000 for each in thresholds})
    hourly = {each.measured_at.replace(minute=0, second=0): each for each in readings}
    summary = _("Highest in three days: %(height)s, on %(when)s.") % _format_reading(peak)
    return Figure(
        key="heights",
        headline=_("%(height)s on %(when)s") % _format_reading(latest),
        reading=summary,
        title=_("Water height"),
        description=summary,
        picture=LineChart(
            runs=_split_runs(readings),
            ticks=_list_ticks([*levels, *(each.metres for each in readings)]),
            dates=_list_midnights(),
            thresholds=[(level, _format_metres(level)) for level in levels],
            name=_("Water height"),
            threshold_name=_("Threshold of a plan"),
        ),
        table=Table(
            caption=_("Last measurement of each hour"),
            head=(_("When"), _("Water height")),
            rows=[
                (formatting.format_compact_datetime(each.measured_at), _format_metres(each.metres))
                for each in reversed(hourly.values())
            ],
        ),
    )


def _format_reading(reading: GaugeReading) -> dict[str, str]:
    return {"height": _format_metres(reading.metres), "when": formatting.format_compact_datetime(reading.measured_at)}


def _format_metres(metres: float) -> str:
    return f"{formats.number_format(round(metres, 2), 2)}\u00a0m"


def _compute_x_fraction(at: datetime) -> float:
    return 1 - (clock.now() - at) / queries.CHART_PERIOD


def _split_runs(readings: Sequence[GaugeReading]) -> list[list[tuple[float, float]]]:
    runs: list[list[tuple[float, float]]] = []
    for index, reading in enumerate(readings):
        if not index or reading.measured_at - readings[index - 1].measured_at > MAX_GAP:
            runs.append([])
        runs[-1].append((_compute_x_fraction(reading.measured_at), reading.metres))
    return runs


def _list_ticks(values: Sequence[float]) -> list[Mark]:
    """Return the ticks of the height axis. It does not start at zero, because a gauge's zero is arbitrary."""
    step = shapes.compute_ticks(max(max(values) - min(values), MIN_RANGE_METRES), 4)[1]
    first = math.floor(min(values) / step)
    last = max(math.floor(max(values) / step) + 1, first + round(MIN_RANGE_METRES / step))
    return [(count * step, _format_metres(count * step)) for count in range(first, last + 1)]


def _list_midnights() -> list[Mark]:
    days = [clock.today() - timedelta(days=back) for back in range(queries.CHART_PERIOD.days)]
    midnights = [clock.start_of_day(day) for day in days]
    return [(_compute_x_fraction(at), formatting.format_compact_date(at)) for at in midnights]
