"""What the device of a participant keeps: the secret that they joined with."""

from django.http import HttpRequest, HttpResponseBase
from django.urls import reverse

from boucle.foundation.core import tokens
from boucle.together.workshops.models import Participant, Workshop
from boucle.together.workshops.people import joining

KEPT = 90 * 24 * 60 * 60  # seconds: until the next meeting


def find_own(request: HttpRequest, workshop: Workshop) -> Participant | None:
    return joining.find_participant(workshop, request.COOKIES.get(name_cookie(workshop), ""))


def remember(response: HttpResponseBase, workshop: Workshop, secret: str) -> None:
    path = reverse("workshops:take_part", args=[workshop.code])
    tokens.set_device_cookie(response, name_cookie(workshop), secret, path=path, max_age=KEPT)


def name_cookie(workshop: Workshop) -> str:
    return f"boucle_workshop_{workshop.code}"
