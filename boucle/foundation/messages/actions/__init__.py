"""Writes of what leaves: letters, their delivery, subscriptions."""

from boucle.foundation.messages.actions.deliver import claim_next, deliver, free_left
from boucle.foundation.messages.actions.given import task_words, tell_entrusted, tell_owner
from boucle.foundation.messages.actions.late import remind_late
from boucle.foundation.messages.actions.outcome import PostClosed, bring_back, try_again
from boucle.foundation.messages.actions.send import (
    cancel_emails,
    cancel_unsent,
    facts,
    forget,
    reaches_author,
    send,
    send_ready,
    send_receipt,
    send_still_true,
    tell_asked,
    tell_author,
    tell_of,
)
from boucle.foundation.messages.actions.subscribe import bring_back_digests, confirm, leave, subscribe, tell_next

__all__ = [
    "PostClosed",
    "bring_back",
    "bring_back_digests",
    "cancel_emails",
    "cancel_unsent",
    "claim_next",
    "confirm",
    "deliver",
    "facts",
    "forget",
    "free_left",
    "leave",
    "reaches_author",
    "remind_late",
    "send",
    "send_ready",
    "send_receipt",
    "send_still_true",
    "subscribe",
    "task_words",
    "tell_asked",
    "tell_author",
    "tell_entrusted",
    "tell_next",
    "tell_of",
    "tell_owner",
    "try_again",
]
