"""Whoever moves a signal, or tells of it, holds its room first, then the signal."""

from boucle.during.watch import actions, rules
from boucle.during.watch.checking import rules as checking
from boucle.during.watch.models import Signal
from boucle.foundation.accounts.models import User


def lock_signal(signal: Signal, user: User) -> Signal:
    """Held until the transaction ends, with its room."""
    rules.check_enter(signal.room, user)
    room = actions.lock_room(signal.room)
    locked = Signal.objects.select_for_update(of=("self",)).select_related("holder").get(pk=signal.pk)
    locked.room, locked.last_seen_message = room, signal.last_seen_message
    checking.check_alive(locked)
    return locked
