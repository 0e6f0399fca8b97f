"""The timeline chart, table and text summaries of a run (the simulation of one outage schedule)."""

from dataclasses import dataclass

import numpy as np
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from boucle.before.dominos import wording
from boucle.before.dominos.engine import tally
from boucle.before.dominos.models import Schedule, Service
from boucle.before.dominos.runs import simulation
from boucle.before.dominos.runs.simulation import Run, Span
from boucle.foundation.core import formatting
from boucle.foundation.figures.engine import timeline
from boucle.foundation.figures.engine.figure import Figure, Table
from boucle.foundation.figures.engine.timeline import Line, TimelineChart

MAX_CHART_ROWS, MAX_TABLE_ROWS = 10, 60
MAX_TICKS = 6
MAX_LOSSES = 2


@dataclass(frozen=True)
class AffectedService:
    """A service that a run affects, with the periods when it is down or on reserve and the person-hours lost."""

    row: int
    service: Service
    lost: list[Span]
    reserve: list[Span]
    wave: int  # wave of its first loss; -1 if never lost
    person_hours: float


def list_affected(run: Run) -> list[AffectedService]:
    cost = np.bincount(
        run.losses.service, tally.compute_person_minutes(run.town.model, run.losses), len(run.town.services)
    )
    waves = {int(run.losses.service[index]): int(run.losses.wave[index]) for index in run.losses.first()[::-1]}
    rows = np.flatnonzero(simulation.flag_affected(run)).tolist()
    affected_services = [
        AffectedService(
            row,
            run.town.services[row],
            simulation.list_loss_spans(run, row),
            simulation.list_reserve_spans(run, row),
            waves.get(row, -1),
            float(cost[row]) / tally.HOUR,
        )
        for row in rows
    ]
    return sorted(affected_services, key=_affected_sort_key)


def _affected_sort_key(affected: AffectedService) -> tuple[bool, bool, bool, bool, float, int]:
    return (
        affected.wave != 0,
        not affected.lost,
        not affected.service.is_vital,
        not affected.service.is_size_unknown,
        -affected.person_hours,
        affected.row,
    )


def _pick_chart_rows(affected_services: list[AffectedService]) -> list[AffectedService]:
    direct = [affected for affected in affected_services if affected.wave == 0][:2]
    chained = [affected for affected in affected_services if affected.wave > 0][: MAX_CHART_ROWS - 3]
    holding = [affected for affected in affected_services if affected.wave < 0][
        : MAX_CHART_ROWS - len(direct) - len(chained)
    ]
    return direct + sorted(chained, key=lambda affected: (affected.lost[0][0], affected.row)) + holding


def build_timeline_chart(run: Run, affected_services: list[AffectedService], minute: int) -> Figure:
    start, end = simulation.compute_chart_window(run)
    shown = _pick_chart_rows(affected_services)
    chart = TimelineChart(
        [_build_timeline_row(affected, _merge_cuts(run)) for affected in shown],
        start,
        end,
        _compute_ticks(start, end),
        [
            ("l-loop", _("running")),
            (timeline.HATCH, _("on a reserve")),
            ("f-clay", _("stopped")),
            ("f-warm", _("time of the cut")),
        ],
        (minute, wording.format_clock(minute)),
    )
    return Figure(
        key="timeline",
        headline=_format_timeline_headline(run, affected_services),
        reading=_format_timeline_caption(run, affected_services, shown),
        title=_("Timeline of the services"),
        description=_describe_timeline(affected_services),
        picture=chart,
        table=_build_timeline_table(affected_services),
    )


def _merge_cuts(run: Run) -> list[Span]:
    return simulation.merge_spans((cut.start, cut.end) for cut in run.cuts)


def _build_timeline_row(affected: AffectedService, tinted: list[Span]) -> Line:
    spans = [timeline.Span(low, high, timeline.HATCH) for low, high in affected.reserve]
    spans += [timeline.Span(low, high, "f-clay") for low, high in affected.lost]
    return Line(affected.service.name, _format_downtime(affected), spans, tinted, bool(affected.lost))


def _format_downtime(affected: AffectedService) -> str:
    minutes = sum(high - low for low, high in affected.lost)
    if not minutes:
        return _("holds")
    return _("stopped %(time)s") % {"time": formatting.format_duration(minutes)}


