"""Word-level diff of two texts."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from difflib import SequenceMatcher
from itertools import groupby

SAME, ADDED, REMOVED = "same", "added", "removed"
TOKEN = re.compile(r"\n+|[^\S\n]+|\w+|[^\w\s]")
LINE_BREAK = "\n"


@dataclass(frozen=True)
class Segment:
    kind: str  # same, added or removed
    text: str


def diff_lines(before: str, after: str) -> list[list[Segment]]:
    """Return the word-level diff of two texts, as one list of segments per line.

    A space between two changed words is part of the change, so that a rewritten sentence is one segment.
    """
    lines: list[list[Segment]] = [[]]
    for kind, text in _join_segments(_diff_tokens(tokenize(before), tokenize(after))):
        for number, part in enumerate(text.split(LINE_BREAK)):
            if number:
                lines.append([])
            if part:
                lines[-1].append(Segment(kind, part))
    return [line for line in lines if line]


def tokenize(text: str) -> list[str]:
    return [LINE_BREAK if token.startswith(LINE_BREAK) else token for token in TOKEN.findall(text.strip())]


def _diff_tokens(before: list[str], after: list[str]) -> Iterator[tuple[str, str]]:
    matcher = SequenceMatcher(None, before, after, autojunk=False)
    for tag, start, end, begin, stop in _merge_adjacent_changes(before, matcher.get_opcodes()):
        if tag == "equal":
            yield SAME, "".join(after[begin:stop])
            continue
        yield REMOVED, "".join(before[start:end])
        yield ADDED, "".join(after[begin:stop])


Opcode = tuple[str, int, int, int, int]


def _merge_adjacent_changes(before: list[str], changes: Sequence[Opcode]) -> list[Opcode]:
    result: list[Opcode] = []
    for index, (tag, start, end, begin, stop) in enumerate(changes):
        is_gap = tag == "equal" and 0 < index < len(changes) - 1 and not "".join(before[start:end]).strip(" ")
        kind = "equal" if tag == "equal" and not is_gap else "replace"
        if result and kind == "replace" and result[-1][0] == "replace":
            _kind, first, _end, start_after, _stop = result.pop()
            result.append(("replace", first, end, start_after, stop))
        else:
            result.append((kind, start, end, begin, stop))
    return result


def _join_segments(segments: Iterator[tuple[str, str]]) -> Iterator[tuple[str, str]]:
    for kind, group in groupby((segment for segment in segments if segment[1]), key=lambda segment: segment[0]):
        yield kind, "".join(text for _kind, text in group)
