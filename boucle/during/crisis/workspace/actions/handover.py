"""Hand a role over from one member to another."""

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.during.crisis import actions
from boucle.during.crisis.log.actions import entries
from boucle.during.crisis.models import LogEntry, Room, Seat
from boucle.during.crisis.workspace import queries
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.rules import NotAllowedError


@transaction.atomic
def take_over_role(*, room: Room, user: User, role: str, seat: Seat | None) -> LogEntry | None:
    """Give a role to the user, and log the items that are open at the handover.

    `seat` is the row that links the previous holder to the role, or None if the role is vacant. Return the log entry,
    or None if the user already holds the role. Raise NotAllowedError if another member took the role first.
    """
    locked = actions.lock_room(room)
    previous = locked.seats.select_related("user").filter(pk=seat.pk).first() if seat else None
    holder_ids = [each.user_id for each in locked.seats.filter(role=role, until=None)]
    if user.pk in holder_ids and (previous is None or previous.until is not None or previous.user_id == user.pk):
        return None
    if holder_ids and (previous is None or previous.until is not None):
        raise NotAllowedError(_("Somebody else took over meanwhile."))
    if previous is not None and previous.role != role:
        raise NotAllowedError(_("Select a role from the list."))
    if previous is not None:
        locked.seats.filter(pk=previous.pk, until=None).update(until=clock.now())
    actions.take_seat(room=locked, user=user, role=role)
    template = _("Handover, %(role)s. Open at this moment: %(open)s.")
    text = template % {"role": role, "open": queries.load_handover(locked).summary}
    return entries.create_entry(room=locked, draft=entries.build_internal_draft(text), user=user, role=role)


@transaction.atomic
def take_role(*, room: Room, user: User, role: str) -> None:
    """Give a role to the user without replacing anybody, and log the change."""
    held = actions.lock_room(room).seats.filter(user=user, until=None).first()
    seat = actions.take_seat(room=room, user=user, role=role)
    if seat != held and not room.situation.is_closed:
        text = _("%(name)s takes the role: %(role)s.") % {"name": user, "role": seat.role}
        entries.create_entry(room=room, draft=entries.build_internal_draft(text), user=user, role=seat.role)
