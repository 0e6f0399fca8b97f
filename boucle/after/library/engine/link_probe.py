"""Check whether a URL still responds, without downloading its content."""

from dataclasses import dataclass
from urllib.parse import urlsplit

from boucle.foundation.core import http_client

USER_AGENT = "Boucle (link check: one request a month)"
RETRY_WITH_GET_STATUSES = frozenset({400, 403, 405, 406, 501})  # some servers refuse HEAD but accept GET
BLOCKED_STATUSES = frozenset({401, 403, 429})  # the page exists but refuses bots


@dataclass(frozen=True)
class ProbeResult:
    """The result of probing a URL.

    `state` is "answers", "moved" or "gone"; `answer` is the status code, new URL or error.
    """

    state: str
    answer: str


def probe_url(
    address: str,
    allows: http_client.AddressFilter = http_client.is_public_ip,
    timeout: float = http_client.TIMEOUT_SECONDS,
) -> ProbeResult:
    """Probe a URL with HEAD, then GET if HEAD is refused. `allows` restricts the IP addresses that may be contacted."""
    first = _send_probe(address, "HEAD", allows, timeout)
    code = int(first.answer) if first.answer.isdigit() else 0
    return _send_probe(address, "GET", allows, timeout) if code in RETRY_WITH_GET_STATUSES else first


def _send_probe(url: str, method: str, allows: http_client.AddressFilter, timeout: float) -> ProbeResult:
    try:
        clean_url = http_client.normalize_url(url)
        response = http_client.fetch(
            clean_url, user_agent=USER_AGENT, method=method, allows=allows, timeout=timeout, max_bytes=0
        )
    except http_client.FetchError as error:
        return ProbeResult("gone", "inner address" if error.reason == "inner" else (error.detail or error.reason)[:120])
    if response.status >= 400:
        return ProbeResult(
            "answers" if response.status in BLOCKED_STATUSES and method == "GET" else "gone", str(response.status)
        )
    has_moved = urlsplit(response.url)[1:4] != urlsplit(clean_url)[1:4]
    return ProbeResult("moved" if has_moved else "answers", response.url[:120] if has_moved else str(response.status))