def _compute_ticks(start: int, end: int) -> list[tuple[float, str]]:
    """Return (minute, label) ticks on whole hours, few enough to stay legible on a phone."""
    hours = (end - start) // 60
    step = 60 * max(1, -(-hours // MAX_TICKS))
    first = start + (-start % step)
    return [(minute, wording.format_clock(minute % (24 * 60))) for minute in range(first, end + 1, step)]


def _format_timeline_headline(run: Run, affected_services: list[AffectedService]) -> str:
    if not affected_services:
        return _("Nothing fails: this schedule cuts no service in the inventory.")
    minutes = max(high - low for low, high in _merge_cuts(run))
    last = max((high for affected in affected_services for _low, high in affected.lost), default=0)
    if last >= run.horizon:
        message = _("The cut lasts %(time)s, and not everything comes back")
        return message % {"time": formatting.format_duration(minutes)}
    message = _("The cut lasts %(time)s, and some services are down until %(end)s")
    return message % {"time": formatting.format_duration(minutes), "end": wording.format_clock(last)}


def _format_timeline_caption(run: Run, affected_services: list[AffectedService], shown: list[AffectedService]) -> str:
    start, end = simulation.compute_chart_window(run)
    period = _("From %(start)s to %(end)s.") % {"start": wording.format_clock(start), "end": wording.format_clock(end)}
    return period if len(shown) == len(affected_services) else f"{period} {_('The other services are in the table.')}"


def _describe_timeline(affected_services: list[AffectedService]) -> str:
    lost = [affected for affected in affected_services if affected.lost]
    parts = [
        _("%(name)s stops at %(time)s")
        % {"name": affected.service.name, "time": wording.format_clock(affected.lost[0][0])}
        for affected in _pick_chart_rows(lost)
    ]
    return f"{' ; '.join(parts)}." if parts else _("No service stops.")


def _build_timeline_table(affected_services: list[AffectedService]) -> Table:
    rows = [
        (
            affected.service.name,
            affected.service.people_label,
            _format_periods(affected),
        )
        for affected in affected_services[:MAX_TABLE_ROWS]
    ]
    caption = _("Likely values. Times to the minute.")
    if len(affected_services) > MAX_TABLE_ROWS:
        more = len(affected_services) - MAX_TABLE_ROWS
        message = ngettext("%(count)s other is in the file.", "%(count)s others are in the file.", more)
        caption = f"{caption} {message % {'count': formatting.format_integer(more)}}"
    head = (_("Service"), _("People"), _("States"))
    return Table(caption, head, rows, texts=(2,))


def _format_periods(affected: AffectedService) -> str:
    spans = sorted(
        [(*span, _("reserve")) for span in affected.reserve] + [(*span, _("stopped")) for span in affected.lost]
    )
    return " ; ".join(f"{word} {wording.format_clock(low)}–{wording.format_clock(high)}" for low, high, word in spans)


def format_run_title(schedule: Schedule) -> str:
    cuts = list(schedule.cuts.all())
    if not cuts:
        return schedule.name
    tranches = sorted({cut.tranche for cut in cuts if cut.tranche})
    values = {
        "start": wording.format_clock(min(cut.start for cut in cuts)),
        "end": wording.format_clock(max(cut.end for cut in cuts)),
    }
    if len(tranches) == 1 and all(cut.tranche for cut in cuts):
        return _("If tranche %(name)s is cut from %(start)s to %(end)s") % {"name": tranches[0], **values}
    if tranches and all(cut.tranche for cut in cuts):
        message = _("If tranches %(names)s are cut between %(start)s and %(end)s")
        return message % {"names": formatting.join_names(tranches), **values}
    named = next((cut.service for cut in cuts if cut.service is not None), None)
    if len(cuts) == 1 and named is not None and named.is_open:
        return _("If “%(name)s” is out from %(start)s to %(end)s") % {"name": named.name, **values}
    return schedule.name


def summarise_run(run: Run, affected_services: list[AffectedService]) -> str:
    messages = [_summarise_losses(affected_services), _format_first_break(run)]
    return " ".join(item for item in messages if item) or _("Nothing in the inventory is lost.")


def _summarise_losses(affected_services: list[AffectedService]) -> str:
    people: dict[str, int] = {}
    for affected in affected_services:
        what = wording.get_loss_label(affected.service.kind) if affected.wave > 0 else ""
        if what:
            people[what] = people.get(what, 0) + affected.service.people
    worst = sorted(((count, what) for what, count in people.items() if count), reverse=True)[:MAX_LOSSES]
    if not worst and any(each.wave > 0 for each in affected_services):
        return _("Other services stop as a knock-on effect.")  # their people may simply not have been counted
    if not worst:
        return _("Nobody suffers knock-on losses.") if affected_services else ""
    first = ngettext(
        "As a knock-on effect, %(count)s person loses %(what)s",
        "As a knock-on effect, %(count)s people lose %(what)s",
        worst[0][0],
    ) % {"count": formatting.format_integer(worst[0][0]), "what": worst[0][1]}
    if len(worst) == 1:
        return f"{first}."
    second = _("%(count)s %(what)s") % {"count": formatting.format_integer(worst[1][0]), "what": worst[1][1]}
    return _("%(first)s and %(second)s.") % {"first": first, "second": second}


def _format_first_break(run: Run) -> str:
    """Describe the first vital service to fail.

    Services that serve people directly are preferred to those that only supply other services, such as pumps.
    """
    breaks = tally.breaks(run.town.model, run.losses)
    if not breaks:
        return _("No vital function fails.")
    serving = {row for row, service in enumerate(run.town.services) if service.people or service.is_size_unknown}
    first = next((item for item in breaks if item.service in serving), breaks[0])
    message = _("The first vital function fails at %(time)s: %(name)s.")
    return message % {"time": wording.format_clock(first.minute), "name": run.town.services[first.service].name}


def format_cost(run: Run, band: tuple[float, float] | None) -> str:
    """Return a sentence giving the indirect and direct person-hours lost, with the 90% interval if there is one."""
    values = {"count": formatting.format_integer(run.indirect), "direct": formatting.format_integer(run.direct)}
    if band is None:
        message = _("%(count)s knock-on hours without service. This excludes the %(direct)s from the cut itself.")
        return message % values
    message = _(
        "%(count)s knock-on hours without service, nine times in ten between %(low)s and %(high)s. This excludes the "
        "%(direct)s from the cut itself."
    )
    return message % {**values, "low": formatting.format_integer(band[0]), "high": formatting.format_integer(band[1])}


def list_vital_failures(run: Run) -> list[tuple[str, str, str, str]]:
    """Return (kind, time, name, people) for each vital service that fails, earliest first."""
    rows = sorted(run.losses.first().tolist(), key=lambda row: (run.losses.start[row], run.losses.wave[row]))
    lost = [(run.town.services[run.losses.service[row]], int(run.losses.start[row])) for row in rows]
    return [
        (str(service.get_kind_display()), wording.format_clock(minute), service.name, service.people_label)
        for service, minute in lost
        if service.is_vital
    ]


def break_down_losses(run: Run) -> tuple[list[tuple[str, float]], list[tuple[str, float]]]:
    """Return the knock-on person-hours lost by commune and by vulnerability, as two lists of (name, amount)."""
    town = run.town
    cost = tally.compute_person_minutes(run.town.model, run.losses) * (run.losses.wave > 0)
    by_service = np.bincount(run.losses.service, cost, len(town.services)) / tally.HOUR
    places: dict[str, float] = {}
    people: dict[str, float] = {}
    for row in np.flatnonzero(by_service).tolist():
        service = town.services[row]
        place = service.place.name if service.place else _("everywhere")
        vulnerability = str(service.get_vulnerability_display())
        places[place] = places.get(place, 0.0) + float(by_service[row])
        people[vulnerability] = people.get(vulnerability, 0.0) + float(by_service[row])
    return _sort_amounts(places), _sort_amounts(people)


def _sort_amounts(amounts: dict[str, float]) -> list[tuple[str, float]]:
    return sorted(amounts.items(), key=lambda one: (-one[1], one[0]))


def list_indirectly_lost(affected_services: list[AffectedService]) -> list[tuple[str, str]]:
    return [(affected.service.code, affected.service.name) for affected in affected_services if affected.wave > 0][
        :MAX_TABLE_ROWS
    ]
