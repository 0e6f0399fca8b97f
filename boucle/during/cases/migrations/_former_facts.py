"""Read the facts that earlier releases kept in keys and sentences. Only upgrades and laptops' journals need this.

The labels are those that were released, whatever the catalogues say today.
"""

import re
from typing import Any

NO_NAME = "—"
CALLBACK = re.compile(r"(?:Number to call back|Numéro à rappeler)\s?: (.{1,60})$")
NAME = re.compile(r"^(?:Concerns|Concerne)\s?: (.{1,160})$", re.MULTILINE)
SIZE = re.compile(r"^(?:Number of people|Nombre de personnes)\s?: (\d{1,6})$", re.MULTILINE)


def read_key(key: str) -> dict[str, Any]:
    """Return a case's `origin`, `is_erased` and `subscriber_id`."""
    origin, _colon, rest = key.partition(":")
    is_subscriber = origin == "subscriber" and rest.isdecimal()
    return {
        "origin": "sms" if key.startswith("message:sms:") else origin,
        "is_erased": rest.startswith("purged:"),
        "subscriber_id": int(rest) if is_subscriber else None,
    }


def read_callback(note: str) -> str:
    found = CALLBACK.search(note)
    return found[1] if found else ""


def read_concerned(text: str) -> dict[str, Any]:
    """Return a message's `name` and `size`."""
    name = NAME.search(text)
    size = SIZE.search(text)
    return {"name": name[1] if name else "", "size": int(size[1]) if size else None}
