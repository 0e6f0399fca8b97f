"""App configuration; prepares each database connection."""

from typing import Any

from django.apps import AppConfig
from django.db.backends.base.base import BaseDatabaseWrapper
from django.db.backends.signals import connection_created

from boucle.foundation.core import django_internals
from boucle.foundation.core.write_lock import retry_begin_immediate

# Not in `ready`: the default language is loaded before that.
django_internals.merge_translation_catalogs()


class CoreConfig(AppConfig):
    name = "boucle.foundation.core"
    label = "core"

    def ready(self) -> None:
        connection_created.connect(_prepare_sqlite)
        connection_created.connect(_prepare_postgresql)


def _prepare_sqlite(connection: BaseDatabaseWrapper, **_: Any) -> None:
    if connection.vendor == "sqlite" and retry_begin_immediate not in connection.execute_wrappers:
        # Insert at the front, because Django's `execute_wrapper()` removes the last wrapper when it exits.
        connection.execute_wrappers.insert(0, retry_begin_immediate)


def _prepare_postgresql(connection: BaseDatabaseWrapper, **_: Any) -> None:
    """Turn off PostgreSQL's JIT compiler. Behind a pooler such as PgBouncer, also turn off server-side cursors.

    The JIT can spend seconds compiling a query that runs in milliseconds. It is disabled with a statement, because
    poolers reject the `jit` startup parameter.

    Cursors fail behind a pooler, because each statement may go to a different session. A pooler is detected by
    comparing the process id reported at connection with the real one.
    """
    if connection.vendor == "postgresql":
        with connection.cursor() as cursor:
            cursor.execute("SELECT pg_backend_pid(), set_config('jit', 'off', false)")
            is_pooled = cursor.fetchone()[0] != connection.connection.info.backend_pid
        connection.settings_dict["DISABLE_SERVER_SIDE_CURSORS"] = is_pooled
