"""Split a part of a conference session's report into pieces, usually one per bullet.

Each piece becomes a library article: a lead (an idea to try), fieldwork or a bibliographic reference.
"""

import re
from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import Any

from boucle.after.library.engine import items, links
from boucle.after.library.engine.items import Item
from boucle.foundation.core import text
from boucle.foundation.core.text import shorten

PIECE_TYPES = ("lead", "fieldwork", "question", "reference")
ARROW = re.compile(r"^\s*(?:→|->|⇒|➔)\s*")
BULLET = re.compile(r"^\s*[-•*–]\s+")
MIN_TITLE_LENGTH, MAX_TITLE_LENGTH, MAX_HEADING_LENGTH = 40, 120, 140
ENDS_SENTENCE = re.compile(r"(?<!\.\.)[.?!;:]$")
QUOTED = re.compile(r"«\s*((?:[^«»]|«[^«»]*»)+?)\s*»(?!\s*»)")
ITALIC = re.compile(r"(?<!\*)\*([^*]+)\*(?!\*)")
AUTHOR_LIST_PATTERN = re.compile(r"^[^\W\d_][^\s,]*(?:[ ,&]+(?:et |de |du |la |le |d')?[^\W\d_][^\s,]*){1,9}$")
NON_NAME_WORDS = frozenset(
    "sur voir travaux rapport article projet revue enquete interview entretien exemple travail ressources these guide"
    " le la les un une des du de sociologie notion concept plateforme".split()
)


# Year, issue and pages, which follow the title.
METADATA_PATTERNS = {
    "issued": items.YEAR_PATTERN,
    "issue": re.compile(r"\bn°\s*(\d+)"),
    "page": re.compile(r"\bpp?\.\s*(\d+(?:\s*[-–]\s*\d+)?)"),
}


@dataclass
class Piece:
    """A passage of a report that will become an article.

    `variety` is the article type, and `part` is the sub-theme heading above the passage. `text` is Markdown. `item` is
    the CSL-JSON data of a bibliographic reference.
    """

    variety: str
    part: str
    title: str
    text: str
    line: int
    links: list[str] = field(default_factory=list)
    completed: list[str] = field(default_factory=list)  # links to which a scheme was added
    item: Item = field(default_factory=dict)
    kept: bool = True  # False if the reviewer excludes it


@dataclass
class PendingPiece:
    line: int
    lines: list[str]
    is_arrow: bool

    def accepts_sub_bullets(self) -> bool:
        """Return whether the next bullets are a sub-list of this piece, as they are after a line such as "→ Ideas:"."""
        return self.is_arrow and self.lines[0].rstrip().endswith(":")


def parse_pieces(article_type: str, body: Sequence[tuple[int, str]]) -> list[Piece]:
    """Split `body`, a list of (line number, line), into pieces of that type.

    A heading sets the sub-theme of the pieces after it.
    """
    pieces: list[tuple[str, PendingPiece]] = []
    part = ["", ""]  # an upper-case heading, and its subheading
    following = _list_next_non_blank_lines(body)
    for index, (number, line) in enumerate(body):
        if not line.strip():
            continue
        arrow = ARROW.match(line)
        bullet = BULLET.match(line)
        last = pieces[-1][1] if pieces else None
        if arrow:
            pieces.append((_format_sub_theme(part), PendingPiece(number, [line[arrow.end() :].strip()], True)))
        elif bullet and last is not None and last.accepts_sub_bullets():
            last.lines.append(f"- {line[bullet.end() :].strip()}")
        elif bullet:
            pieces.append((_format_sub_theme(part), PendingPiece(number, [line[bullet.end() :].strip()], False)))
        elif _is_heading(line, following[index]):
            part = _update_headings(part, line.strip("#* "))
            _close_sub_list(last)
        elif last is not None:
            last.lines.append(line.strip())
        else:
            pieces.append((_format_sub_theme(part), PendingPiece(number, [line.strip()], False)))
    return [_build_piece(article_type, name, open_piece) for name, open_piece in pieces if any(open_piece.lines)]


def build_note(article_type: str, part: str, note: str) -> Piece:
    """Make one piece of a note taken during a session."""
    return _build_piece(
        article_type, part, PendingPiece(0, [line.strip() for line in note.splitlines() if line.strip()], False)
    )


