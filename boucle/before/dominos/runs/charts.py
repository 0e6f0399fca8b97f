"""Charts of a simulated outage: its measures, losses by group, costliest services and uncertain backup durations."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from boucle.before.dominos import wording
from boucle.before.dominos.engine import measures as dominos_measures
from boucle.before.dominos.enums import Kind
from boucle.before.dominos.models import Measure
from boucle.before.dominos.runs import results
from boucle.before.dominos.runs.results import Results
from boucle.before.dominos.runs.simulation import Run
from boucle.foundation.core import formatting
from boucle.foundation.figures.engine.figure import Figure, Table
from boucle.foundation.figures.engine.horizontal_bars import Level, LevelChart

MAX_BARS = 8
MIN_PERSON_HOURS = 0.5  # less is shown as zero


@dataclass(frozen=True)
class MeasureEffect:
    measure: Measure
    amount: float
    band: tuple[float, float] | None
    vital: list[str]  # codes of the vital services that it saves


def _list_effects(run: Run, stored: Results) -> list[MeasureEffect]:
    measures_by_id = {measure.pk: measure for measure in run.schedule.inventory.measures.prefetch_related("parts")}
    if stored.result:
        return [
            MeasureEffect(measures_by_id[measure["id"]], measure["spared"], tuple(measure["band"]), measure["vital"])
            for measure in stored.result["measures"]
            if measure["id"] in measures_by_id
        ]
    measures = {measure.name: measure for measure in measures_by_id.values()}
    engine_measures = [results.to_engine_measure(run.town, measure) for measure in measures_by_id.values()]
    benefits = dominos_measures.compare(
        run.town.model, run.outages, run.horizon, [measure for measure in engine_measures if measure.parts]
    )
    return [MeasureEffect(measures[benefit.measure.name], benefit.spared, None, []) for benefit in benefits]


def build_measures_chart(run: Run, stored: Results) -> Figure | None:
    effects = _list_effects(run, stored)
    if not effects:
        return None
    top = max(max(effect.band[1] if effect.band else 0, effect.amount) for effect in effects) or 1
    levels = [
        Level(
            effect.measure.name,
            max(0.0, effect.amount),
            f"− {formatting.format_integer(effect.amount)}"
            if effect.amount >= MIN_PERSON_HOURS
            else formatting.format_integer(0),
            low=max(0.0, effect.band[0]) if effect.band else None,
            high=max(0.0, effect.band[1]) if effect.band else None,
            note=_format_price(effect.measure),
        )
        for effect in effects[:MAX_BARS]
    ]
    return Figure(
        key="measures",
        headline=_format_measures_headline(effects),
        reading=_format_measures_caption(run, stored),
        title=_("Measures by hours without service avoided"),
        description=", ".join(
            f"{effect.measure.name} {formatting.format_integer(effect.amount)}" for effect in effects[:MAX_BARS]
        ),
        picture=LevelChart(levels, top=1.02 * top),
        table=_build_measures_table(effects),
    )


def _format_price(measure: Measure) -> str:
    cost = "" if measure.cost is None else _("%(count)s €") % {"count": formatting.format_integer(measure.cost)}
    return " · ".join(part for part in (cost, wording.format_availability(measure)) if part)


def _format_measures_headline(effects: Sequence[MeasureEffect]) -> str:
    if effects[0].amount < MIN_PERSON_HOURS:
        return _("None of these measures saves anything this time")
    return _("Largest saving: %(name)s") % {"name": effects[0].measure.name}


def _format_measures_caption(run: Run, stored: Results) -> str:
    message = _("Hours without service avoided, out of %(count)s.") % {
        "count": formatting.format_integer(run.tally.total)
    }
    if stored.row is None:
        return message
    return f"{message} {_('Line: the likely range.')}"


def _build_measures_table(effects: Sequence[MeasureEffect]) -> Table:
    lines = [
        (
            effect.measure.name,
            formatting.format_integer(effect.amount),
            _format_band(effect.band),
            "–"
            if effect.measure.cost is None
            else _("%(count)s €") % {"count": formatting.format_integer(effect.measure.cost)},
            wording.format_availability(effect.measure) or "–",
        )
        for effect in effects
    ]
    caption = _("Their effects do not all add up.")
    head = (_("Measure"), _("Saves (h)"), _("Between"), _("Cost"), _("When"))
    return Table(caption, head, lines, texts=(4,))


def _format_band(band: tuple[float, float] | None) -> str:
    if band is None:
        return "–"
    return _("%(low)s and %(high)s") % {
        "low": formatting.format_integer(band[0]),
        "high": formatting.format_integer(band[1]),
    }


def format_vital_caution(run: Run, stored: Results) -> str:
    """Return a warning that person-hours undervalue the measures that protect small but vital services."""
    effects = [effect for effect in _list_effects(run, stored) if effect.vital] if stored.result else []
    services = {service.code: service for service in run.town.services}
    last = min(effects, key=lambda effect: effect.amount, default=None)
    if last is None or last.vital[0] not in services:
        return _("These hours count people, not lives: vital functions come first, whatever their rank.")
    message = _(
        "“%(measure)s” saves only %(count)s hours without service, but keeps “%(name)s” running. "
        "Vital functions come first, whatever the rank."
    )
    return message % {
        "measure": last.measure.name,
        "count": formatting.format_integer(last.amount),
        "name": services[last.vital[0]].name,
    }


def build_breakdown_chart(key: str, rows: Sequence[tuple[str, float]]) -> Figure | None:
    """Chart the indirect losses by commune if `key` is "places", or by vulnerability if it is "people"."""
    if len(rows) <= 1:
        return None
    total = sum(amount for _name, amount in rows)
    is_place = key == "places"
    levels = [Level(name, amount, formatting.format_integer(amount)) for name, amount in rows[:MAX_BARS]]
    message = _("%(name)s has the largest knock-on losses") if is_place else _("Who loses most: %(name)s")
    column = _("Commune") if is_place else _("People")
    return Figure(
        key=key,
        headline=message % {"name": rows[0][0]},
        reading=_("Knock-on hours without service, out of %(count)s.") % {"count": formatting.format_integer(total)},
        title=_("Hours without service, by commune") if is_place else _("Hours without service, by vulnerability"),
        description=", ".join(f"{name} {formatting.format_integer(amount)}" for name, amount in rows[:MAX_BARS]),
        picture=LevelChart(levels, top=rows[0][1], has_track=True),
        table=Table(
            _("One person without one service for one hour."),
            (column, _("Hours without service")),
            [(name, formatting.format_integer(amount)) for name, amount in rows],
        ),
    )


def list_named_deadlocks(run: Run, stored: Results) -> list[tuple[list[str], int]]:
    names = {row.code: row.name for row in run.town.services}
    rows = stored.result["deadlocks"] if stored.result else []
    return [([names.get(code, code) for code in row["loop"]], row["held"]) for row in rows]


def build_ranking_chart(run: Run, rows: Sequence[dict[str, Any]], *, is_pair: bool) -> Figure | None:
    names = {row.code: row.name for row in run.town.services}
    cases = [(" + ".join(names.get(code, code) for code in row["services"]), row["cost"], row["more"]) for row in rows]
    if not cases:
        return None
    amounts = [(name, more if is_pair else cost) for name, cost, more in cases]
    levels = [Level(name, amount, formatting.format_integer(amount)) for name, amount in amounts[:MAX_BARS]]
    hours = results.CONTINGENCY_MINUTES // 60
    lines: list[tuple[str, ...]]
    if is_pair:
        headline = _("Together worse than apart: %(name)s")
        reading = _("Hours without service that two losses at once cost beyond the sum of each alone, for %(hours)s h.")
        head = [_("Two services"), _("Beyond the sum (h)"), _("Both together (h)")]
        lines = [(name, formatting.format_integer(more), formatting.format_integer(cost)) for name, cost, more in cases]
    else:
        headline = _("Costs most when it is lost alone: %(name)s")
        reading = _("Hours without service when it alone is out for %(hours)s h.")
        head = [_("Service"), _("Hours without service")]
        lines = [(name, formatting.format_integer(cost)) for name, cost, _more in cases]
    return Figure(
        key="pairs" if is_pair else "single",
        headline=headline % {"name": cases[0][0]},
        reading=reading % {"hours": hours},
        title=_("Two services lost together") if is_pair else _("One service lost alone"),
        description=", ".join(f"{name} {formatting.format_integer(amount)}" for name, amount in amounts[:MAX_BARS]),
        picture=LevelChart(levels, top=amounts[0][1], has_track=True),
        table=Table(_("The costliest first."), head, lines),
    )


def build_tornado_chart(run: Run, rows: Sequence[dict[str, Any]]) -> Figure | None:
    if not rows:
        return None
    ends = [value for row in rows for value in (row["least"], row["most"])] + [run.tally.total]
    low, high = min(ends), max(ends)
    padding = (high - low) * 0.03 or 1
    levels = [
        Level(
            str(Kind(row["kind"]).label),
            row["least"],
            formatting.format_integer(abs(row["least"] - row["most"])),
            start=row["most"],
            note=_("fed by %(supplier)s: %(spread)s")
            % {"supplier": Kind(row["supplier"]).label, "spread": _format_range(row)},
        )
        for row in rows[:MAX_BARS]
    ]
    count = ngettext("%(count)s family", "%(count)s families", len(rows))
    count %= {"count": formatting.format_integer(len(rows))}
    return Figure(
        key="tornado",
        headline=_("Autonomy to check first: %(name)s") % {"name": _format_family(rows[0])},
        reading=_(
            "Hours without service, with the autonomies of one family at their longest, then at their shortest;"
            " %(count)s whose autonomy is not sure. Line: all at their likely value, %(total)s."
        )
        % {"count": count, "total": formatting.format_integer(run.tally.total)},
        title=_("What each autonomy changes"),
        description=", ".join(f"{_format_family(row)} {_format_range(row)}" for row in rows[:MAX_BARS]),
        picture=LevelChart(levels, top=high + padding, bottom=low - padding, mark=run.tally.total, has_track=True),
        table=Table(
            _("Hours without service."),
            (_("Family"), _("At their longest"), _("At their shortest")),
            [
                (_format_family(row), formatting.format_integer(row["most"]), formatting.format_integer(row["least"]))
                for row in rows
            ],
        ),
    )


def _format_family(row: dict[str, Any]) -> str:
    return _("%(service)s, fed by %(supplier)s") % {
        "service": Kind(row["kind"]).label,
        "supplier": Kind(row["supplier"]).label,
    }


def _format_range(row: dict[str, Any]) -> str:
    return f"{formatting.format_integer(row['most'])}–{formatting.format_integer(row['least'])}"
