"""The picture of an activation: for each role, what is done, under way, late, left."""

from collections.abc import Sequence

from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from boucle.before.plans.activation.board import ActivationFigures, Board
from boucle.foundation.figures.engine.figure import Figure, Table
from boucle.foundation.figures.engine.stacks import Stack, Stacks
from boucle.foundation.tasks.engine import Tally

STYLES = ("f-loop", "f-blue", "f-clay", "f-line")
Roles = Sequence[tuple[str, Tally]]


def draw_progress(shown: Board) -> Figure:
    tally = shown.tally
    headline = _("%(done)s done, %(open)s still to do") % {"done": tally.done, "open": tally.open}
    reading = _("One bar for each role; late is what is still open past its hour.")
    return draw_roles("progress", headline, reading, shown.by_role)


def draw_outcome(activation_figures: ActivationFigures) -> Figure:
    tally = activation_figures.tally
    headline = _("%(done)s done out of %(total)s") % {"done": tally.done, "total": tally.total - tally.dropped}
    headline += _(", %(dropped)s dropped") % {"dropped": tally.dropped} if tally.dropped else ""
    headline += _(", %(late)s of them late") % {"late": tally.late_done} if tally.late_done else ""
    return draw_roles(
        "outcome", headline, _("One bar for each role, counted when it ended."), activation_figures.by_role
    )


def draw_roles(key: str, headline: str, reading: str, roles: Roles) -> Figure:
    names = (
        pgettext("tasks", "done"),
        pgettext("tasks", "under way"),
        pgettext("tasks", "late"),
        pgettext("tasks", "to do"),
    )
    return Figure(
        key=key,
        headline=headline,
        reading=reading,
        title=_("Tasks by role"),
        description=". ".join(f"{name_role(role)}: {say_tally(tally)}" for role, tally in roles) + ".",
        picture=Stacks(
            [Stack(name_role(role), compute_shares(tally), say_tally(tally)) for role, tally in roles], names, STYLES
        ),
        table=Table(
            caption=_("How many tasks, by role"),
            head=name_columns(),
            rows=[make_role_row(role, tally) for role, tally in roles],
        ),
    )


def name_columns() -> list[str]:
    return [
        _("Role"),
        pgettext("tasks", "On time"),
        pgettext("tasks", "Done"),
        pgettext("tasks", "Under way"),
        pgettext("tasks", "Late"),
        pgettext("tasks", "Open"),
        pgettext("tasks", "Dropped"),
    ]


def name_role(role: str) -> str:
    return role or _("people by name")


def say_tally(tally: Tally) -> str:
    sentence = _("%(done)s of %(total)s") % {"done": tally.done, "total": tally.total - tally.dropped}
    sentence += _(", %(dropped)s dropped") % {"dropped": tally.dropped} if tally.dropped else ""
    return sentence + (_(", %(late)s late") % {"late": tally.late_open} if tally.late_open else "")


def compute_shares(tally: Tally) -> list[float]:
    """Of what is not dropped; what is late stands apart from what is only to do."""
    whole = tally.total - tally.dropped
    if not whole:
        return [0.0, 0.0, 0.0, 0.0]
    late = min(tally.late_open, tally.open)
    under_way = min(tally.under_way, tally.open - late)
    return [part / whole for part in (tally.done, under_way, late, tally.open - late - under_way)]


def make_role_row(role: str, tally: Tally) -> list[str | float]:
    counts = (tally.on_time, tally.done, tally.under_way, tally.late_open, tally.open, tally.dropped)
    return [name_role(role), *counts]
