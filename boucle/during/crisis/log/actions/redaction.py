"""Remove personal details from a log entry for good."""

from collections.abc import Sequence
from typing import Any

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.during.crisis import actions, rules
from boucle.during.crisis.enums import Origin
from boucle.during.crisis.log.actions import entries
from boucle.during.crisis.models import LogEntry, Room, Signal, Strike
from boucle.during.crisis.signals import queue
from boucle.foundation.accounts.models import User
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.live import actions as live_actions
from boucle.foundation.live.models import Event
from boucle.foundation.personal_data import engine
from boucle.foundation.personal_data.actions import columns


@transaction.atomic
def redact_entry(*, entry: LogEntry, user: User, role: str, passages: Sequence[str], files: Sequence[int] = ()) -> None:
    """Mask passages and empty attachments, even after the crisis. A new entry says who did it."""
    rules.check_publish(entry.room, user)
    room = actions.lock_room(entry.room)
    copies = room.messages.filter(origin=Origin.LOG, external_id=str(entry.uid))
    signals = Signal.objects.filter(pk__in=copies.values("signal"))
    if signals.filter(queue.OPEN, queue.URGENT).exists() or (entry.is_danger_asked and not entry.settled_by.exists()):
        raise NotAllowedError(_("This entry may report an emergency: deal with it first."))
    own = (LogEntry.objects.filter(pk=entry.pk), Strike.objects.filter(entry=entry))
    for passage in passages:
        change = engine.Terms([" ".join(engine.split_words(passage)) or passage]).mask
        if not sum(columns.mask(rows, change) for rows in own):
            raise NotAllowedError(_("“%(passage)s” is not in this entry. Copy whole words.") % {"passage": passage})
        for rows in (copies, signals, LogEntry.objects.filter(signal__in=signals)):
            columns.mask(rows, change)
    if entry.files.filter(pk__in=files, size__gt=0).update(name=engine.MASK, content=b"", size=0):
        refresh_logs(ids=[entry.pk])
    elif not passages:
        raise NotAllowedError(_("Enter the words to redact."))
    text = _("Personal data redacted in entry %(number)d.") % {"number": entry.number}
    entries.create_entry(room=room, draft=entries.build_internal_draft(text, is_follow_up=True), user=user, role=role)


def refresh_logs(*, ids: Sequence[int], **kwargs: Any) -> None:
    """Drop the live updates that carried the masked entries, and make open pages read the log again."""
    for room in Room.objects.filter(entries__in=ids).distinct():
        Event.objects.filter(channel__name=room.channel).delete()
        live_actions.broadcast(room.channel, what="redaction")
