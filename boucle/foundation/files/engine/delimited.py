"""Streaming CSV parser that tolerates any usual delimiter, quoted line breaks and broken rows.

An unclosed quote loses one row, not the rest of the file (compare frictionless-py #1048). Two stray quotes on different
lines would join those lines into one record. The parser splits them again if each line has the expected number of
cells.
"""

import csv
import re
from collections import Counter, deque
from collections.abc import Container, Iterable, Iterator
from itertools import islice
from math import log
from typing import BinaryIO

from boucle.foundation.core.errors import gettext_noop as _
from boucle.foundation.files.engine import encodings, headers
from boucle.foundation.files.engine.table import Line, Note, UnreadableFileError

DELIMITERS = (";", ",", "\t", "|")
MAX_QUOTED_LINES = 300  # a longer field is treated as unclosed
SAMPLE_SIZE = 60  # records used to detect the delimiter
SEP_DIRECTIVE = re.compile(r"\"?sep=(.)\"?\s*$", re.IGNORECASE)  # Excel's `sep=` first line
CODE_FENCE = "```"  # around a list pasted from a chat or documentation
ESCAPED_FORMULA = re.compile(r"'[=@+\-\t\r]")  # apostrophe added by exports against formula injection (OWASP)
STRAY_QUOTE_NOTE = _("Line %(line)s: a quotation mark is never closed. It is ignored, and each line is read as a row.")
LONG_CELL_NOTE = _(
    "Lines %(line)s to %(last)s are read as one row, because quotation marks join them. Remove these if it is wrong."
)


def detect_delimiter(file: BinaryIO, encoding: str, known: Container[str]) -> str:
    """Return the declared delimiter, else the one that gives the most consistent and widest records."""
    sample = list(islice(_iter_balanced_records(encodings.decode_lines(file, encoding)), SAMPLE_SIZE))
    declared = SEP_DIRECTIVE.match(sample[0]) if sample else None
    if declared:
        return declared.group(1)
    texts = [text for text in sample if text.strip() and not text.startswith(CODE_FENCE)]

    def score(delimiter: str) -> float:
        counts = [len(_split_record(text, delimiter)) for text in texts]
        usual = max(counts, key=lambda count: (count > 1, counts.count(count), count), default=1)
        return (counts.count(usual) / len(counts)) ** 2 * log(usual) if usual > 1 else 0.0

    candidates = [each for each in DELIMITERS if each != "," or not _is_column_of_sentences(texts, known)]
    return max(candidates, key=score)


def read_lines(file: BinaryIO, encoding: str, delimiter: str, notes: list[Note]) -> Iterator[Line]:
    source = _LineSource(encodings.decode_lines(file, encoding))
    widths: Counter[int] = Counter()
    while lines := source.take_record(delimiter):
        number = source.number
        text = "".join(lines)
        if '"' in text:
            width = max(widths, key=lambda count: (count > 1, widths[count], count), default=0)
            if _has_bare_ditto_marks(lines, delimiter, width):
                source.put_back(lines[1:])
                yield Line(number, [_unescape_formula(cell.strip()) for cell in lines[0].split(delimiter)])
                continue
            text, used = _resolve_quotes(lines, delimiter, width, number, notes)
            source.put_back(lines[used:])
            if not text:
                yield Line(number, [], "quote")
        if text.strip() and not text.startswith(CODE_FENCE) and not (number == 1 and SEP_DIRECTIVE.match(text)):
            cells = _split_record(text, delimiter)
            widths[len(cells)] += 1
            yield Line(number, [_unescape_formula(cell.strip()) for cell in cells])


def _is_column_of_sentences(records: list[str], known: Container[str]) -> bool:
    """Return whether commas are punctuation under a lone header. A French spreadsheet does not quote them."""
    if not records or "," in records[0] or headers.normalize_header(records[0]) not in known:
        return False
    pieces = [piece for record in records[1:] for piece in record.split(",")]
    has_other_header = any(headers.normalize_header(piece) in known for piece in pieces)
    return not has_other_header and all(record.count(",") == record.count(", ") for record in records)


def _has_bare_ditto_marks(lines: list[str], delimiter: str, width: int) -> bool:
    """Return whether the first line is a whole row whose only quotes are ditto marks, each alone in its cell."""
    cells = [cell.strip() for cell in lines[0].split(delimiter)]
    is_whole = width > 1 and all(line.count(delimiter) == width - 1 for line in lines[:2])
    return is_whole and cells.count('"') == lines[0].count('"')


