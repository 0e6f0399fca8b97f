"""Render and cache the log page's entries and filters.

The cache matters because every open page reloads after an acknowledgement or a correction. The cache key includes the
id of the room's latest live update, so any change to the log invalidates it.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from functools import lru_cache
from typing import Any
from urllib.parse import urlencode

from django.http import QueryDict
from django.template.loader import render_to_string
from django.utils.translation import get_language, gettext_lazy
from django.utils.translation import gettext as _

from boucle.during.crisis.enums import Channel, Direction, EntryKind
from boucle.during.crisis.log import display, filters
from boucle.during.crisis.log.filters import LogFilter
from boucle.during.crisis.models import Room
from boucle.during.crisis.views import RoomContext
from boucle.foundation.core import clock

PAGE_SIZE = 50
CACHE_SIZE = 32  # listings of about 30 kB each
EXPORT_FORMATS = (
    ("print", gettext_lazy("To print")),
    ("csv", gettext_lazy("For a spreadsheet (CSV)")),
    ("json", gettext_lazy("For a program (JSON)")),
)
CHOICES = {"kinds": EntryKind.choices, "directions": Direction.choices, "channels": Channel.choices}


@dataclass(frozen=True)
class ListingKey:
    room: Room
    after: int  # id of the room's latest live update
    is_closed: bool
    query: str
    role: str
    language: str
    minute: datetime  # part of the key, because entries become overdue as time passes


@dataclass(frozen=True)
class Listing:
    html: str
    is_newest: bool  # True if the listing is unfiltered, and so shows every new entry
    is_valid: bool


@dataclass
class SessionPage:
    """The log page as last served to one session. It is cached because users without JavaScript reload it often."""

    parts_around_uid: Sequence[bytes] = ()  # the page, split where each form needs a new uid


def build_cache_key(ctx: RoomContext, query: QueryDict) -> ListingKey:
    room, minute = ctx.room, clock.now().replace(second=0, microsecond=0)
    return ListingKey(
        room, ctx.last_event_id, room.situation.is_closed, query.urlencode(), ctx.role, get_language(), minute
    )


@lru_cache(maxsize=CACHE_SIZE)
def get_session_cache_slot(key: ListingKey, cookies: str, roles: tuple[str, ...]) -> SessionPage:
    """Return the session's cached page, which is empty until the view fills it. The arguments form the cache key."""
    return SessionPage()


@lru_cache(maxsize=CACHE_SIZE)
def render_listing(key: ListingKey) -> Listing:
    room, log_filter = key.room, LogFilter(QueryDict(key.query))
    entries = list(display.prefetch_annotations(log_filter.select_entries(room))[: PAGE_SIZE + 1])
    context = {
        **CHOICES,
        "room": room,
        "situation": room.situation,
        "asked": log_filter,
        "lines": display.build_display_entries(entries[:PAGE_SIZE], key.role),
        "older": log_filter.build_query_string(before=entries[PAGE_SIZE - 1].number)
        if len(entries) > PAGE_SIZE
        else "",
        "quick": _list_quick_filters(room, key.role, log_filter),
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
