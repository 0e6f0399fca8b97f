"""Submit a member's log entry. An urgent or alarming note is also added to the incoming messages that staff triage."""

import re
from dataclasses import replace

from django.db import transaction

from boucle.during.watch.enums import Direction, EntryKind, Origin, Priority
from boucle.during.watch.log.actions import entries
from boucle.during.watch.models import LogEntry, Room
from boucle.during.watch.signals.actions import ingest
from boucle.foundation.accounts.models import User
from boucle.foundation.danger import detector

# Matches a text that holds only a river's name and height, such as "Ellé à 3,60 m".
GAUGE_READING = re.compile(r"(?:l[ae] |l['’])?[^\W\d][\w-]* ?(?:à|at|:) ?\d{1,2}[.,]\d{1,2} ?m\.?", re.IGNORECASE)
WATER = re.compile(r"\b(?:eaux?|water)\b", re.IGNORECASE)  # "eau à 1,20 m" may describe a flooded home


@transaction.atomic
def submit_entry(*, room: Room, draft: entries.EntryDraft, user: User, role: str = "") -> LogEntry:
    # Accept an urgent entry even if a colleague closed the situation while it was being typed.
    draft = replace(draft, is_follow_up=draft.priority == Priority.URGENT)
    entry = entries.create_entry(room=room, draft=draft, user=user, role=role)
    # Only notes can become signals: other kinds are already open items. Replies and outgoing notes are skipped.
    is_news = entry.kind == EntryKind.NOTE and entry.direction != Direction.OUT and entry.settles_id is None
    is_news &= not GAUGE_READING.fullmatch(entry.text) or bool(WATER.search(entry.text))
    is_urgent = entry.priority == Priority.URGENT
    is_alarming = is_news and not is_urgent and entry.signal_id is None and detector.may_be_in_danger(entry.text)
    if is_alarming or (is_urgent and (is_news or entry.room.situation.is_closed)):
        message = ingest.MessageDraft(entry.text, Origin.LOG, entry.happened_at, str(entry.uid), is_urgent=True)
        ingest.ingest_messages(room=room, drafts=[message])
    return entry
