"""Compare a situation report's figures with those of the last report, and arrange them for reading."""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any

from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from boucle.during.crisis.group import queries as group_queries
from boucle.during.crisis.models import SituationReport
from boucle.during.crisis.reports import engine
from boucle.during.crisis.reports.figures import (
    COMMUNES,
    PEOPLE,
    Figure,
    format_number,
    format_value,
    load_figures,
    pick_translation,
)

GROUP_TITLES = {
    "open": _("Open items"),
    "log": _("Log"),
    "tasks": _("Tasks"),
    "fiches": _("Listings"),
    "needs": _("Needs of neighbours"),
    "signals": _("Signals"),
    "topics": _("Signals, by subject (estimated automatically, unless corrected by staff)"),
    "more": _("In more detail"),
}
# Reports of earlier releases have one column for all those who are not safe yet.
COLUMNS = group_queries.REPORT_COLUMNS | {"unaccounted": _("To account for")}
MAX_HIGHLIGHTS = 5  # figures quoted in the email


@dataclass(frozen=True)
class ComparedFigure:
    """A figure and its change since the last report. `difference` is None if the two cannot be compared."""

    figure: Figure
    difference: float | None

    @property
    def label(self) -> str:
        return pick_translation(self.figure.label)

    @property
    def full_label(self) -> str:
        if self.figure.group == COMMUNES:
            column = COLUMNS.get(self.figure.name.rpartition(".")[2], gettext("No news"))
            return f"{self.label} · {column}"
        if self.figure.group != "topics":
            return self.label
        return gettext("%(subject)s (automatic estimate)") % {"subject": self.label}

    @property
    def value(self) -> str:
        return format_value(self.figure.value, pick_translation(self.figure.unit), self.figure.other)

    @property
    def change(self) -> str:
        if not self.difference:
            return ""
        return f"{'+' if self.difference > 0 else '−'}{format_number(abs(self.difference))}"


def compare_figures(report: SituationReport, last: SituationReport | None) -> list[ComparedFigure]:
    before = {figure.name: figure for figure in load_figures(last)} if last else {}
    rows = [
        ComparedFigure(figure, _subtract(figure, _find_earlier(figure, before)) if last else None)
        for figure in load_figures(report)
    ]
    return [row for row in rows if row.figure.value or row.difference or row.figure.group != "topics"]


def _find_earlier(figure: Figure, before: dict[str, Figure]) -> Figure | None:
    """Reports of earlier releases name some statistics by their French label."""
    return before.get(figure.name) or before.get(f"{figure.group}.{figure.label.get('fr')}"[:120])


def _subtract(figure: Figure, before: Figure | None) -> float | None:
    """Return a figure's change since the last report, or None if the two values cannot be compared.

    If the figure was not in the last report (`before` is None), compare with zero. For a number of people, return None
    instead.
    """
    if before is None:
        return None if figure.group in (PEOPLE, COMMUNES) else figure.value
    if figure.value is None or before.value is None or (figure.group == PEOPLE and figure.unit != before.unit):
        return None
    return figure.value - before.value


def list_people_figures(rows: Iterable[ComparedFigure]) -> list[ComparedFigure]:
    return [row for row in rows if row.figure.group == PEOPLE]


def list_highlights(rows: Iterable[ComparedFigure]) -> list[ComparedFigure]:
    """Return the figures that changed most since the last report or, if none changed, the first non-zero ones."""
    known = {row.figure.name: row for row in rows if row.figure.group not in ("more", "topics", PEOPLE, COMMUNES)}
    if (new := known.get("signals.reported")) and new.value == known["signals.unheld"].value:
        del known["signals.unheld"]  # redundant
    now = {name: row.figure.value or 0 for name, row in known.items()}
    before = {name: now[name] - row.difference for name, row in known.items() if row.difference is not None}
    changed = engine.rank_changes(before, now)
    highlights = [known[name] for name in changed] or [row for row in known.values() if row.figure.value]
    return highlights[:MAX_HIGHLIGHTS]


@dataclass(frozen=True)
class FigureGroup:
    title: Any  # lazy
    rows: list[ComparedFigure]
    is_detail: bool  # secondary information


def group_figures(rows: Iterable[ComparedFigure]) -> list[FigureGroup]:
    found = list(rows)
    groups = (
        FigureGroup(title, [row for row in found if row.figure.group == name], name == "more")
        for name, title in GROUP_TITLES.items()
    )
    return [group for group in groups if group.rows]