def _resolve_quotes(lines: list[str], delimiter: str, width: int, number: int, notes: list[Note]) -> tuple[str, int]:
    """Decide whether a quote really joins these `lines` into one record, or is a stray character.

    Return the record's text ("" to reject it) and the number of lines that it uses. `width` is the table's usual number
    of cells. A note is added to `notes` if the quotes look wrong.
    """
    text = "".join(lines)
    spans = list(_iter_quoted_spans(text, delimiter))
    if spans and spans[-1][1] < 0:
        return "", 1
    broken = [text[start:end] for start, end in spans if text[end:].split(delimiter, 1)[0].strip()]
    if len(lines) == 1:
        has_lost_cells = any(delimiter in cell for cell in broken) and len(_split_record(text, delimiter)) < width
        return "" if has_lost_cells else text, 1
    opening = next(start for start, end in spans if end > len(lines[0]))
    alone = lines[0][:opening] + lines[0][opening + 1 :]
    first = len(_split_record(alone, delimiter))
    others = [len(_split_record(line, delimiter)) for line in lines[1:] if line.strip()]
    is_broken = any("\n" in cell or "\r" in cell for cell in broken)
    if is_broken and not (first == width > 1 and others[0] >= width and not _has_open_quote(alone, delimiter)):
        return "", 1 if max(others) >= width else len(lines)
    if not is_broken and not (width > 2 and {first, *others} == {width}):
        return text, len(lines)
    if not is_broken and (text.count('"') > 2 or delimiter not in lines[0][opening:]):
        # The line break is probably intended. Either other cells are quoted too, or the quote swallows no delimiter.
        notes.append(Note("long cell", LONG_CELL_NOTE, {"line": number, "last": number + len(lines) - 1}))
        return text, len(lines)
    notes.append(Note("quote", STRAY_QUOTE_NOTE, {"line": number}))
    return alone, 1


def _unescape_formula(cell: str) -> str:
    return cell[1:] if cell[:1] == "'" and ESCAPED_FORMULA.match(cell) else cell


class _LineSource:
    """Physical lines, taken one record at a time. `number` is the line on which the last record starts."""

    def __init__(self, lines: Iterable[str]) -> None:
        self.rest = iter(lines)
        self.pushed_back: deque[str] = deque()
        self.number = self.taken = 0

    def take_record(self, delimiter: str) -> list[str]:
        """Return the lines of the next record, which has several if a quoted cell spans lines. Return [] at the end."""
        lines: list[str] = []
        while not lines or (len(lines) < MAX_QUOTED_LINES and _has_open_quote("".join(lines), delimiter)):
            line = self.pushed_back.popleft() if self.pushed_back else next(self.rest, None)
            if line is None:
                break
            lines.append(line)
        self.number, self.taken = self.taken + 1, self.taken + len(lines)
        return lines

    def put_back(self, lines: list[str]) -> None:
        self.pushed_back.extendleft(reversed(lines))
        self.taken -= len(lines)


def _iter_balanced_records(physical: Iterable[str]) -> Iterator[str]:
    """Yield the records without knowing the delimiter. Yield "" for a record with an odd number of quotes."""
    source = _LineSource(physical)
    while lines := source.take_record(""):
        is_open = _has_open_quote("".join(lines), "")
        source.put_back(lines[1:] if is_open else [])
        yield "" if is_open else "".join(lines)


def _has_open_quote(text: str, delimiter: str) -> bool:
    if '"' not in text:
        return False
    if not delimiter:
        return text.count('"') % 2 == 1
    return any(end < 0 for _start, end in _iter_quoted_spans(text, delimiter))


def _iter_quoted_spans(text: str, delimiter: str) -> Iterator[tuple[int, int]]:
    """Yield the start and end of each quoted cell; the end is -1 if the quote never closes."""
    index = 0
    while True:
        if text.startswith('"', index):
            start = index
            index = _find_closing_quote(text, index + 1)
            yield start, index
        if index < 0 or not (index := text.find(delimiter, index) + 1):
            return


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
    try:
        return next(csv.reader([*text.rstrip("\r\n").splitlines(keepends=True)], delimiter=delimiter), [])
    except csv.Error as error:  # a cell of more than 131,072 characters
        raise UnreadableFileError("long") from error
