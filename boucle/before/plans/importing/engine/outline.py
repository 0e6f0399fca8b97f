"""Split a document into chapters. A heading is recognised by its style or by its appearance."""

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field

from boucle.foundation.files.engine.documents.blocks import Block, Paragraph
from boucle.foundation.privacy import detector

MAX_TITLE_LENGTH = 120
MIN_STYLED_HEADINGS = 3  # with fewer, the author did not really use styles
NUMBER = re.compile(
    r"(?:(?P<digits>\d{1,2}(?:\.\d{1,2})*)(?:\s?[.)/–-])?|(?P<roman>[IVX]+)\s?[.)/–-]|[A-H][.)])\s+(?=\D)"
)
DIVISION = re.compile(r"(?i)(chapitre|partie|titre|livret|annexe|chapter|part)\s+(\d+|[IVX]+|[A-H])\b")
CONTENTS_LINE = re.compile(r"(\. ?){4}|…{2}")
CARD_HEADING = re.compile(r"(?i)fiche (de |d.)?(r[ée]flexe|action|mission|r[ôo]le|poste)\b.{4}")
LIST_ITEM = re.compile(r" *(-|\d+\.) ")
UNNUMBERED_DEPTH = 9

Rank = tuple[float, ...]  # a heading with a greater rank is nested under the previous heading


@dataclass(eq=False)
class Chapter:
    title: str  # empty for what comes before the first heading
    depth: int = 1
    blocks: list[Block] = field(default_factory=list)


def split_chapters(blocks: Sequence[Block]) -> list[Chapter]:
    chapters = [Chapter("")]
    ranks = _rank_headings(blocks)
    above: list[Rank] = []
    for index, block in enumerate(blocks):
        if isinstance(block, Paragraph) and index in ranks:
            above = [*(rank for rank in above if rank < ranks[index]), ranks[index]]
            number = NUMBER.match(block.text)  # dropped, because the plan numbers its sections itself
            is_plain = number is not None and number[0].strip().isdecimal() and block.text[number.end()].islower()
            chapters.append(Chapter(block.text[number.end() if number and not is_plain else 0 :], len(above)))
        else:
            chapters[-1].blocks.append(block)
    return chapters if chapters[0].blocks else chapters[1:]


def _rank_headings(blocks: Sequence[Block]) -> dict[int, Rank]:
    paragraphs = {index: block for index, block in enumerate(blocks) if isinstance(block, Paragraph)}
    styled: dict[int, Rank] = {index: (0, each.level) for index, each in paragraphs.items() if each.level}
    sizes: Counter[float] = Counter()
    for paragraph in paragraphs.values():
        sizes[paragraph.size] += len(paragraph.text)
    body_size = max(sizes, key=sizes.__getitem__, default=0) or 11
    guessed = {
        index: rank
        for index, paragraph in paragraphs.items()
        if index not in styled and (rank := _guess_rank(paragraph, body_size, _is_in_list(paragraphs, index)))
    }
    if len(styled) >= MIN_STYLED_HEADINGS:
        return (
            styled
            | _rank_card_titles(paragraphs, guessed)
            | {at: rank for at, rank in guessed.items() if paragraphs[at].is_bold and _get_depth(paragraphs[at])}
        )
    # Skip the cover page's large lines: start at the first heading that is numbered or whose style recurs.
    counts = Counter(guessed.values())
    first = next((at for at, rank in guessed.items() if counts[rank] > 1 or _get_depth(paragraphs[at])), 0)
    return styled | {index: rank for index, rank in guessed.items() if index >= first}


def _rank_card_titles(paragraphs: dict[int, Paragraph], guessed: dict[int, Rank]) -> dict[int, Rank]:
    """Rank the titles of action cards that have no heading style, as in a framed banner, beside those that have one."""
    ranks: dict[int, Rank] = {}
    level = 1
    for at, each in paragraphs.items():
        if each.level:
            level = each.level + (not CARD_HEADING.search(each.text))
        elif at in guessed and CARD_HEADING.match(each.text):
            ranks[at] = (0, level)
    return ranks


