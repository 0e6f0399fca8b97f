"""Render a live page's fragment at most once a second, for all the screens that reload it from this process.

Only a page's own reloads share. A page that somebody opens, which includes the answer to a form, is rendered anew.
"""

import threading
from collections.abc import Callable, Hashable
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from functools import lru_cache
from typing import Any, TypeVar, cast

from django.http import HttpRequest
from django.utils import timezone, translation

from boucle.foundation.core import clock, viewer

T = TypeVar("T")

MAX_AGE = timedelta(seconds=1)
MAX_FRAGMENTS = 512  # a crisis has a few for each audience and language
RELOAD_HEADER = "HTTP_LIVE_RELOAD"  # in `request.META`; sent by live.js


@dataclass
class _Slot:
    value: Any = None
    rendered_at: datetime | None = None  # when it ended, so that a slow rendering also serves those who waited for it
    lock: threading.Lock = field(default_factory=threading.Lock)

    @property
    def is_recent(self) -> bool:
        return self.rendered_at is not None and timedelta(0) <= clock.now() - self.rendered_at < MAX_AGE


def share(
    request: HttpRequest, key: Hashable, render: Callable[[], T], *, on_reuse: Callable[[T], object] | None = None
) -> T:
    """Return the result of `render`, or the one that another reload got within the last second. Do not modify it.

    The caller checks the reader's rights first. `key` names the crisis and the fragment. If the fragment shows names,
    `render` logs its first reader, and `on_reuse` each of the others.
    """
    if RELOAD_HEADER not in request.META:
        return render()
    # Components leave out what a read-only member may not use, and an observer gets no names.
    audience = (viewer.is_read_only(request), viewer.is_observer(request))
    slot = get_slot(key, audience, translation.get_language(), timezone.get_current_timezone())
    with slot.lock:
        is_reused = slot.is_recent
        if not is_reused:
            slot.value = render()
            slot.rendered_at = clock.now()
        value = cast(T, slot.value)
    if is_reused and on_reuse:
        on_reuse(value)
    return value


@lru_cache(maxsize=MAX_FRAGMENTS)
def get_slot(*key: Hashable) -> _Slot:
    return _Slot()
