"""Check that a territory's sources of official warnings are being polled successfully.

A page may say that there is no warning only if this check passes.
"""

from dataclasses import dataclass
from datetime import timedelta

from django.db.models import Q

from boucle.during.crisis.enums import WARNING_SOURCE_TYPES, SourceType
from boucle.during.crisis.models import Source
from boucle.during.crisis.sources.engine import backoff
from boucle.foundation.core import clock
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.models import Territory

# A source not read for this long counts as failing, even without an error: the worker may have stopped.
STALE_AFTER = backoff.MAX_POLL_INTERVAL + timedelta(minutes=10)
GENERAL_TYPES = (SourceType.ALERTS, SourceType.WEATHER)  # the others report one phenomenon


@dataclass(frozen=True)
class Coverage:
    current: list[Source]
    failing: list[Source]  # unreadable, stale or never read
    is_whole: bool  # True if a CAP or weather source covers the whole territory, and not only one commune

    @property
    def is_reliable(self) -> bool:
        return self.is_whole and not self.failing


def get_coverage(territory: Territory) -> Coverage:
    # The worker disables a source that answers 410. Such a source still counts as failing.
    watched = Source.objects.filter(Q(is_on=True) | ~Q(error_type=""), type__in=WARNING_SOURCE_TYPES)
    watched = watched.filter(neighbour_site=None)  # a neighbouring site's feed is not an official source
    around = territories_queries.match_containing(territory.pk)
    sources = list(watched.filter(around | territories_queries.match_within([territory.pk])).annotate(is_around=around))
    return Coverage(
        current=[source for source in sources if is_current(source)],
        failing=[source for source in sources if not is_current(source)],
        is_whole=any(source.is_around and source.type in GENERAL_TYPES for source in sources),
    )


def is_current(source: Source) -> bool:
    return not source.error_type and source.read_at is not None and clock.now() - source.read_at <= STALE_AFTER
