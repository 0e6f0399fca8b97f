"""The six figures of the list of people, in the words that every page and document uses."""

from dataclasses import dataclass
from datetime import datetime
from typing import Any

from django.utils.timesince import timesince
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, ngettext, pgettext_lazy

from boucle.during.cases.enums import UNSETTLED, CaseState, CaseStatus
from boucle.during.cases.tally import Tally
from boucle.during.crisis.people.display import TONES, format_share
from boucle.foundation.core import clock


@dataclass(frozen=True)
class KeyFigure:
    count: int
    total: int | None  # None: unknown
    label: Any
    url: str
    note: str = ""
    tone: str = ""
    qualifier: Any = ""  # see `qualify`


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
            note=join_notes(_format_repeated(tally.count_state_repeated(state)), *notes.get(state, ())),
            tone=TONES[state] if count else "",
            qualifier=qualify_state(tally, state),
        )
        for state, count in tally.states.items()
    }


def qualify(*, is_at_least: bool, repeated: int) -> Any:
    """Return the lazy word for how sure a figure is. One that may count somebody twice is no minimum."""
    if repeated:
        return pgettext_lazy("figure", "about")
    return gettext_lazy("at least") if is_at_least else ""


def qualify_state(tally: Tally, state: CaseState) -> Any:
    return qualify(is_at_least=tally.is_state_at_least(state), repeated=tally.count_state_repeated(state))


def qualify_status(tally: Tally, status: str) -> Any:
    return qualify(is_at_least=tally.is_at_least(status), repeated=tally.count_repeated(status))


def qualify_total(tally: Tally) -> Any:
    return qualify(is_at_least=bool(tally.uncounted), repeated=tally.repeated)


def format_count(count: int, qualifier: Any) -> str:
    return f"{qualifier} {count}".strip()


def format_state(tally: Tally, state: CaseState) -> str:
    return format_count(tally.states[state], qualify_state(tally, state))


def format_total(tally: Tally) -> str:
    return format_count(tally.total, qualify_total(tally))


def describe_states(tally: Tally, states: tuple[CaseState, ...]) -> str:
    """Give these states on one line, apart from the empty ones."""
    return join_notes(*(format_share(each.label, format_state(tally, each)) for each in states if tally.states[each]))


def describe_unsettled(tally: Tally) -> str:
    """The missing are among those to rescue, and must not read as further people."""
    rescue = ", ".join(filter(None, [describe_states(tally, (CaseState.RESCUE,)), _format_missing(tally)]))
    return join_notes(rescue, describe_states(tally, tuple(each for each in UNSETTLED if each != CaseState.RESCUE)))


def describe_safe(tally: Tally) -> str:
    """Say how many people are safe, and how far that can be trusted."""
    if not tally.total:
        return ""
    counts = {"safe": format_state(tally, CaseState.SAFE), "total": format_total(tally)}
    count = tally.self_declared
    declared = _fill(ngettext("%(count)d unconfirmed", "%(count)d unconfirmed", count), count)
    return join_notes(_("%(safe)s safe out of %(total)s") % counts, declared, _format_age(tally.oldest_at))


def describe_doubt(tally: Tally) -> str:
    """Say who may be counted twice, on this list or with another crisis's."""
    unsure = _("Said to be safe, but perhaps listed twice, and so counted as without news: %(count)d")
    return join_notes(
        _fill(_("People perhaps counted twice: %(count)d"), tally.repeated),
        _fill(unsure, tally.in_doubt),
        _fill(_("People also counted in another crisis: %(count)d"), tally.shared),
    )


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
        CaseState.NO_NEWS: [
            _fill(ngettext("and %(count)d door to check", "and %(count)d doors to check", doors), doors),
        ],
        CaseState.CASUALTY: [_fill(ngettext("%(count)d of them dead", "%(count)d of them dead", deceased), deceased)],
        CaseState.SAFE: [_("out of %(total)s") % {"total": format_total(tally)}] if tally.total else [],
    }


def _format_missing(tally: Tally) -> str:
    count = tally.count(CaseStatus.MISSING)
    return _fill(ngettext("%(count)d of them missing", "%(count)d of them missing", count), count)


def _format_repeated(count: int) -> str:
    """A duplicate may be in either of two states, so their counts may add up to more than the total."""
    return _fill(_("up to %(count)d of them perhaps listed twice"), count)


def _format_rows(count: int) -> str:
    return _fill(ngettext("%(count)d household or site", "%(count)d households or sites", count), count)


def _fill(text: str, count: int) -> str:
    """A count of zero is left out."""
    return text % {"count": count} if count else ""


def _format_age(oldest_at: datetime | None) -> str:
    return _("oldest news: %(age)s") % {"age": timesince(oldest_at, clock.now(), depth=1)} if oldest_at else ""
