"""Create and update the SQLite files that hold the laptop's copies of the site's database."""

import sqlite3
from collections.abc import Iterable
from contextlib import closing
from pathlib import Path
from typing import Any

import orjson
from django.utils.translation import gettext as _

from boucle.foundation.core import stored_labels
from boucle.foundation.server import schema
from boucle.standby.copies import tables
from boucle.standby.models import StandbyError

APPEND_ONLY_SQL = "SELECT name, sql FROM sqlite_master WHERE type = 'trigger' AND sql LIKE '%RAISE(%'"


def create_empty_copy(*, path: Path) -> None:
    """Create an SQLite file with the site's tables and no rows.

    Refreshing the copy deletes and reinserts rows, which the triggers on append-only tables forbid. So those triggers
    are dropped, and their SQL is saved in `copy_trigger` for `build_database` to restore.
    """
    script = schema.SCHEMA_SCRIPT.read_text(encoding="utf-8")
    with closing(sqlite3.connect(path, isolation_level=None)) as copy:
        copy.executescript(f"PRAGMA journal_mode=WAL; BEGIN; {script}")
        copy.execute("CREATE TABLE copy_part (name TEXT PRIMARY KEY, digest TEXT)")
        copy.execute(f"CREATE TABLE copy_trigger AS {APPEND_ONLY_SQL}")
        for name, _sql in copy.execute(APPEND_ONLY_SQL).fetchall():
            copy.execute(f'DROP TRIGGER "{name}"')
        copy.execute("COMMIT")


def load_digests(*, path: Path) -> dict[str, str]:
    """Return the digest of each part (a range of one table's rows) that the copy holds, by part name."""
    with closing(sqlite3.connect(path)) as copy:
        return dict(copy.execute("SELECT name, digest FROM copy_part"))


def update_copy(*, path: Path, lines: Iterable[bytes]) -> dict[str, Any]:
    """Apply the JSON lines that the site streams (see `queries.iter_copy`) to the copy.

    Return the site's details from the last line: secret key, settings, time of the copy. The update is one transaction,
    so an interruption leaves the previous copy intact.
    """
    with closing(sqlite3.connect(path, isolation_level=None)) as copy:
        copy.executescript("PRAGMA cache_size=-131072; PRAGMA temp_store=MEMORY; BEGIN IMMEDIATE")
        for line in map(orjson.loads, lines):
            if "part" in line:
                _replace_part(copy, line["part"], line["rows"])
                copy.execute("INSERT INTO copy_part VALUES (?, ?)", [line["part"], line["digest"]])
                continue
            for name in line["removed"]:
                _replace_part(copy, name, [])
            copy.execute("COMMIT")
            return dict(line["site"])
    raise StandbyError(_("The download was interrupted. The previous copy is kept."))


def _replace_part(copy: sqlite3.Connection, name: str, rows: list[list[Any]]) -> None:
    label, number = name.split(":")
    model = stored_labels.get_model(label)
    table = model._meta.db_table
    size = tables.get_part_size(model)
    condition = (
        f'"{model._meta.pk.column}" BETWEEN {int(number) * size} AND {(int(number) + 1) * size - 1}' if size else 1
    )
    copy.execute(f'DELETE FROM "{table}" WHERE {condition}')
    copy.execute("DELETE FROM copy_part WHERE name = ?", [name])
    columns = [f'"{field.column}"' for field in model._meta.concrete_fields]
    # Use REPLACE, because a unique value may have moved here from a row that has not been updated yet.
    statement = f'INSERT OR REPLACE INTO "{table}" ({", ".join(columns)}) VALUES ({", ".join("?" * len(columns))})'
    copy.executemany(
        statement, rows if size == tables.PART_SIZE else [list(map(tables.decode_bytes, row)) for row in rows]
    )


def overwrite_rows(*, database: sqlite3.Connection, differences: list[list[Any]]) -> None:
    """Give each row of `[model label, old, new]` its new value, even in append-only tables. Use it in a transaction."""
    triggers = database.execute(APPEND_ONLY_SQL).fetchall()
    for name, _sql in triggers:
        database.execute(f'DROP TRIGGER "{name}"')
    rows = [(stored_labels.get_model(label)._meta, old, new) for label, old, new in differences]
    for options, old, new in rows:  # all deletions come first, because rows may swap unique values
        key = (new or old)[options.pk.attname]
        database.execute(f'DELETE FROM "{options.db_table}" WHERE "{options.pk.column}" = ?', [key])
    for options, _old, new in rows:
        if new:
            values = {f'"{each.column}"': tables.decode_bytes(new[each.attname]) for each in options.concrete_fields}
            statement = (
                f'INSERT INTO "{options.db_table}" ({", ".join(values)}) VALUES ({", ".join("?" * len(values))})'
            )
            database.execute(statement, list(values.values()))
    for _name, sql in triggers:
        database.execute(sql)


def overwrite_file_rows(*, path: Path, differences: list[list[Any]]) -> None:
    with closing(sqlite3.connect(path, isolation_level=None)) as database:
        database.execute("BEGIN IMMEDIATE")
        overwrite_rows(database=database, differences=differences)
        database.execute("COMMIT")


def build_database(*, path: Path, target: Path) -> None:
    """Write the copy to `target` as a normal Boucle database, with its append-only triggers restored."""
    with closing(sqlite3.connect(path)) as copy, closing(sqlite3.connect(target)) as database:
        copy.backup(database)
        triggers = [sql for (sql,) in database.execute("SELECT sql FROM copy_trigger")]
        database.executescript(f"BEGIN; {'; '.join(triggers)}; DROP TABLE copy_trigger; DROP TABLE copy_part; COMMIT")
        database.execute("PRAGMA journal_mode=DELETE")
