"""Charts of an activation's tasks by role: done, under way, late and remaining."""

from collections.abc import Sequence

from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from boucle.before.plans.activation.board import ActivationStats
from boucle.foundation.figures.engine.figure import Figure, Table
from boucle.foundation.figures.engine.stacks import Stack, StackedBarChart
from boucle.foundation.tasks.engine import TaskCounts

STYLES = ("f-loop", "f-blue", "f-clay", "f-line")
Roles = Sequence[tuple[str, TaskCounts]]


def build_outcome_chart(stats: ActivationStats) -> Figure:
    tally = stats.tally
    headline = _("%(done)s done out of %(total)s") % {"done": tally.done, "total": tally.total}
    headline += _(", %(late)s of them late") % {"late": tally.late_done} if tally.late_done else ""
    return _build_role_chart("outcome", headline, _("One bar per role, as of closing."), stats.by_role)


def _build_role_chart(key: str, headline: str, reading: str, roles: Roles) -> Figure:
    names = (
        pgettext("tasks", "done"),
        pgettext("tasks", "under way"),
        pgettext("tasks", "late"),
        pgettext("tasks", "not done"),
    )
    return Figure(
        key=key,
        headline=headline,
        reading=reading,
        title=_("Tasks by role"),
        description=". ".join(f"{_format_role(role)}: {_format_tally(tally)}" for role, tally in roles) + ".",
        picture=StackedBarChart(
            [Stack(_format_role(role), _compute_shares(tally), _format_tally(tally)) for role, tally in roles],
            names,
            STYLES,
        ),
        table=Table(
            caption=_("Number of tasks by role"),
            head=_get_column_labels(),
            rows=[_build_role_row(role, tally) for role, tally in roles],
        ),
    )


def _get_column_labels() -> list[str]:
    return [
        _("Role"),
        pgettext("tasks", "On time"),
        pgettext("tasks", "Done"),
        pgettext("tasks", "Under way"),
        pgettext("tasks", "Late"),
        pgettext("tasks", "Open"),
        pgettext("tasks", "Dropped"),
    ]


def _format_role(role: str) -> str:
    return role or _("named people")


def _format_tally(tally: TaskCounts) -> str:
    text = _("%(done)s of %(total)s") % {"done": tally.done, "total": tally.total}
    return text + (_(", %(late)s late") % {"late": tally.late_open} if tally.late_open else "")


def _compute_shares(tally: TaskCounts) -> list[float]:
    """Return the done, under way, late and remaining shares. Dropped tasks are not done, so they remain."""
    late = min(tally.late_open, tally.open)
    under_way = min(tally.under_way, tally.open - late)
    remaining = tally.total - tally.done - under_way - late
    return [part / tally.total for part in (tally.done, under_way, late, remaining)]


def _build_role_row(role: str, tally: TaskCounts) -> list[str | float]:
    counts = (tally.on_time, tally.done, tally.under_way, tally.late_open, tally.open, tally.dropped)
    return [_format_role(role), *counts]
