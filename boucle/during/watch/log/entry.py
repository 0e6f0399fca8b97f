"""Entries that a member types. An urgent note also becomes a signal, so that somebody has to follow it up."""

from dataclasses import replace

from django.db import transaction

from boucle.during.watch.enums import Direction, EntryKind, Origin, Priority
from boucle.during.watch.log import lines
from boucle.during.watch.models import LogEntry, Room
from boucle.during.watch.signals import arriving
from boucle.foundation.accounts.models import User


@transaction.atomic
def submit_entry(*, room: Room, draft: lines.LineDraft, user: User, role: str = "") -> LogEntry:
    # A colleague may have closed the situation while it was being typed.
    draft = replace(draft, is_follow_up=draft.priority == Priority.URGENT)
    entry = lines.write_line(room=room, draft=draft, user=user, role=role)
    # Other kinds stay open by themselves; a reply or an outgoing message asks for nothing.
    is_news = entry.kind == EntryKind.NOTE and entry.direction != Direction.OUT and entry.settles_id is None
    if (is_news or entry.room.situation.is_closed) and entry.priority == Priority.URGENT:
        message = arriving.MessageDraft(entry.text, Origin.LOG, entry.happened_at, str(entry.uid), is_urgent=True)
        arriving.receive_messages(room=room, drafts=[message])
    return entry
