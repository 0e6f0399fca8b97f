"""The paragraphs and tables of a document, whatever its format."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from itertools import groupby, pairwise
from typing import NamedTuple

from boucle.foundation.files.engine.documents import symbols

IMAGE = "\ufffc"  # Unicode's object replacement character marks where an image stood
BLANK = "[à compléter]"  # stands for a form field that still shows its prompt
RAISED = str.maketrans("0123456789", "⁰¹²³⁴⁵⁶⁷⁸⁹")  # as plain digits, a note mark would join the number before it
MAX_CHARACTERS = 3_000_000
MAX_COLUMNS = 64  # Word's own limit is 63


class Run(NamedTuple):
    text: str
    is_bold: bool = False
    size: float = 0  # in points; 0 if unknown
    is_italic: bool = False
    url: str = ""  # set on the run that spells out a link's target, after its label
    is_struck: bool = False
    is_hidden: bool = False
    font: str = ""
    is_raised: bool = False


@dataclass(frozen=True)
class Paragraph:
    runs: Sequence[Run]
    level: int = 0  # heading level; 0 if the paragraph has no heading style
    list_depth: int = 0  # 0 outside lists
    is_numbered: bool = False  # numbered automatically, so the number is not in the text
    is_aside: bool = False  # True for a note, a page header or a contents line, which cannot be a heading
    style: str = ""  # the name of its style, in lower case
    number: int = 1  # its place in a numbered list
    image: str = ""  # for an IMAGE, its path in the archive

    @property
    def text(self) -> str:
        return " ".join("".join(run.text for run in self.runs).split())

    @property
    def lines(self) -> str:
        """The text with its line breaks."""
        lines = "".join(run.text for run in self.runs).splitlines()
        return "\n".join(" ".join(line.split()) for line in lines if line.strip())

    @property
    def is_bold(self) -> bool:
        return all(run.is_bold for run in self.runs if any(map(str.isalpha, run.text)))

    @property
    def size(self) -> float:
        return min((run.size for run in self.runs if run.text.strip()), default=0)


@dataclass(frozen=True)
class Table:
    rows: Sequence[Sequence[str]]
    merged: frozenset[tuple[int, int]] = frozenset()  # row and column of each cell that repeats the one above


Block = Paragraph | Table


@dataclass
class Document:
    blocks: list[Block]
    margins: list[str] = field(default_factory=list)  # page headers and footers, comments
    unread_pages: list[int] = field(default_factory=list)  # pages of a PDF that have no text
    left_out: list[str] = field(default_factory=list)  # struck or hidden passages


def keep_valid(runs: Iterable[Run], left_out: list[str]) -> list[Run]:
    """Return the runs that are neither struck nor hidden, and add the other passages to `left_out`."""
    kept: list[Run] = []
    for is_void, group in groupby((run for run in runs if run.text), lambda run: run.is_struck or run.is_hidden):
        decoded = [run._replace(text=symbols.decode(run.text, run.font)) for run in group]
        text = "".join(run.text for run in decoded)
        if not is_void:
            kept += [run._replace(text=run.text.translate(RAISED)) if run.is_raised else run for run in decoded]
            continue
        left_out += [text.strip()] if text.strip() else []
        kept += [Run(" ")] if text != text.strip() else []
    return kept


def build_table(rows: Sequence[Sequence[Sequence[Block]]]) -> Iterator[Block]:
    """Yield a Table built from the cells. If the table is only used for layout, yield the cells' content instead."""
    rows = [row for row in rows if any(row)]
    is_nested = any(isinstance(block, Table) for row in rows for cell in row for block in cell)
    if is_nested or len(rows) < 2 or max(map(len, rows)) < 2:
        yield from (block for row in rows for cell in row for block in cell)
        return
    while len(rows) > 2 and sum(map(bool, rows[0])) == 1 < sum(map(bool, rows[1])) and rows[0][0]:
        yield from rows[0][0]  # this row is a title that spans the table
        rows = rows[1:]
    merged = frozenset(
        (number, at)
        for number, (above, row) in enumerate(pairwise(rows), start=1)
        for at, (upper, cell) in enumerate(zip(above, row, strict=False))
        if cell and cell is upper
    )
    yield Table([["\n".join(list_texts(cell)) for cell in row] for row in rows], merged)


def list_texts(blocks: Iterable[Block]) -> Iterator[str]:
    for block in blocks:
        if isinstance(block, Table):
            yield from (cell for row in block.rows for cell in row if cell)
        else:
            yield block.lines
