"""Show Markdown as plain text, and carry an edit of that text back into the Markdown.

The Markdown parser gives no source positions within a line, and untouched lines must come back unchanged.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass, replace
from difflib import SequenceMatcher
from itertools import accumulate, groupby

from boucle.foundation.documents.engine import escape_markdown

PREFIX = re.compile(r"[ \t>]*(?:#{1,6} +|(?P<bullet>[-*+] +))?")
WORDLESS_LINE = re.compile(r"(?=.*[-=*_])[-=*_|: ]{3,}|(?:```|~~~)\w*")  # a rule, a table's separator, a fence
INLINE = re.compile(
    r"\\(?P<escaped>[!-/:-@\[-`{-~])|(?P<footnote>\[)\^"
    r"|!?\[(?P<label>[^\[\]]+)\]\((?:[^()]|\([^()]*\))*\)|<(?P<url>(?:https?|mailto|tel):[^\s<>]+)>"
    r"|(\*{1,3}|~~|`)(?![\s*])(?P<styled>.+?)(?<![\s\\])\5(?!\*)"
    r"|(?<!\w)(_{1,3})(?![\s_])(?P<underscored>.+?)(?<![\s\\])\7(?!\w)"
)
TOKEN = re.compile(r"\w+|.")
BULLET, CELL_BORDER = "• ", "·"
LOOKAHEAD = 20  # lines searched for the new wording of a line; it bounds the work that a public form can cause

Style = tuple[str, str]  # opening and closing markup


@dataclass(frozen=True)
class _Char:
    shown: str
    source: str
    styles: tuple[Style, ...] = ()  # outermost first


@dataclass
class _Line:
    source: str
    prefix: str
    bullet: str
    chars: list[_Char]
    is_row: bool
    trailer: str = ""  # the wordless lines that follow

    @property
    def shown(self) -> str:
        return self.bullet + "".join(char.shown for char in self.chars)


def strip_markup(markdown: str) -> str:
    return "\n".join(line.shown for line in _parse(markdown)).strip()


def apply_edit(markdown: str, edited: str) -> str:
    """Return `markdown` with the changes that `edited` makes to `strip_markup(markdown)`. New text is never markup."""
    if edited.strip() == strip_markup(markdown):
        return markdown
    old = _parse(markdown)
    new = ["", *(line.strip() for line in edited.splitlines())]
    result: list[str] = []
    for tag, start, end, first, last in SequenceMatcher(None, [line.shown for line in old], new).get_opcodes():
        if tag == "equal":
            result += [line.source + line.trailer for line in old[start:end]]
            continue
        originals = _match_lines(old[start:end], new[first:last])
        for rank, text in enumerate(new[first:last]):
            result.append(_rewrite(originals.get(rank) or _start_line(text, result[-1] if result else ""), text))
        result += [line.trailer[1:] for line in old[start:end] if line.trailer and line not in originals.values()]
    return "\n".join(result).strip()


def _parse(markdown: str) -> list[_Line]:
    lines = [_parse_line("")]  # carries the wordless lines that open the text
    for source in markdown.splitlines():
        if WORDLESS_LINE.fullmatch(source.strip()):
            lines[-1].trailer += f"\n{source}"
        else:
            lines.append(_parse_line(source))
    return lines


def _parse_line(source: str) -> _Line:
    prefix = PREFIX.match(source)
    assert prefix is not None, "every part of the pattern is optional"
    body = source[prefix.end() :].strip()
    is_row = body.startswith("|")
    chars = list(_parse_inline(body[1:].removesuffix("|").strip() if is_row else body))
    chars = [replace(char, shown=CELL_BORDER) if is_row and char.source == "|" else char for char in chars]
    return _Line(source, prefix[0], BULLET if prefix["bullet"] else "", chars, is_row)


def _parse_inline(text: str, styles: tuple[Style, ...] = ()) -> Iterator[_Char]:
    done = 0
    for match in INLINE.finditer(text):
        yield from (_Char(char, char, styles) for char in text[done : match.start()])
        name = str(match.lastgroup)
        done = match.end()
        if name in ("escaped", "footnote"):
            yield _Char(match[name], match[0], styles)
        else:
            style = (text[match.start() : match.start(name)], text[match.end(name) : done])
            yield from _parse_inline(match[name], (*styles, style))
    yield from (_Char(char, char, styles) for char in text[done:])


def _match_lines(old: list[_Line], new: list[str]) -> dict[int, _Line]:
    """Map the rank of each new line to the old line that it rewords, pairing first those that share most words."""
    if len(old) == len(new):
        return dict(enumerate(old))
    before, after = ([set(re.findall(r"\w+", text)) for text in side] for side in ([each.shown for each in old], new))
    pairs = sorted(
        (-len(words & other) / len(words | other), at, rank)
        for at, words in enumerate(before)
        for rank in range(max(0, at - LOOKAHEAD), min(len(new), at + LOOKAHEAD))
        if words & (other := after[rank])
    )
    unused = dict(enumerate(old))
    matched = dict[int, _Line]()
    for _score, at, rank in pairs:
        if at in unused and rank not in matched:
            matched[rank] = unused.pop(at)
    return matched


def _start_line(text: str, previous: str) -> _Line:
    """Return an empty line that continues the list or the table above it."""
    above = _parse_line(previous.partition("\n")[0])
    prefix = above.prefix if above.bullet else ""
    return _Line("", prefix, above.bullet, [], above.is_row and CELL_BORDER in text)


def _rewrite(line: _Line, text: str) -> str:
    if not text:
        return line.trailer
    is_item = text.startswith((BULLET, "- ", "* "))
    if is_item == bool(line.bullet):
        prefix = line.prefix
    elif is_item:
        prefix = "- "
    else:
        prefix = ""
    body = _serialize(list(_edit_chars(line, text[len(BULLET) :] if is_item else text)))
    return prefix + (f"| {body} |" if line.is_row else body) + line.trailer


def _edit_chars(line: _Line, text: str) -> Iterator[_Char]:
    old = TOKEN.findall("".join(char.shown for char in line.chars))
    new = TOKEN.findall(text)
    offsets = [0, *accumulate(map(len, old))]
    padded = [_Char("", ""), *line.chars, _Char("", "")]
    for tag, start, end, first, last in SequenceMatcher(None, old, new).get_opcodes():
        chars = line.chars[offsets[start] : offsets[end]]
        if tag == "equal":
            yield from chars
            continue
        around = chars or padded[offsets[start] : offsets[start] + 2]
        styles = tuple(style for style in around[0].styles if all(style in char.styles for char in around))
        for char in "".join(new[first:last]):
            yield (
                _Char(char, "|") if line.is_row and char == CELL_BORDER else _Char(char, escape_markdown(char), styles)
            )


def _serialize(chars: list[_Char]) -> str:
    parts = []
    for outer, run in groupby(chars, lambda char: char.styles[:1]):
        if not outer:
            parts += [char.source for char in run]
            continue
        inner = _serialize([replace(char, styles=char.styles[1:]) for char in run])
        # Emphasis cannot start or end with a space.
        words = inner.strip()
        parts.append(inner.replace(words, words.join(outer[0]), 1) if words else inner)
    return "".join(parts)
