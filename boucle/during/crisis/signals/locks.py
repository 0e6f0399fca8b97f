"""Lock a `Signal` row before changing it. Its room is always locked first, to avoid deadlocks."""

from boucle.during.crisis import actions, rules
from boucle.during.crisis.models import Signal
from boucle.during.crisis.signals import rules as signals_rules
from boucle.foundation.accounts.models import User


def lock_signal(signal: Signal, user: User) -> Signal:
    """Check access, then lock the room and the signal until the transaction ends."""
    rules.check_operate(signal.room, user)
    room = actions.lock_room(signal.room)
    locked = Signal.objects.select_for_update(of=("self",)).select_related("holder").get(pk=signal.pk)
    locked.room = room
    locked.last_seen_message = signal.last_seen_message
    signals_rules.check_not_merged(locked)
    return locked
