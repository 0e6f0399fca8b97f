"""Registry through which higher packages suggest people to invite, and list outside contributors."""

from collections.abc import Callable
from dataclasses import dataclass

from django.db.models import QuerySet

from boucle.foundation.accounts.models import User
from boucle.foundation.core.identity import Identity
from boucle.foundation.territories.models import Territory


@dataclass(frozen=True)
class Candidate:
    identity: Identity
    function: str = ""
    is_leader: bool = False  # True if this person needs the right to activate the plan


CANDIDATE_PROVIDERS: list[Callable[[Territory, User | None], list[Candidate]]] = []
OUTSIDER_PROVIDERS: list[Callable[[QuerySet[Territory]], QuerySet[User]]] = []


def list_candidates(territory: Territory, reader: User | None = None) -> list[Candidate]:
    """Return the people whom the territory's plans name. Access to their details is logged under `reader`."""
    return [each for provider in CANDIDATE_PROVIDERS for each in provider(territory, reader)]
