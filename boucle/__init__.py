"""Boucle. Importing it chooses the process's SQLite library, before any of its modules can open a database."""

from boucle.foundation.core import sqlite_library

sqlite_library.choose()
