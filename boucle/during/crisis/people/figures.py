"""The figures of the list of people, as its page and the overview show them."""

from dataclasses import dataclass
from datetime import datetime
from typing import Any

from django.urls import reverse
from django.utils.timesince import timesince
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from boucle.during.cases import engine
from boucle.during.cases.tally import Tally
from boucle.during.crisis.models import Room
from boucle.foundation.core import clock


@dataclass(frozen=True)
class KeyFigure:
    count: int
    total: int | None  # None: unknown
    label: Any
    url: str
    note: str = ""
    tone: str = ""
    is_at_least: bool = False


def format_count(count: int, *, is_at_least: bool) -> str:
    return _("at least %(count)d") % {"count": count} if is_at_least else str(count)


def describe_safe(tally: Tally) -> str:
    """Say how many people are safe, and how far that can be trusted."""
    count = tally.self_declared
    declared = ngettext("%(count)d self-declared", "%(count)d self-declared", count) % {"count": count}
    doubt = _("%(count)d more in doubt") % {"count": tally.in_doubt} if tally.in_doubt else ""
    safe = _("Safe: %(count)s") % {"count": format_count(tally.safe, is_at_least=tally.is_at_least(*engine.SAFE))}
    away = _("to tell of the return: %(count)d") % {"count": tally.to_tell} if tally.to_tell else ""
    parts = [safe, away, doubt, declared if count else "", format_age(tally.oldest_at)]
    return " · ".join(filter(None, parts)) if tally.safe or tally.in_doubt or away else ""


def list_open_figures(room: Room, tally: Tally) -> list[KeyFigure]:
    """Return who is not accounted for, the doors that are left, and the casualties."""
    url = reverse("crisis:people", args=[room.pk])
    grave = tally.count(*engine.GRAVE)
    figures = []
    if tally.total:
        shown = format_count(grave, is_at_least=tally.is_at_least(*engine.GRAVE))
        difficulty = _("in difficulty: %(count)s") % {"count": shown} if grave else ""
        to_tell = _("to tell of the return: %(count)d") % {"count": tally.to_tell} if tally.to_tell else ""
        note = " · ".join(filter(None, [difficulty, to_tell])) or format_age(tally.oldest_at)
        if grave:
            tone = "danger"
        elif tally.open_people:
            tone = "warning"
        else:
            tone = ""
        figures.append(
            KeyFigure(
                tally.open_people, tally.total, _("people not accounted for"), url, note, tone, tally.is_open_at_least
            )
        )
    if tally.addresses:
        doors = reverse("crisis:door_streets", args=[room.pk])
        tone = "warning" * bool(tally.open_addresses)
        figures.append(KeyFigure(tally.open_addresses, tally.addresses, _("doors to check"), doors, tone=tone))
    if count := tally.count(*engine.CASUALTIES):
        note = _("deceased: %(count)d") % {"count": tally.count("deceased")} if tally.count("deceased") else ""
        figures.append(
            KeyFigure(
                count,
                None,
                _("casualties"),
                f"{url}?show=casualties",
                note,
                is_at_least=tally.is_at_least(*engine.CASUALTIES),
            )
        )
    return figures


def format_age(oldest_at: datetime | None) -> str:
    return _("oldest news: %(age)s") % {"age": timesince(oldest_at, clock.now(), depth=1)} if oldest_at else ""
