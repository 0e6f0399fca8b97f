"""Send SMS through the configured HTTP gateway (docs/reference/text-messages.md). Numbers are never logged."""

import json
import urllib.error
import urllib.request
from urllib.parse import urlsplit

from django.conf import settings

from boucle.foundation.messages import engine
from boucle.foundation.messages.actions.outcome import DeliveryFailure
from boucle.foundation.messages.enums import ErrorType

TIMEOUT_SECONDS = 20
RETRYABLE_STATUSES = (408, 429)  # as well as 5xx


class NoRedirect(urllib.request.HTTPRedirectHandler):
    """Refuse redirects, which would disclose the number to another host."""

    def redirect_request(self, *args: object, **options: object) -> None:
        return None


def has_sms_gateway() -> bool:
    return urlsplit(_get_gateway_url()).scheme in ("http", "https")


def _get_gateway_url() -> str:
    return str(settings.BOUCLE["SMS"])


def send_sms(phone: str, country: str, text: str) -> DeliveryFailure | None:
    """Return the failure, or None if the gateway accepted the message."""
    number = engine.format_e164(phone, country)
    if not number:
        return DeliveryFailure(ErrorType.MAILBOX, True, "no telephone number")
    body = json.dumps({"to": number, "text": text}).encode()
    headers = {"Content-Type": "application/json", "Authorization": f"Bearer {settings.BOUCLE['SMS_KEY']}"}
    request = urllib.request.Request(_get_gateway_url(), data=body, headers=headers, method="POST")
    opener = urllib.request.build_opener(NoRedirect)
    try:
        with opener.open(request, timeout=TIMEOUT_SECONDS):
            return None
    except urllib.error.HTTPError as error:
        with error:
            is_retryable = error.code in RETRYABLE_STATUSES or error.code >= 500
        return DeliveryFailure(
            ErrorType.SERVER if is_retryable else ErrorType.MAILBOX, not is_retryable, f"text message {error.code}"
        )
    except OSError as error:
        return DeliveryFailure(ErrorType.SERVER, False, f"text message {type(error).__name__}")
