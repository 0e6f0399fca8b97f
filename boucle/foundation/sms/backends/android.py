"""SMS Gateway for Android, in its local server mode: a phone on the same network."""

import hmac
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
    Receipt,
    parse_object,
    parse_response,
)
from boucle.foundation.sms.models import OutgoingSms

EVENTS = ("sms:received", "sms:delivered", "sms:failed")
MIN_TTL_SECONDS = 60


class AndroidBackend(Backend):
    default_rate = 1.0
    required = ("url", "user", "key")

    def get_capabilities(self) -> Capabilities:
        """SMS leave from the phone's own number, whatever the sender setting. The phone only calls HTTPS URLs."""
        can_report = self.config.webhook_url.startswith("https://")
        return Capabilities(replies=can_report, receipts=can_report)

    def send(self, message: OutgoingSms) -> str:
        body = {
            "textMessage": {"text": message.text},
            "phoneNumbers": [message.number],
            "ttl": max(MIN_TTL_SECONDS, int((message.expires_at - clock.now()).total_seconds())),
        }
        return str(parse_response(self._post("/message", body)).get("id", ""))

    def parse_webhook(self, request: HttpRequest) -> list[Receipt | Incoming]:
        self._check_signature(request)
        event = parse_object(request.body)
        name, payload = event["event"], dict(event.get("payload") or {})
        if name == "sms:received":  # before 2026, the field was named `phoneNumber`
            return [Incoming(str(payload.get("sender") or payload["phoneNumber"]), payload["message"], event["id"])]
        return [Receipt(name == "sms:delivered", str(payload["messageId"]))] if name in EVENTS else []

    def register_webhook(self) -> bool:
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
