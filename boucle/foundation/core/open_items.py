"""An open item as pages and reminders get it: the facts that `foundation.open_items` stores, with its words."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from boucle.foundation.core import clock


@dataclass(frozen=True, kw_only=True)
class Person:
    """Whom an item is about. A page shows this only once it has logged who reads `record`."""

    heading: str  # replaces the item's title
    phone: str
    record: Any
    detail: str = ""  # where they are and what they need

    @property
    def title(self) -> str:
        return " · ".join(filter(None, [self.heading, self.detail]))


@dataclass(frozen=True, kw_only=True)
class Words:
    """What is loaded only for the items that are shown or sent."""

    title: str  # for staff pages only; never emailed or logged
    discreet_title: str = ""  # replaces a title that may hold health notes, for readers who may not operate
    status: str  # such as "unread" or "overdue"; it is emailed, so it must hold no personal data
    url: str  # the staff page where it is dealt with
    summary: str = ""  # Replaces the crisis name and item kind in an urgent SMS. It must hold no personal data.
    owner: str = ""  # empty: unassigned
    is_assignable: bool = True  # False: whoever reads it does it
    person: Person | None = None
    due_at: datetime | None = None  # replaces the stored deadline, for one that moves with the time
    # Returns the on-call members, who are notified instead of the nearest staff. Called only when a notification is
    # due.
    list_on_call: Callable[[], Sequence[Any]] = list
    list_followers: Callable[[], Sequence[Any]] = list  # members off duty who took it on, and are notified too


@dataclass(frozen=True, kw_only=True)
class OpenItem(Words):
    """One unresolved thing, such as a signal (a group of messages about one event), a request for help or a task."""

    key: str  # unique across kinds: "need:12"
    territory_id: int
    since: datetime
    situation_id: int | None = None
    is_urgent: bool = False
    is_danger: bool | None = None  # whether a person may be in danger, which wakes staff; None: if it is urgent
    is_guessed: bool = False  # only the danger detector says so, and a declared danger comes first
    author_id: int | None = None  # the member who raised it, and so needs no notification
    unattended_since: datetime | None = None  # None while somebody is handling the item on time

    @property
    def wakes(self) -> bool:
        return self.is_urgent if self.is_danger is None else self.is_danger


def if_past(at: datetime | None) -> datetime | None:
    """Return `at` if that time has passed, and otherwise None."""
    return at if at and at <= clock.now() else None
