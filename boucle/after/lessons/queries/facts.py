"""Load and cache the statistics that all apps report about an event."""

from collections.abc import Sequence
from functools import lru_cache

from django.utils.translation import get_language

from boucle.foundation.core import clock
from boucle.foundation.lifecycle import registry
from boucle.foundation.lifecycle.registry import Fact
from boucle.foundation.situations.models import Situation

CACHE_SIZE = 256  # events
CACHE_SECONDS = 60  # no longer than public pages are cached


def get_event_facts(event: Situation | None) -> Sequence[Fact]:
    """Return an event's statistics, cached for a minute or until its territory's revision changes."""
    if event is None:
        return ()
    minute = int(clock.now().timestamp()) // CACHE_SECONDS
    return get_cached_event_facts(event, event.territory.revision, minute, get_language())


@lru_cache(maxsize=CACHE_SIZE)
def get_cached_event_facts(event: Situation, revision: int, minute: int, language: str | None) -> Sequence[Fact]:
    """Load an event's statistics. The other arguments only serve as the cache key."""
    return tuple(registry.list_facts(event))
