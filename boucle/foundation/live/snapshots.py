"""Channels that carry a current state instead of events, so that a page opened later gets it too.

A snapshot is computed once for all the pages that poll it from this process, and sent only when it has changed.
"""

import time
import zlib
from collections.abc import Callable
from functools import lru_cache
from typing import Any

import orjson

from boucle.foundation.live.queries import MAX_BUFFERED_CHANNELS

REFRESH_SECONDS = 0.4
RETRY = b"retry: 700\n\n"  # milliseconds
SEPARATOR = "="  # a provider's name, then what it is given

PROVIDERS: dict[str, Callable[[str], dict[str, Any]]] = {}


class _Snapshot:
    version = 0
    event = b""
    read_at = -REFRESH_SECONDS

    @property
    def is_fresh(self) -> bool:
        return time.monotonic() - self.read_at < REFRESH_SECONDS


def is_snapshot(channel: str) -> bool:
    return channel.partition(SEPARATOR)[0] in PROVIDERS


def is_buffered(channel: str) -> bool:
    return get_snapshot(channel).is_fresh


def render(channel: str, seen_version: int, *, can_read: bool = True) -> bytes:
    """Return the state as one server-sent event, unless the page has it already."""
    snapshot = get_snapshot(channel)
    if can_read and not snapshot.is_fresh:
        name, _separator, argument = channel.partition(SEPARATOR)
        text = orjson.dumps(PROVIDERS[name](argument))
        version = zlib.crc32(text) // 2 + 1  # never 0, which a new page sends
        snapshot.event = b"id: %d\ndata: %s\n\n" % (version, text)
        snapshot.version = version
        snapshot.read_at = time.monotonic()
    return RETRY if snapshot.version == seen_version else RETRY + snapshot.event


@lru_cache(maxsize=MAX_BUFFERED_CHANNELS)
def get_snapshot(channel: str) -> _Snapshot:
    return _Snapshot()
