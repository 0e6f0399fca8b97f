"""Apply all pending migrations in one transaction, so that a power cut cannot leave them half applied."""

from typing import Any

from django.core.management import call_command
from django.core.management.commands import migrate
from django.db import connection, transaction

LOCK_TIMEOUT = "60s"  # a running server may still use a table


class Migrate(migrate.Command):
    """Django's `migrate` command, which here checks foreign keys after each migration.

    PostgreSQL cannot alter a table while it has deferred foreign key checks.
    """

    def migration_progress_callback(self, action: str, migration: Any = None, fake: bool = False) -> None:
        super().migration_progress_callback(action, migration, fake)
        if action == "apply_success":
            check_foreign_keys()


def check_foreign_keys() -> None:
    if connection.vendor == "postgresql":
        with connection.cursor() as cursor:
            cursor.execute("SET CONSTRAINTS ALL IMMEDIATE")
            cursor.execute("SET CONSTRAINTS ALL DEFERRED")


def migrate_atomically() -> None:
    connection.disable_constraint_checking()  # SQLite only allows this outside a transaction
    try:
        with transaction.atomic():
            migrate_in_transaction()
    finally:
        connection.enable_constraint_checking()


def migrate_in_transaction() -> None:
    if connection.vendor == "postgresql":
        with connection.cursor() as cursor:
            cursor.execute(f"SET LOCAL lock_timeout = '{LOCK_TIMEOUT}'")
    call_command(Migrate(), verbosity=0, interactive=False)
    connection.check_constraints()