def _list_next_non_blank_lines(body: Sequence[tuple[int, str]]) -> list[str]:
    found = []
    after = ""
    for _number, line in reversed(body):
        found.append(after)
        after = line if line.strip() else after
    return found[::-1]


def _is_heading(line: str, following: str) -> bool:
    bare = line.strip()
    if len(bare) > MAX_HEADING_LENGTH or links.find_links(bare) or bare.startswith(("+", "//")):
        return False
    if ENDS_SENTENCE.search(bare) and not bare.startswith("#"):
        return False
    begins = bool(ARROW.match(following) or BULLET.match(following))
    return begins or bare.isupper()


def _update_headings(part: list[str], name: str) -> list[str]:
    if name.isupper():
        return [name.capitalize(), ""]
    return [part[0], name]


def _format_sub_theme(part: list[str]) -> str:
    return " : ".join(each for each in part if each)[:160]


def _close_sub_list(last: PendingPiece | None) -> None:
    if last is not None:
        last.is_arrow = False


def _build_piece(article_type: str, part: str, pending: PendingPiece) -> Piece:
    full_text = "\n".join(pending.lines) if len(pending.lines) == 1 else "\n\n".join(_group_paragraphs(pending.lines))
    found_links = links.find_links(full_text)
    urls = list(dict.fromkeys(link.url for link in found_links))
    result = Piece(article_type, part, extract_title(full_text), links.linkify(full_text), pending.line, urls)
    result.completed = [link.url for link in found_links if not link.had_scheme]
    if article_type == "reference":
        result.item = _parse_reference(full_text, urls)
        result.title = truncate_title(str(result.item.get("title", result.title)))
    return result


def _group_paragraphs(lines: list[str]) -> list[str]:
    blocks: list[str] = []
    for line in lines:
        if blocks and line.startswith("- ") and blocks[-1].rpartition("\n")[2].startswith("- "):
            blocks[-1] += f"\n{line}"
        else:
            blocks.append(line)
    return blocks


def _strip_markup(text: str) -> str:
    return re.sub(r"\s+", " ", re.sub(r"[*_#]", "", links.strip_links(text))).strip(" :,;.-–→/").strip()


def extract_title(text: str) -> str:
    first = re.split(r"(?<=[.?!])\s+(?=[A-ZÀ-Ý])", _strip_markup(text.split("\n")[0]), maxsplit=1)[0]
    if len(first) < MIN_TITLE_LENGTH:  # too short, such as a place name
        first = _strip_markup(text.split("\n")[0])
    return truncate_title(first or _strip_markup(text) or next((link.url for link in links.find_links(text)), text))


def truncate_title(text: str) -> str:
    return shorten(text, MAX_TITLE_LENGTH)


def _parse_reference(text: str, urls: Sequence[str]) -> Item:
    """Guess a CSL item from free text, taking the part in guillemets or italics as the title."""
    line = links.strip_links(text)
    quoted = QUOTED.search(line)
    italics = ITALIC.search(line)
    chosen = quoted or italics
    result: dict[str, Any] = {
        "title": _strip_markup(chosen[1]) if chosen else _strip_markup(text.split("\n")[0]) or _strip_markup(text)
    }
    result["title"] = result["title"] or next(iter(urls), text[:MAX_TITLE_LENGTH])
    if chosen:
        result["author"] = _parse_authors(_strip_markup(line[: chosen.start()]))
    if quoted and italics and italics.start() > quoted.end():
        result["container-title"] = _strip_markup(italics[1])
    result |= {name: match[1] for name, pattern in METADATA_PATTERNS.items() if (match := pattern.search(line))}
    result["URL"] = next(iter(urls), "")
    result["note"] = " ".join(urls[1:])
    result["type"] = _guess_csl_type(quoted, italics, result)
    return items.normalize_item(result)


def _guess_csl_type(quoted: Any, italics: Any, result: dict[str, Any]) -> str:
    if result.get("container-title"):
        return "article-journal"
    if italics and not quoted:
        return "book"
    return "webpage" if result["URL"] else "document"


def _parse_authors(before: str) -> list[Item]:
    before = items.YEAR_PATTERN.sub("", before).strip(" ,")
    first = text.fold(before).split(" ")[0] if before else ""
    if not AUTHOR_LIST_PATTERN.match(before) or first in NON_NAME_WORDS or len(before) > 120:
        return []
    return [{"literal": name.strip()} for name in re.split(r",| et | & ", before) if name.strip()]
