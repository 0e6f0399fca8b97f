"""App configuration; prepares each database connection."""

from typing import Any

from django.apps import AppConfig
from django.db.backends.base.base import BaseDatabaseWrapper
from django.db.backends.signals import connection_created

from boucle.foundation.core.write_lock import begin_promptly


class CoreConfig(AppConfig):
    name = "boucle.foundation.core"
    label = "core"

    def ready(self) -> None:
        connection_created.connect(_prepare_sqlite)
        connection_created.connect(_prepare_postgresql)


def _prepare_sqlite(connection: BaseDatabaseWrapper, **_: Any) -> None:
    if connection.vendor == "sqlite" and begin_promptly not in connection.execute_wrappers:
        connection.execute_wrappers.insert(0, begin_promptly)  # Django pops the last one after `execute_wrapper()`


def _prepare_postgresql(connection: BaseDatabaseWrapper, **_: Any) -> None:
    """Turn off PostgreSQL's JIT compiler, and server-side cursors too behind a pooler such as PgBouncer.

    The JIT can spend seconds compiling a query that runs in milliseconds, and poolers reject it as a startup parameter.
    A pooler may send each statement to another session, which lacks the cursor. It gives its clients a made-up pid.
    """
    if connection.vendor == "postgresql":
        with connection.cursor() as cursor:
            cursor.execute("SELECT pg_backend_pid(), set_config('jit', 'off', false)")
            is_pooled = cursor.fetchone()[0] != connection.connection.info.backend_pid
        connection.settings_dict["DISABLE_SERVER_SIDE_CURSORS"] = is_pooled
