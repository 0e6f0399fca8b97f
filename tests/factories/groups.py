"""A group of communes that hosts three villages."""

from dataclasses import dataclass

from boucle.foundation.accounts.models import User
from boucle.foundation.territories import actions
from boucle.foundation.territories.enums import GroupAccess
from boucle.foundation.territories.models import Territory
from tests.factories import accounts, territories


@dataclass(frozen=True)
class Town:
    place: Territory
    lead: User  # its own coordinator


@dataclass(frozen=True)
class Hosting:
    group: Town
    bron: Town
    limonest: Town
    collonges: Town


def village(code: str, access: GroupAccess = GroupAccess.FIGURES) -> Town:
    place = Territory.objects.get(code=code)
    actions.set_group_access(commune=place, access=access)
    place.refresh_from_db()
    return Town(place, accounts.coordinator(place, name=f"Mairie de {place.name}"))


def hosting(access: GroupAccess = GroupAccess.FIGURES) -> Hosting:
    """The métropole's other communes have not joined."""
    group = territories.metropole()
    villages = [village(code, access) for code in ("69029", "69116", "69063")]
    return Hosting(Town(group, accounts.coordinator(group, name="Astreinte de la métropole")), *villages)
