"""Template databases, built once and copied for each worker: one migrated, one with the demo data.

The second takes a minute to build. They are cached in `var/tests` (a file for SQLite; for
PostgreSQL a data folder, see `tests.postgresql`, and a dump) under a hash of their inputs, so a new migration gives a
new file.
"""

import fcntl
import gc
import hashlib
import os
import shutil
import subprocess
import time
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from functools import cache
from pathlib import Path
from uuid import uuid4

import django
from django.db import connection
from django.db.backends.utils import CursorWrapper
from django.utils import timezone, translation

ROOT = Path(__file__).resolve().parents[1]
CACHE_FOLDER = ROOT / "var" / "tests"
MAX_TEMPLATES = 10  # each branch may have its own migrations, and each released backup has its migrated copy
MIGRATIONS = ("boucle/**/migrations/*.py", "boucle/foundation/server/schema.py", "boucle/**/tables.sql")
MIGRATIONS += ("boucle/**/open_items.py", "boucle/**/open_items/**/*.py")  # they declare triggers
MAX_DEMO_AGE_SECONDS = 35 * 60  # after that, its tasks run late and its lists change order
# Files that determine the demo data.
DEMO_INPUTS = (
    "boucle/**/*.py",
    "boucle/**/data/**/*.*",
    "boucle/**/*.po",
    "tests/factories/*.py",
    "config/settings_test.py",
)


@cache
def fingerprint(patterns: tuple[str, ...] = MIGRATIONS) -> str:
    """Hash the matching files (our migrations by default) and the libraries that have their own tables."""
    digest = hashlib.sha256((ROOT / "requirements.lock").read_bytes())
    for path in sorted({path for pattern in patterns for path in ROOT.glob(pattern)}):
        digest.update(str(path.relative_to(ROOT)).encode())
        digest.update(path.read_bytes())
    return digest.hexdigest()[:16]


def list_stale_templates(templates: Iterable[Path]) -> list[Path]:
    """List the least recently used templates, sparing enough for several active branches."""
    return sorted(templates, key=lambda path: path.stat().st_mtime)[:-MAX_TEMPLATES]


