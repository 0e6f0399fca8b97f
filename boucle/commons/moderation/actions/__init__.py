"""Write operations of referents and coordinators."""

from boucle.commons.moderation.actions.decide import Outcome, decide_many
from boucle.commons.moderation.actions.escalation import escalate_overdue, reassign_unattended
from boucle.commons.moderation.actions.review import archive_unconfirmed, send_review_requests

__all__ = [
    "Outcome",
    "archive_unconfirmed",
    "decide_many",
    "escalate_overdue",
    "reassign_unattended",
    "send_review_requests",
]
