"""Read a PDF's text. A PDF has only positioned characters, so paragraphs and tables are inferred from their layout."""

import io
import math
import re
from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from itertools import accumulate
from typing import Any

import pypdf

from boucle.before.plans.importing.engine.outline import CONTENTS_LINE
from boucle.foundation.core.errors import TranslatableError
from boucle.foundation.core.errors import gettext_noop as _
from boucle.foundation.files.engine.documents.blocks import IMAGE, Block, Document, Paragraph, Run, Table

MAX_PAGES = 600
MIN_PAGE_CHARACTERS = 20
MIN_LAYOUT_SHARE = 0.98
MIN_WRAPPED_LENGTH = 55  # a shorter line ends its paragraph
MARGIN_LINES = 2
CELL = re.compile(r"\S+(?: {1,3}\S+)*")
BULLET = re.compile(r"^\s*[•▪◦●■‣\uf0b7\uf0a7–-]\s+")
LEADING_NUMBER = re.compile(r"^(\s*\d{1,2}(?:(?:\.\d{1,2})+\.?|[.)]))\s+")
PUNCTUATION_GAP = re.compile(r"(?<=\S)\s+(?=[:;!?»])|(?<=«)\s+")
TOO_LONG = _("This PDF is too long or too complex to import. Split it, or import the Word or ODT original.")
SCANNED = _(
    "This PDF is a scan: its pages are images without text. Import the Word or ODT original, or run text recognition"
    " (OCR) on it first."
)


def read_pdf(data: bytes) -> Document:
    reader = pypdf.PdfReader(io.BytesIO(data))
    if len(reader.pages) > MAX_PAGES:
        raise TranslatableError(TOO_LONG)
    pages = [_read_page(page) for page in reader.pages]
    if sum(len(line.text.strip()) for page in pages for line in page) < MIN_PAGE_CHARACTERS * len(pages):
        raise TranslatableError(SCANNED)
    repeated = _find_headers_and_footers(pages)
    document = Document([], list(repeated.values()))
    for number, (page, lines) in enumerate(zip(reader.pages, pages, strict=True), start=1):
        margins = [line for line in _list_edges(lines) if _mask_page_number(line) in repeated]
        body = [line for line in lines if not any(line is margin for margin in margins)]
        document.blocks += _build_blocks(body)
        if not any(line.text.strip() for line in body):
            document.unread_pages.append(number)
        if page.images.keys():
            document.blocks.append(Paragraph([Run(IMAGE)]))
    return document


def _read_page(page: pypdf.PageObject) -> list[Run]:
    """Return the page's lines, spaced as they are printed, each with its font."""
    fragments: defaultdict[int, list[Run]] = defaultdict(list)

    def collect(text: str, page_matrix: Any, text_matrix: Any, font: Any, size: float) -> None:
        if text.strip():
            matrix = pypdf.mult(text_matrix, page_matrix)
            is_bold = "bold" in str((font or {}).get("/BaseFont", "")).lower()
            fragments[round(matrix[5])].append(Run(text, is_bold, round(size * math.hypot(matrix[2], matrix[3]))))

    plain = page.extract_text(visitor_text=collect)
    if not plain.strip():
        return []
    spaced = page.extract_text(extraction_mode="layout", layout_mode_strip_rotated=False)
    # Layout mode misses some embedded text; losing columns is better than losing words.
    text = spaced if len(_remove_whitespace(spaced)) >= MIN_LAYOUT_SHARE * len(_remove_whitespace(plain)) else plain
    fonts = {_remove_whitespace(line.text): line for line in map(Paragraph, fragments.values())}
    return [_build_line_run(line, fonts.get(_remove_whitespace(line))) for line in text.splitlines()]


def _build_line_run(line: str, source: Paragraph | None) -> Run:
    """Return the line with its font. A gap between two separately placed fragments becomes a tab, marking a column."""
    line = PUNCTUATION_GAP.sub(" ", line.replace("\t", " "))
    if source is None:
        return Run(line)
    starts = set(accumulate(len(_remove_whitespace(run.text)) for run in source.runs))

    def mark(gap: re.Match[str]) -> str:
        return "\t" + gap[0][1:] if len(_remove_whitespace(line[: gap.start()])) in starts else gap[0]

    return Run(re.sub(r"(?<=\S) {2,}", mark, line), source.is_bold, source.size)


