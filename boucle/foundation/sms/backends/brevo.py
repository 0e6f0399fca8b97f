"""Brevo's transactional SMS API."""

import hashlib
from dataclasses import replace

import orjson
from django.http import HttpRequest

from boucle.foundation.core import sms
from boucle.foundation.sms.backends.base import (
    Backend,
    Capabilities,
    Incoming,
    Receipt,
    parse_object,
    parse_response,
)
from boucle.foundation.sms.enums import ErrorType
from boucle.foundation.sms.models import OutgoingSms

FAILED_STATUSES = ("soft_bounce", "hard_bounce", "rejected", "blacklisted", "skipped")


class BrevoBackend(Backend):
    default_url = "https://api.brevo.com/v3"
    default_rate = 50.0
    required = ("key", "sender")
    takes_sender = True

    def get_capabilities(self) -> Capabilities:
        return replace(super().get_capabilities(), stop_wording=False)

    def send(self, message: OutgoingSms) -> str:
        body = {
            "sender": self.config.sender,
            "recipient": message.number.removeprefix("+"),
            "content": message.text,
            "type": "transactional",  # in France, marketing SMS are held back at night and on Sundays
            "unicodeEnabled": bool(sms.measure_message(message.text).non_gsm),
            "webUrl": f"{self.config.webhook_url}?message={message.pk}",
        }
        url = f"{self.url.rstrip('/')}/transactionalSMS/send"
        content = self.request("POST", url, body=orjson.dumps(body), headers={"api-key": self.config.key})
        return str(parse_response(content).get("messageId", ""))

    def classify_error(self, status: int, body: bytes) -> ErrorType:
        if b"not_enough_credits" in body:
            return ErrorType.CREDIT
        is_about_number = any(word in body.lower() for word in (b"recipient", b"phone", b"mobile", b"invalid number"))
        if status in (400, 422) and (b"sender" in body.lower() or not is_about_number):
            return ErrorType.CONFIGURATION
        return super().classify_error(status, body)

    def parse_webhook(self, request: HttpRequest) -> list[Receipt | Incoming]:
        event = parse_object(request.body)
        status = event["msg_status"]
        gateway_id = str(event.get("messageId", ""))
        if status in ("replied", "unsubscribed", "unsubscribe"):
            text = str(event["reply"]) if status == "replied" else "STOP"
            # Several replies may have the same `messageId`, so build a key that is unique to this reply.
            key = hashlib.sha256(f"{gateway_id} {event.get('ts_event')} {text}".encode()).hexdigest()
            return [Incoming(f"+{str(event['to']).removeprefix('+')}", text, key)]
        if status == "delivered" or status in FAILED_STATUSES:
            message_id = int(request.GET["message"]) if "message" in request.GET else None
            return [Receipt(status == "delivered", gateway_id, message_id)]
        return []
