"""Parse and serialise CSL-JSON."""

import json

from boucle.after.library.engine.items import Item, ParseResult


def parse(text: str) -> ParseResult:
    result = ParseResult()
    try:
        given = json.loads(text)
    except (ValueError, RecursionError) as error:
        result.reject(getattr(error, "lineno", 1), text, "syntax")
        return result
    for number, each in enumerate(given if isinstance(given, list) else [given], 1):
        raw = json.dumps(each, ensure_ascii=False)
        if isinstance(each, dict):
            result.add(number, each, raw)
        else:
            result.reject(number, raw, "syntax")
    return result


def serialize(given: list[Item]) -> str:
    return json.dumps(given, ensure_ascii=False, indent=1) + "\n"