def _remove_whitespace(text: str) -> str:
    return "".join(text.split())


def _find_headers_and_footers(pages: Sequence[Sequence[Run]]) -> dict[str, str]:
    """Find the page headers and footers, which repeat at the top or bottom of most pages.

    Each key is such a line with its page number masked, and each value is its text.
    """
    edges = [{_mask_page_number(line): " ".join(line.text.split()) for line in _list_edges(page)} for page in pages]
    counts = Counter(key for edge in edges for key in edge)
    return {key: text for edge in edges for key, text in edge.items() if counts[key] > max(2, len(pages) / 2)}


def _list_edges(lines: Sequence[Run]) -> list[Run]:
    filled = [line for line in lines if line.text.strip()]
    return [line for line in filled[:1] + filled[-MARGIN_LINES:] if not line.is_bold]


def _mask_page_number(line: Run) -> str:
    return _remove_whitespace(re.sub(r"(?i)(?:^\s*|page |\s{3})\d+(?: ?(?:/|sur) ?\d+)?\s*$", "#", line.text))


def _build_blocks(lines: Sequence[Run]) -> Iterator[Block]:
    index = 0
    while index < len(lines):
        rows, end = _read_table(lines, index)
        if len(rows) > 1:
            yield Table(rows)
        else:
            end = index + 1
            while end < len(lines) and _is_wrapped(lines[end - 1], lines[end]):
                end += 1
            text = " ".join(line.text.strip() for line in lines[index:end])
            if text:
                run = lines[index]._replace(text=BULLET.sub("", text))
                yield Paragraph([run], list_depth=int(bool(BULLET.match(text))))
        index = end


def _read_table(lines: Sequence[Run], start: int) -> tuple[list[list[str]], int]:
    """Return the rows of the table that starts at this line, if any, and the index of the line after it."""
    columns = _find_cells(lines[start])
    rows: list[list[str]] = []
    end = start
    for index in range(start, len(lines) if len(columns) > 1 else 0):
        cells = _find_cells(lines[index])
        if not cells:
            continue
        is_heading = lines[index].size > lines[start].size + 1 > 1 or (
            LEADING_NUMBER.match(lines[index].text) and len(cells) == 1 and lines[index].is_bold
        )
        if is_heading or CONTENTS_LINE.search(lines[index].text):
            break
        row = [""] * len(columns)
        for position, cell in enumerate(cells):
            at = position if len(cells) == len(columns) else _find_column(cell, columns)
            row[at] = f"{row[at]} {' '.join(cell[0].split())}".strip()
        is_continued = (
            index == end and rows and (not row[0] or (len(cells) == 1 and cells[0].end() < columns[1].start()))
        )
        if is_continued and (not lines[index].is_bold or not row[0]):
            rows[-1] = [f"{above} {below}".strip() for above, below in zip(rows[-1], row, strict=True)]
        elif len(cells) > 1:
            rows.append(row)
        else:
            break
        end = index + 1
    return rows, end


def _find_column(cell: re.Match[str], columns: Sequence[re.Match[str]]) -> int:
    """Return the index of the column whose left or right edge is closest to the cell's."""
    offsets = [min(abs(cell.start() - column.start()), abs(cell.end() - column.end())) for column in columns]
    return offsets.index(min(offsets))


def _find_cells(line: Run) -> list[re.Match[str]]:
    # The gap after a bullet or a heading's number does not start a column.
    text = BULLET.sub(lambda match: " " * len(match[0]), line.text)
    return list(CELL.finditer(LEADING_NUMBER.sub(lambda match: f"{match[1]} ".rjust(len(match[0])), text)))


def _is_wrapped(above: Run, line: Run) -> bool:
    text = " ".join(above.text.split())
    is_same_font = above.is_bold == line.is_bold and (above.size == line.size or not (above.size and line.size))
    is_new = BULLET.match(line.text) or LEADING_NUMBER.match(line.text) or len(_find_cells(line)) != 1
    return len(text) >= MIN_WRAPPED_LENGTH and is_same_font and not is_new and not text[-1].isdecimal()
