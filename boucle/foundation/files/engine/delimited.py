"""Streaming CSV parser that tolerates any usual delimiter, quoted line breaks and broken rows.

An unclosed quote loses one row, not the rest of the file (compare frictionless-py #1048).
"""

import csv
import re
from collections import deque
from collections.abc import Iterable, Iterator
from itertools import islice
from math import log
from typing import BinaryIO

from boucle.foundation.files.engine import encodings
from boucle.foundation.files.engine.table import Line

DELIMITERS = (";", ",", "\t", "|")
MAX_QUOTED_LINES = 300  # a longer field is treated as unclosed
SAMPLE_SIZE = 60  # records used to detect the delimiter
SEP_DIRECTIVE = re.compile(r"\"?sep=(.)\"?\s*$", re.IGNORECASE)  # Excel's `sep=` first line
CODE_FENCE = "```"  # around a list pasted from a chat or documentation
ESCAPED_FORMULA = re.compile(r"'[=@+\-\t\r]")  # apostrophe added by exports against formula injection (OWASP)


def detect_delimiter(file: BinaryIO, encoding: str) -> str:
    """Return the declared delimiter, else the one that gives the most consistent and widest records."""
    sample = list(islice(_iter_records(encodings.decode_lines(file, encoding)), SAMPLE_SIZE))
    declared = SEP_DIRECTIVE.match(sample[0][1]) if sample else None
    if declared:
        return declared.group(1)
    texts = [
        text for _, text, is_complete in sample if is_complete and text.strip() and not text.startswith(CODE_FENCE)
    ]

    def score(delimiter: str) -> float:
        counts = [len(_split_record(text, delimiter)) for text in texts]
        usual = max(counts, key=lambda count: (count > 1, counts.count(count), count), default=1)
        return (counts.count(usual) / len(counts)) ** 2 * log(usual) if usual > 1 else 0.0

    return max(DELIMITERS, key=score)


def read_lines(file: BinaryIO, encoding: str, delimiter: str) -> Iterator[Line]:
    for number, text, is_complete in _iter_records(encodings.decode_lines(file, encoding), delimiter):
        if not is_complete:
            yield Line(number, [], "quote")
        elif text.strip() and not text.startswith(CODE_FENCE) and not (number == 1 and SEP_DIRECTIVE.match(text)):
            yield Line(number, [_unescape_formula(cell.strip()) for cell in _split_record(text, delimiter)])


def _unescape_formula(cell: str) -> str:
    return cell[1:] if cell[:1] == "'" and ESCAPED_FORMULA.match(cell) else cell


def _iter_records(physical: Iterable[str], delimiter: str = "") -> Iterator[tuple[int, str, bool]]:
    """Yield `(line number, text, is_complete)` for each record, joining lines across quoted line breaks."""
    rest = iter(physical)
    pushed_back: deque[str] = deque()
    number = 1
    while True:
        first_line = _next_line(rest, pushed_back)
        if first_line is None:
            return
        record_lines = [first_line]
        while _has_open_quote("".join(record_lines), delimiter) and len(record_lines) < MAX_QUOTED_LINES:
            more = _next_line(rest, pushed_back)
            if more is None:
                break
            record_lines.append(more)
        is_complete = not _has_open_quote("".join(record_lines), delimiter)
        if not is_complete:
            pushed_back.extendleft(reversed(record_lines[1:]))
            record_lines = record_lines[:1]
        yield number, "".join(record_lines), is_complete
        number += len(record_lines)


def _next_line(rest: Iterator[str], pushed_back: deque[str]) -> str | None:
    return pushed_back.popleft() if pushed_back else next(rest, None)


def _has_open_quote(text: str, delimiter: str) -> bool:
    if '"' not in text:
        return False
    if not delimiter:
        return text.count('"') % 2 == 1
    index = 0
    while 0 <= index <= len(text):
        if text.startswith('"', index):
            index = _find_closing_quote(text, index + 1)
            if index < 0:
                return True
        index = text.find(delimiter, index) + 1
        if index == 0:
            return False
    return False


def _find_closing_quote(text: str, index: int) -> int:
    while True:
        index = text.find('"', index)
        if index < 0:
            return -1
        if not text.startswith('""', index):
            return index + 1
        index += 2


def _split_record(text: str, delimiter: str) -> list[str]:
    if '"' not in text:
        return text.rstrip("\r\n").split(delimiter)
    return next(csv.reader([*text.rstrip("\r\n").splitlines(keepends=True)], delimiter=delimiter), [])
