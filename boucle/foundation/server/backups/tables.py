"""List the tables to back up, and compare migration sets with this version."""

from django.conf import settings
from django.db import connection
from django.db.migrations.loader import MigrationLoader
from django.db.migrations.recorder import MigrationRecorder

Migration = tuple[str, str]  # app, name

MIGRATIONS_TABLE = "django_migrations"
FULL_TEXT_PREFIX = "search_words"  # SQLite's full-text tables, which triggers rebuild


def list_content_tables() -> list[str]:
    """Return the tables to back up: those of every migrated app, except the cache and the full-text index."""
    with connection.cursor() as cursor:
        found = connection.introspection.table_names(cursor)
        if MIGRATIONS_TABLE not in found:
            return []
        cursor.execute(f"SELECT DISTINCT app FROM {MIGRATIONS_TABLE}")
        prefixes = tuple(f"{app}_" for (app,) in [*cursor.fetchall(), ("django",)])
    cache = settings.CACHES["default"]["LOCATION"]
    return sorted(
        name for name in found if name.startswith(prefixes) and name != cache and not name.startswith(FULL_TEXT_PREFIX)
    )


def has_user_data() -> bool:
    names = list_content_tables()
    with connection.cursor() as cursor:
        for table in ("accounts_user", "lifecycle_contribution"):
            if table in names:
                cursor.execute(f"SELECT 1 FROM {table} LIMIT 1")
                if cursor.fetchone():
                    return True
    return False


def get_applied_migrations() -> set[Migration]:
    return set(MigrationRecorder(connection).applied_migrations())


def find_unknown_migrations(migrations: set[Migration]) -> set[Migration]:
    disk_migrations = MigrationLoader(None).disk_migrations
    return (
        migrations
        - set(disk_migrations)
        - {old for migration in disk_migrations.values() for old in migration.replaces}
    )


def is_current_version(migrations: set[Migration]) -> bool:
    return set(MigrationLoader(None).graph.nodes) <= migrations and not find_unknown_migrations(migrations)
