"""Tell a log entry that is sent again from another that reuses its uid.

Other forms mix their content into their key. An entry cannot: devices and exported logs know it by the uid they sent.
"""

from datetime import timedelta
from uuid import UUID

from boucle.during.crisis.log.actions import entries
from boucle.during.crisis.models import LogEntry
from boucle.foundation.core import clock, form_keys
from boucle.foundation.personal_data.engine import MASK

WORDS = ("text", "sender", "recipient", "reason", "rests_on")
CHOICES = ("kind", "direction", "channel", "priority", "due_at", "asked_roles", "settles")
SAME_MOMENT = timedelta(minutes=1)


def says_otherwise(entry: LogEntry, draft: entries.EntryDraft) -> bool:
    sent = entries.build_entry(entry.room, draft)
    if not all(_reads_the_same(getattr(entry, name), getattr(sent, name)) for name in WORDS):
        return True
    if any(getattr(sent, name) and getattr(sent, name) != getattr(entry, name) for name in CHOICES):
        return True
    return _gives_other_time(entry, draft) or _adds_files(entry, draft)


def has_other_text(entry: LogEntry, draft: entries.EntryDraft) -> bool:
    """The rule for a file's row, whose times come from a device's own clock or were rounded by a spreadsheet."""
    return not _reads_the_same(entry.text, entries.build_entry(entry.room, draft).text)


def derive_uid(draft: entries.EntryDraft) -> UUID:
    content = [getattr(draft, name) for name in (*WORDS, *CHOICES, "happened_at")]
    return form_keys.derive(draft.uid, *content, [len(each.content) for each in draft.files])


def _reads_the_same(stored: str, sent: str) -> bool:
    """A redacted passage matches any words, so that a replay does not bring it back."""
    if MASK in stored:
        return all(passage in sent for passage in stored.split(MASK))
    return sent == stored


def _gives_other_time(entry: LogEntry, draft: entries.EntryDraft) -> bool:
    if draft.happened_at is None:
        return False
    first_sent_at = min(clock.acted_at(), entry.written_at)
    return abs(entries.resolve_happened_at(draft.happened_at, first_sent_at) - entry.happened_at) >= SAME_MOMENT


def _adds_files(entry: LogEntry, draft: entries.EntryDraft) -> bool:
    """A redaction may have deleted the entry's files."""
    if not draft.files or MASK in entry.text:
        return False
    return not {len(each.content) for each in draft.files} <= set(entry.files.values_list("size", flat=True))