def _guess_rank(paragraph: Paragraph, body_size: float, is_in_list: bool) -> Rank | None:
    """Return the heading rank that a paragraph's size, case and numbering suggest, or None for body text."""
    text = paragraph.text
    depth = _get_depth(paragraph)
    is_bullet = paragraph.list_depth and not paragraph.is_numbered
    if paragraph.is_aside or is_bullet or not 3 < len(text) <= MAX_TITLE_LENGTH or text[-1] in ".,;!":
        return None
    if (
        text[0].islower()
        or sum(map(str.isalpha, text)) < 3
        or CONTENTS_LINE.search(text)
        or detector.find(text, detector.CONTACT)
    ):
        return None
    is_large = paragraph.size > body_size + 1
    is_numbered_by_hand = depth and not paragraph.is_numbered and not is_in_list and text[-1] != ":"
    if not (paragraph.is_bold or text.isupper() or is_large or is_numbered_by_hand):
        return None
    return (1, -paragraph.size if is_large else 0, depth or (1 if text.isupper() else UNNUMBERED_DEPTH))


def _get_depth(paragraph: Paragraph) -> float:
    """Return the nesting depth implied by a paragraph's numbering, or 0 if it is not numbered.

    “Chapter 1” gives 0.25, “I.” gives 0.5, “1.” gives 1, “A.” gives 1.5 and “1.1” gives 2.
    """
    if DIVISION.match(paragraph.text):
        return 0.25
    number = NUMBER.match(paragraph.text)
    if number is None or not paragraph.text[number.end()].isupper():
        return paragraph.list_depth if paragraph.is_numbered else 0
    if number["digits"]:
        return number["digits"].count(".") + 1
    return 0.5 if number["roman"] else 1.5


def _is_in_list(paragraphs: dict[int, Paragraph], index: int) -> bool:
    """Return whether an adjacent paragraph has the same numbering depth and boldness, as list items do."""
    own = paragraphs[index]
    neighbours = [paragraphs[at] for at in (index - 1, index + 1) if at in paragraphs]
    return any(_get_depth(each) == _get_depth(own) and each.is_bold == own.is_bold for each in neighbours)


def split_text(pieces: Sequence[str], limit: int) -> list[str]:
    """Join Markdown blocks into as few texts as possible, each of at most `limit` characters."""
    texts = [""]
    for piece in (part for whole in _keep_numbers(pieces) for part in _split_block(whole, limit)):
        if len(texts[-1]) + len(piece) + 2 > limit and texts[-1]:
            texts.append("")
        is_same_list = LIST_ITEM.match(piece) and LIST_ITEM.match(texts[-1].rpartition("\n")[2])
        texts[-1] += ("\n" if is_same_list else "\n\n") + piece if texts[-1] else piece
    return texts


def _keep_numbers(pieces: Sequence[str]) -> Iterator[str]:
    """Markdown counts on from a list's first number. After a gap, changing the delimiter starts another list."""
    expected = None
    delimiter = "."
    for piece in pieces:
        if item := re.match(r"(\d{1,4})\. ", piece):
            if expected not in (None, int(item[1])):
                delimiter = ")" if delimiter == "." else "."
            expected = int(item[1]) + 1
        elif not piece.startswith(" "):
            expected = None
            delimiter = "."
        yield piece.replace(".", delimiter, 1) if item else piece


def _split_block(text: str, limit: int) -> Iterator[str]:
    """Cut a long block between lines, or else between words. Each part of a table repeats its header."""
    header = "".join(text.splitlines(keepends=True)[:2]) if text.startswith("| ") else ""
    header = header if len(header) < limit // 4 else ""
    while len(text) > limit:
        start = len(header) + 1
        end = next((at for mark in ("\n", ". ", " ") if (at := text.rfind(mark, start, limit)) > 0), limit - 1) + 1
        yield text[:end].rstrip()
        text = header + text[end:]
    yield text
