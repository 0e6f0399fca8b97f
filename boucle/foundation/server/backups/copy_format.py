"""Parse PostgreSQL's COPY text format into the values that Django stores on SQLite."""

import json
import re
from collections.abc import Callable, Iterator
from datetime import UTC, datetime
from pathlib import Path

Value = str | int | bytes | None
Parser = Callable[[str], Value]

NULL = "\\N"
ESCAPED = re.compile(r"\\(.)", re.S)
ESCAPES = {"b": "\b", "f": "\f", "n": "\n", "r": "\r", "t": "\t", "v": "\v"}

# Backups of release 0.1.0 do not name their columns. This gives the column order on PostgreSQL, for the tables
# whose order is different on SQLite.
LEGACY_COLUMNS = {
    "account_emailaddress": "id email verified primary user_id",
    "auth_permission": "id name content_type_id codename",
    "library_sheet": (
        "contribution_id variety phase hazard keywords redo sources link archived_link licence held_on review_months"
        " item pictures speakers part position reuse_of_id session_id authors themes"
    ),
    "lifecycle_contribution": (
        "id uid reference kind nature state title text language address lat lon tile licence origin source source_key"
        " secret_hash form_key created_at published_at verified_at review_on number has_waiting_revision is_urgent"
        " held_until asked_at due_at climbs erased_at asked_territory_id asked_theme_id author_id held_by_id"
        " merged_into_id situation_id territory_id theme_id"
    ),
    "situations_theme": "id slug name_fr name_en icon rank parent_id inclusion",
    "socialaccount_socialaccount": "id provider uid last_login date_joined extra_data user_id",
    "territories_territory": ("id code slug name level country population lat lon is_open revision parent_id radius"),
}


def count_rows(path: Path) -> int:
    with path.open("rb") as file:
        return sum(1 for _ in file)


def read_rows(path: Path, parsers: list[Parser]) -> Iterator[list[Value]]:
    with path.open(encoding="utf-8", newline="\n") as file:
        for line in file:
            cells = line.rstrip("\n").split("\t")
            yield [
                None if cell == NULL else parser(_unescape(cell)) for cell, parser in zip(cells, parsers, strict=True)
            ]


def _unescape(cell: str) -> str:
    return ESCAPED.sub(lambda match: ESCAPES.get(match[1], match[1]), cell) if "\\" in cell else cell


def get_parser(declared: str, is_json: bool) -> Parser:
    if is_json:
        return lambda text: json.dumps(json.loads(text))
    return PARSERS.get(declared.lower(), str)


def _parse_boolean(text: str) -> int:
    return int(text == "t")


def _parse_datetime(text: str) -> str:
    """Parse a timestamp and return it as naive UTC text, which is how Django stores it on SQLite."""
    return str(datetime.fromisoformat(text).astimezone(UTC).replace(tzinfo=None))


def _parse_bytes(text: str) -> bytes:
    return bytes.fromhex(text.removeprefix("\\x"))


def _parse_uuid(text: str) -> str:
    return text.replace("-", "")


PARSERS: dict[str, Parser] = {
    "bool": _parse_boolean,
    "datetime": _parse_datetime,
    "blob": _parse_bytes,
    "char(32)": _parse_uuid,
}
