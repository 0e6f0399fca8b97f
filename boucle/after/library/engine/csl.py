"""Parse and serialise CSL-JSON, the bibliography format of the Citation Style Language."""

import json

from boucle.after.library.engine.items import Item, ParseResult


def parse(text: str) -> ParseResult:
    result = ParseResult()
    try:
        data = json.loads(text)
    except (ValueError, RecursionError) as error:
        result.reject(getattr(error, "lineno", 1), text, "syntax")
        return result
    for number, each in enumerate(data if isinstance(data, list) else [data], 1):
        raw = json.dumps(each, ensure_ascii=False)
        if isinstance(each, dict):
            result.add(number, each, raw)
        else:
            result.reject(number, raw, "syntax")
    return result


def serialize(csl_items: list[Item]) -> str:
    return json.dumps(csl_items, ensure_ascii=False, indent=1) + "\n"
