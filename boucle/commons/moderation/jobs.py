"""Periodic tasks: remind moderators, escalate what is overdue, and ask authors whether their fiches are still true."""

from boucle.commons.moderation.actions import escalation, reminders, review


def run_escalation() -> None:
    reminders.remind_moderators()
    escalation.escalate_overdue()
    escalation.reassign_unattended()


def run_reviews() -> None:
    review.send_review_requests()
    review.archive_unconfirmed()
