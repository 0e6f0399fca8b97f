"""Hourly rate limit on requests that trigger an email, by hashed IP address."""

from django.core.cache import cache
from django.http import HttpRequest
from django.utils.crypto import salted_hmac

from boucle.foundation.core import clock
from boucle.foundation.guard import rules as guard_rules

HOUR_SECONDS = 60 * 60
MAX_REQUESTS_PER_HOUR = 10


def consume_rate_limit(request: HttpRequest) -> bool:
    address = guard_rules.get_client_ip(request)
    hashed = salted_hmac(f"boucle.messages.{clock.today()}", address, algorithm="sha256").hexdigest()[:32]
    key = f"messages:asked:{hashed}"
    cache.add(key, 0, HOUR_SECONDS)
    try:
        return cache.incr(key) <= MAX_REQUESTS_PER_HOUR
    except ValueError:  # the key expired between the two calls
        return True
