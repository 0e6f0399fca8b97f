"""Track the unread messages and the urgency of a signal (a group of messages about one event).

New information reopens a signal and may raise its urgency. Only a person can lower the urgency. Callers must hold the
room's lock.
"""

from datetime import timedelta

from django.db.models import Min, QuerySet
from django.utils.translation import gettext as _

from boucle.during.crisis import events
from boucle.during.crisis.classification.classifier import Classification
from boucle.during.crisis.enums import CLAIM_DURATION, MessageCategory, Origin, Priority, Urgency, VerificationLevel
from boucle.during.crisis.log.actions import entries
from boucle.during.crisis.models import Check, Message, Signal
from boucle.during.crisis.signals.queue import MAX_SHOWN, UNREAD_ORDER
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.live import actions as live_actions

# The detector misses some emergencies, so somebody must read every message within a time limit.
READ_WITHIN, READ_WATCHED_WITHIN = timedelta(minutes=15), timedelta(hours=1)
READ_BORDERLINE_WITHIN = timedelta(minutes=5)
ANSWER_WITHIN = timedelta(hours=4)  # for a request that has been read and is not urgent
FIELDS = (
    "urgency",
    "reading",
    "is_sorted",
    "ended_at",
    "verification_level",
    "unread_since",
    "attention_at",
    "is_borderline",
)


def apply_new_information(signal: Signal, suggested: Classification, origin: str) -> None:
    """Update a signal after a new message: mark it unread, reopen it, and set when to notify staff.

    `suggested` is the classifier's result for the message, and may raise the urgency. The caller must then save the
    signal. This module's `FIELDS` constant lists the fields to save.
    """
    now = clock.now()
    is_waiting = signal.unread_since is not None and signal.attention_at is not None
    is_raised = suggested.urgency > signal.urgency
    signal.urgency = max(signal.urgency, suggested.urgency)
    delay = READ_WATCHED_WITHIN if origin == Origin.WATCHED else READ_WITHIN
    if suggested.is_borderline:
        signal.is_borderline, delay = True, READ_BORDERLINE_WITHIN
    due_at = now if signal.urgency == Urgency.HIGH else now + delay
    if is_waiting and signal.attention_at and not (is_raised and signal.urgency == Urgency.HIGH):
        due_at = min(due_at, signal.attention_at)  # further messages must not postpone the escalation
    signal.attention_at, signal.unread_since = due_at, signal.unread_since or now
    if signal.reading == MessageCategory.NOISE or (
        signal.reading == MessageCategory.OFFER and signal.urgency == Urgency.HIGH
    ):
        signal.reading, signal.is_sorted = suggested.reading, False
    signal.ended_at = None
    if signal.verification_level == VerificationLevel.DENIED:
        reopen_denied(signal)


def reopen_denied(signal: Signal) -> None:
    note = _("New information after the denial.")
    Check.objects.create(
        signal=signal, source=signal.verification_level, target=VerificationLevel.REPORTED, note=note, at=clock.now()
    )
    signal.verification_level = VerificationLevel.REPORTED
    text = _("To check again, new information after the denial: “%(title)s”.") % {"title": signal.title}
    # Once the denial is public, the next report and handover must mention the doubt.
    priority = Priority.URGENT if signal.notices.exists() else Priority.NORMAL
    entries.create_entry(room=signal.room, draft=entries.EntryDraft(text, signal=signal, priority=priority))
    events.denial_reopened.send(Signal, reopened=signal)


def mark_message_as_new(message: Message, signal: Signal, suggested: Classification) -> None:
    """Mark a stored message as unread again, after its author corrected it or the optional danger model flagged it."""
    message.is_unread, message.is_urgent = True, message.is_urgent or suggested.urgency == Urgency.HIGH
    message.save(update_fields=["is_unread", "is_urgent"])
    apply_new_information(signal, suggested, message.origin)
    signal.save(update_fields=FIELDS)
    live_actions.broadcast(signal.room.channel, what="signal", id=signal.pk, count=1)


def mark_read(signal: Signal) -> None:
    """Mark the messages that the user's page showed as read. The others stay unread."""
    Message.objects.filter(pk__in=list(_select_shown(signal).values_list("pk", flat=True))).update(is_unread=False)
    recompute_unread_since(signal)
    if signal.unread_since is None:
        signal.attention_at = clock.now() + (CLAIM_DURATION if signal.urgency == Urgency.HIGH else ANSWER_WITHIN)
        signal.save(update_fields=["attention_at"])


def mark_typed(message: Message) -> None:
    """Count a call as read by the member who typed it. Colleagues are still alerted at once to an emergency.

    It stays unread if a team is on its way, since whoever sent the team has not heard it.
    """
    signal = message.signal
    if signal.tasks.open().exists():
        return
    message.is_unread = False
    message.save(update_fields=["is_unread"])
    recompute_unread_since(signal)
    if signal.unread_since is None and signal.urgency != Urgency.HIGH:
        signal.attention_at = clock.now() + ANSWER_WITHIN
        signal.save(update_fields=["attention_at"])


def raise_to_emergency(message: Message) -> None:
    """Make a message an emergency, because its case is one: the signal is then their one open item."""
    message.is_urgent = True
    message.save(update_fields=["is_urgent"])
    signal = message.signal
    signal.urgency, signal.reading, signal.attention_at = Urgency.HIGH, MessageCategory.REQUEST, message.received_at
    signal.save(update_fields=["urgency", "reading", "attention_at"])


def check_all_seen(signal: Signal) -> None:
    """Raise NotAllowedError if the signal has unread messages, or a colleague's call, that the page did not show."""
    has_new_call = False
    if signal.last_seen_message is not None:
        has_new_call = signal.messages.filter(pk__gt=signal.last_seen_message, entered_by__isnull=False).exists()
    if has_new_call or signal.messages.filter(is_unread=True).count() > _select_shown(signal).count():
        raise NotAllowedError(_("This signal has messages that your page did not show. Read them first."))


def recompute_unread_since(signal: Signal) -> None:
    oldest = signal.messages.filter(is_unread=True).aggregate(at=Min("received_at"))["at"]
    signal.unread_since = oldest
    signal.save(update_fields=["unread_since"])


def _select_shown(signal: Signal) -> QuerySet[Message]:
    unread = signal.messages.filter(is_unread=True).order_by(*UNREAD_ORDER)
    if signal.last_seen_message is not None:
        unread = unread.filter(pk__lte=signal.last_seen_message)
    return unread[:MAX_SHOWN]
