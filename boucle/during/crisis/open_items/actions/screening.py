"""Run the optional danger model on the texts that the built-in detector did not flag."""

from datetime import timedelta

from django.core.cache import cache
from django.db import transaction

from boucle.during.cases.actions import notes as case_notes
from boucle.during.cases.models import StatusUpdate
from boucle.during.crisis import actions
from boucle.during.crisis.enums import MessageCategory
from boucle.during.crisis.models import Message, Room
from boucle.during.crisis.signals import classifier
from boucle.during.crisis.signals.actions import attention
from boucle.during.mutual_aid import actions as mutual_aid_actions
from boucle.during.mutual_aid.queries.screening import list_recent_texts
from boucle.foundation.core import clock
from boucle.foundation.danger import detector

BATCH_SIZE = 100
MAX_AGE = timedelta(days=1)
MAX_MESSAGES = 2000
# This set is lost on restart, which is harmless: screening a text again never overrides a person's decision.
_screened: set[tuple[str, str]] = set()
FAILED_KEY, RETRY_AFTER = "danger-model-failed", 5 * 60  # seconds


def screen_recent_texts() -> int:
    """Run the optional danger model on recent texts, and return how many were screened.

    The model is loaded only if there is a text to screen.
    """
    if not detector.has_model() or cache.get(FAILED_KEY):
        return 0
    unread = Message.objects.filter(is_unread=True, is_urgent=False).order_by("-id").values_list("pk", "text")
    texts = list_recent_texts(clock.now() - MAX_AGE)
    texts += [(f"message:{pk}", text) for pk, text in unread[:MAX_MESSAGES]]
    notes = StatusUpdate.objects.filter(is_unread=True, is_flagged=False).order_by("-id").values_list("pk", "note")
    texts += [(f"update:{pk}", text) for pk, text in notes[:MAX_MESSAGES]]
    _screened.intersection_update(texts)
    batch = [each for each in texts if each not in _screened][:BATCH_SIZE]
    if not batch:
        return 0
    flags = detector.detect_with_model([text for _key, text in batch])
    if flags is None:
        cache.set(FAILED_KEY, True, RETRY_AFTER)
        return 0
    for (key, _text), is_flagged in zip(batch, flags, strict=True):
        if is_flagged:
            _flag(key)
    _screened.update(batch)
    return len(batch)


def _flag(key: str) -> None:
    kind, _colon, pk = key.partition(":")
    if kind == "message":
        _flag_message(int(pk))
    elif kind == "update":
        case_notes.flag(note_id=int(pk))
    else:
        mutual_aid_actions.flag_danger_by_key(key)


@transaction.atomic
def _flag_message(pk: int) -> None:
    unread = Message.objects.filter(pk=pk, is_unread=True).select_related("signal").defer("photo")
    if (message := unread.first()) is None:
        return
    room = actions.lock_room(Room(pk=message.room_id))
    if (message := unread.first()) is not None:  # somebody may have read the message while we waited for the lock
        message.signal.room = room
        guess = classifier.read_direct(message.text, MessageCategory(message.signal.reading)).as_emergency(
            is_guessed=True
        )
        attention.mark_message_as_new(message, message.signal, guess)
