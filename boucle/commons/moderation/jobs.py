"""Periodic moderation tasks."""

from boucle.commons.moderation.actions import escalation, review


def run_escalation() -> None:
    """Every minute: escalate overdue items and reassign those with no available referent."""
    escalation.escalate_overdue()
    escalation.reassign_unattended()


def run_reviews() -> None:
    """Every hour: email review requests and archive unconfirmed fiches."""
    review.send_review_requests()
    review.archive_unconfirmed()
