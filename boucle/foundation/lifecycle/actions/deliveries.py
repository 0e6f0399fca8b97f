"""Complete and reschedule deliveries. A delivery is an outbox row: one job to run for one transition."""

import logging
import traceback
from datetime import timedelta

from boucle.foundation.core import clock
from boucle.foundation.core.columns import fit
from boucle.foundation.lifecycle.models import Delivery

logger = logging.getLogger("boucle.work")
MAX_DELAY_SECONDS = 3600
MAX_BACKOFF_EXPONENT = 12  # 2¹² seconds exceeds the maximum delay


def reset_skewed_deliveries() -> None:
    """Make deliveries due now if a wrong clock scheduled them too far ahead."""
    skewed = Delivery.objects.filter(next_at__gt=clock.now() + timedelta(seconds=2 * MAX_DELAY_SECONDS))
    if skewed.exists():
        skewed.update(next_at=clock.now())


def schedule_retry(delivery: Delivery, error: Exception) -> None:
    delivery.attempts += 1
    wait = min(MAX_DELAY_SECONDS, 2 ** min(delivery.attempts, MAX_BACKOFF_EXPONENT))
    delivery.next_at = clock.now() + timedelta(seconds=wait)
    delivery.error = fit(Delivery, "error", _format_error_location(error))
    delivery.save()
    logger.warning(
        "job failed",
        extra={"job": delivery.job, "transition": delivery.transition_id, "attempts": delivery.attempts},
        exc_info=error,
    )


def _format_error_location(error: Exception) -> str:
    """Return the exception's type and line, but never its message, which may contain personal data."""
    frames = traceback.extract_tb(error.__traceback__)
    return f"{type(error).__name__}, {frames[-1].filename}:{frames[-1].lineno}" if frames else type(error).__name__


def complete_delivery(delivery: Delivery) -> None:
    delivery.delete()
