"""Kannel's sendsms interface, in front of a modem or an operator's SMSC."""

from urllib.parse import urlencode

from django.http import HttpRequest

from boucle.foundation.core import sms
from boucle.foundation.sms.backends.base import (
    Backend,
    GatewayError,
    Incoming,
    Receipt,
    count_valid_minutes,
)
from boucle.foundation.sms.enums import ErrorType, Priority
from boucle.foundation.sms.models import OutgoingSms

IS_DELIVERED_BY_CODE = {"1": True, "2": False, "16": False}
DLR_MASK = 1 + 2 + 16
KANNEL_PRIORITIES = {Priority.CALL_OUT: 3, Priority.SINGLE: 2, Priority.BULK: 0}  # for Kannel's own queue


class KannelBackend(Backend):
    default_rate = 1.0
    required = ("url", "user", "key")
    takes_sender = True

    def send(self, message: OutgoingSms) -> str:
        query = {
            "username": self.config.user,
            "password": self.config.key,
            "to": message.number,
            "text": message.text,
            "charset": "UTF-8",
            "coding": 2 if sms.measure_message(message.text).non_gsm else 0,
            "priority": KANNEL_PRIORITIES[Priority(message.priority)],
            "validity": count_valid_minutes(message),
            "dlr-mask": DLR_MASK,
            "dlr-url": f"{self.config.webhook_url}?message={message.pk}&dlr=%d",
            **({"from": self.config.sender} if self.config.sender else {}),
        }
        content = self.request("GET", f"{self.url}{'&' if '?' in self.url else '?'}{urlencode(query)}")
        if not content.startswith((b"0:", b"3:", b"Sent")):  # accepted, or queued until the modem is back
            raise GatewayError(ErrorType.CONFIGURATION, "not Kannel")
        return ""

    def classify_error(self, status: int, body: bytes) -> ErrorType:
        if status == 400 and b"denied" not in body:  # "Sender missing and no global set", for instance
            return ErrorType.CONFIGURATION
        return super().classify_error(status, body)

    def parse_webhook(self, request: HttpRequest) -> list[Receipt | Incoming]:
        if "dlr" in request.GET:
            is_delivered = IS_DELIVERED_BY_CODE.get(request.GET["dlr"])
            return [] if is_delivered is None else [Receipt(is_delivered, message_id=int(request.GET["message"]))]
        is_ucs2 = request.headers.get("X-Kannel-Coding") == "2"
        text = request.body.decode("utf-16-be" if is_ucs2 else "utf-8", errors="replace")
        # Kannel omits the sender unless `send-sender = true`. Accept the message anyway, because it may be a call for
        # help.
        return [Incoming(request.headers.get("X-Kannel-From", ""), text, request.GET.get("id", ""))]
