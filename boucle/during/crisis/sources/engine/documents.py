"""Lenient access to the JSON documents of official services."""

import math
from typing import Any

import orjson

from boucle.during.crisis.sources.engine import charsets


def parse_object(content: bytes) -> dict[str, Any]:
    """Parse a JSON object. Anything else, such as a maintenance page, gives an empty object."""
    found = _parse(content)
    return found if isinstance(found, dict) else {}


def parse_list(content: bytes) -> list[dict[str, Any]]:
    """Parse a JSON list of objects. Anything else gives an empty list."""
    found = _parse(content)
    return [each for each in found if isinstance(each, dict)] if isinstance(found, list) else []


def get_objects(parent: dict[str, Any], name: str) -> list[dict[str, Any]] | None:
    found = parent.get(name)
    return [each for each in found if isinstance(each, dict)] if isinstance(found, list) else None


def parse_number(value: Any) -> float | None:
    try:
        number = float(str(value))
    except ValueError:
        return None
    return number if math.isfinite(number) else None


def _parse(content: bytes) -> Any:
    try:
        return orjson.loads(charsets.decode_body(content))
    except ValueError:
        return None
