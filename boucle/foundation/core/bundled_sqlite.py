"""pysqlite3, adapted to behave as the standard `sqlite3` module does on Debian's library.

pysqlite3 derives from an older version of that module, and compiles SQLite with other options. Only `sqlite_library`
imports this file: everything else imports `sqlite3`.
"""

import sqlite3
from collections import OrderedDict
from functools import cached_property, partial
from typing import Any

from pysqlite3 import dbapi2

DAMAGE_MESSAGES = frozenset({"file is not a database", "database disk image is malformed"})
PRAGMAS = (
    # Overwrite deleted rows. Otherwise erased personal data stays in the file, and in its backups.
    "PRAGMA secure_delete=ON",
    # Under any limit, ANALYZE stores no samples of indexed values. With samples, a query is planned again at each run.
    "PRAGMA analysis_limit=1000000000",
)
# The limits that Django asks for, with the compile option that sets each.
LIMIT_OPTIONS = {sqlite3.SQLITE_LIMIT_VARIABLE_NUMBER: "MAX_VARIABLE_NUMBER", sqlite3.SQLITE_LIMIT_COLUMN: "MAX_COLUMN"}


class Connection(dbapi2.Connection):  # type: ignore[misc]  # pysqlite3 has no types
    def __init__(self, *args: Any, cached_statements: int = 128, **kwargs: Any) -> None:
        super().__init__(*args, cached_statements=0, **kwargs)
        self._statements: OrderedDict[str, object] = OrderedDict()
        self._max_statements = cached_statements
        for pragma in PRAGMAS:
            self.execute(pragma).close()

    def __call__(self, sql: str) -> object:
        """Compile a statement for a cursor, and keep the most recently used ones.

        pysqlite3's own cache keeps the most often used. Once full, it would have no room for a crisis's statements.
        """
        statement = self._statements.pop(sql, None) or super().__call__(sql)
        self._statements[sql] = statement
        if len(self._statements) > self._max_statements:
            self._statements.popitem(last=False)
        return statement

    def getlimit(self, category: int) -> int:
        """Return a limit, by which Django sizes its bulk writes. pysqlite3 can neither read nor lower one."""
        return int(self._compile_options[LIMIT_OPTIONS[category]])

    def rollback(self) -> None:
        """Roll back, and leave open cursors readable. pysqlite3 resets them, which breaks a loop on `iterator()`."""
        if self.in_transaction:
            self.execute("ROLLBACK").close()

    def backup(self, target: Connection, **options: Any) -> None:
        """Copy the database, and raise a plain `DatabaseError` if a file is damaged.

        pysqlite3 raises `OperationalError`, which a restore would take for a busy database or a full disk.
        """
        try:
            super().backup(target, **options)
        except dbapi2.OperationalError as error:
            if str(error) in DAMAGE_MESSAGES:
                raise dbapi2.DatabaseError(str(error)) from error
            raise

    @cached_property
    def _compile_options(self) -> dict[str, str]:
        options = (option.partition("=") for (option,) in self.execute("PRAGMA compile_options").fetchall())
        return {name: value for name, _sign, value in options}


NAMES: dict[str, Any] = {name: value for name, value in vars(dbapi2).items() if not name.startswith("_")}
NAMES |= {"Connection": Connection, "connect": partial(dbapi2.connect, factory=Connection)}
