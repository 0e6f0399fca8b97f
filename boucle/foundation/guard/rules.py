"""How much a network sends, and proofs of work."""

import hashlib
import ipaddress
import json
import logging
from base64 import b64decode
from collections.abc import Iterable
from dataclasses import dataclass
from datetime import timedelta
from typing import Any

from altcha import v1 as altcha
from django.conf import settings
from django.core.cache import cache
from django.http import HttpRequest
from django.utils import timezone
from django.utils.crypto import salted_hmac

from boucle.foundation.core import clock

log = logging.getLogger(__name__)
DAY = 24 * 60 * 60
UNDECLARED_PROXY = "guard:undeclared-proxy"
WARM = 10  # sendings of a network in an hour: from then on each comes with a proof of work, or is confirmed by mail
HOT = 2000  # above, the network waits; a shelter's Wi-Fi is one address for hundreds of people
MAX_HELP_REQUESTS = 10_000  # in an hour: only a flood of automated requests reaches it
HARDEST = 100_000  # hashes: about a second of a small phone
PROOF_LASTS = timedelta(minutes=30)
IPV4_PREFIX, IPV6_PREFIX = 32, 56  # what one subscriber is given
CSRF_FAILED = "boucle.csrf_failed"  # in `request.META`; no header can set this key


@dataclass(frozen=True)
class Visitor:
    """Somebody who sends a form: their network as a hash of the day, and how much it has sent in this hour."""

    network: str
    sent: int
    failed_csrf: bool = False

    @property
    def is_warm(self) -> bool:
        return self.sent >= WARM

    @property
    def is_hot(self) -> bool:
        return self.sent >= HOT


def visitor(request: HttpRequest) -> Visitor:
    network = network_hash(find_client_address(request))
    return Visitor(network, int(cache.get(throttle_key(network)) or 0), CSRF_FAILED in request.META)


def find_client_address(request: HttpRequest) -> str:
    """The address that the request comes from; behind our own proxies, the one that the outermost of them saw."""
    nearest = str(request.META.get("REMOTE_ADDR", ""))
    addresses = [each.strip() for each in request.headers.get("X-Forwarded-For", "").split(",") if each.strip()]
    if not settings.BOUCLE["BEHIND_PROXY"]:
        if addresses and is_near(nearest):
            note_undeclared_proxy()
        return nearest
    proxies: Any = settings.BOUCLE["TRUSTED_PROXIES"]
    if not proxies:  # one proxy, and nothing else reaches us
        return addresses[-1] if addresses else nearest
    while addresses and is_among(nearest, proxies):
        nearest = addresses.pop()
    return nearest


def is_among(typed: str, networks: Iterable[str]) -> bool:
    """Whether an address lies in one of these networks."""
    try:
        address = ipaddress.ip_address(typed)
        return any(address in ipaddress.ip_network(network, strict=False) for network in networks)
    except ValueError:
        return False


def is_near(typed: str) -> bool:
    """Whether an address is of this machine or of a network of its own: a proxy's, not a visitor's who forges."""
    try:
        return ipaddress.ip_address(typed).is_private
    except ValueError:
        return False


def note_undeclared_proxy() -> None:
    """Kept for a day, for the doctor; said once in the log."""
    if cache.add(UNDECLARED_PROXY, True, DAY):
        log.warning("a proxy stands in front and BOUCLE_BEHIND_PROXY is not set: all visitors share one limit")


def has_undeclared_proxy() -> bool:
    return bool(cache.get(UNDECLARED_PROXY)) and not settings.BOUCLE["BEHIND_PROXY"]


def network_hash(typed: str) -> str:
    """An IPv4 address or an IPv6 /56, hashed with a salt of the day: two days cannot be joined, no address is kept."""
    try:
        address = ipaddress.ip_address(typed)
    except ValueError:
        address = ipaddress.ip_address("0.0.0.0")  # a name for "not known", nothing listens there
    prefix = IPV4_PREFIX if address.version == 4 else IPV6_PREFIX
    network = ipaddress.ip_network(f"{address}/{prefix}", strict=False)
    return salted_hmac(f"boucle.network.{clock.today()}", str(network), algorithm="sha256").hexdigest()[:32]


def throttle_key(network: str, scope: str = "sent") -> str:
    """One counter per clock hour, so that no attempt can prolong a block."""
    return f"guard:{scope}:{network}:{int(clock.now().timestamp()) // 3600}"


def proof_key() -> str:
    return salted_hmac("boucle.proof", "altcha", algorithm="sha256").hexdigest()


def challenge() -> dict[str, Any]:
    """A proof of work to ask for (ALTCHA, https://altcha.org/docs): find the number under a SHA-256."""
    options = altcha.ChallengeOptions(
        algorithm="SHA-256", max_number=HARDEST, hmac_key=proof_key(), expires=timezone.now() + PROOF_LASTS
    )
    asked: dict[str, Any] = altcha.create_challenge(options).to_dict()
    return asked


def proof_mark(proof: str) -> str:
    """What names a solved challenge, or nothing when the proof is false, stale or forged."""
    try:
        is_right, _error = altcha.verify_solution(proof, proof_key(), True)
        solved = json.loads(b64decode(proof)) if is_right else {}
    except (ValueError, TypeError, KeyError, AttributeError):
        return ""
    return hashlib.sha256(str(solved["challenge"]).encode()).hexdigest()[:32] if solved else ""
