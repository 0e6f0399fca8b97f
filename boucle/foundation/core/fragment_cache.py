"""A per-process cache of HTML fragments. After an event, many open pages reload the same fragment."""

import threading
from collections import OrderedDict
from collections.abc import Callable, Hashable
from dataclasses import dataclass

from boucle.foundation.core import clock

MAX_AGE_SECONDS = 5  # some changes publish no event
# Minimum time between two event-driven renderings, so that a burst of events cannot use all the CPU.
MIN_INTERVAL_SECONDS = 1
MAX_FRAGMENTS = 16
LOCK = threading.Lock()  # without the lock, every thread would render the same fragment


@dataclass(frozen=True)
class Fragment:
    html: str
    event: int  # the number of the latest event that it includes
    rendered_at: float  # Unix time
    follows_event: bool  # True if a new event caused this rendering

    def is_usable(self, event: int) -> bool:
        age = clock.now().timestamp() - self.rendered_at
        if self.event >= event:
            return 0 <= age < MAX_AGE_SECONDS
        return self.follows_event and 0 <= age < MIN_INTERVAL_SECONDS


fragments: OrderedDict[Hashable, Fragment] = OrderedDict()


def get_or_render(key: Hashable, event: int, render: Callable[[], str]) -> str:
    """Return the cached HTML for `key`, calling `render` if it is missing or outdated.

    `event` is the number of the latest live event. HTML that was rendered before that event is outdated, but during a
    burst of events it is still served for up to a second.
    """
    if (known := fragments.get(key)) and known.is_usable(event):
        return known.html
    with LOCK:
        if (known := fragments.get(key)) and known.is_usable(event):
            return known.html
        html = render()
        fragments[key] = Fragment(html, event, clock.now().timestamp(), known is not None and known.event < event)
        fragments.move_to_end(key)
        if len(fragments) > MAX_FRAGMENTS:
            fragments.popitem(last=False)
        return html
