"""API authentication, and input validation that reuses the forms of the HTML pages."""

from typing import Any

from django.core.exceptions import ValidationError
from django.core.validators import validate_email
from django.http import HttpRequest
from django.utils.translation import gettext as _
from ninja.security import HttpBearer

from boucle.commons.opendata.api.problems import InvalidInputError
from boucle.commons.opendata.models import ApiKey
from boucle.commons.opendata.queries import imports, keys
from boucle.foundation.lifecycle.actions import ContactDetails
from boucle.foundation.situations import queries as situations_queries
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.models import Territory

MAX_KEY_LENGTH = 200


class KeyBearer(HttpBearer):
    """Authenticates a request by API key: `Authorization: Bearer boucle_…`."""

    openapi_description = "The key of a program: `boucle apikey create NAME`."

    def authenticate(self, request: HttpRequest, token: str) -> ApiKey | None:
        return keys.find_api_key(token)


class SecretBearer(HttpBearer):
    """Authenticates an author by the secret of their private link.

    The secret is sent as a bearer token, because URLs get logged.
    """

    openapi_description = "The secret of a fiche: what its private link ends with."

    def authenticate(self, request: HttpRequest, token: str) -> Any:
        return keys.find_contribution_by_secret(token)


def resolve_territory(value: str) -> Territory:
    """Find an open territory by code or slug, or the only open one if `value` is empty. Raises InvalidInputError."""
    if value:
        territory = territories_queries.find_by_code(value) or territories_queries.find_by_slug(value)
        if territory is None or not territory.is_open:
            raise InvalidInputError(
                {"territory": [_("No open territory has the code or name “%(value)s”.") % {"value": value}]}
            )
        return territory
    several = list(territories_queries.list_open_territories()[:2])
    if len(several) != 1:
        raise InvalidInputError({"territory": [_("Name the territory by its code or slug.")]})
    return several[0]


def resolve_situation(territory: Territory, value: str) -> Situation | None:
    if not value:
        return situations_queries.get_current_situation(territory)
    situation = situations_queries.find_by_slug(territory, value)
    if situation is None:
        raise InvalidInputError({"situation": [_("No situation is called “%(value)s” here.") % {"value": value}]})
    return situation


def parse_with_form(
    kind: str,
    payload: dict[str, Any],
    territory: Territory,
    situation: Situation | None,
    initial: dict[str, Any] | None = None,
) -> Any:
    """Validate `payload` with the submission form of this contribution kind, and return the bound form.

    Raises InvalidInputError for form errors and unknown fields.
    """
    form_class: Any = imports.get_form_class(kind)  # takes a territory and a situation
    unknown = sorted(set(payload) - set(form_class.base_fields))
    if unknown:
        raise InvalidInputError({name: [_("This field is not known.")] for name in unknown})
    form = form_class(payload, territory=territory, situation=situation, initial=initial)
    if not form.is_valid():
        raise InvalidInputError({name: [str(error) for error in errors] for name, errors in form.errors.items()})
    return form


def parse_contact(payload: Any) -> ContactDetails:
    """Parse `{"name", "email", "phone"}`, all optional. Raises InvalidInputError."""
    if not isinstance(payload, dict) or set(payload) - {"name", "email", "phone"}:
        raise InvalidInputError({"contact": [_("A contact has a name, an email and a phone, all optional.")]})
    details = ContactDetails(**{name: str(value or "").strip() for name, value in payload.items()})
    if details.email:
        try:
            validate_email(details.email)
        except ValidationError:
            raise InvalidInputError(
                {"contact.email": [_("Invalid email address. Example: name@example.org.")]}
            ) from None
    if len(details.name) > 80 or len(details.phone) > 30:
        raise InvalidInputError({"contact": [_("A name has at most 80 characters, a phone 30.")]})
    return details


def get_idempotency_key(request: HttpRequest) -> str:
    value = request.headers.get("Idempotency-Key", "").strip()
    if len(value) > MAX_KEY_LENGTH:
        raise InvalidInputError({"Idempotency-Key": [_("At most 200 characters.")]})
    return value
