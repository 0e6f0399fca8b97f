"""The link type of every menu."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any


@dataclass(frozen=True)
class NavLink:
    label: Any  # lazy
    url: str
    is_current: bool = False
    count: int = 0  # of things that await somebody
    children: Sequence["NavLink"] = ()  # the second level, shown while this link is current
