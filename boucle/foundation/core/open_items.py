"""Types that packages use to list their unfinished work, which `crisis.open_items` displays and escalates."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from django.db.models import Q, QuerySet

from boucle.foundation.core import clock


@dataclass(frozen=True, kw_only=True)
class Person:
    """Whom an item is about. A page shows this only once it has logged who reads `record`."""

    title: str  # replaces the item's title
    phone: str
    record: Any


@dataclass(frozen=True, kw_only=True)
class OpenItem:
    """One unresolved thing, such as a signal (a group of messages about one event), a request for help or a task."""

    key: str  # unique across sources: "need:12"
    title: str  # for staff pages only; never emailed or logged
    status: str  # such as "unread" or "overdue"; it is emailed, so it must hold no personal data
    url: str  # the staff page where it is dealt with
    territory_id: int
    since: datetime
    situation_id: int | None = None
    due_at: datetime | None = None
    is_urgent: bool = False
    is_danger: bool | None = None  # whether a person may be in danger, which wakes staff; None: if it is urgent
    is_guessed: bool = False  # only the danger detector says so, and a declared danger comes first
    author_id: int | None = None  # the member who raised it, and so needs no notification
    summary: str = ""  # Replaces the crisis name and item kind in an urgent SMS. It must hold no personal data.
    owner: str = ""  # empty: unassigned
    is_assignable: bool = True  # False: whoever reads it does it
    person: Person | None = None
    # When escalation starts; None while somebody is handling the item on time. A later value restarts the escalation,
    # so it must come from stored data and never from the current time.
    unattended_since: datetime | None = None
    # Returns the on-call members, who are notified instead of the nearest staff. Called only when a notification is
    # due.
    list_on_call: Callable[[], Sequence[Any]] = list

    @property
    def wakes(self) -> bool:
        return self.is_urgent if self.is_danger is None else self.is_danger


@dataclass(frozen=True, kw_only=True)
class ItemSource:
    """Provides all the open items of one kind. Callers filter and slice `rows`, then call `build` on each row."""

    kind: str
    label: str  # plural: "Requests for help"
    rows: QuerySet[Any]  # the most pressing first, with everything that `build` reads
    build: Callable[[Any], OpenItem]
    territory_field: str
    situation_field: str
    urgent: Q | None = None  # the rows whose item is urgent
    # Rows that match `shared` or `urgent` are also listed in overlapping crises, since a report may concern any of
    # them.
    shared: Q | None = None
    # Must match at least every row whose `unattended_since` has passed. If it is None, staff are never notified.
    unattended: Q | None = None
    # For rows that repeat an item: the path to the territory that holds it. Whoever sees the original is spared them.
    holder_field: str = ""
    is_routine: bool = False  # work of ordinary times, which a crisis's own pages leave out


def if_past(at: datetime | None) -> datetime | None:
    """Return `at` if that time has passed, and otherwise None."""
    return at if at and at <= clock.now() else None
