"""The transactional outbox: run the jobs that transitions queued, retrying with exponential backoff.

Each queued job is a `Delivery` row. PostgreSQL workers share them with SKIP LOCKED; SQLite has one writer at a time.
"""

import math

from django.db import connection, transaction
from django.db.models import QuerySet

from boucle.foundation.core import clock
from boucle.foundation.lifecycle import registry
from boucle.foundation.lifecycle.actions.deliveries import complete_delivery, reset_skewed_deliveries, schedule_retry
from boucle.foundation.lifecycle.models import Delivery


def process_outbox(limit: int = 100) -> int:
    reset_skewed_deliveries()
    attempted = 0
    while attempted < limit and _process_next():
        attempted += 1
    return attempted


def _process_next() -> bool:
    """Run one job and delete its delivery in the same transaction; return False if none is due."""
    if not _list_due_deliveries().exists():  # an idle worker never takes SQLite's only write lock
        return False
    with transaction.atomic():
        delivery = _lock_next_delivery()
        if delivery is None:
            return False
        try:
            with transaction.atomic():
                _run_job(delivery)
                complete_delivery(delivery)
        except Exception as error:  # one failing job must not stop the outbox
            schedule_retry(delivery, error)
    return True


def _list_due_deliveries() -> QuerySet[Delivery]:
    return Delivery.objects.filter(next_at__lte=clock.now()).order_by("next_at", "id")


def seconds_until_next() -> float:
    found = Delivery.objects.order_by("next_at", "id").values_list("next_at", flat=True).first()
    return math.inf if found is None else max(0.0, (found - clock.now()).total_seconds())


def _lock_next_delivery() -> Delivery | None:
    if connection.features.has_select_for_update_skip_locked:
        return _list_due_deliveries().select_for_update(skip_locked=True).first()
    return _list_due_deliveries().first()


def _run_job(delivery: Delivery) -> None:
    job = registry.JOBS.get(delivery.job)
    if job is not None:  # deliveries of removed jobs are dropped
        job.run(delivery.transition_id)
