"""Where pysqlite3 differs from the standard module on Debian's library, the adapter removes the difference."""

import _sqlite3
import gc
import re
import sqlite3
from contextlib import closing
from pathlib import Path

import pytest
from django.db.backends import sqlite3 as django_backend

pytest.importorskip("pysqlite3", reason="it has no wheel for this platform")

from boucle.foundation.core import bundled_sqlite

connect = bundled_sqlite.NAMES["connect"]

DJANGO_SOURCE = "".join(path.read_text("utf-8") for path in Path(django_backend.__file__).parent.glob("*.py"))


@pytest.fixture
def database(tmp_path):
    with closing(connect(tmp_path / "db", isolation_level=None, cached_statements=20)) as opened:
        opened.execute("CREATE TABLE person (name TEXT UNIQUE)")
        opened.execute("INSERT INTO person VALUES ('Ana Lambert'), ('Bruno'), ('Chloé')")
        yield opened


def test_a_deleted_row_leaves_nothing_in_the_file(database, tmp_path):
    assert b"Ana Lambert" in (tmp_path / "db").read_bytes()
    database.execute("DELETE FROM person WHERE name = 'Ana Lambert'")
    assert b"Ana Lambert" not in (tmp_path / "db").read_bytes()


def test_statistics_count_the_rows_and_hold_none_of_their_values(database):
    database.execute("ANALYZE")
    assert database.execute("SELECT stat FROM sqlite_stat1").fetchall() == [("3 1",)]
    assert database.execute("SELECT sample FROM sqlite_stat4").fetchall() == []


def test_a_cursor_is_read_to_its_end_across_a_rollback(database):
    names = []
    for (name,) in database.execute("SELECT name FROM person ORDER BY rowid"):
        database.execute("BEGIN")
        database.execute("INSERT INTO person VALUES ('Driss')")
        database.rollback()
        names.append(name)
    database.rollback()  # outside a transaction, it does nothing
    assert names == ["Ana Lambert", "Bruno", "Chloé"]


def count_compilations(database, statements):
    """SQLite asks the authorizer only while it compiles."""
    asked = []
    database.set_authorizer(lambda *question: asked.append(question) or 0)
    for sql in statements:
        database.execute(sql).fetchall()
    return len(asked)


def test_new_statements_are_compiled_once_although_older_ones_filled_the_cache(database):
    for number in [*range(50)] * 3:
        database.execute(f"SELECT {number}").fetchall()
    assert count_compilations(database, ["SELECT 'a'", "SELECT 'b'"] * 10) == 2


def test_the_cache_drops_the_least_recently_used_statement(database):
    others = [f"SELECT {number}" for number in range(40)]
    in_turn = [sql for other in others for sql in ("SELECT 'often'", other)]
    assert count_compilations(database, [*in_turn, others[20]]) == 1 + 40 + 1


def test_two_cursors_run_the_same_statement_at_once(database):
    sql = "SELECT name FROM person"
    assert len([(one, other) for one in database.execute(sql) for other in database.execute(sql)]) == 9


def test_a_forgotten_connection_releases_its_lock_without_the_garbage_collector(database, tmp_path):
    database.execute("PRAGMA busy_timeout=0")
    gc.disable()
    try:
        connect(tmp_path / "db").execute("BEGIN IMMEDIATE")
        database.execute("BEGIN IMMEDIATE")
    finally:
        gc.enable()


def test_a_backup_tells_a_damaged_file_from_one_that_cannot_be_written(database, tmp_path):
    (tmp_path / "damaged").write_bytes(b"not a database" * 500)
    (tmp_path / "read-only").touch()
    raised = []
    for target in ("damaged", "read-only?mode=ro"):
        with closing(connect(f"file:{tmp_path}/{target}", uri=True)) as copy, pytest.raises(copy.Error) as error:
            database.backup(copy)
        raised.append(error.type.__name__)
    assert raised == ["DatabaseError", "OperationalError"]


def test_a_statement_takes_as_many_parameters_as_the_limit_says_and_no_more(database):
    limit = database.getlimit(sqlite3.SQLITE_LIMIT_VARIABLE_NUMBER)
    database.execute(f"SELECT ?{limit}", [0] * limit)
    with pytest.raises(database.OperationalError):
        database.execute(f"SELECT ?{limit + 1}", [0] * (limit + 1))


def test_a_result_has_as_many_columns_as_the_limit_says_and_no_more(database):
    columns = ["1"] * database.getlimit(sqlite3.SQLITE_LIMIT_COLUMN)
    database.execute(f"SELECT {', '.join(columns)}")
    with pytest.raises(database.OperationalError):
        database.execute(f"SELECT 1, {', '.join(columns)}")


def test_django_calls_no_method_that_the_adapter_lacks():
    lacking = set(dir(_sqlite3.Connection)) - set(dir(bundled_sqlite.Connection))
    assert {name for name in lacking if f".{name}(" in DJANGO_SOURCE} == set()


def test_django_reads_no_name_and_no_limit_that_the_adapter_lacks(database):
    names = set(re.findall(r"\b(?:Database|sqlite3)\.(\w+)", DJANGO_SOURCE)) & set(dir(sqlite3))
    limits = {name for name in names if name.startswith("SQLITE_LIMIT_")}
    assert limits
    assert all(database.getlimit(getattr(sqlite3, name)) > 0 for name in limits)
    assert names - limits - set(bundled_sqlite.NAMES) == set()
