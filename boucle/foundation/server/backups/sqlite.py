"""Dump and restore SQLite with its online backup API."""

import sqlite3
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path
from typing import Any

from django.db import connection, connections
from django.utils.translation import gettext as _

from boucle.foundation.server.backups import archive
from boucle.foundation.server.backups.archive import DATABASE_FILE, BackupError

BUSY_TIMEOUT_SECONDS = 60


def _get_database_path() -> Path:
    return Path(connection.settings_dict["NAME"])


def dump_database(folder: Path, names: list[str]) -> dict[str, Any]:
    with _copy_database(folder, "NORMAL") as copy:
        return {"rows": archive.count_rows(copy, names)}


def create_snapshot(folder: Path) -> Path:
    """Copy the database under an exclusive lock, with which SQLite needs no space for its shared-memory file."""
    with _copy_database(folder, "EXCLUSIVE"):
        return folder / DATABASE_FILE


@contextmanager
def _copy_database(folder: Path, locking_mode: str) -> Iterator[sqlite3.Connection]:
    """Copy the database in a single step, because SQLite restarts a step-by-step backup at every write."""
    try:
        with (
            closing(sqlite3.connect(_get_database_path(), timeout=BUSY_TIMEOUT_SECONDS)) as live,
            closing(sqlite3.connect(folder / DATABASE_FILE)) as copy,
        ):
            live.execute(f"PRAGMA locking_mode={locking_mode}")
            live.backup(copy)
            copy.execute("PRAGMA journal_mode=DELETE")
            yield copy
    except sqlite3.DatabaseError as error:  # corrupt, or disk full
        raise BackupError(
            _("The database cannot be backed up (%(error)s). Run: boucle doctor") % {"error": error}
        ) from error


def replace_database(staged: Path) -> None:
    """Replace the database through SQLite's backup API, so that a running server never sees a partial state."""
    connections.close_all()
    path = _get_database_path()
    path.parent.mkdir(parents=True, exist_ok=True)
    path.touch(mode=0o600)
    try:
        _copy_into(staged, path)
    except sqlite3.OperationalError as error:  # busy or disk full: the database is intact
        raise BackupError(
            _(
                "Nothing was changed: cannot write to the database (%(error)s). Stop the site, then run the command "
                "again."
            )
            % {"error": error}
        ) from error
    except sqlite3.DatabaseError:  # corrupt: move it aside with its journal
        for suffix in ("", "-wal", "-shm"):
            part = path.with_name(path.name + suffix)
            if part.exists():
                part.replace(part.with_name(f"{part.name}.damaged"))
        path.touch(mode=0o600)
        _copy_into(staged, path)


def _copy_into(staged: Path, path: Path) -> None:
    with closing(sqlite3.connect(staged)) as copy, closing(sqlite3.connect(path, timeout=BUSY_TIMEOUT_SECONDS)) as live:
        copy.backup(live)
