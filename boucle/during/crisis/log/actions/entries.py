"""Create and serialize log entries."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Any
from uuid import UUID

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.during.crisis import actions, rules
from boucle.during.crisis.enums import Channel, Direction, EntryKind, Priority
from boucle.during.crisis.log import danger
from boucle.during.crisis.models import LogEntry, LogFile, Room, Signal
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, fast_select, ids, text
from boucle.foundation.core.attachments import Attachment
from boucle.foundation.core.columns import fit
from boucle.foundation.core.languages import site_gettext
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.live import actions as live_actions

ONE_DAY = timedelta(days=1)
MAX_CLOCK_SKEW = timedelta(hours=2)  # a time further in the future than this is taken to mean the previous day


@dataclass(frozen=True)
class EntryDraft:
    text: str
    uid: UUID = field(default_factory=ids.uuid7)  # idempotency key
    happened_at: datetime | None = None  # None: now
    kind: EntryKind = EntryKind.NOTE
    direction: Direction = Direction.INSIDE
    channel: Channel | str = ""
    sender: str = ""
    recipient: str = ""
    priority: Priority = Priority.NORMAL
    reason: str = ""
    rests_on: str = ""  # the information on which a decision is based
    due_at: datetime | None = None
    asked_roles: Sequence[str] = ()  # the roles that must acknowledge the entry
    settles: LogEntry | None = None  # the open entry that this one resolves
    signal: Signal | None = None
    phase: str | None = None  # the `CoordinationPhase` that this decision starts
    files: Sequence[Attachment] = ()
    is_follow_up: bool = False  # True: accepted even if the situation is closed
    is_typed: bool = True  # False: Boucle wrote these words, so they report nobody in danger


def build_internal_draft(text: str, **fields: Any) -> EntryDraft:
    """Build Boucle's own note to the crisis team. Such entries are never suggested for situation reports."""
    return EntryDraft(text, recipient=site_gettext("the crisis team"), is_typed=False, **fields)


@transaction.atomic
def create_entry(*, room: Room, draft: EntryDraft, user: User | None = None, role: str = "") -> LogEntry:
    """Append an entry to the log. Idempotent on `draft.uid`. `user` is None for a system entry.

    Raise NotAllowedError if the text is empty, or if a decision lacks its author or
    reason. Once the situation is closed, accept a draft only if `draft.signal` or `draft.is_follow_up` is set.
    """
    if user is not None:
        rules.check_operate(room, user)
    locked = actions.lock_room(room)
    existing = fast_select.get_by_unique_field(LogEntry, "uid", draft.uid)
    if existing is not None:
        if existing.room_id != room.pk and not existing.room.situation.merged_into_id:
            raise NotAllowedError(_("This entry is in another room’s log."))
        return existing
    if locked.situation.is_closed and draft.signal is None and not draft.is_follow_up:
        raise NotAllowedError(_("This situation is closed: its log can no longer be edited."))
    entry = build_entry(locked, draft)
    entry.written_by = user
    entry.role = role
    entry.is_danger_asked = draft.is_typed and danger.looks_urgent(entry)
    _validate_entry(entry)
    locked.last_line = entry.number
    locked.roles = list(dict.fromkeys([*locked.roles, *entry.asked_roles]))
    locked.save(update_fields=["last_line", "roles"])
    entry.save(force_insert=True)
    saved_files = save_attachments(entry, draft.files)
    broadcast_entry(room=locked, entry=entry, files=[file.name for file in saved_files])
    return entry


def broadcast_entry(*, room: Room, entry: LogEntry, files: Sequence[str]) -> None:
    """Observers get the same events, so pages must fetch a private entry."""
    if entry.is_private:
        live_actions.broadcast(room.channel, what="private_line")
        return
    line = serialize_entry(entry, files) | {"looks_urgent": entry.is_danger_asked}
    live_actions.broadcast(room.channel, what="line", line=line)


def check_draft(room: Room, draft: EntryDraft) -> None:
    """Raise NotAllowedError if `create_entry` would refuse the draft's content."""
    _validate_entry(build_entry(room, draft))


def build_entry(room: Room, draft: EntryDraft) -> LogEntry:
    now = clock.now()
    return LogEntry(
        uid=draft.uid,
        room=room,
        number=room.last_line + 1,
        kind=draft.kind,
        happened_at=resolve_happened_at(draft.happened_at, clock.acted_at()),
        written_at=now,
        direction=draft.direction,
        channel=draft.channel,
        sender=fit(LogEntry, "sender", text.clean_line(draft.sender)),
        recipient=fit(LogEntry, "recipient", text.clean_line(draft.recipient)),
        text=fit(LogEntry, "text", text.clean(draft.text)),
        priority=draft.priority,
        reason=fit(LogEntry, "reason", text.clean_line(draft.reason)),
        rests_on=fit(LogEntry, "rests_on", text.clean_line(draft.rests_on)),
        due_at=draft.due_at,
        asked_roles=normalize_roles(room, draft.asked_roles),
        settles=draft.settles,
        signal=draft.signal,
        phase=draft.phase,
    )


def normalize_roles(room: Room, roles: Sequence[str]) -> list[str]:
    """Return the roles without duplicates, spelt as in the room's list (“mayor” becomes “Mayor”)."""
    known = {text.fold(role): role for role in room.roles}
    return list(dict.fromkeys(known.get(text.fold(role), role) for role in roles))


def resolve_happened_at(entered: datetime | None, now: datetime) -> datetime:
    """Return the time of an entry's event, which defaults to now and is never in the future.

    A time 2 to 24 hours ahead is moved back a day: 23:00 entered at 03:00 means last night. Any other future time
    becomes now.
    """
    if entered is None:
        return now
    if entered - now > MAX_CLOCK_SKEW and entered - ONE_DAY <= now:
        return entered - ONE_DAY
    return min(entered, now)


def _validate_entry(entry: LogEntry) -> None:
    if not entry.text:
        raise NotAllowedError(_("Describe what happened."))
    if entry.kind == EntryKind.DECISION and not (entry.reason and entry.sender):
        raise NotAllowedError(_("A decision must state who took it and why."))


def serialize_entry(entry: LogEntry, files: Sequence[str] = ()) -> dict[str, Any]:
    """Return a log entry as a dict of plain values (never HTML), for live updates and exports."""
    return {
        "uid": str(entry.uid),
        "number": entry.number,
        "kind": entry.kind,
        "happened_at": entry.happened_at.isoformat(),
        "written_at": entry.written_at.isoformat(),
        "direction": entry.direction,
        "channel": entry.channel,
        "sender": entry.sender,
        "recipient": entry.recipient,
        "text": entry.text,
        "priority": entry.priority,
        "reason": entry.reason,
        "rests_on": entry.rests_on,
        "due_at": entry.due_at.isoformat() if entry.due_at else None,
        "asked_roles": entry.asked_roles,
        "settles": entry.settles.number if entry.settles else None,
        "signal": entry.signal_id,
        "role": entry.role,
        "files": list(files),
    }


def save_attachments(entry: LogEntry, attachments: Iterable[Attachment]) -> list[LogFile]:
    """Save an entry's attachments. Call it in the transaction that creates the entry."""
    rows = [
        LogFile(entry=entry, name=each.name, type=each.type, content=each.content, size=len(each.content))
        for each in attachments
    ]
    return LogFile.objects.bulk_create(rows)