@contextmanager
def locked(name: str) -> Iterator[None]:
    """Hold a file lock: one process builds what is missing while the others wait."""
    CACHE_FOLDER.mkdir(parents=True, exist_ok=True)
    with (CACHE_FOLDER / f"{name}.lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        yield


def clone_database(worker: str) -> str:
    """Return the name of a migrated database private to this worker, on the current engine."""
    return clone_sqlite(worker) if connection.vendor == "sqlite" else clone_postgresql(worker)


def clone_sqlite(worker: str) -> str:
    copy = Path(connection.settings_dict["TEST"]["NAME"]).with_name(f"test-{worker}.sqlite3")
    shutil.copyfile(ensure_sqlite_template(), copy)
    return str(copy)


def ensure_sqlite_template() -> Path:
    """Return the migrated SQLite file, building it if needed."""
    template = CACHE_FOLDER / f"sqlite-{fingerprint()}.sqlite3"
    with locked(template.stem):
        if not template.exists():
            unfinished = CACHE_FOLDER / f"unfinished-{template.name}"
            for leftover in CACHE_FOLDER.glob(f"{unfinished.name}*"):  # left by an interrupted run
                leftover.unlink()
            migrate(str(unfinished))
            unfinished.rename(template)
        template.touch()
        for old in list_stale_templates(CACHE_FOLDER.glob("sqlite-*.sqlite3")):
            old.unlink()
    return template


def clone_postgresql(worker: str) -> str:
    copy = f"test_{worker}"
    with locked("postgresql-template"), connection.creation._nodb_cursor() as cursor:
        cursor.execute(f"DROP DATABASE IF EXISTS {copy}")
        cursor.execute(f"CREATE DATABASE {copy} TEMPLATE {ensure_postgresql_template(cursor)}")
    return copy


def ensure_postgresql_template(cursor: CursorWrapper) -> str:
    """Return the name of the migrated database on the current server, building it if needed."""
    template = f"migrated_{fingerprint()}"
    cursor.execute("SELECT 1 FROM pg_database WHERE datname = %s", [template])
    if cursor.fetchone() is None:
        cursor.execute(f"CREATE DATABASE {template}")
        migrate(template)
    return template


@contextmanager
def demo(worker: str) -> Iterator[None]:
    """Switch to a private copy of the demo database."""
    original, name = connection.settings_dict["NAME"], f"demo_{worker}"
    if connection.vendor == "sqlite":
        # Never reuse a name: a live server may keep the last copy's write-ahead log, which SQLite would replay.
        name = str(Path(original).with_name(f"demo_{worker}_{uuid4().hex}.sqlite3"))
        with locked("demo-sqlite"):
            shutil.copyfile(get_demo_path("sqlite3"), name)
    else:
        clone_postgresql_demo(name)
    switch_database(name)
    try:
        yield
    finally:
        switch_database(original)
        if connection.vendor == "sqlite":
            for suffix in ("", "-wal", "-shm"):
                Path(name + suffix).unlink(missing_ok=True)


def get_demo_path(extension: str) -> Path:
    """Return the file of a recent demo, whose times are relative to its seeding. The caller holds its lock."""
    name = f"demo-{timezone.localdate()}-{fingerprint(DEMO_INPUTS)}.{extension}"
    template = CACHE_FOLDER / name
    if not template.exists() or time.time() - template.stat().st_mtime > MAX_DEMO_AGE_SECONDS:
        unfinished = CACHE_FOLDER / f"unfinished-{name}"
        (seed_sqlite_demo if extension == "sqlite3" else seed_postgresql_demo)(unfinished)
        unfinished.rename(template)
    for old in list_stale_templates(CACHE_FOLDER.glob(f"demo-*.{extension}")):
        old.unlink()
    return template


def seed_sqlite_demo(path: Path) -> None:
    for suffix in ("-wal", "-shm"):  # left by an interrupted run: SQLite would replay them on the new file
        Path(f"{path}{suffix}").unlink(missing_ok=True)
    shutil.copyfile(ensure_sqlite_template(), path)
    seed_demo_database(str(path))


def clone_postgresql_demo(copy: str) -> None:
    """Clone this server's demo database, itself restored from the cached dump."""
    seeded = f"seeded_{fingerprint(DEMO_INPUTS)}"
    with locked("demo-postgresql"), connection.creation._nodb_cursor() as cursor:
        cursor.execute("SELECT 1 FROM pg_database WHERE datname = %s", [seeded])
        if cursor.fetchone() is None:
            dump = get_demo_path("dump")
            cursor.execute(f"CREATE DATABASE {seeded}")
            run_postgresql_tool("pg_restore", "--no-owner", "--dbname", seeded, str(dump))
        cursor.execute(f"DROP DATABASE IF EXISTS {copy} WITH (FORCE)")
        cursor.execute(f"CREATE DATABASE {copy} TEMPLATE {seeded}")


def seed_postgresql_demo(path: Path) -> None:
    with connection.creation._nodb_cursor() as cursor:
        cursor.execute("DROP DATABASE IF EXISTS seeding WITH (FORCE)")
        cursor.execute(f"CREATE DATABASE seeding TEMPLATE {ensure_postgresql_template(cursor)}")
        seed_demo_database("seeding")
        run_postgresql_tool("pg_dump", "--format=custom", "--compress=1", "--file", str(path), "seeding")
        cursor.execute("DROP DATABASE seeding")


def run_postgresql_tool(program: str, *arguments: str) -> None:
    """Run a PostgreSQL client program against the current server."""
    from tests import postgresql

    settings = connection.settings_dict
    address = {"PGHOST": settings["HOST"], "PGUSER": settings["USER"], "PGPORT": str(settings["PORT"] or 5432)}
    given = {name: value for name, value in address.items() if value}
    password = {"PGPASSWORD": settings["PASSWORD"]} if settings["PASSWORD"] else {}
    command = [str(postgresql.binaries() / program), *arguments]
    subprocess.run(command, env={**os.environ, **given, **password}, check=True)


def seed_demo_database(name: str) -> None:
    from boucle.foundation.territories.queries import revision_cache
    from tests.factories import demo as demo_factories

    revision_cache.clear()  # the demo's territories reuse the ids of the last test's
    original, wrappers = connection.settings_dict["NAME"], connection.execute_wrappers
    switch_database(name)
    connection.execute_wrappers = []  # seeding is no part of the test that asks for it
    try:
        with translation.override("fr"):
            demo_factories.seed_full_demo()
    finally:
        connection.execute_wrappers = wrappers
        switch_database(original)


def migrate(name: str) -> None:
    from boucle.foundation.server import schema

    original = connection.settings_dict["NAME"]
    switch_database(name)
    try:
        schema.migrate()
    finally:
        switch_database(original)


def empty_tables() -> None:
    """Delete all our rows, bypassing the append-only triggers."""
    tables = list_model_tables()
    query = " UNION ALL ".join(f"SELECT '{table}' WHERE EXISTS (SELECT 1 FROM \"{table}\")" for table in tables)
    with connection.cursor() as cursor, connection.constraint_checks_disabled():
        cursor.execute(query)
        filled = [table for (table,) in cursor.fetchall()]
        if connection.vendor == "postgresql":
            cursor.execute("SET session_replication_role = replica")  # disables triggers and foreign keys
        triggers = list_triggers(cursor, filled)
        for name, _ in triggers:
            cursor.execute(f'DROP TRIGGER "{name}"')
        for table in filled:
            cursor.execute(f'DELETE FROM "{table}"')
        for table in ("open_items_change", "open_items_item"):  # the deletions above are changes too
            cursor.execute(f"DELETE FROM {table}")
        for _, sql in triggers:
            cursor.execute(sql)
        if connection.vendor == "postgresql":
            cursor.execute("SET session_replication_role = DEFAULT")
            cursor.execute("SELECT lo_unlink(oid) FROM pg_largeobject_metadata")  # the shared basemap is in no table


@cache
def list_model_tables() -> tuple[str, ...]:
    """List model tables, except Django's content types and permissions."""
    known = connection.introspection.django_table_names(only_existing=False, include_views=False)
    return tuple(sorted(set(known) - {"django_content_type", "auth_permission"}))


def list_triggers(cursor: CursorWrapper, tables: list[str]) -> list[tuple[str, str]]:
    """List the name and SQL of the SQLite triggers on these tables."""
    if connection.vendor != "sqlite":
        return []
    cursor.execute("SELECT tbl_name, name, sql FROM sqlite_master WHERE type = 'trigger' AND sql LIKE '%RAISE(ABORT%'")
    return [(name, sql) for table, name, sql in cursor.fetchall() if table in tables]


def switch_database(name: str) -> None:
    connection.close()
    connection.settings_dict["NAME"] = name


if __name__ == "__main__":
    os.environ.update(DJANGO_SETTINGS_MODULE="config.settings_test", BOUCLE_DATA=str(CACHE_FOLDER))
    django.setup()
    gc.freeze()  # as in conftest.py: migrations create many objects, and collecting them is slow
    gc.set_threshold(50_000, 20, 50)
    if connection.vendor == "sqlite":
        ensure_sqlite_template()
    else:
        with connection.creation._nodb_cursor() as cursor:
            ensure_postgresql_template(cursor)
