"""Notify people, queue and deliver emails, and manage subscriptions."""

from boucle.foundation.messages.actions.deliver import claim_next_email, deliver_email, release_dead_claims
from boucle.foundation.messages.actions.enqueue import (
    build_contribution_context,
    can_notify_author,
    cancel_emails,
    cancel_unsent,
    delete_emails,
    enqueue_email,
    enqueue_prerendered,
    group_by_author,
    match_emailable_author,
    notify_author,
    notify_decision,
    send_receipt,
    send_review_request,
)
from boucle.foundation.messages.actions.notifier import Addressee, Email, Notified, cancel_notifications, notify
from boucle.foundation.messages.actions.outcome import MailServerDownError, reset_skewed_emails, retry_emails
from boucle.foundation.messages.actions.sms import answer_sms, find_last_sms
from boucle.foundation.messages.actions.subscriptions import (
    confirm_subscription,
    process_next_digest,
    reset_skewed_digests,
    subscribe,
    unsubscribe,
)
from boucle.foundation.messages.actions.task_emails import build_task_context, format_assignment, notify_task_contact

__all__ = [
    "Addressee",
    "Email",
    "MailServerDownError",
    "Notified",
    "answer_sms",
    "build_contribution_context",
    "build_task_context",
    "can_notify_author",
    "cancel_emails",
    "cancel_notifications",
    "cancel_unsent",
    "claim_next_email",
    "confirm_subscription",
    "delete_emails",
    "deliver_email",
    "enqueue_email",
    "enqueue_prerendered",
    "find_last_sms",
    "format_assignment",
    "group_by_author",
    "match_emailable_author",
    "notify",
    "notify_author",
    "notify_decision",
    "notify_task_contact",
    "process_next_digest",
    "release_dead_claims",
    "reset_skewed_digests",
    "reset_skewed_emails",
    "retry_emails",
    "send_receipt",
    "send_review_request",
    "subscribe",
    "unsubscribe",
]
