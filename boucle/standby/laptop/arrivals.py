"""Remember which lines and messages each exchange brought, to recognise forms on pages that were loaded before it.

The site's log lines take numbers that the laptop's had, and its messages may have lower ids than those already shown.
"""

from typing import Any

import orjson

from boucle.standby.laptop import state

FILE, MAX_EXCHANGES = "arrivals.json", 500
LINES, MESSAGES = "watch.LogEntry", "watch.Message"
COLUMNS = {LINES: ("room_id", "number"), MESSAGES: ("signal_id", "id")}  # the parent, and the position within it


def record(served_at: str, incoming: list[list[Any]]) -> None:
    firsts: dict[str, int] = {}
    for label, old, new in incoming:
        if label in COLUMNS and new and not (old and all(old[name] == new[name] for name in COLUMNS[label])):
            parent, position = (new[name] for name in COLUMNS[label])
            firsts[f"{label}:{parent}"] = min(position, firsts.get(f"{label}:{parent}", position))
    if firsts:
        state.write_atomically(state.get_path(FILE), orjson.dumps([*_load(), [served_at, firsts]][-MAX_EXCHANGES:]))


def find_first(label: str, parent: int, *, after: str) -> int | None:
    """Return the lowest line number of a room, or message id of a signal, that arrived after that exchange."""
    key = f"{label}:{parent}"
    return min((firsts[key] for served_at, firsts in _load() if served_at > after and key in firsts), default=None)


def _load() -> Any:
    return orjson.loads(path.read_bytes()) if (path := state.get_path(FILE)).exists() else []
