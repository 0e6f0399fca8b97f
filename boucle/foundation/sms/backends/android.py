"""SMS Gateway for Android, in its local server mode: a phone on the same network."""

import hmac
import re
from typing import Any

import orjson
import urllib3
from django.http import HttpRequest
from django.utils.crypto import constant_time_compare

from boucle.foundation.core import clock
from boucle.foundation.sms.backends.base import (
    Backend,
    Capabilities,
    ForgedWebhookError,
    Incoming,
    PlainHttpError,
    Receipt,
    parse_object,
    parse_response,
)
from boucle.foundation.sms.enums import ErrorType, Priority
from boucle.foundation.sms.models import OutgoingSms

EVENTS = ("sms:received", "sms:delivered", "sms:failed")
MIN_TTL_SECONDS = 60
# From 100, a message skips the limits and delays set in the application.
PHONE_PRIORITIES = {Priority.CALL_OUT: 100, Priority.SINGLE: 50, Priority.BULK: 0}
WRONG_NUMBER = re.compile(r"phone ?number", re.IGNORECASE)


class AndroidBackend(Backend):
    default_rate = 3 / 60  # the application's guide says that carriers allow 30 to 200 SMS an hour
    call_out_rate = 1.0
    required = ("url", "user", "key")

    def get_capabilities(self) -> Capabilities:
        """SMS leave from the phone's own number, whatever the sender setting. The phone only calls HTTPS URLs."""
        can_report = self.config.webhook_url.startswith("https://")
        return Capabilities(replies=can_report, receipts=can_report, registered_replies=True, late_errors=can_report)

    def send(self, message: OutgoingSms) -> str:
        body = {
            "textMessage": {"text": message.text},
            "phoneNumbers": [message.number],
            "priority": PHONE_PRIORITIES[Priority(message.priority)],
            "ttl": max(MIN_TTL_SECONDS, int((message.expires_at - clock.now()).total_seconds())),
        }
        return str(parse_response(self._post("/message", body)).get("id", ""))

    def classify_error(self, status: int, body: bytes) -> ErrorType:
        found = super().classify_error(status, body)
        is_about_number = WRONG_NUMBER.search(body.decode(errors="replace"))
        return ErrorType.CONFIGURATION if found == ErrorType.RECIPIENT and not is_about_number else found

    def parse_webhook(self, request: HttpRequest) -> list[Receipt | Incoming]:
        self._check_signature(request)
        event = parse_object(request.body)
        name = event["event"]
        payload = dict(event.get("payload") or {})
        if name == "sms:received":  # before 2026, the field was named `phoneNumber`
            return [Incoming(str(payload.get("sender") or payload["phoneNumber"]), payload["message"], event["id"])]
        if name not in EVENTS:
            return []
        error = _classify_reason(str(payload.get("reason") or ""))
        return [Receipt(name == "sms:delivered", str(payload["messageId"]), is_per_part=True, error=error)]

    def register_webhook(self) -> bool:
        if not self.get_capabilities().receipts:
            raise PlainHttpError
        for event in EVENTS:  # a fixed id replaces the earlier registration
            self._post("/webhooks", {"id": f"boucle-{event[4:]}", "url": self.config.webhook_url, "event": event})
        return True

    def _check_signature(self, request: HttpRequest) -> None:
        """Verify the webhook's signature.

        Old timestamps are accepted, because the phone retries for two days and repeats are harmless.
        """
        if self.config.signing_key:
            signed = request.body + request.headers.get("X-Timestamp", "").encode()
            expected = hmac.new(self.config.signing_key.encode(), signed, "sha256").hexdigest()
            if not constant_time_compare(expected, request.headers.get("X-Signature", "")):
                raise ForgedWebhookError

    def _post(self, path: str, body: dict[str, Any]) -> bytes:
        headers = urllib3.make_headers(basic_auth=f"{self.config.user}:{self.config.key}")
        return self.request("POST", self.url.rstrip("/") + path, body=orjson.dumps(body), headers=headers)


def _classify_reason(reason: str) -> ErrorType:
    """Classify the reason of an `sms:failed` event. Only the network's delivery result says anything of the number."""
    if not reason or reason.startswith("Delivery result") or WRONG_NUMBER.search(reason):
        return ErrorType.RECIPIENT
    if "TTL" in reason:
        return ErrorType.EXPIRED
    return ErrorType.PHONE_LIMIT if "LIMIT_EXCEEDED" in reason else ErrorType.PHONE_ERROR
