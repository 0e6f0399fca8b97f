"""What a crisis answers at the URLs of mutual aid's own forms. The crisis room registers them."""

from collections.abc import Callable

from django.http import HttpRequest, HttpResponseBase

from boucle.foundation.territories.models import Territory

# None: mutual aid's own form answers the request.
Replacement = Callable[[HttpRequest, Territory], HttpResponseBase | None]

RESIDENT_FORMS: list[Replacement] = []
STAFF_FORMS: list[Replacement] = []


def find_response(replacements: list[Replacement], request: HttpRequest, place: Territory) -> HttpResponseBase | None:
    return next(filter(None, (respond(request, place) for respond in replacements)), None)
