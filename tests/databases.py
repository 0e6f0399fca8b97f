"""Databases made once and copied for whoever tests: a migrated one, and one where the demo is told.

Making the first takes 12 seconds of a processor, the second a minute. What is made is kept in `var/tests` (a file for
SQLite; for PostgreSQL a data folder, see `tests.postgresql`, and a dump), under a name made of all that decides what is
in it: another migration, another file.
"""

import fcntl
import hashlib
import os
import shutil
import subprocess
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from functools import cache
from pathlib import Path

import django
from django.db import connection
from django.db.backends.utils import CursorWrapper
from django.utils import timezone, translation

ROOT = Path(__file__).resolve().parents[1]
KEPT = ROOT / "var" / "tests"
BRANCHES = 6  # that may have migrations of their own
MIGRATIONS = ("boucle/**/migrations/*.py", "boucle/foundation/running/actions/schema.py")
# All that tells the demo.
TELLING = (
    "boucle/**/*.py",
    "boucle/**/data/**/*.*",
    "boucle/**/*.po",
    "tests/factories/*.py",
    "config/settings_test.py",
)


@cache
def fingerprint(patterns: tuple[str, ...] = MIGRATIONS) -> str:
    """Of our migrations, and of the libraries that have tables of their own; or of other files."""
    digest = hashlib.sha256((ROOT / "requirements.lock").read_bytes())
    for path in sorted({path for pattern in patterns for path in ROOT.glob(pattern)}):
        digest.update(str(path.relative_to(ROOT)).encode())
        digest.update(path.read_bytes())
    return digest.hexdigest()[:16]


def least_used(kept: Iterable[Path]) -> list[Path]:
    """What is removed: several branches that are worked on side by side keep theirs."""
    return sorted(kept, key=lambda path: path.stat().st_mtime)[:-BRANCHES]


