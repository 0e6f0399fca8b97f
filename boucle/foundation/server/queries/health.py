"""Health status and Prometheus metrics."""

import os
from datetime import datetime, timedelta

from django.db.models import Count, Min
from prometheus_client import REGISTRY, CollectorRegistry, Counter, Gauge, Histogram, generate_latest, multiprocess

from boucle.foundation.core import clock
from boucle.foundation.lifecycle.models import Contribution, Delivery
from boucle.foundation.messages import queries as messages_queries
from boucle.foundation.server.models import Heartbeat

WORKER_TIMEOUT = timedelta(seconds=150)  # the worker records a heartbeat every minute
CLOCK_HEARTBEAT = "clock"  # stores the last trusted time
MAX_CLOCK_JUMP = timedelta(hours=20)
REQUEST_COUNT = Counter("boucle_requests", "Requests answered", ["route", "method", "status"])
REQUEST_DURATION = Histogram(
    "boucle_request_seconds",
    "Time to answer",
    ["route"],
    buckets=(0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 10),
)


def get_health() -> dict[str, object]:
    return {"status": "ok" if is_worker_alive() else "no worker", **_get_outbox_stats(), **_get_email_stats()}


def is_worker_alive() -> bool:
    """Return whether the worker's last heartbeat is within WORKER_TIMEOUT of the current time."""
    beat = Heartbeat.objects.filter(name="worker").values_list("at", flat=True).first()
    return beat is not None and abs(clock.now() - beat) <= WORKER_TIMEOUT


def find_clock_jump() -> datetime | None:
    """Return the last trusted time if the clock has jumped from it, else None."""
    last = Heartbeat.objects.filter(name=CLOCK_HEARTBEAT).values_list("at", flat=True).first()
    return last if last is not None and abs(clock.now() - last) > MAX_CLOCK_JUMP else None


def _get_email_stats() -> dict[str, int]:
    counts = messages_queries.list_due_emails().aggregate(waiting=Count("id"), oldest=Min("created_at"))
    late = (clock.now() - counts["oldest"]).total_seconds() if counts["oldest"] else 0
    return {
        "letters_waiting": counts["waiting"],
        "letters_late_seconds": max(0, int(late)),
        "letters_in_trouble": sum(count for count, _ in messages_queries.count_failures_by_type().values()),
    }


def _get_outbox_stats() -> dict[str, int]:
    counts = Delivery.objects.aggregate(waiting=Count("id"), oldest=Min("next_at"))
    late = (clock.now() - counts["oldest"]).total_seconds() if counts["oldest"] else 0
    return {"outbox_waiting": counts["waiting"], "outbox_late_seconds": max(0, int(late))}


def render_metrics() -> bytes:
    gauges = CollectorRegistry()
    for name, value in (_get_outbox_stats() | _get_email_stats()).items():
        Gauge(f"boucle_{name}", name.replace("_", " "), registry=gauges).set(value)
    states = Gauge("boucle_contributions", "Contributions by state", ["kind", "state"], registry=gauges)
    for row in Contribution.objects.values("kind", "state").annotate(count=Count("id")).order_by():
        states.labels(row["kind"], row["state"]).set(row["count"])
    return generate_latest(gauges) + generate_latest(_get_request_registry())


def _get_request_registry() -> CollectorRegistry:
    if "PROMETHEUS_MULTIPROC_DIR" not in os.environ:
        return REGISTRY
    registry = CollectorRegistry()
    multiprocess.MultiProcessCollector(registry)  # type: ignore[no-untyped-call]  # untyped in the library
    return registry
