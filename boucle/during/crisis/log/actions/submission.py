"""Submit a member's log entry. An urgent note is also added to the incoming messages that staff triage."""

from dataclasses import replace
from uuid import uuid5

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.during.crisis.enums import Origin, Priority
from boucle.during.crisis.log import danger
from boucle.during.crisis.log.actions import entries, replays
from boucle.during.crisis.models import LogEntry, Room, Signal
from boucle.during.crisis.signals.actions import ingest
from boucle.foundation.accounts.models import User


@transaction.atomic
def submit_entry(
    *, room: Room, draft: entries.EntryDraft, user: User, role: str = "", is_imported: bool = False
) -> LogEntry:
    # Accept an urgent entry even if a colleague closed the situation while it was being typed.
    draft = replace(draft, is_follow_up=draft.priority == Priority.URGENT)
    entry = entries.create_entry(room=room, draft=draft, user=user, role=role)
    is_other = replays.has_other_text if is_imported else replays.says_otherwise
    if is_other(entry, draft):  # the form was filled in again, under the uid that the device gave it
        draft = replace(draft, uid=replays.derive_uid(draft))
        entry = entries.create_entry(room=room, draft=draft, user=user, role=role)
    if entry.priority == Priority.URGENT and (danger.is_news(entry) or entry.room.situation.is_closed):
        follow_as_emergency(entry=entry, user=user)
    return entry


@transaction.atomic
def follow_as_emergency(*, entry: LogEntry, user: User | None) -> Signal:
    """Add the entry to the incoming messages, as an emergency. Idempotent. `user` is not notified of it."""
    draft = ingest.MessageDraft(
        entry.text, Origin.LOG, entry.happened_at, str(entry.uid), is_urgent=True, entered_by=user
    )
    signal = ingest.ingest_messages(room=entry.room, drafts=[draft])[0].signal
    if entry.is_danger_asked:
        _log_answer(entry, _("Followed as an emergency"), user=user, signal=signal)
    return signal


def rule_out_danger(*, entry: LogEntry, user: User, role: str = "") -> None:
    """Record that an alarming entry reports nobody in danger, which takes it off the open items."""
    _log_answer(
        entry, _("Line %(number)d does not report a person in danger.") % {"number": entry.number}, user=user, role=role
    )


def _log_answer(entry: LogEntry, text: str, *, user: User | None, role: str = "", signal: Signal | None = None) -> None:
    uid = uuid5(entry.uid, str(bool(signal)))
    draft = entries.build_internal_draft(text, uid=uid, settles=entry, signal=signal, is_follow_up=True)
    entries.create_entry(room=entry.room, draft=draft, user=user, role=role)
