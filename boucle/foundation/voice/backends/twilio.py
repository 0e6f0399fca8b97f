"""Twilio's Voice API (https://www.twilio.com/docs/voice/api/call-resource).

Twilio fetches the text once the phone is picked up, so that a call which waited in its queue says nothing outdated.
"""

import base64
import hmac
from collections.abc import Mapping, Sequence
from typing import Any
from urllib.parse import quote, urlencode, urlsplit
from xml.etree.ElementTree import Element, SubElement, tostring

from django.conf import settings
from django.urls import reverse
from django.utils.crypto import constant_time_compare

from boucle.foundation.sms.backends import base as sms_base
from boucle.foundation.sms.enums import ErrorType
from boucle.foundation.voice import speech
from boucle.foundation.voice.backends.base import RING_SECONDS, Backend, BadNumberError, Event, ProviderError
from boucle.foundation.voice.enums import Outcome, Problem
from boucle.foundation.voice.models import Call

API = "https://api.twilio.com"
TIMEOUT_SECONDS = 8.0
# Its errors about one number: invalid, unreachable, blocked, or in a country that the account may not call.
NUMBER_ERRORS = (13223, 13224, 13225, 21211, 21214, 21215, 21216, 21217)
OUTCOMES = {
    "completed": Outcome.ANSWERED,
    "busy": Outcome.BUSY,
    "no-answer": Outcome.NO_ANSWER,
    "failed": Outcome.BAD_NUMBER,
    "canceled": Outcome.CANCELLED,
}
PROBLEMS = {ErrorType.CONFIGURATION: Problem.CONFIGURATION, ErrorType.CREDIT: Problem.CREDIT}
VOICES = {
    "fr": ("fr-FR", "Polly.Celine"),
    "nl": ("nl-NL", "Polly.Lotte"),
    "de": ("de-DE", "Polly.Marlene"),
    "en": ("en-GB", "Polly.Amy"),
    "es": ("es-ES", "Polly.Conchita"),
    "it": ("it-IT", "Polly.Carla"),
    "pt": ("pt-PT", "Polly.Ines"),
    "ar": ("arb", "Polly.Zeina"),
    "uk": ("uk-UA", "Google.uk-UA-Standard-A"),
}
DEFAULT_PORTS = {"https": 443, "http": 80}


class TwilioBackend(Backend):
    def place(self, call: Call) -> str:
        fields = {
            "To": call.number,
            "From": self.config.number,
            "Url": build_url(call, "say"),
            "StatusCallback": build_url(call, "status"),
            "StatusCallbackEvent": ["initiated", "ringing", "answered", "completed"],
            "Timeout": RING_SECONDS,
            "TimeLimit": 2 * speech.estimate_seconds(call.text),
        }
        return str(self._request("Calls.json", fields).get("sid", ""))

    def hang_up(self, call: Call) -> None:
        self._request(f"Calls/{quote(call.provider_id)}.json", {"Status": "completed"})

    def check(self, call: Call) -> Event:
        return read_status(call, str(self._request(f"Calls/{quote(call.provider_id)}.json").get("status")))

    def _request(self, path: str, fields: Mapping[str, Any] | None = None) -> dict[str, Any]:
        config = self.config
        headers = {
            "Authorization": "Basic " + base64.b64encode(f"{config.user}:{config.key}".encode()).decode(),
            "Content-Type": "application/x-www-form-urlencoded",
        }
        url = f"{(config.server or API).rstrip('/')}/2010-04-01/Accounts/{quote(config.user)}/{path}"
        body = urlencode(fields or {}, doseq=True).encode()
        try:
            answer = sms_base.request(
                "POST" if fields else "GET", url, body, headers, classify=_classify_error, timeout=TIMEOUT_SECONDS
            )
            return sms_base.parse_response(answer)
        except sms_base.GatewayError as error:
            if error.error_type == ErrorType.RECIPIENT:
                raise BadNumberError from error
            raise ProviderError(PROBLEMS.get(error.error_type, Problem.UNAVAILABLE), error.detail) from error


def build_url(call: Call, step: str) -> str:
    return settings.ORIGIN.rstrip("/") + reverse("voice:webhook", args=[call.uid, step])


def read_status(call: Call, status: str) -> Event:
    return Event(call.uid, outcome=OUTCOMES.get(status))


def is_signed(url: str, fields: Sequence[tuple[str, list[str]]], signature: str, token: str) -> bool:
    """Check `X-Twilio-Signature`. Twilio signs the URL with its port or without, depending on the request."""
    signed = "".join(name + value for name, values in sorted(fields) for value in sorted(set(values)))
    parts = urlsplit(url)
    bare = parts.netloc.removesuffix(f":{parts.port}")
    hosts = (bare, f"{bare}:{parts.port or DEFAULT_PORTS[parts.scheme]}")
    messages = (parts._replace(netloc=host).geturl() + signed for host in hosts)
    digests = (hmac.digest(token.encode(), each.encode(), "sha1") for each in messages)
    return bool(token) and any(constant_time_compare(base64.b64encode(each), signature) for each in digests)


def write_message(call: Call) -> bytes:
    """Return the TwiML that says the text twice, and reports a key."""
    response = Element("Response")
    options = {"numDigits": "1", "timeout": str(speech.KEY_SECONDS), "action": build_url(call, "key")}
    gather = SubElement(response, "Gather", options)
    language, voice = VOICES[call.language]
    for seconds in (speech.LEAD_SECONDS, speech.GAP_SECONDS):
        SubElement(gather, "Pause", length=str(seconds))
        SubElement(gather, "Say", language=language, voice=voice).text = call.text
    return bytes(tostring(response, encoding="utf-8"))


def write_hang_up() -> bytes:
    return b"<Response><Hangup/></Response>"


def _classify_error(status: int, body: bytes) -> ErrorType:
    """An unknown error is blamed on the settings, so that staff are told."""
    try:
        code = sms_base.parse_object(body).get("code")
    except ValueError:
        code = None
    if code in NUMBER_ERRORS:
        return ErrorType.RECIPIENT
    return ErrorType.UNAVAILABLE if status >= 500 or status == 429 else ErrorType.CONFIGURATION
