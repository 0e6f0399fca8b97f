"""Choose the SQLite library behind `sqlite3`: the system's if it has the WAL-reset fix, otherwise pysqlite3's.

The bug (sqlite.org/wal.html) can lose commits when several connections write and checkpoint at once, as Boucle's do.
"""

import sqlite3
import sys

# The bug is fixed from this version on, and in two older branches.
WAL_FIX, WAL_BACKPORTS = (3, 51, 3), ((3, 50, 7), (3, 44, 6))
DJANGO_BACKEND = "django.db.backends.sqlite3.base"


def choose() -> None:
    """Fill the `sqlite3` module with pysqlite3's names, if only pysqlite3 has the fix.

    The module is changed in place, so that code which has already imported it follows. Two libraries that open one
    file in one process release each other's locks, which damages it.
    """
    if has_wal_fix(sqlite3.sqlite_version_info):
        return
    if DJANGO_BACKEND in sys.modules:  # its cursor already derives from the system's
        return
    try:
        from boucle.foundation.core import bundled_sqlite
    except ImportError:  # pysqlite3 has no wheel for this platform
        return
    if not has_wal_fix(bundled_sqlite.NAMES["sqlite_version_info"]):  # compiled here, against the system's library
        return
    for module in (sqlite3, sqlite3.dbapi2):
        vars(module).update(bundled_sqlite.NAMES)


def has_wal_fix(version: tuple[int, ...]) -> bool:
    return version >= WAL_FIX or any(version[:2] == fix[:2] and version >= fix for fix in WAL_BACKPORTS)


def is_bundled() -> bool:
    """Return whether this process runs on pysqlite3's library."""
    return sqlite3.Cursor.__module__.startswith("pysqlite3")
