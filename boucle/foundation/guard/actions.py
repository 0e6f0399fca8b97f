"""Hourly rate-limit counters per hashed network, and single use of proofs of work."""

from django.core.cache import cache
from django.http import HttpRequest

from boucle.foundation.guard import rules

HOUR_SECONDS = 60 * 60


def record_submission(*, network: str, scope: str = "sent") -> int:
    key = rules.build_throttle_key(network, scope)
    count = int(cache.get(key, 0)) + 1
    cache.set(
        key, count, HOUR_SECONDS
    )  # not `incr`: on our backends it replaces the timeout with the default five minutes
    return count


def is_within_limit(request: HttpRequest, *, scope: str, limit: int) -> bool:
    """Count this request against its client's hourly `limit` for one kind of action."""
    return record_submission(network=rules.hash_network(rules.get_client_ip(request)), scope=scope) <= limit


def consume_proof(*, proof_id: str) -> bool:
    """Mark a proof of work as used; return False if it already was."""
    return cache.add(f"guard:proof:{proof_id}", 1, HOUR_SECONDS)
