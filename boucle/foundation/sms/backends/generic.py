"""Boucle's own minimal SMS protocol. A small adapter can connect it to any other gateway."""

from contextlib import suppress

import orjson
from django.http import HttpRequest
from django.utils.http import http_date

from boucle.foundation.sms.backends.base import (
    Backend,
    Incoming,
    Receipt,
    parse_object,
)
from boucle.foundation.sms.models import OutgoingSms


class GenericBackend(Backend):
    required = ("url",)

    def send(self, message: OutgoingSms) -> str:
        body = orjson.dumps({"to": message.number, "text": message.text})
        # The expiry is a header, since a relay written for an earlier release may refuse a body with another key.
        headers = {"Authorization": f"Bearer {self.config.key}", "Expires": http_date(message.expires_at.timestamp())}
        content = self.request("POST", self.url, body=body, headers=headers)
        with suppress(ValueError):  # the id is optional
            return str(parse_object(content).get("id") or "")
        return ""

    def parse_webhook(self, request: HttpRequest) -> list[Receipt | Incoming]:
        event = parse_object(request.body)
        if "from" in event:
            return [Incoming(str(event["from"]), str(event["text"]), str(event.get("id") or ""))]
        return [Receipt({"delivered": True, "failed": False}[event["status"]], str(event["id"]))]
