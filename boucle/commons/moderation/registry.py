"""Registry through which higher-level packages add data to the dashboard."""

from collections.abc import Callable, Sequence

from boucle.foundation.accounts.queries import AnyUser
from boucle.foundation.territories.models import Territory

# Each returns the unmet needs that the user may see, largest first; only the template reads them.
SHORTAGE_PROVIDERS: list[Callable[[Territory, AnyUser], Sequence[object]]] = []


def list_shortages(territory: Territory, user: AnyUser) -> list[object]:
    return [shortage for provider in SHORTAGE_PROVIDERS for shortage in provider(territory, user)]
