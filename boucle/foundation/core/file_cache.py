"""A file-based cache backend that checks its size only occasionally."""

import itertools

from boucle.foundation.core import django_internals

WRITES_PER_CULL = 1000

_writes = itertools.count()


class FileCache(django_internals.OccasionalCull):
    """Culls old entries once every WRITES_PER_CULL writes.

    Django lists the whole cache directory at every write. That is slow when thousands of visitors each have a
    rate-limit counter.
    """

    def is_cull_due(self) -> bool:
        return next(_writes) % WRITES_PER_CULL == 0
