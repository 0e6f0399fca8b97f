"""The base class of SMS backends, with its HTTP client, errors and data classes."""

import math
from abc import ABC, abstractmethod
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass
from functools import cache
from typing import Any
from urllib.parse import urlsplit

import orjson
import urllib3
from django.http import HttpRequest
from django.utils.translation import gettext as _

from boucle.foundation.core import clock, http_client
from boucle.foundation.sms.enums import ErrorType
from boucle.foundation.sms.models import OutgoingSms

TIMEOUT_SECONDS = 20.0
MAX_CONNECTIONS = 32
MAX_RESPONSE_BYTES = 1_000_000
ERRORS_BY_STATUS = {
    400: ErrorType.RECIPIENT,
    402: ErrorType.CREDIT,
    408: ErrorType.UNAVAILABLE,
    422: ErrorType.RECIPIENT,
    429: ErrorType.RATE,
}


def count_valid_minutes(message: OutgoingSms) -> int:
    """Operators keep an SMS for days, and a phone that comes back on would get an order that has ended."""
    return max(1, math.ceil((message.expires_at - clock.now()).total_seconds() / 60))


@dataclass(frozen=True)
class Config:
    """The `BOUCLE_SMS…` settings; docs/reference/text-messages.md says which ones each backend reads."""

    url: str = ""
    user: str = ""
    key: str = ""
    sender: str = ""
    account: str = ""
    consumer_key: str = ""
    signing_key: str = ""
    webhook_url: str = ""

    @property
    def is_sender_a_name(self) -> bool:
        return any(map(str.isalpha, self.sender))


@dataclass(frozen=True)
class Capabilities:
    """What a gateway can do with its current settings."""

    links: bool = True
    replies: bool = True
    receipts: bool = True
    rights: tuple[str, ...] = ()  # the API calls that the key must be allowed to make
    calling_code: str = ""  # such as "+33", if the sender reaches only one country
    max_length: int = 0  # characters; 0 if the gateway has no limit
    stop_wording: bool = True  # False: a text that mentions STOP counts as advertising, and is held back at night
    registered_replies: bool = False  # True: replies arrive only through the webhook that `register_webhook` sets
    late_errors: bool = False  # True: the gateway may report its own failure after accepting a message


@dataclass(frozen=True)
class Receipt:
    """A final delivery report. It identifies the message by `gateway_id`, or by `message_id` (an OutgoingSms id).

    `is_per_part` means that each part of a long message has its own report, so that a failure outweighs a delivery.
    `error` is the cause of a failure. Unless it is one of FINAL_ERRORS, the message is sent again.
    """

    is_delivered: bool
    gateway_id: str = ""
    message_id: int | None = None
    is_per_part: bool = False
    error: ErrorType = ErrorType.RECIPIENT


@dataclass(frozen=True)
class Incoming:
    number: str
    text: str
    gateway_id: str = ""


class GatewayError(Exception):
    """A gateway failure.

    `detail` is a status code or an exception type. The gateway's own text is not used, because it may contain a phone
    number.
    """

    def __init__(self, error_type: ErrorType, detail: str = "", retry_after: int = 0) -> None:
        super().__init__(f"{error_type.label} ({detail})" if detail else str(error_type.label))
        self.error_type = error_type
        self.detail = detail
        self.retry_after = retry_after


class PlainHttpError(GatewayError):
    """The gateway cannot call this site, because the site is not served over HTTPS."""

    def __init__(self) -> None:
        super().__init__(ErrorType.CONFIGURATION, "HTTPS")

    def __str__(self) -> str:
        return _("the phone only calls HTTPS addresses, and this site’s public URL is not one")


class ForgedWebhookError(Exception):
    pass


