"""A file-based cache backend that checks its size only occasionally."""

import itertools

from django.core.cache.backends.filebased import FileBasedCache

WRITES_PER_CULL = 1000

_writes = itertools.count()


class FileCache(FileBasedCache):
    """Culls old entries once every WRITES_PER_CULL writes.

    Django lists the whole cache directory at every write. That is slow when thousands of visitors each have a
    rate-limit counter.
    """

    def _cull(self) -> None:
        if next(_writes) % WRITES_PER_CULL == 0:
            super()._cull()  # type: ignore[misc]  # private in Django's stubs
