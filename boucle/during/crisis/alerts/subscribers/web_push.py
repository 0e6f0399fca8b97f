"""Web Push: the site's VAPID key (RFC 8292), and one encrypted request to a browser's push service (RFC 8030, 8291)."""

import base64
import threading
import time
from urllib.parse import urlsplit

import http_ece
import orjson
from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric import ec
from django.conf import settings
from django.utils.crypto import salted_hmac
from py_vapid import Vapid02

from boucle.foundation.core import http_client

TOKEN_SECONDS = 12 * 60 * 60
MAX_PAYLOAD_BYTES = 3993  # what remains of 4,096 bytes after encryption (RFC 8291, section 4)
MAX_ENDPOINT_LENGTH = 1000
AUTH_BYTES = 16
TOKEN_REUSE_SECONDS = TOKEN_SECONDS // 2  # Apple asks that a token be renewed once an hour at most

_tokens: dict[tuple[str, ...], tuple[float, str]] = {}  # (audience, subject, key) → (time of signing, header)
_tokens_lock = threading.Lock()


def get_public_key() -> str:
    point = (
        _derive_key()
        .public_key()
        .public_bytes(serialization.Encoding.X962, serialization.PublicFormat.UncompressedPoint)
    )
    return base64.urlsafe_b64encode(point).decode().rstrip("=")


def _derive_key() -> ec.EllipticCurvePrivateKey:
    """Derive the VAPID key from the site's secret key, so that it needs no storage and is restored with a backup."""
    digest = salted_hmac("boucle.alerts.vapid", "", algorithm="sha256").digest()
    return ec.derive_private_key(int.from_bytes(digest[:31]) + 1, ec.SECP256R1())


def parse_subscription(text: str) -> tuple[str, dict[str, str]]:
    """Return the endpoint and keys of a browser's `PushSubscription`. Raise ValueError if it is invalid."""
    try:
        found = orjson.loads(text)
        endpoint, keys = found["endpoint"], {name: found["keys"][name] for name in ("p256dh", "auth")}
        point, auth = (base64.urlsafe_b64decode(value + "==") for value in keys.values())
        is_valid = endpoint.startswith("https://") and endpoint.isascii() and endpoint.isprintable()
    except (KeyError, TypeError, AttributeError) as error:
        raise ValueError from error
    ec.EllipticCurvePublicKey.from_encoded_point(ec.SECP256R1(), point)
    if not is_valid or len(endpoint) > MAX_ENDPOINT_LENGTH or len(auth) != AUTH_BYTES:
        raise ValueError
    return endpoint, keys


def send_push(endpoint: str, keys: dict[str, str], payload: dict[str, str], *, ttl: int) -> int:
    """Send a push notification and return the HTTP status, or raise FetchError.

    The endpoint comes from a visitor, so only public IP addresses are contacted.
    """
    headers = {
        "Authorization": _get_authorization(endpoint),
        "Content-Encoding": "aes128gcm",
        "TTL": str(ttl),
        "Urgency": "high",
        "Topic": payload["tag"],
    }
    body = http_ece.encrypt(
        _serialize(payload),
        private_key=ec.generate_private_key(ec.SECP256R1()),  # RFC 8291 requires a new key for each message
        dh=base64.urlsafe_b64decode(keys["p256dh"] + "=="),
        auth_secret=base64.urlsafe_b64decode(keys["auth"] + "=="),
        version="aes128gcm",
    )
    return http_client.fetch(
        endpoint,
        user_agent="Boucle",
        method="POST",
        headers=headers,
        body=body,
        allows=http_client.is_public_ip,
        max_bytes=0,
    ).status


def _get_authorization(endpoint: str) -> str:
    """Return the VAPID header for an endpoint's push service. Each process reuses it for TOKEN_REUSE_SECONDS."""
    parts = urlsplit(endpoint)
    now = time.time()
    claims = {"aud": f"{parts.scheme}://{parts.netloc}", "sub": f"https://{urlsplit(settings.ORIGIN).hostname}"}
    key = (*claims.values(), get_public_key())
    with _tokens_lock:
        for old in [each for each, (at, _header) in _tokens.items() if abs(now - at) > TOKEN_REUSE_SECONDS]:
            del _tokens[old]
        if key not in _tokens:
            signed = Vapid02(_derive_key(), conf={"no-strict": True}).sign({**claims, "exp": int(now) + TOKEN_SECONDS})
            _tokens[key] = now, signed["Authorization"]
        return _tokens[key][1]


def _serialize(payload: dict[str, str]) -> bytes:
    """Serialize a payload, cutting the end of its body if a push service would refuse it as too large."""
    excess = len(orjson.dumps(payload)) - MAX_PAYLOAD_BYTES
    body = payload["body"].encode()[:-excess].decode(errors="ignore") if excess > 0 else payload["body"]
    return orjson.dumps({**payload, "body": body})
