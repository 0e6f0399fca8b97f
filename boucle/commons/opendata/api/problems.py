"""API errors as problem details (RFC 9457)."""

from collections.abc import Mapping
from typing import Any

import orjson
from django.core.exceptions import BadRequest, PermissionDenied
from django.http import Http404, HttpRequest, HttpResponse
from django.utils.translation import gettext as _
from ninja import NinjaAPI
from ninja.errors import AuthenticationError, HttpError, ValidationError

from boucle.commons.opendata import rules
from boucle.foundation.lifecycle import rules as lifecycle_rules

CONTENT_TYPE = "application/problem+json"


class InvalidInputError(Exception):
    """The request has invalid fields. `errors` maps field names to messages."""

    def __init__(self, errors: Mapping[str, list[str]]) -> None:
        super().__init__("invalid")
        self.errors = errors


def _build_problem(status: int, title: str, **more: Any) -> HttpResponse:
    content = {"type": "about:blank", "title": title, "status": status, **more}
    return HttpResponse(orjson.dumps(content), status=status, content_type=CONTENT_TYPE)


def register_handlers(api: NinjaAPI) -> None:
    """Register handlers that return the API's exceptions as problem details, never as HTML or a traceback."""

    def on(exception: type[Exception], build_response: Any) -> None:
        api.exception_handler(exception)(lambda request, error: build_response(error))

    on(InvalidInputError, handle_invalid_input)
    on(ValidationError, _handle_validation_error)
    on(Http404, lambda error: _build_problem(404, str(error) or _("Resource not found.")))
    on(HttpError, lambda error: _build_problem(error.status_code, str(error)))
    on(BadRequest, lambda error: _build_problem(400, str(error)))
    on(AuthenticationError, lambda error: _handle_unauthenticated())
    on(PermissionDenied, lambda error: _build_problem(403, str(error) or _("Access denied.")))
    on(lifecycle_rules.NotAllowedError, lambda error: _build_problem(409, str(error)))
    on(rules.RateLimitError, _handle_rate_limit)


def handle_invalid_input(error: InvalidInputError) -> HttpResponse:
    errors = [{"field": name, "message": each} for name, messages in error.errors.items() for each in messages]
    return _build_problem(422, _("Some fields need a correction."), errors=errors)


def _handle_validation_error(error: ValidationError) -> HttpResponse:
    return handle_invalid_input(InvalidInputError({str(each["loc"][-1]): [str(each["msg"])] for each in error.errors}))


def _handle_rate_limit(error: rules.RateLimitError) -> HttpResponse:
    response = _build_problem(429, str(error))
    response["Retry-After"] = str(error.seconds)
    return response


def _handle_unauthenticated() -> HttpResponse:
    response = _build_problem(401, _("The header “Authorization: Bearer …” is missing, or its key is not known."))
    response["WWW-Authenticate"] = "Bearer"
    return response


def not_found(request: HttpRequest, path: str) -> HttpResponse:
    """Return a 404 problem for any other URL under `/api/v1/`."""
    return _build_problem(404, _("Resource not found. /api/ describes the endpoints."))
