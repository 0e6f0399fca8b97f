"""Helpers that `test_released_backups.py` shares with other tests."""

from pathlib import Path

RELEASED = Path(__file__).parent / "released"
BY_SQLITE, BY_POSTGRESQL = RELEASED / "release-0.1.0.backup", RELEASED / "release-0.1.0-postgresql.backup"
