"""Format the statistics on a territory's lessons: summary text, ring chart, bottlenecks and health indicators."""

from dataclasses import dataclass
from typing import Any

from django.utils.formats import number_format
from django.utils.translation import gettext as _
from django.utils.translation import ngettext, pgettext

from boucle.after.lessons.engine.ring import RingChart, Station
from boucle.after.lessons.enums import Stage
from boucle.after.lessons.loop.queries import LoopStats
from boucle.foundation.figures.engine.figure import Figure, Table

STATION_COUNT = 6


@dataclass(frozen=True)
class Bottleneck:
    tone: str
    label: str
    meaning: str
    show: str = ""  # `?show=` filter of the register


@dataclass(frozen=True)
class HealthIndicator:
    value: str
    unit: str
    meaning: str


def _format_days(value: float | None) -> str:
    return _("%(count)s d") % {"count": number_format(round(value))} if value is not None else ""


def _get_station_labels() -> tuple[str, ...]:
    return (
        _("Observations"),
        _("Lessons"),
        _("Decisions"),
        _("Actions"),
        _("Changes"),
        pgettext("station", "Verified"),
    )


def format_loop_summary(counts: LoopStats) -> str:
    if not counts.lessons:
        return _("No content yet: everything starts with a testimony.")
    parts = [_("No lesson has been completed yet.") if not counts.verified else _format_verified_count(counts)]
    if counts.slowest is not None:
        names = _get_station_labels()
        parts.append(
            _("The longest delay is from “%(from)s” to “%(to)s”.")
            % {"from": names[counts.slowest].lower(), "to": names[counts.slowest + 1].lower()}
        )
    waiting = counts.stage(Stage.DECIDED)
    if waiting:
        parts.append(_format_pending_decisions(waiting))
    return " ".join(parts)


def _format_pending_decisions(n: int) -> str:
    return ngettext("%(n)s decision is awaiting action.", "%(n)s decisions are awaiting action.", n) % {"n": n}


def _format_verified_count(counts: LoopStats) -> str:
    params = {"n": counts.verified, "all": counts.lessons, "days": number_format(round(counts.total_delay or 0))}
    return (
        ngettext(
            "Yes: %(n)s lesson out of %(all)s led to a verified change, in %(days)s days.",
            "Yes: %(n)s lessons out of %(all)s led to a verified change, in %(days)s days.",
            counts.verified,
        )
        % params
    )


def build_loop_chart(counts: LoopStats) -> Figure:
    params = {"n": counts.verified, "all": counts.lessons}
    return Figure(
        key="anneau",
        headline=ngettext(
            "%(n)s lesson out of %(all)s was completed",
            "%(n)s lessons out of %(all)s were completed",
            counts.verified,
        )
        % params,
        reading=_("The median time is shown between stages. The band narrows as fewer lessons reach the next one."),
        title=_("The loop"),
        description=_format_chart_description(counts),
        picture=_build_ring(counts),
        table=_build_loop_table(counts),
    )


def _build_ring(counts: LoopStats) -> RingChart:
    names = _get_station_labels()
    delays = [*map(_format_days, counts.delays), ""]
    stations = [
        Station(names[number], counts.arrived[number], delays[number], number == counts.slowest)
        for number in range(STATION_COUNT)
    ]
    waiting = counts.stage(Stage.DECIDED)
    stop = _("%(n)s without an action") % {"n": waiting} if waiting else ""
    return RingChart(
        stations,
        centre=_("%(n)s out of %(all)s") % {"n": counts.verified, "all": counts.lessons},
        subtitle=_("completed"),
        bottleneck_label=stop,
    )


def _format_chart_description(counts: LoopStats) -> str:
    pairs = zip(_get_station_labels(), counts.arrived, strict=True)
    return ", ".join(f"{name}{_(':')} {count}" for name, count in pairs) + "."


def _build_loop_table(counts: LoopStats) -> Table:
    delays = [*map(_format_days, counts.delays), ""]
    return Table(
        caption=_("From observation to verified change."),
        head=(_("Stage"), _("Reached this stage"), _("Median time to the next stage"), _("Still at this stage")),
        rows=list(zip(_get_station_labels(), counts.arrived, delays, _format_stopped_counts(counts), strict=True)),
        texts=(2, 3),
    )


def _format_stopped_counts(counts: LoopStats) -> tuple[str, ...]:
    decided = [
        _("%(n)s rejected with a reason") % {"n": counts.stage(Stage.REFUSED)},
        _("%(n)s without an action") % {"n": counts.stage(Stage.DECIDED)},
    ]
    return (
        _("%(n)s to read") % {"n": counts.unread},
        _("%(n)s without a decision") % {"n": counts.undecided},
        ", ".join(decided),
        _("%(n)s under way, %(late)s actions overdue") % {"n": counts.stage(Stage.UNDER_WAY), "late": counts.late},
        _("%(n)s to check") % {"n": counts.stage(Stage.DONE)},
        _("verified and closed"),
    )


def list_bottlenecks(counts: LoopStats) -> list[Bottleneck]:
    bottlenecks = []
    if n := counts.stage(Stage.DECIDED):
        label = ngettext("%(n)s decision without an action", "%(n)s decisions without an action", n)
        bottlenecks.append(Bottleneck("warning", label % {"n": n}, _("It needs an owner and a deadline.")))
    if n := counts.late:
        label = ngettext("%(n)s overdue action", "%(n)s overdue actions", n)
        bottlenecks.append(
            Bottleneck("warning", label % {"n": n}, _("The deadline has passed: the owner gets a reminder."))
        )
    if n := counts.stage(Stage.DONE):
        label = ngettext("%(n)s change to check", "%(n)s changes to check", n)
        bottlenecks.append(
            Bottleneck("warning", label % {"n": n}, _("Through an exercise, a repeat test or an indicator."))
        )
    if n := counts.undecided:
        label = ngettext("%(n)s lesson without a decision", "%(n)s lessons without a decision", n)
        bottlenecks.append(Bottleneck("info", label % {"n": n}, _("Awaiting a decision.")))
    if n := counts.stage(Stage.REFUSED):
        label = ngettext("%(n)s rejected, with a reason", "%(n)s rejected, with reasons", n)
        bottlenecks.append(Bottleneck("", label % {"n": n}, _("Read the reasons"), "refused"))
    return bottlenecks


def _format_percentage(part: int, total: int) -> str:
    return number_format(round(100 * part / total)) if total else "–"


def list_health_indicators(counts: LoopStats) -> list[HealthIndicator]:
    percent = "%"
    of = _("out of %(n)s")
    total: Any = number_format(round(counts.total_delay)) if counts.total_delay is not None else "–"
    return [
        HealthIndicator(_format_percentage(counts.owned, counts.tasks), percent, _("Actions with an owner")),
        HealthIndicator(total, "", _("Median days to verification")),
        HealthIndicator(str(counts.recurring), of % {"n": counts.lessons}, _("Recurring lessons")),
        HealthIndicator(str(counts.touched), of % {"n": counts.sections}, _("Plan sections affected")),
        HealthIndicator(
            _format_percentage(counts.residents, counts.witnesses), percent, _("Residents among witnesses")
        ),
    ]
