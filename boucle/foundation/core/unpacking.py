"""Bound what a compressed file may unpack to: a megabyte can hold a gigabyte."""

import bz2
import gzip
import zlib
from collections.abc import Callable
from contextlib import suppress
from typing import IO, Any

from boucle.foundation.core.isolation import IsolationError

MAX_RATIO = 100  # real lists and maps shrink about tenfold
ALWAYS_ALLOWED_BYTES = 20_000_000
CHUNK_BYTES = 1 << 20
OPENERS: dict[bytes, Callable[[IO[bytes]], Any]] = {b"\x1f\x8b": gzip.open, b"BZ": bz2.open}


def compute_limit(packed_bytes: int) -> int:
    return max(ALWAYS_ALLOWED_BYTES, MAX_RATIO * packed_bytes)


def check_size(file: IO[bytes], limit: int) -> None:
    """Raise IsolationError if a gzip or bzip2 file unpacks to more than `limit`. Its reader reports any damage."""
    file.seek(0)
    opener = OPENERS.get(file.read(2))
    file.seek(0)
    if opener is None:
        return
    with suppress(OSError, EOFError, zlib.error), opener(file) as unpacked:
        while unpacked.read(CHUNK_BYTES):
            if unpacked.tell() > limit:
                raise IsolationError("limit")
    file.seek(0)
