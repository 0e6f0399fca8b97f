"""Parse a neighbour's URL and its open datasets."""

import json
import re
from typing import Any

from boucle.foundation.core import text

HOME_URL = re.compile(r"https?://[^/]+/t/[\w-]+(?=/|$)")
TEXT_FIELDS = ("name", "title", "address", "phone", "territory_name")
LESSON_FIELDS = ("happened", "why", "next", "published_at")
NUMBER_FIELDS = ("free_places", "quantity", "beds", "seats")
MAX_TEXT = 300


def find_home_url(url: str) -> str:
    """Return the home page of the territory that a URL belongs to, or ""."""
    found = HOME_URL.match(url)
    return f"{found[0]}/" if found else ""


def parse_rows(content: bytes, home_url: str) -> list[dict[str, Any]]:
    """Return each row's displayed fields. Raise ValueError unless the content is a complete dataset."""
    rows = json.loads(content)
    if not isinstance(rows, list) or not all(isinstance(row, dict) and "id" in row for row in rows):
        raise ValueError("not a dataset")
    origin = home_url.rpartition("/t/")[0]
    return [
        {
            **{name: _clean(row.get(name)) for name in TEXT_FIELDS},
            **{name: row[name] if isinstance(row.get(name), int) else None for name in NUMBER_FIELDS},
            **{name: _clean(row[name]) for name in LESSON_FIELDS if name in row},
            "is_positive": row["is_positive"] if isinstance(row.get("is_positive"), bool) else None,
            "is_full": row.get("is_full") is True,
            "url": url if (url := _clean(row.get("url"))).startswith(f"{origin}/") else "",
        }
        for row in rows
    ]


def _clean(value: object) -> str:
    return text.clean_line(value.encode(errors="replace").decode())[:MAX_TEXT] if isinstance(value, str) else ""
