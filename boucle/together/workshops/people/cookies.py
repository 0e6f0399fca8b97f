"""The cookie that holds a participant's secret."""

from django.http import HttpRequest, HttpResponseBase
from django.urls import reverse

from boucle.foundation.core import tokens
from boucle.together.workshops.models import Participant, Workshop
from boucle.together.workshops.people import actions

MAX_AGE_SECONDS = 90 * 24 * 60 * 60  # long enough to reach the next meeting


def resume_from_cookie(request: HttpRequest, workshop: Workshop) -> Participant | None:
    """Return the participant whom the request's cookie identifies, or None. Also mark them as present again."""
    return actions.resume_participant(workshop, request.COOKIES.get(_get_cookie_name(workshop), ""))


def has_cookie(request: HttpRequest, workshop: Workshop) -> bool:
    return bool(request.COOKIES.get(_get_cookie_name(workshop)))


def set_participant_cookie(response: HttpResponseBase, workshop: Workshop, secret: str) -> None:
    path = reverse("workshops:take_part", args=[workshop.code])
    tokens.set_device_cookie(response, _get_cookie_name(workshop), secret, path=path, max_age=MAX_AGE_SECONDS)


def _get_cookie_name(workshop: Workshop) -> str:
    return f"boucle_workshop_{workshop.code}"
