"""Move the tables' automatic ids forward, so that no id is given to two records."""

import secrets
from collections.abc import Mapping
from contextlib import suppress
from typing import Any

from django.apps import apps
from django.db import DatabaseError, connection, transaction
from django.db.migrations.recorder import MigrationRecorder
from django.db.models import Max

# Above the ids that the lost site gave out, and below the laptop's. Drawn, as one backup may be restored twice.
RESTORE_GAPS = range(200_000, 800_000)


def read_last_sqlite_ids() -> dict[str, int]:
    """Return each table's last id, if the database can be read. PostgreSQL's sequences outlive a restore."""
    with suppress(DatabaseError), connection.cursor() as cursor:
        cursor.execute("SELECT name, seq FROM sqlite_sequence")
        return dict(cursor.fetchall())
    return {}


@transaction.atomic
def skip_lost_ids(last_ids: Mapping[str, int]) -> None:
    """Links that were sent since the backup sign bare ids, and would otherwise open somebody else's record."""
    gap = secrets.choice(RESTORE_GAPS)
    tables = set(connection.introspection.table_names())
    models: list[Any] = [*apps.get_models(include_auto_created=True), MigrationRecorder.Migration]
    for model in models:
        options = model._meta
        if options.auto_field and options.db_table in tables:
            advance_sequence(model, at_least=last_ids.get(options.db_table, 0), gap=gap)


def advance_sequence(model: Any, *, at_least: int = 0, gap: int = 0) -> None:
    """Make the table's next automatic id skip `gap` values.

    The gap starts after the highest id used so far, or after `at_least` if that is higher.
    """
    table = model._meta.db_table
    last = max(at_least, model._base_manager.aggregate(last=Max("pk"))["last"] or 0)
    with connection.cursor() as cursor:
        if connection.vendor == "postgresql":
            sequence = "pg_get_serial_sequence(%(table)s, %(column)s)"
            parameters = {"table": f'"{table}"', "column": model._meta.pk.column, "last": last, "gap": gap}
            cursor.execute(f"SELECT setval({sequence}, greatest(nextval({sequence}), %(last)s) + %(gap)s)", parameters)
            return
        cursor.execute("DELETE FROM sqlite_sequence WHERE name = %s RETURNING seq", [table])
        last = max([last, *(used for (used,) in cursor.fetchall())])
        cursor.execute("INSERT INTO sqlite_sequence VALUES (%s, %s)", [table, last + gap])
