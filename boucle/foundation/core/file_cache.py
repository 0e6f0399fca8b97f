"""Django's file cache, without its listing of the whole directory at every write."""

import itertools

from django.core.cache.backends.filebased import FileBasedCache

WRITES_PER_CULL = 200

_writes = itertools.count()


class FileCache(FileBasedCache):
    """After an alert, thousands of visitors each have a rate-limit counter, and listing them would slow every form."""

    def _cull(self) -> None:
        if next(_writes) % WRITES_PER_CULL == 0:
            super()._cull()  # type: ignore[misc]  # private in Django's stubs
