"""Three-way merge of a section's text, line by line."""

from dataclasses import dataclass
from difflib import SequenceMatcher


@dataclass(frozen=True)
class Conflict:
    current: str
    proposed: str


@dataclass(frozen=True)
class Merge:
    text: str
    conflicts: list[Conflict]


@dataclass(frozen=True, order=True)
class _Edit:
    start: int
    end: int
    is_proposed: bool
    lines: list[str]


def merge_texts(base: str, current: str, proposed: str) -> Merge:
    """Apply to `current` what `proposed` changed in `base`. Where both changed a line, the text keeps both wordings."""
    lines = base.splitlines()
    edits = [*_list_edits(lines, current, is_proposed=False), *_list_edits(lines, proposed, is_proposed=True)]
    merged: list[str] = []
    conflicts = []
    done = 0
    for group in _group_overlapping(edits):
        start = group[0].start
        end = max(edit.end for edit in group)
        merged += lines[done:start]
        ours, theirs = (
            _apply(lines, start, end, [e for e in group if e.is_proposed == side]) for side in (False, True)
        )
        if ours in (theirs, lines[start:end]):
            merged += theirs
        elif theirs == lines[start:end]:
            merged += ours
        else:
            merged += ours + theirs
            if start < end:  # two additions at one place overwrite nothing
                conflicts.append(Conflict("\n".join(ours).strip(), "\n".join(theirs).strip()))
        done = end
    return Merge("\n".join(merged + lines[done:]), conflicts)


def _list_edits(lines: list[str], text: str, *, is_proposed: bool) -> list[_Edit]:
    new = text.splitlines()
    opcodes = SequenceMatcher(lambda line: not line, lines, new, autojunk=False).get_opcodes()
    edits = []
    for tag, start, end, first, last in opcodes:
        if end - start == last - first:
            pairs = enumerate(new[first:last], start)
            edits += [_Edit(at, at + 1, is_proposed, [line]) for at, line in pairs if line != lines[at]]
        elif tag != "equal":
            edits.append(_Edit(start, end, is_proposed, new[first:last]))
    return edits


def _group_overlapping(edits: list[_Edit]) -> list[list[_Edit]]:
    groups: list[list[_Edit]] = []
    for edit in sorted(edits):
        if groups and any(edit.start < other.end or edit.end == other.start for other in groups[-1]):
            groups[-1].append(edit)
        else:
            groups.append([edit])
    return groups


def _apply(lines: list[str], start: int, end: int, edits: list[_Edit]) -> list[str]:
    result: list[str] = []
    for edit in edits:
        result += lines[start : edit.start] + edit.lines
        start = edit.end
    return result + lines[start:end]
