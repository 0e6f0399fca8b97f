"""How much a network sends: counted by the hour under a hash whose salt changes every day; no address is kept."""

from django.core.cache import cache
from django.http import HttpRequest

from boucle.foundation.guard import rules

HOUR = 60 * 60


def count_sending(*, network: str, scope: str = "sent") -> int:
    """Counts one more sending of a network; returns how many in this hour."""
    key = rules.throttle_key(network, scope)
    count = int(cache.get(key, 0)) + 1
    cache.set(key, count, HOUR)  # not `incr`: on our backends it replaces the timeout with the default five minutes
    return count


def is_within_limit(request: HttpRequest, *, scope: str, limit: int) -> bool:
    """Count this request against its client's hourly `limit` for one kind of action."""
    return count_sending(network=rules.network_hash(rules.find_client_address(request)), scope=scope) <= limit


def use_proof(*, mark: str) -> bool:
    """Takes a proof of work once; False when it was used before."""
    return cache.add(f"guard:proof:{mark}", 1, HOUR)
