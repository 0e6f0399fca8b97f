"""Submit a member's log entry. An urgent note is also added to the incoming messages that staff triage."""

from dataclasses import replace

from django.db import transaction

from boucle.during.watch.enums import Origin, Priority
from boucle.during.watch.log import danger
from boucle.during.watch.log.actions import entries
from boucle.during.watch.models import LogEntry, Room, Signal
from boucle.during.watch.signals.actions import ingest
from boucle.foundation.accounts.models import User


@transaction.atomic
def submit_entry(*, room: Room, draft: entries.EntryDraft, user: User, role: str = "") -> LogEntry:
    # Accept an urgent entry even if a colleague closed the situation while it was being typed.
    draft = replace(draft, is_follow_up=draft.priority == Priority.URGENT)
    entry = entries.create_entry(room=room, draft=draft, user=user, role=role)
    if entry.priority == Priority.URGENT and (danger.is_news(entry) or entry.room.situation.is_closed):
        follow_as_emergency(entry=entry, user=user)
    return entry


def follow_as_emergency(*, entry: LogEntry, user: User | None) -> Signal:
    """Add the entry to the incoming messages, as an emergency. Idempotent. `user` is not notified of it."""
    draft = ingest.MessageDraft(
        entry.text, Origin.LOG, entry.happened_at, str(entry.uid), is_urgent=True, entered_by=user
    )
    return ingest.ingest_messages(room=entry.room, drafts=[draft])[0].signal
