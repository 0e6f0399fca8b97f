"""The SQLite file of tiles: replaced atomically, read by many threads."""

import hashlib
import os
import sqlite3
import threading
import time
from collections.abc import Iterable, Mapping
from contextlib import closing
from functools import cached_property
from pathlib import Path
from typing import NamedTuple

from django.conf import settings

from boucle.foundation.territories.basemap.builder import RenderedTile

FILE_NAME = "basemap.sqlite3"
FORMAT_VERSION = "1"
RECHECK_SECONDS = 1.0
SCHEMA = """
CREATE TABLE fact (name TEXT PRIMARY KEY, value TEXT NOT NULL) WITHOUT ROWID;
CREATE TABLE drawing (number INTEGER PRIMARY KEY, mark TEXT NOT NULL, packed BLOB NOT NULL);
CREATE TABLE tile (zoom INTEGER, column INTEGER, row INTEGER, drawing INTEGER NOT NULL,
    PRIMARY KEY (zoom, column, row)) WITHOUT ROWID;
"""


def get_path() -> Path:
    return Path(settings.DATA) / FILE_NAME


def write_tiles(tiles: Iterable[RenderedTile], metadata: Mapping[str, str]) -> int:
    """Replace the tile file atomically and return the number of tiles. If there are none, keep the old file."""
    target = get_path()
    new = target.with_name(f".{FILE_NAME}.{os.getpid()}")
    new.unlink(missing_ok=True)
    try:
        with closing(sqlite3.connect(new)) as file:
            new.chmod(0o600)
            file.execute("PRAGMA journal_mode=OFF")  # nobody reads it before the rename
            file.executescript(SCHEMA)
            count, version = _insert_tiles(file, tiles)
            rows = {**metadata, "format": FORMAT_VERSION, "version": version}
            file.executemany("INSERT INTO fact VALUES (?, ?)", rows.items())
            file.commit()
        if count:
            new.replace(target)
        return count
    finally:
        new.unlink(missing_ok=True)


def _insert_tiles(file: sqlite3.Connection, tiles: Iterable[RenderedTile]) -> tuple[int, str]:
    numbers: dict[str, int] = {}
    version_hash, count = hashlib.blake2b(digest_size=6), 0
    for tile, gzipped in tiles:
        etag = hashlib.blake2b(gzipped, digest_size=9).hexdigest()
        if etag not in numbers:
            numbers[etag] = len(numbers) + 1
            file.execute("INSERT INTO drawing VALUES (?, ?, ?)", (numbers[etag], etag, gzipped))
        file.execute("INSERT INTO tile VALUES (?, ?, ?, ?)", (*tile, numbers[etag]))
        version_hash.update(f"{tile}{etag}".encode())
        count += 1
    return count, version_hash.hexdigest()


class StoredTile(NamedTuple):
    etag: str
    gzipped: bytes


class Basemap:
    """A read-only view of the file as it was when opened."""

    def __init__(self, file: Path) -> None:
        # Safe, because the file is replaced rather than modified.
        self.link = f"{file.absolute().as_uri()}?mode=ro&immutable=1"
        self.threads = threading.local()

    def cursor(self) -> sqlite3.Cursor:
        if not hasattr(self.threads, "cursor"):
            self.threads.cursor = sqlite3.connect(self.link, uri=True, check_same_thread=False).cursor()
        cursor: sqlite3.Cursor = self.threads.cursor
        return cursor

    @cached_property
    def metadata(self) -> dict[str, str]:
        return dict(self.cursor().execute("SELECT name, value FROM fact"))

    def get_tile(self, zoom: int, column: int, row: int) -> StoredTile | None:
        found = self.cursor().execute(
            "SELECT mark, packed FROM tile JOIN drawing ON number = drawing WHERE zoom = ? AND column = ? AND row = ?",
            (zoom, column, row),
        )
        record = found.fetchone()
        return None if record is None else StoredTile(*record)


class CacheEntry(NamedTuple):
    checked_at: float
    file: Path
    state: tuple[int, int, int] | None
    basemap: Basemap | None


cached = CacheEntry(-RECHECK_SECONDS, Path(), None, None)


def get_basemap() -> Basemap | None:
    """Return the basemap or None, checking the file at most once a second."""
    global cached
    now, file = time.monotonic(), get_path()
    if now - cached.checked_at < RECHECK_SECONDS and cached.file == file:
        return cached.basemap
    try:
        stat = file.stat()
        state = (stat.st_ino, stat.st_mtime_ns, stat.st_size)
    except OSError:
        state = None
    if state == cached.state and file == cached.file:
        cached = cached._replace(checked_at=now)
    else:
        cached = CacheEntry(now, file, state, _open_basemap(file) if state else None)
    return cached.basemap


def _open_basemap(file: Path) -> Basemap | None:
    """Open the basemap. Return None if it is corrupt or has another format, so that pages still work."""
    basemap = Basemap(file)
    try:
        return basemap if basemap.metadata.get("format") == FORMAT_VERSION else None
    except sqlite3.DatabaseError:
        return None


def clear_basemap_cache() -> None:
    global cached
    cached = CacheEntry(-RECHECK_SECONDS, Path(), None, None)
