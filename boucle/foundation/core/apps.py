"""App configuration; disables PostgreSQL's JIT on each connection."""

from typing import Any

from django.apps import AppConfig
from django.db.backends.base.base import BaseDatabaseWrapper
from django.db.backends.signals import connection_created


class CoreConfig(AppConfig):
    name = "boucle.foundation.core"
    label = "core"

    def ready(self) -> None:
        connection_created.connect(_disable_jit)


def _disable_jit(connection: BaseDatabaseWrapper, **_: Any) -> None:
    """Turn off PostgreSQL's JIT compiler, which can spend seconds compiling a query that runs in milliseconds.

    This is done after connecting, because poolers such as PgBouncer reject startup parameters.
    """
    if connection.vendor == "postgresql":
        with connection.cursor() as cursor:
            cursor.execute("SET jit = off")
