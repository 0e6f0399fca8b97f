"""Write operations of referents and coordinators."""

from boucle.commons.moderation.actions.decide import decide_many
from boucle.commons.moderation.actions.escalation import escalate_overdue, reassign_unattended
from boucle.commons.moderation.actions.review import archive_unconfirmed, send_review_requests

__all__ = ["archive_unconfirmed", "decide_many", "escalate_overdue", "reassign_unattended", "send_review_requests"]
