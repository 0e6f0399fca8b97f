"""Strike out, correct and acknowledge log entries, and attach files to them."""

from collections.abc import Sequence
from dataclasses import replace

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.during.crisis import actions, rules
from boucle.during.crisis.log.actions import entries
from boucle.during.crisis.log.actions.entries import EntryDraft
from boucle.during.crisis.models import LogEntry, Room, Strike, Tick
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, text
from boucle.foundation.core.attachments import Attachment
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.live import actions as live_actions

MAX_REASON_LENGTH = 300


class AlreadyStruckError(NotAllowedError):
    """Another user has already struck out the entry. `strike` is the existing strike."""

    def __init__(self, strike: Strike) -> None:
        message = _("Entry %(number)d has since been struck out: “%(reason)s”. Your input is kept.")
        super().__init__(message % {"number": strike.entry.number, "reason": strike.reason})
        self.strike = strike


@transaction.atomic
def strike_entry(*, entry: LogEntry, user: User, role: str, reason: str, correction: EntryDraft | None = None) -> None:
    """Strike out an entry, leaving it readable, and add `correction` as its replacement if given.

    Submitting the same correction twice has no effect. Raises AlreadyStruckError if somebody else struck it out, and
    NotAllowedError without a reason.
    """
    room = _lock_open_room(entry.room, user)
    existing = Strike.objects.select_related("entry", "correction").filter(entry=entry).first()
    if existing is not None:
        if correction is not None and existing.correction is not None and existing.correction.uid == correction.uid:
            return
        raise AlreadyStruckError(existing)
    cleaned_reason = text.clean_line(reason)[:MAX_REASON_LENGTH]
    if not cleaned_reason:
        raise NotAllowedError(_("Enter the reason for striking it out."))
    new_entry = None
    if correction is not None:
        draft = replace(correction, happened_at=correction.happened_at or entry.happened_at)
        new_entry = entries.create_entry(room=room, draft=draft, user=user, role=role)
    Strike.objects.create(entry=entry, correction=new_entry, reason=cleaned_reason, at=clock.now(), by=user)
    number = new_entry.number if new_entry else None
    live_actions.broadcast(room.channel, what="strike", number=entry.number, correction=number)


@transaction.atomic
def restore_strike(*, entry: LogEntry, user: User, reason: str, correction: LogEntry | None) -> None:
    """Strike out an entry that an imported log file shows as struck out. Do nothing if the entry is already struck."""
    room = _lock_open_room(entry.room, user)
    if Strike.objects.filter(entry=entry).exists():
        return
    if correction is not None and (correction == entry or Strike.objects.filter(correction=correction).exists()):
        correction = None
    reason = text.clean_line(reason)[:MAX_REASON_LENGTH]
    Strike.objects.create(entry=entry, correction=correction, reason=reason, at=clock.now(), by=user)
    live_actions.broadcast(
        room.channel, what="strike", number=entry.number, correction=correction and correction.number
    )


@transaction.atomic
def acknowledge_entry(*, entry: LogEntry, user: User, role: str) -> None:
    """Acknowledge an entry on behalf of a role; idempotent. The role must be in the entry's `asked_roles`."""
    room = _lock_open_room(entry.room, user)
    asked_role = next((name for name in entry.asked_roles if text.fold(name) == text.fold(role)), "")
    if not asked_role:
        raise NotAllowedError(_("This entry is not for your role: first enter your role in the crisis team."))
    _tick, is_new = Tick.objects.get_or_create(entry=entry, role=asked_role, defaults={"at": clock.now(), "by": user})
    if is_new:
        live_actions.broadcast(room.channel, what="tick", number=entry.number, role=asked_role)


@transaction.atomic
def attach_files(*, entry: LogEntry, user: User, attachments: Sequence[Attachment]) -> None:
    room = _lock_open_room(entry.room, user)
    if not attachments:
        raise NotAllowedError(_("Choose a file."))
    entries.save_attachments(entry, attachments)
    live_actions.broadcast(room.channel, what="file", number=entry.number)


def _lock_open_room(room: Room, user: User) -> Room:
    rules.check_operate(room, user)
    locked = actions.lock_room(room)
    if locked.situation.is_closed:
        raise NotAllowedError(_("This situation is closed: its log can no longer be edited."))
    return locked