@contextmanager
def locked(name: str) -> Iterator[None]:
    """One process makes what is missing; the others wait for it."""
    KEPT.mkdir(parents=True, exist_ok=True)
    with (KEPT / f"{name}.lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        yield


def make_copy(worker: str) -> str:
    """Gives the name of a migrated database that is this worker's own, on the engine in use."""
    return copy_file(worker) if connection.vendor == "sqlite" else copy_on_server(worker)


def copy_file(worker: str) -> str:
    copy = Path(connection.settings_dict["TEST"]["NAME"]).with_name(f"test-{worker}.sqlite3")
    shutil.copyfile(kept_file(), copy)
    return str(copy)


def kept_file() -> Path:
    """The migrated SQLite file."""
    kept = KEPT / f"sqlite-{fingerprint()}.sqlite3"
    with locked(kept.stem):
        if not kept.exists():
            unfinished = KEPT / f"unfinished-{kept.name}"
            for rest in KEPT.glob(f"{unfinished.name}*"):  # of a run that was stopped
                rest.unlink()
            migrate(str(unfinished))
            unfinished.rename(kept)
        kept.touch()
        for old in least_used(KEPT.glob("sqlite-*.sqlite3")):
            old.unlink()
    return kept


def copy_on_server(worker: str) -> str:
    copy = f"test_{worker}"
    with locked("postgresql-template"), connection.creation._nodb_cursor() as cursor:
        cursor.execute(f"DROP DATABASE IF EXISTS {copy}")
        cursor.execute(f"CREATE DATABASE {copy} TEMPLATE {kept_on_server(cursor)}")
    return copy


def kept_on_server(cursor: CursorWrapper) -> str:
    """The name of the migrated database on the server in use."""
    kept = f"migrated_{fingerprint()}"
    cursor.execute("SELECT 1 FROM pg_database WHERE datname = %s", [kept])
    if cursor.fetchone() is None:
        cursor.execute(f"CREATE DATABASE {kept}")
        migrate(kept)
    return kept


@contextmanager
def demo(worker: str) -> Iterator[None]:
    """Tests inside read and write a copy of the demo that is theirs alone."""
    original, name = connection.settings_dict["NAME"], f"demo_{worker}"
    if connection.vendor == "sqlite":
        name = str(Path(original).with_name(f"{name}.sqlite3"))
        with locked("demo-sqlite"):
            shutil.copyfile(kept_demo("sqlite3"), name)
    else:
        copy_demo_on_server(name)
    use(name)
    try:
        yield
    finally:
        use(original)


def kept_demo(extension: str) -> Path:
    """The file of today's demo: its dates count from the day on which it is told. Its lock is held by the caller."""
    name = f"demo-{timezone.localdate()}-{fingerprint(TELLING)}.{extension}"
    kept = KEPT / name
    if not kept.exists():
        unfinished = KEPT / f"unfinished-{name}"
        (tell_file if extension == "sqlite3" else tell_on_server)(unfinished)
        unfinished.rename(kept)
    kept.touch()
    for old in least_used(KEPT.glob(f"demo-*.{extension}")):
        old.unlink()
    return kept


def tell_file(path: Path) -> None:
    shutil.copyfile(kept_file(), path)
    tell(str(path))


def copy_demo_on_server(copy: str) -> None:
    """From the demo of this server, which comes from the dump that is kept."""
    told = f"told_{fingerprint(TELLING)}"
    with locked("demo-postgresql"), connection.creation._nodb_cursor() as cursor:
        cursor.execute("SELECT 1 FROM pg_database WHERE datname = %s", [told])
        if cursor.fetchone() is None:
            dump = kept_demo("dump")
            cursor.execute(f"CREATE DATABASE {told}")
            on_server("pg_restore", "--no-owner", "--dbname", told, str(dump))
        cursor.execute(f"DROP DATABASE IF EXISTS {copy} WITH (FORCE)")
        cursor.execute(f"CREATE DATABASE {copy} TEMPLATE {told}")


def tell_on_server(path: Path) -> None:
    with connection.creation._nodb_cursor() as cursor:
        cursor.execute("DROP DATABASE IF EXISTS telling WITH (FORCE)")
        cursor.execute(f"CREATE DATABASE telling TEMPLATE {kept_on_server(cursor)}")
        tell("telling")
        on_server("pg_dump", "--format=custom", "--compress=1", "--file", str(path), "telling")
        cursor.execute("DROP DATABASE telling")


def on_server(program: str, *arguments: str) -> None:
    """Runs a program of PostgreSQL on the server in use."""
    from tests import postgresql

    settings = connection.settings_dict
    address = {"PGHOST": settings["HOST"], "PGUSER": settings["USER"], "PGPORT": str(settings["PORT"] or 5432)}
    given = {name: value for name, value in address.items() if value}
    password = {"PGPASSWORD": settings["PASSWORD"]} if settings["PASSWORD"] else {}
    command = [str(postgresql.binaries() / program), *arguments]
    subprocess.run(command, env={**os.environ, **given, **password}, check=True)


def tell(name: str) -> None:
    from config import translations
    from tests.factories import demo as demo_factories

    original, watching = connection.settings_dict["NAME"], connection.execute_wrappers
    use(name)
    connection.execute_wrappers = []  # no test is held to what the story asks
    try:
        translations.compile_all()
        with translation.override("fr"):
            demo_factories.whole()
    finally:
        connection.execute_wrappers = watching
        use(original)


def migrate(name: str) -> None:
    """By every migration, also where a script would do: so that each is tried."""
    from django.core.management.sql import emit_post_migrate_signal
    from django.db.migrations.executor import MigrationExecutor

    from boucle.foundation.running.actions.schema import run_migrations

    original = connection.settings_dict["NAME"]
    use(name)
    try:
        executor = MigrationExecutor(connection)
        run_migrations(executor, executor.loader.graph.nodes)
        emit_post_migrate_signal(verbosity=0, interactive=False, db=connection.alias)
    finally:
        use(original)


def empty_tables() -> None:
    """Deletes every row of ours; triggers that keep histories do not refuse it."""
    tables = tables_of_models()
    asked = " UNION ALL ".join(f"SELECT '{table}' WHERE EXISTS (SELECT 1 FROM \"{table}\")" for table in tables)
    with connection.cursor() as cursor, connection.constraint_checks_disabled():
        cursor.execute(asked)
        filled = [table for (table,) in cursor.fetchall()]
        if connection.vendor == "postgresql":
            cursor.execute("SET session_replication_role = replica")  # neither triggers nor foreign keys
        triggers = triggers_of(cursor, filled)
        for name, _ in triggers:
            cursor.execute(f'DROP TRIGGER "{name}"')
        for table in filled:
            cursor.execute(f'DELETE FROM "{table}"')
        for _, sql in triggers:
            cursor.execute(sql)
        if connection.vendor == "postgresql":
            cursor.execute("SET session_replication_role = DEFAULT")


@cache
def tables_of_models() -> tuple[str, ...]:
    """But those of Django that say which models there are."""
    known = connection.introspection.django_table_names(only_existing=False, include_views=False)
    return tuple(sorted(set(known) - {"django_content_type", "auth_permission"}))


def triggers_of(cursor: CursorWrapper, tables: list[str]) -> list[tuple[str, str]]:
    """Name and SQL of those that refuse, on SQLite."""
    if connection.vendor != "sqlite":
        return []
    cursor.execute("SELECT tbl_name, name, sql FROM sqlite_master WHERE type = 'trigger' AND sql LIKE '%RAISE(ABORT%'")
    return [(name, sql) for table, name, sql in cursor.fetchall() if table in tables]


def use(name: str) -> None:
    connection.close()
    connection.settings_dict["NAME"] = name


if __name__ == "__main__":
    os.environ.update(DJANGO_SETTINGS_MODULE="config.settings_test", BOUCLE_DATA=str(KEPT))
    django.setup()
    if connection.vendor == "sqlite":
        kept_file()
    else:
        with connection.creation._nodb_cursor() as on_server:
            kept_on_server(on_server)
