"""Narrow a search in SQL. The patterns accept too much, and Python then checks each row.

An index of people would be one more copy of their names, so the columns themselves are scanned.
"""

import re
from collections.abc import Iterable, Sequence
from itertools import chain, groupby
from operator import itemgetter
from typing import Any

from django.db.models import BooleanField, Func, JSONField, Q

from boucle.foundation.core import honorifics
from boucle.foundation.personal_data import engine

# SQLite stores JSON in ASCII. Without these prefixes, the escape of a letter or an apostrophe is one character again.
JSON_ESCAPES = ("00a", "00c", "00d", "00e", "00f", "201")


class Resembles(Func):
    """True if a column matches every LIKE pattern of one of the alternatives, in any case."""

    output_field = BooleanField()

    def __init__(self, path: str, alternatives: Sequence[Sequence[str]], *, is_name: bool) -> None:
        super().__init__(path)
        self.alternatives = alternatives
        self.is_name = is_name

    def as_sql(self, compiler: Any, connection: Any, *args: Any, **kwargs: Any) -> tuple[str, Any]:
        source = self.get_source_expressions()[0]
        column = compiler.compile(source)[0]
        is_sqlite = connection.vendor == "sqlite"
        column, like = (column, "LIKE") if is_sqlite else (f"{column}::text", "ILIKE")
        has_letters = any("_" in pattern for each in self.alternatives for pattern in each)
        stored = column
        is_escaped = is_sqlite and has_letters and isinstance(source.output_field, JSONField)
        column = "shortened" if is_escaped else column
        tests = []
        patterns = []
        for first, group in groupby(sorted(self.alternatives, key=tuple), itemgetter(0)):  # each is tested once
            rests = [each[1:] for each in group]
            others = " OR ".join(" AND ".join([f"{column} {like} %s"] * len(rest)) or "1 = 1" for rest in rests)
            tests.append(f"({column} {like} %s AND ({others}))")
            patterns += [f"%{pattern}%" for pattern in chain([first], *rests)]
        if is_escaped:
            for prefix in JSON_ESCAPES:
                stored = f"replace({stored}, '\\u{prefix}', '')"
            return f"(SELECT {' OR '.join(tests)} FROM (SELECT {stored} AS shortened))", patterns
        if self.is_name:  # the patterns allow only for the accents of Western Europe
            has_accents = f"length({column}) < length(CAST({column} AS BLOB))"
            tests.append(f"({has_accents} AND {column} GLOB '*[Ā-ỿ]*')" if is_sqlite else f"{column} ~ '[Ā-ỿ]'")
        return f"({column} <> '' AND ({' OR '.join(tests)}))", patterns


def match_any(paths: Iterable[str], alternatives: Sequence[Sequence[str]], *, is_name: bool = False) -> Q:
    tests = [Resembles(path, alternatives, is_name=is_name) for path in paths if alternatives]
    return Q(Q(pk__in=()), *tests, _connector=Q.OR)


def for_words(words: str) -> str:
    """Return a LIKE pattern for folded words that also matches them as they were typed."""
    any_ligature = re.sub("[oa]e", "%", words)  # "oe" may be stored as the one character "œ"
    # Only digits and these consonants never take an accent: "c", "n" and the vowels may, and separators vary.
    return re.sub("[^bdfghj-mp-tvwxz0-9%]", "_", any_ligature)


def for_number(number: str) -> str:
    return "%".join(number[-engine.SIGNIFICANT_DIGITS :])


def for_terms(terms: engine.Terms, names: Iterable[str] = ()) -> list[list[str]]:
    """`names` are added as they are spelt, for their rarer accents."""
    found = {(for_number(number),) for number in terms.numbers} | {(email,) for email in terms.emails}
    found |= {(word,) for name in names for word in name.split() if max(word) > "ÿ"}
    phrases: set[tuple[str, ...]] = set()
    for first, *rest in map(str.split, terms.phrases):
        # A whole phrase is far more selective than its words. One or two characters separate them: "M. Roux".
        if rest and first in honorifics.ALL:
            ending = for_words(" ".join(rest))
            phrases.update((ending.strip("_"), f"{first[-1]}{gap}{ending}") for gap in ("_", "._"))
        else:
            phrases.update((for_words(each),) for each in _list_spacings([first, *rest]))
    return [*map(list, sorted(found | phrases))]


def _list_spacings(words: list[str]) -> list[str]:
    """Allow for a comma after one of the words."""
    return [f"{' '.join(words[:at])}  {' '.join(words[at:])}".strip() for at in range(len(words))]
