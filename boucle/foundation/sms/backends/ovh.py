"""OVHcloud's SMS API. Receipts are pushed to us; replies are polled."""

import hashlib
import math
import re
import time
from collections.abc import Iterator
from dataclasses import replace
from functools import cached_property
from typing import Any
from urllib.parse import quote

import orjson
from django.http import HttpRequest

from boucle.foundation.core import phones, sms
from boucle.foundation.sms.backends.base import (
    Backend,
    Capabilities,
    GatewayError,
    Incoming,
    Receipt,
    count_valid_minutes,
    parse_response,
)
from boucle.foundation.sms.enums import ErrorType
from boucle.foundation.sms.models import OutgoingSms

IS_DELIVERED_BY_CODE = {"1": True, "2": False, "16": False}
DELIVERED_PTT = "4"
MAX_VALID_MINUTES = 2880  # OVHcloud's default
MAX_LENGTH = 918


class OvhBackend(Backend):
    default_url = "https://eu.api.ovh.com/1.0"
    required = ("account", "user", "key", "consumer_key")
    takes_sender = True

    def get_capabilities(self) -> Capabilities:
        """Without a sender, SMS leave from a short number, which takes replies but blocks links."""
        found = super().get_capabilities()
        account = f"/sms/{self.config.account}"
        line = account + self._virtual_number_path
        rights = [f"POST {line}/jobs", f"PUT {account}"]
        if found.replies:
            rights += [f"GET {line}/incoming", f"GET {line}/incoming/*", f"DELETE {line}/incoming/*"]
        has_sender = bool(self.config.sender)
        calling_code = "" if has_sender else "+33"
        return replace(found, links=has_sender, rights=tuple(rights), calling_code=calling_code, max_length=MAX_LENGTH)

    def send(self, message: OutgoingSms) -> str:
        body = {
            "message": message.text,
            "receivers": [message.number],
            "coding": "8bit" if sms.measure_message(message.text).non_gsm else "7bit",
            "validityPeriod": min(count_valid_minutes(message), MAX_VALID_MINUTES),
        }
        job = parse_response(self._post_job(body))
        if job.get("invalidReceivers"):
            raise GatewayError(ErrorType.RECIPIENT, "invalidReceivers")
        if not job.get("ids"):
            has_credit = float(job.get("creditsLeft", math.inf)) >= message.segments
            raise GatewayError(ErrorType.CONFIGURATION if has_credit else ErrorType.CREDIT, "no ids")
        return str(job["ids"][0])

    def classify_error(self, status: int, body: bytes) -> ErrorType:
        """Classify a refusal.

        OVHcloud reports a wrong number with status 200, so a 400 means that our request is wrong.
        """
        if b"NOT_GRANTED_CALL" in body:
            return ErrorType.RIGHT
        if b"enough credit" in body.lower():
            return ErrorType.CREDIT
        return ErrorType.CONFIGURATION if status in (400, 422) else super().classify_error(status, body)

    def parse_webhook(self, request: HttpRequest) -> list[Receipt | Incoming]:
        """Parse a receipt. OVHcloud's guide puts the state in `description` and `ptt`; some clients read `dlr`."""
        query = request.GET
        if not {"dlr", "description", "ptt"} & query.keys():
            raise KeyError("description")
        codes = [query[name] for name in ("dlr", "description") if query.get(name) in IS_DELIVERED_BY_CODE]
        if codes:
            return [Receipt(IS_DELIVERED_BY_CODE[codes[0]], query["id"])]
        return [Receipt(True, query["id"])] if query.get("ptt") == DELIVERED_PTT else []

    def fetch_incoming(self) -> Iterator[Incoming]:
        """Yield the replies. One that cannot be read or deleted does not hide the others: its error is raised last."""
        failure: Exception | None = None
        for number in sorted(orjson.loads(self._call("GET", f"{self._virtual_number_path}/incoming"))):
            path = f"{self._virtual_number_path}/incoming/{int(number)}"
            try:
                found = parse_response(self._call("GET", path))
                yield Incoming(found["sender"], found["message"], f"ovh:{number}")
                self._call("DELETE", path)
            except (GatewayError, KeyError) as error:
                if isinstance(error, GatewayError) and error.error_type in (ErrorType.UNAVAILABLE, ErrorType.RATE):
                    raise
                failure = error
        if failure:
            raise failure

    def register_webhook(self) -> bool:
        self._call("PUT", "", {"callBack": self.config.webhook_url})
        return True

    @property
    def _virtual_number_path(self) -> str:
        """A virtual mobile number has its own routes under the account. Empty for any other sender."""
        number = phones.to_e164(self.config.sender)
        return f"/virtualNumbers/00{number[1:]}" if number else ""

    def _post_job(self, body: dict[str, Any]) -> bytes:
        if self._virtual_number_path:
            try:
                return self._call("POST", f"{self._virtual_number_path}/jobs", body)
            except GatewayError as error:
                # The key may predate this route, or the number not be virtual. The alert must leave all the same.
                if error.error_type not in (ErrorType.RIGHT, ErrorType.CONFIGURATION):
                    raise
        sender: dict[str, Any] = {"sender": self.config.sender} if self.config.sender else {"senderForResponse": True}
        # An SMS with a STOP clause counts as advertising, and is delayed at night.
        return self._call("POST", "/jobs", body | sender | {"noStopClause": True})

    @cached_property
    def _clock_offset(self) -> int:
        """The seconds by which OVHcloud's clock is ahead of ours. Signatures must use OVHcloud's time."""
        content = self.request("GET", f"{self.url.rstrip('/')}/auth/time").strip()
        if not content.isdigit():
            raise GatewayError(ErrorType.CONFIGURATION, "not JSON")
        return int(content) - int(time.time())

    def _call(self, method: str, path: str, values: dict[str, Any] | None = None) -> bytes:
        config = self.config
        body = orjson.dumps(values) if values else b""
        url = f"{self.url.rstrip('/')}/sms/{quote(config.account)}{path}"
        timestamp = str(int(time.time()) + self._clock_offset)
        signed = "+".join([config.key, config.consumer_key, method, url, body.decode(), timestamp])
        headers = {
            "X-Ovh-Application": config.user,
            "X-Ovh-Consumer": config.consumer_key,
            "X-Ovh-Timestamp": timestamp,
            "X-Ovh-Signature": f"$1${hashlib.new('sha1', signed.encode(), usedforsecurity=False).hexdigest()}",
        }
        try:
            return self.request(method, url, body=body, headers=headers)
        except GatewayError as error:
            if error.error_type != ErrorType.RIGHT:
                raise
            pattern = re.sub(r"\d+$", "*", path)
            raise GatewayError(ErrorType.RIGHT, f"{method} /sms/{config.account}{pattern}") from error
