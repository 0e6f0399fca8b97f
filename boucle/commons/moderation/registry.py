"""Let higher-level packages list their shortages of volunteers on the dashboard."""

from collections.abc import Callable, Sequence

from boucle.foundation.accounts.queries import AnyUser
from boucle.foundation.territories.models import Territory

# Each provider returns the shortages of volunteers that the user may see, largest first.
SHORTAGE_PROVIDERS: list[Callable[[Territory, AnyUser], Sequence[object]]] = []


def list_shortages(territory: Territory, user: AnyUser) -> list[object]:
    return [shortage for provider in SHORTAGE_PROVIDERS for shortage in provider(territory, user)]
