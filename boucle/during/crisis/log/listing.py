"""The log page's entries and filters."""

from dataclasses import dataclass
from typing import Any
from urllib.parse import urlencode

from django.http import QueryDict
from django.template.loader import render_to_string
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.during.crisis.enums import Channel, Direction, EntryKind
from boucle.during.crisis.log import display, filters
from boucle.during.crisis.log.filters import LogFilter
from boucle.during.crisis.models import Room

PAGE_SIZE = 50
EXPORT_FORMATS = (
    ("print", gettext_lazy("To print")),
    ("csv", gettext_lazy("For a spreadsheet (CSV)")),
    ("json", gettext_lazy("For a program (JSON)")),
)
CHOICES = {"kinds": EntryKind.choices, "directions": Direction.choices, "channels": Channel.choices}


@dataclass(frozen=True)
class Listing:
    html: str
    is_newest: bool  # True if the listing is unfiltered, and so shows every new entry
    is_valid: bool


def render_listing(room: Room, query: QueryDict, role: str) -> Listing:
    log_filter = LogFilter(query)
    entries = list(display.prefetch_annotations(log_filter.select_entries(room))[: PAGE_SIZE + 1])
    context = {
        **CHOICES,
        "room": room,
        "situation": room.situation,
        "asked": log_filter,
        "lines": display.build_display_entries(entries[:PAGE_SIZE], role),
        "older": log_filter.build_query_string(before=entries[PAGE_SIZE - 1].number)
        if len(entries) > PAGE_SIZE
        else "",
        "quick": _list_quick_filters(room, role, log_filter),
        "addresses": [(label, log_filter.build_query_string(format=name)) for name, label in EXPORT_FORMATS],
    }
    return Listing(render_to_string("crisis/log/listing.html", context), not log_filter.asked, log_filter.is_valid())


def _list_quick_filters(room: Room, role: str, log_filter: LogFilter) -> list[tuple[Any, str, bool]]:
    """Return (label, query string, is active) for each filter shortcut."""
    choices: list[tuple[Any, dict[str, str]]] = [
        (_("Everything"), {}),
        (_("Urgent"), {"urgent": "1"}),
        (_("Still open"), {"open": "1"}),
        (_("Decisions"), {"kind": EntryKind.DECISION}),
    ]
    if role:
        waiting = filters.select_unacknowledged(room.entries.all(), role).count()
        choices.append((_("For me to acknowledge (%(count)s)") % {"count": waiting}, {"tick": role}))
    return [(label, "?" + urlencode(query), log_filter.chosen == query) for label, query in choices]
