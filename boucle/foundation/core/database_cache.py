"""A database cache backend that checks its size only occasionally."""

import base64
import itertools
import pickle
from contextlib import nullcontext, suppress
from datetime import UTC, datetime
from typing import Any

from django.core.cache.backends import db
from django.core.cache.backends.base import DEFAULT_TIMEOUT
from django.db import DatabaseError, connection, transaction

from boucle.foundation.core import django_internals, prepared
from boucle.foundation.core.file_cache import WRITES_PER_CULL

# For this statement's own transaction: a counter is not worth a wait for the disk.
WITHOUT_SYNC = "RETURNING set_config('synchronous_commit', 'off', true)"

_writes = itertools.count(1)


class DatabaseCache(db.DatabaseCache):
    """Sets a value with one statement, and culls old entries once every WRITES_PER_CULL writes.

    Django counts the whole table at every write, and after an alert it holds a counter for each visitor.
    """

    def set(self, key: Any, value: Any, timeout: Any = DEFAULT_TIMEOUT, version: int | None = None) -> None:
        expiry = self.get_backend_timeout(timeout)
        if expiry is None or next(_writes) % WRITES_PER_CULL == 0:
            super().set(key, value, timeout, version)
            return
        table = django_internals.get_cache_table(self)
        encoded = base64.b64encode(pickle.dumps(value, self.pickle_protocol)).decode()
        expires = connection.ops.adapt_datetimefield_value(datetime.fromtimestamp(int(expiry), UTC))
        # As in Django, a lost value is not an error, and a savepoint keeps it from aborting the caller's transaction.
        savepoint = transaction.atomic() if connection.in_atomic_block else nullcontext()
        ending = WITHOUT_SYNC if connection.vendor == "postgresql" and not connection.in_atomic_block else ""
        with suppress(DatabaseError), savepoint, prepared.open_cursor() as cursor:
            cursor.execute(
                f'INSERT INTO "{table}" (cache_key, value, expires) VALUES (%s, %s, %s)'
                f" ON CONFLICT (cache_key) DO UPDATE SET value = excluded.value, expires = excluded.expires {ending}",
                [self.make_and_validate_key(key, version), encoded, expires],
            )
