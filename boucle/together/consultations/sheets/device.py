"""What a device remembers of a consultation: the code that it opened last.

It spares people their codes: a new letter finds their earlier answers, and who comes by themselves answers once. It is
no proof: whoever erases it, or takes another device, is somebody new; the results say so.
"""

from django.http import HttpRequest, HttpResponseBase
from django.urls import reverse

from boucle.foundation.core import tokens
from boucle.together.consultations.enums import Access
from boucle.together.consultations.models import Consultation
from boucle.together.consultations.queries import finding
from boucle.together.consultations.sheets import codes

PART, JOINED = "boucle_part", "boucle_joined"


def find_former_code(request: HttpRequest, code: str) -> str:
    """The code that this device opened last in the consultation of this one; empty where it is the same, or none."""
    kept = [value for name, value in request.COOKIES.items() if name.startswith(PART)]
    if not kept or codes.group_signs(codes.read_code(code)) in kept:
        return ""
    panellist = finding.find_panellist_of_code(code)
    return request.COOKIES.get(name_cookie(PART, panellist.consultation), "") if panellist is not None else ""


def find_joined_code(request: HttpRequest, consultation: Consultation) -> str:
    """The code by which this device already takes part in an open consultation."""
    code = request.COOKIES.get(name_cookie(JOINED, consultation), "")
    voice = finding.find_voice(code)
    return code if voice is not None and voice.consultation_id == consultation.pk else ""


def remember_code(request: HttpRequest, response: HttpResponseBase, consultation: Consultation, code: str) -> None:
    """Each cookie goes back to one place: the pages of participants, and the door of the consultation."""
    shown = codes.group_signs(codes.read_code(code))
    if request.COOKIES.get(name_cookie(PART, consultation)) == shown:
        return
    tokens.set_device_cookie(response, name_cookie(PART, consultation), shown, path=reverse("consultations:type_code"))
    if consultation.access == Access.PUBLIC:
        tokens.set_device_cookie(
            response,
            name_cookie(JOINED, consultation),
            shown,
            path=reverse("consultations:join", args=[consultation.contribution.reference]),
        )


def name_cookie(kind: str, consultation: Consultation) -> str:
    return f"{kind}_{consultation.contribution.reference}"
