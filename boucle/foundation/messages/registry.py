"""The hook through which `commons` provides saved searches, because this package cannot import `commons`."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from datetime import datetime

from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.messages.models import Subscription


@dataclass(frozen=True)
class SavedSearchProvider:
    format_label: Callable[[Subscription], str]  # in the active language
    build_path: Callable[[Subscription], str]
    # `list_new` returns the contributions not yet notified, up to a limit, newest first, excluding exercises.
    list_new: Callable[[Subscription, datetime, int], list[Contribution]]
    mark_notified: Callable[[Subscription, Sequence[Contribution]], None]


PROVIDERS: list[SavedSearchProvider] = []


def register_search_provider(searches: SavedSearchProvider) -> None:
    PROVIDERS[:] = [searches]


def get_search_provider() -> SavedSearchProvider:
    return PROVIDERS[0]
