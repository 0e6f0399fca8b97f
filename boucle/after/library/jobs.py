"""Periodic tasks: publish reviewed conference reports one session at a time, and check articles' links."""

import logging

from django.conf import settings
from django.utils.translation import gettext as _

from boucle.after.library.references import actions as references_actions
from boucle.after.library.reports import actions as reports_actions
from boucle.after.library.reports import queries as reports_queries

logger = logging.getLogger("boucle.work")
LINK_BATCH_SIZE = 20


def publish_next_queued_session() -> int:
    """Publish one session of the oldest queued report, and return the number of articles processed.

    A report that fails goes back to review, and the next one is tried. Only one session is published per call, because
    a longer transaction would block other writers.
    """
    for draft_id in reports_queries.list_queued_draft_ids():
        count = _publish_or_return_to_review(draft_id)
        if count:
            return count
    return 0


def _publish_or_return_to_review(draft_id: int) -> int:
    try:
        return reports_actions.publish_next_session(draft_id=draft_id)
    except Exception:  # one failing report must not block the queue
        logger.warning("report import failed", extra={"draft": draft_id}, exc_info=True)
        problem = _(
            "An error occurred on the next session, which was not published. Publish again; if the error persists, "
            "contact the site administrator."
        )
        reports_actions.return_to_review(draft_id=draft_id, problem=problem)
        return 0


def check_links() -> int:
    """Check a batch of the links that are due, and return how many. Make no request if CHECK_LINKS is off."""
    if not settings.BOUCLE["CHECK_LINKS"]:
        return 0
    return references_actions.check_links(limit=LINK_BATCH_SIZE)
