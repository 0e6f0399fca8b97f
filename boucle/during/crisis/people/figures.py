"""The six figures of the list of people, in the words that every page and document uses."""

from dataclasses import dataclass
from datetime import datetime
from typing import Any

from django.utils.timesince import timesince
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, ngettext

from boucle.during.cases.enums import UNSETTLED, CaseState, CaseStatus
from boucle.during.cases.tally import Tally
from boucle.during.crisis.people.display import TONES, format_share
from boucle.foundation.core import clock

DOUBT_LABELS = {
    "possible_danger": gettext_lazy("Possible dangers, counted apart"),
    "unknown_size": gettext_lazy("Households of unknown size, counted as one person"),
    "repeated": gettext_lazy("People perhaps counted twice"),
    "in_doubt": gettext_lazy("Said to be safe, but to confirm because perhaps listed twice"),
    "perhaps_outside": gettext_lazy("Still at home, but perhaps outside the zone"),
    "shared": gettext_lazy("People also counted in another crisis"),
    "unsure": gettext_lazy("Addresses to check, counted apart"),
}


@dataclass(frozen=True)
class KeyFigure:
    count: int
    total: int | None  # None: unknown
    label: Any
    url: str
    note: str = ""
    tone: str = ""


def build_state_figures(tally: Tally, url: str) -> dict[CaseState, KeyFigure]:
    """Return the six figures, or none if nobody is listed. `url` is that of the list of people."""
    if not tally.has_list:
        return {}
    notes = _list_notes(tally)
    return {
        state: KeyFigure(
            count=count,
            total=None,
            label=state.label,
            url=f"{url}?show={state}",
            note=join_notes(*notes.get(state, ())),
            tone=TONES[state] if count else "",
        )
        for state, count in tally.states.items()
    }


def describe_states(tally: Tally, states: tuple[CaseState, ...]) -> str:
    """Give these states on one line, apart from the empty ones."""
    return join_notes(*(format_share(each.label, tally.states[each]) for each in states if tally.states[each]))


def describe_unsettled(tally: Tally) -> str:
    """The missing are among those to rescue, and must not read as further people."""
    rescue = ", ".join(filter(None, [describe_states(tally, (CaseState.RESCUE,)), _format_missing(tally)]))
    return join_notes(rescue, describe_states(tally, tuple(each for each in UNSETTLED if each != CaseState.RESCUE)))


def describe_safe(tally: Tally) -> str:
    """Say how many people are safe, and how far that can be trusted."""
    if not tally.total:
        return ""
    counts = {"safe": tally.safe, "total": tally.total}
    count = tally.self_declared
    declared = _fill(ngettext("%(count)d unconfirmed", "%(count)d unconfirmed", count), count)
    return join_notes(_("%(safe)s safe out of %(total)s") % counts, declared, _format_age(tally.oldest_at))


def list_doubts(tally: Tally, possible_dangers: int = 0) -> dict[str, tuple[Any, int]]:
    """Return, by name, the label and the count of all that keeps the six figures from being exact."""
    counts = {"possible_danger": possible_dangers, "unknown_size": tally.unknown_sizes, "repeated": tally.repeated}
    counts |= {"in_doubt": tally.in_doubt, "perhaps_outside": tally.perhaps_outside}
    counts |= {"shared": tally.shared, "unsure": tally.unsure}
    return {name: (DOUBT_LABELS[name], count) for name, count in counts.items() if count}


def describe_doubt(tally: Tally, possible_dangers: int = 0) -> str:
    """Give `list_doubts` on one line, which pages show once, beside the figures."""
    return join_notes(*(format_share(*each) for each in list_doubts(tally, possible_dangers).values()))


def join_notes(*notes: str) -> str:
    return " · ".join(filter(None, notes))


def _list_notes(tally: Tally) -> dict[CaseState, list[str]]:
    deceased = tally.count(CaseStatus.DECEASED)
    doors = tally.open_addresses
    return {
        CaseState.RESCUE: [
            _format_missing(tally),
            _format_rows(tally.rows[CaseState.RESCUE]),
        ],
        CaseState.TRANSPORT: [_format_rows(tally.rows[CaseState.TRANSPORT])],
        CaseState.TO_CONFIRM: [
            _fill(ngettext("and %(count)d door to check", "and %(count)d doors to check", doors), doors),
        ],
        CaseState.CASUALTY: [_fill(ngettext("%(count)d of them dead", "%(count)d of them dead", deceased), deceased)],
        CaseState.SAFE: [_("out of %(total)s") % {"total": tally.total}] if tally.total else [],
    }


def _format_missing(tally: Tally) -> str:
    count = tally.count(CaseStatus.MISSING)
    return _fill(ngettext("%(count)d of them missing", "%(count)d of them missing", count), count)


def _format_rows(count: int) -> str:
    return _fill(ngettext("%(count)d household or site", "%(count)d households or sites", count), count)


def _fill(text: str, count: int) -> str:
    """A count of zero is left out."""
    return text % {"count": count} if count else ""


def _format_age(oldest_at: datetime | None) -> str:
    return _("oldest news: %(age)s") % {"age": timesince(oldest_at, clock.now(), depth=1)} if oldest_at else ""
