"""Polling intervals: a base rate per source type, the server's hints, and exponential backoff on failure."""

from collections.abc import Mapping
from datetime import UTC, datetime, timedelta

from boucle.foundation.files.cells import datetimes

POLL_INTERVALS = {
    "feed": timedelta(minutes=5),
    "mastodon": timedelta(minutes=2),
    "alerts": timedelta(minutes=5),
    "weather": timedelta(minutes=5),
    "floods": timedelta(minutes=10),  # 2 MB each time
    "gauge": timedelta(minutes=10),
    "ecowatt": timedelta(minutes=16),  # RTE allows one call in 15 minutes
}
# Caps the servers' cache hints, which often say a day even for hourly content.
MAX_POLL_INTERVAL = timedelta(minutes=30)
MAX_RETRY_AFTER = timedelta(days=1)
# A BE-Alert message may be listed for only an hour, and MeteoAlarm's terms allow a delay of ten minutes.
MAX_URGENT_INTERVAL = timedelta(minutes=10)
NEWS_TYPES = ("feed", "mastodon")
MIN_REMAINING_QUOTA = 30  # requests (Mastodon allows 300 per five minutes per IP address)


def compute_poll_delay(source_type: str, headers: Mapping[str, str], ttl_minutes: int, now: datetime) -> timedelta:
    """Return the delay after a successful poll. `ttl_minutes` is the feed's own hint."""
    hinted = max(timedelta(minutes=ttl_minutes), _parse_max_age(headers))
    limit = MAX_POLL_INTERVAL if source_type in NEWS_TYPES else MAX_URGENT_INTERVAL
    return max(POLL_INTERVALS[source_type], min(hinted, limit), parse_retry_after(headers, now))


def compute_backoff(source_type: str, failures: int, asked: timedelta, *, is_throttled: bool) -> timedelta:
    """Return the retry delay: ten minutes at most, unless the service's rate limit requires more.

    `failures` includes the current one. `asked` is the delay that the server asked for.
    """
    interval = POLL_INTERVALS[source_type]
    wait: timedelta = min(max(interval * 2 ** min(failures, 10), asked), MAX_URGENT_INTERVAL)
    return max(wait, interval, asked if is_throttled else timedelta())


def _parse_max_age(headers: Mapping[str, str]) -> timedelta:
    """Return the response's freshness lifetime (RFC 9111)."""
    for part in headers.get("cache-control", "").lower().split(","):
        name, _, seconds = part.strip().partition("=")
        if name == "max-age" and seconds.isdecimal():
            return timedelta(seconds=min(int(seconds), 86400))
    return timedelta()


def parse_retry_after(headers: Mapping[str, str], now: datetime) -> timedelta:
    """Return how long the server asks us to wait.

    The delay comes from `Retry-After`, which holds seconds or a date (RFC 9110). Without that header, it comes from
    `X-RateLimit-Reset` if the quota is nearly spent.
    """
    value = headers.get("retry-after", "")
    if not value and headers.get("x-ratelimit-remaining", "").isdecimal():
        value = (
            headers.get("x-ratelimit-reset", "") if int(headers["x-ratelimit-remaining"]) < MIN_REMAINING_QUOTA else ""
        )
    if value.isdecimal() and len(value) < 8:
        return min(timedelta(seconds=int(value)), MAX_RETRY_AFTER)
    until = datetimes.parse_datetime(value, UTC).value if value else None
    return min(max(until - now, timedelta()), MAX_RETRY_AFTER) if until else timedelta()
