"""Who is notified of an open item, and when: one rule a function.

An item rings phones if `OpenItem.wakes`. Anything else goes in an emailed digest, or stays on screen.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta

from boucle.during.crisis.models import Escalation
from boucle.during.crisis.open_items.duty import Duty
from boucle.foundation.accounts.models import User
from boucle.foundation.core.open_items import OpenItem
from boucle.foundation.open_items.models import Item

# The delay before each successive reminder. The last delay repeats.
DANGER_DELAYS = tuple(timedelta(minutes=minutes) for minutes in (10, 20, 30, 60, 120, 240))
DELAYS = tuple(timedelta(hours=hours) for hours in (1, 4, 12, 24))
# After this many messages about danger within RUSH_WINDOW, a territory's next ones are grouped for RUSH_GAP.
RUSH_COUNT = 5
RUSH_WINDOW = timedelta(minutes=10)
RUSH_GAP = timedelta(minutes=1)

CanRing = Callable[[User], bool]


@dataclass(frozen=True)
class Responders:
    users: list[User]
    is_with_author: bool  # the only member on duty raised the item, so nobody needs to be notified yet


def find_due_round(item: OpenItem | Item, previous: Escalation | None, now: datetime) -> int | None:
    """Return the number of the notification that is due, from 1, or None if the last one is too recent."""
    if previous is None or not previous.still_applies_to(item):
        return 1
    # A notification time in the future came from a wrong clock, and must not stop the reminders.
    if previous.notified_at <= now < find_next_time(previous, wakes=item.wakes):
        return None
    return previous.rounds + 1


def find_next_time(previous: Escalation, *, wakes: bool) -> datetime:
    delays = DANGER_DELAYS if wakes else DELAYS
    return previous.notified_at + delays[min(previous.rounds, len(delays)) - 1]


def waits_in_rush(item: OpenItem, recent: Sequence[tuple[datetime, bool]], now: datetime) -> bool:
    """Return whether to hold a danger back, to send it with the next ones. Guesses never hold a declared one back.

    `recent` has the time and `is_guessed` of the territory's notifications of danger within RUSH_WINDOW.
    """
    times = {at for at, is_guessed in recent if item.is_guessed or not is_guessed}
    return len(times) >= RUSH_COUNT and now - max(times) < RUSH_GAP


def choose_audience(item: OpenItem, round_: int, duty: Duty, can_ring: CanRing) -> Responders:
    on_call = duty.keep_on_duty(list(item.list_on_call()))
    due = duty.list_recipients(round_, wakes=item.wakes, on_call=on_call)
    authors = [user for user in due if user.pk == item.author_id]
    others = [user for user in due if user.pk != item.author_id]
    if authors and round_ == 1:  # they are awake and know, so nobody off duty is woken yet
        return Responders(others, is_with_author=not others)
    if item.wakes:
        others = add_nearest_phones(others, item, duty, can_ring)
    if is_author_reminded(item, others, can_ring):
        others += authors
    return Responders(others, is_with_author=False)


def add_nearest_phones(users: list[User], item: OpenItem, duty: Duty, can_ring: CanRing) -> list[User]:
    """An email wakes nobody. If none of these members has a phone that can ring, add the nearest who have."""
    if any(can_ring(user) for user in users):
        return users
    for group in duty.list_groups():
        reachable = [user for user in group if user.pk != item.author_id and can_ring(user)]
        if reachable:
            return users + reachable
    return users


def is_author_reminded(item: OpenItem, others: list[User], can_ring: CanRing) -> bool:
    """Nobody is rung for their own entry, unless it is overdue and no other phone can ring."""
    return not item.wakes or not any(can_ring(user) for user in others)
