"""Count each network's requests per hour, and check that a proof of work is used only once."""

from django.core.cache import cache
from django.http import HttpRequest

from boucle.foundation.guard import rules

HOUR_SECONDS = 60 * 60


def count_visitor(request: HttpRequest) -> rules.Visitor:
    """Return the visitor of a guarded form as they stood before this request, which counts if it is a POST."""
    visitor = rules.get_visitor(request)
    if request.method == "POST":
        record_submission(network=visitor.network)
    return visitor


def record_submission(*, network: str, scope: str = "sent") -> int:
    """Add one to the network's counter called `scope`, and return its count for this hour."""
    key = rules.build_throttle_key(network, scope)
    count = int(cache.get(key, 0)) + 1
    # `incr` is not used, because our cache backends would reset the timeout to five minutes.
    cache.set(key, count, HOUR_SECONDS)
    return count


def allow_request(request: HttpRequest, *, scope: str, limit: int) -> bool:
    """Count this request, and return whether its client is within the hourly rate limit for `scope`."""
    return record_submission(network=rules.hash_network(rules.get_client_ip(request)), scope=scope) <= limit


def consume_proof(*, proof_id: str) -> bool:
    """Mark a proof of work as used; return False if it already was."""
    return cache.add(f"guard:proof:{proof_id}", 1, HOUR_SECONDS)
