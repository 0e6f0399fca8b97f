"""Periodic tasks: escalate overdue contributions, and ask authors whether their fiches are still true."""

from boucle.commons.moderation.actions import escalation, review


def run_escalation() -> None:
    escalation.escalate_overdue()
    escalation.reassign_unattended()


def run_reviews() -> None:
    review.send_review_requests()
    review.archive_unconfirmed()