class Backend(ABC):
    default_url = ""
    default_rate = 10.0  # messages a second
    call_out_rate = 0.0  # if higher than the rate, call-outs leave at this one: they are few, and cannot wait
    required: tuple[str, ...] = ()  # fields of Config
    takes_sender = False  # True: each request names its sender
    is_threaded = True  # False: `send` writes to the database, so it runs in the caller's thread

    def __init__(self, config: Config) -> None:
        self.config = config
        self.url = config.url or self.default_url
        self.senders: dict[int, str] = {}  # the names that territories chose, by territory id

    @property
    def allows_own_senders(self) -> bool:
        """Only a name gives way to another name: a number takes replies, which may be calls for help."""
        return self.takes_sender and self.config.is_sender_a_name

    def get_capabilities(self) -> Capabilities:
        """Declare what the gateway can do with these settings, without calling it. Nobody can reply to a name."""
        return Capabilities(
            replies=not self.config.is_sender_a_name,
            receipts=type(self).parse_webhook is not Backend.parse_webhook,
        )

    @abstractmethod
    def send(self, message: OutgoingSms) -> str:
        """Send a message and return the gateway's id for it, or "". Raise GatewayError if it is not accepted."""

    def parse_webhook(self, request: HttpRequest) -> list[Receipt | Incoming]:
        """Parse a webhook call into receipts and incoming messages.

        Raise ForgedWebhookError for a wrong signature, and ValueError, TypeError or KeyError if it is malformed.
        """
        return []

    def fetch_incoming(self) -> Iterator[Incoming]:
        """Poll the gateway for incoming messages.

        The caller must save each message before reading the next, because the gateway may then delete the earlier
        message.
        """
        return iter(())

    def register_webhook(self) -> bool:
        """Give the gateway our webhook URL; return False if that must be done by hand."""
        return False

    def classify_error(self, status: int, body: bytes) -> ErrorType:
        """Classify an error response.

        An unknown error is blamed on our configuration, so the message is retried. Blaming the phone number would drop
        the message permanently.
        """
        return ERRORS_BY_STATUS.get(status, ErrorType.UNAVAILABLE if status >= 500 else ErrorType.CONFIGURATION)

    def request(self, method: str, url: str, *, body: bytes = b"", headers: Mapping[str, str] | None = None) -> bytes:
        return request(method, url, body, headers, classify=self.classify_error)


def request(
    method: str,
    url: str,
    body: bytes,
    headers: Mapping[str, str] | None,
    *,
    classify: Callable[[int, bytes], ErrorType],
    timeout: float | None = None,
) -> bytes:
    """Return the body of a 2xx response. Redirects are not followed: they would disclose the number."""
    parts = urlsplit(url)
    options: dict[str, Any] = {"redirect": False, "retries": False, "preload_content": False}
    try:
        response = _get_pool(parts.scheme, parts.hostname or "").request(
            method,
            url,
            body=body or None,
            headers={**({"Content-Type": "application/json"} if body else {}), **(headers or {})},
            timeout=urllib3.Timeout(total=timeout or TIMEOUT_SECONDS),
            **options,
        )
        content = response.read(MAX_RESPONSE_BYTES)
        response.release_conn()
    except urllib3.exceptions.LocationValueError as error:
        raise GatewayError(ErrorType.CONFIGURATION, "URL") from error
    except (OSError, urllib3.exceptions.HTTPError) as error:
        raise GatewayError(ErrorType.UNAVAILABLE, type(error).__name__) from error
    if not 200 <= response.status < 300:
        delay = response.headers.get("Retry-After", "")
        error_type = classify(response.status, content)
        raise GatewayError(error_type, f"HTTP {response.status}", int(delay) if delay.isdecimal() else 0)
    return content


def parse_object(body: bytes) -> dict[str, Any]:
    """Parse a JSON object, or raise ValueError."""
    found = orjson.loads(body)
    if not isinstance(found, dict):
        raise ValueError("not an object")
    return found


def parse_response(body: bytes) -> dict[str, Any]:
    """Parse a JSON response. A web page with status 200, as from a captive portal, must not count as sent."""
    try:
        return parse_object(body)
    except ValueError as error:
        raise GatewayError(ErrorType.CONFIGURATION, "not JSON") from error


@cache
def _get_pool(scheme: str, host: str) -> urllib3.PoolManager:
    """Return a connection pool with no SSRF check: the administrator chose the host, which may be a local phone."""
    return http_client.build_proxy_manager(scheme, host) or urllib3.PoolManager(maxsize=MAX_CONNECTIONS)
