"""The link class that every menu uses."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any


@dataclass(frozen=True)
class NavLink:
    label: Any  # lazy translation
    url: str
    is_current: bool = False
    count: int = 0  # number of items waiting, shown as a badge
    children: Sequence["NavLink"] = ()  # submenu, shown while this link is the current one
