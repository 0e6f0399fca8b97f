"""Writes lines of the log. Any subject may write one: what was confirmed, signed or sent is in the log by itself."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Any
from uuid import UUID

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.during.watch import actions, rules
from boucle.during.watch.enums import Channel, Direction, EntryKind, Priority
from boucle.during.watch.log import files
from boucle.during.watch.log.files import Attachment
from boucle.during.watch.models import LogEntry, Room, Signal
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, ids
from boucle.foundation.core import text as texts
from boucle.foundation.lifecycle.rules import NotPossible
from boucle.foundation.live import actions as live

A_DAY = timedelta(days=1)
AHEAD = timedelta(hours=2)  # no clock is that wrong: somebody meant the day before


@dataclass(frozen=True)
class LineDraft:
    """A line as somebody wrote it, on a device that may have had no network then."""

    text: str
    uid: UUID = field(default_factory=ids.uuid7)  # sent twice, it is one line
    happened_at: datetime | None = None  # None: now
    kind: EntryKind = EntryKind.NOTE
    direction: Direction = Direction.INSIDE
    channel: Channel | str = ""
    sender: str = ""
    recipient: str = ""
    priority: Priority = Priority.NORMAL
    reason: str = ""
    rests_on: str = ""
    due_at: datetime | None = None
    asked_roles: Sequence[str] = ()
    settles: LogEntry | None = None
    signal: Signal | None = None
    files: Sequence[Attachment] = ()
    is_follow_up: bool = False  # of something that outlives the situation, such as an alert still in force


@transaction.atomic
def write_line(*, room: Room, draft: LineDraft, user: User | None = None, role: str = "") -> LogEntry:
    """The same uid again gives the line that is there. `user`: None when Boucle writes it by itself.

    Raises NotPossible without a text, for a decision without who and why, and once the situation is closed,
    unless it follows up a signal or an alert."""
    if user is not None:
        rules.check_enter(room, user)
    locked = actions.lock_room(room)
    there = LogEntry.objects.filter(uid=draft.uid).first()
    if there is not None:
        if there.room_id != room.pk:
            raise NotPossible(_("This line is in the log of another room."))
        return there
    if locked.situation.is_closed and draft.signal is None and not draft.is_follow_up:
        raise NotPossible(_("This situation is closed: its log stays as it is."))
    entry = make_entry(locked, draft)
    entry.written_by, entry.role = user, role
    check_line(entry)
    locked.last_line = entry.number
    locked.roles = list(dict.fromkeys([*locked.roles, *entry.asked_roles]))
    locked.save(update_fields=["last_line", "roles"])
    entry.save(force_insert=True)
    kept = files.keep_attachments(entry, draft.files)
    live.tell_channel(locked.channel, what="line", line=describe_line(entry, [file.name for file in kept]))
    return entry


def make_entry(room: Room, draft: LineDraft) -> LogEntry:
    now = clock.now()
    return LogEntry(
        uid=draft.uid,
        room=room,
        number=room.last_line + 1,
        kind=draft.kind,
        happened_at=find_moment(draft.happened_at, now),
        written_at=now,
        direction=draft.direction,
        channel=draft.channel,
        sender=texts.clean_line(draft.sender)[:120],
        recipient=texts.clean_line(draft.recipient)[:120],
        text=texts.clean(draft.text)[:4000],
        priority=draft.priority,
        reason=texts.clean_line(draft.reason)[:1000],
        rests_on=texts.clean_line(draft.rests_on)[:500],
        due_at=draft.due_at,
        asked_roles=name_roles(room, draft.asked_roles),
        settles=draft.settles,
        signal=draft.signal,
    )


def name_roles(room: Room, asked: Sequence[str]) -> list[str]:
    """As the room calls them: “mayor” is its “Mayor”."""
    known = {texts.fold(role): role for role in room.roles}
    return list(dict.fromkeys(known.get(texts.fold(role), role) for role in asked))


def find_moment(said: datetime | None, now: datetime) -> datetime:
    """When it happened. Nothing in a log is still to come: at 3 a.m., 11 p.m. is the evening before; a device whose
    clock is a little ahead means now."""
    if said is None:
        return now
    if said - now > AHEAD and said - A_DAY <= now:
        return said - A_DAY
    return min(said, now)


def check_line(entry: LogEntry) -> None:
    if not entry.text:
        raise NotPossible(_("Write what happened."))
    if entry.kind == EntryKind.DECISION and not (entry.reason and entry.sender):
        raise NotPossible(_("A decision says who took it, and why."))


def describe_line(entry: LogEntry, files: Sequence[str] = ()) -> dict[str, Any]:
    """For open pages and for programs: plain text, never HTML."""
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
