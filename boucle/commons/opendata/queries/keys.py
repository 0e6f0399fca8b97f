"""Resolve a bearer token to an API key or a fiche."""

from boucle.commons.opendata.models import ApiKey
from boucle.foundation.core import fast_select, ids
from boucle.foundation.lifecycle import queries as lifecycle_queries
from boucle.foundation.lifecycle.models import Contribution


def find_api_key(token: str) -> ApiKey | None:
    key = fast_select.get_by_unique_field(ApiKey, "secret_hash", ids.hash_secret(token))
    return key if key and key.revoked_at is None else None


def find_contribution_by_secret(token: str) -> tuple[Contribution, str] | None:
    """Return the fiche whose private link has this secret, together with the secret, or None."""
    contribution = lifecycle_queries.find_by_secret(token)
    return (contribution, token) if contribution is not None else None
