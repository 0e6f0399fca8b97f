"""Memoize per-territory results, such as map backgrounds, until the territory's revision changes."""

from collections.abc import Callable
from dataclasses import dataclass, field
from functools import lru_cache, wraps
from typing import TypeVar, TypeVarTuple

from boucle.foundation.territories.models import Territory

CACHE_SIZE = 512  # per function; a map background is up to 12,000 characters

Args = TypeVarTuple("Args")
Result = TypeVar("Result")
Compute = Callable[[Territory, *Args], Result]


@dataclass(frozen=True)
class RevisionKey:
    """A cache key that compares territories by id and revision."""

    territory_id: int
    revision: int
    territory: Territory = field(compare=False)


cache_clearers: list[Callable[[], None]] = []


def cache_by_revision(compute: Compute[*Args, Result]) -> Compute[*Args, Result]:
    """Memoize a function of a territory and hashable arguments.

    Any write that changes the function's result must bump the territory's revision. Changes to borders and communes
    already do.
    """

    @lru_cache(maxsize=CACHE_SIZE)
    def cached(version: RevisionKey, *args: *Args) -> Result:
        return compute(version.territory, *args)

    @wraps(compute)
    def wrapper(territory: Territory, *args: *Args) -> Result:
        return cached(RevisionKey(territory.pk, territory.revision, territory), *args)

    cache_clearers.append(cached.cache_clear)
    return wrapper


def clear_revision_caches() -> None:
    """Empty every revision cache. Tests need this, because they reuse ids and revisions."""
    for clear in cache_clearers:
        clear()
