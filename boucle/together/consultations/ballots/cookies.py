"""Cookies that remember the last access code used on a device, for each consultation.

They link a new code to earlier answers, and discourage answering twice. They do not authenticate anybody: a person who
clears them counts as a new participant.
"""

from django.http import HttpRequest, HttpResponseBase
from django.urls import reverse

from boucle.foundation.core import tokens
from boucle.together.consultations import queries
from boucle.together.consultations.ballots import codes
from boucle.together.consultations.enums import Access
from boucle.together.consultations.models import Consultation

LAST_CODE_COOKIE, JOINED_COOKIE = "boucle_part", "boucle_joined"


def find_former_code(request: HttpRequest, code: str) -> str:
    """Return a different access code that this device used earlier for the same consultation, or ""."""
    stored = [value for name, value in request.COOKIES.items() if name.startswith(LAST_CODE_COOKIE)]
    if not stored or codes.format_code(codes.normalize_code(code)) in stored:
        return ""
    panellist = queries.find_panellist_by_code(code)
    return request.COOKIES.get(_get_cookie_name(LAST_CODE_COOKIE, panellist.consultation), "") if panellist else ""


def find_joined_code(request: HttpRequest, consultation: Consultation) -> str:
    code = request.COOKIES.get(_get_cookie_name(JOINED_COOKIE, consultation), "")
    participant = queries.find_participant_by_code(code)
    return code if participant is not None and participant.consultation_id == consultation.pk else ""


def set_code_cookies(request: HttpRequest, response: HttpResponseBase, consultation: Consultation, code: str) -> None:
    """Store the access code in cookies limited to the participant pages and the consultation's join page."""
    formatted = codes.format_code(codes.normalize_code(code))
    if request.COOKIES.get(_get_cookie_name(LAST_CODE_COOKIE, consultation)) == formatted:
        return
    tokens.set_device_cookie(
        response, _get_cookie_name(LAST_CODE_COOKIE, consultation), formatted, path=reverse("site:code")
    )
    if consultation.access == Access.PUBLIC:
        tokens.set_device_cookie(
            response,
            _get_cookie_name(JOINED_COOKIE, consultation),
            formatted,
            path=reverse("consultations:join", args=[consultation.contribution.reference]),
        )


def _get_cookie_name(prefix: str, consultation: Consultation) -> str:
    return f"{prefix}_{consultation.contribution.reference}"
