"""Apply all pending migrations in one transaction, so that a power cut cannot leave them half applied."""

from django.db import connection, transaction

from boucle.foundation.core import progress
from boucle.foundation.server import schema

LOCK_TIMEOUT = "60s"  # a running server may still use a table


def migrate_atomically(on_progress: progress.Callback) -> None:
    if schema.can_use_script():
        schema.migrate(on_progress=on_progress)
        return
    connection.disable_constraint_checking()  # SQLite only allows this outside a transaction
    try:
        with transaction.atomic():
            migrate_in_transaction(on_progress)
    finally:
        connection.enable_constraint_checking()


def migrate_in_transaction(on_progress: progress.Callback) -> None:
    if connection.vendor == "postgresql":
        with connection.cursor() as cursor:
            cursor.execute(f"SET LOCAL lock_timeout = '{LOCK_TIMEOUT}'")
    with schema.checking_foreign_keys_once():
        schema.migrate(on_progress=on_progress)
