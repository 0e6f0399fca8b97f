"""Number sections, derive published versions from history, and diff revision snapshots."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from typing import NamedTuple

PROPOSE, REVISE, PUBLISH = "propose", "revise", "publish"


class TreeRow(NamedTuple):
    id: int
    parent: int | None
    position: int


class OutlineItem(NamedTuple):
    id: int
    number: str
    depth: int  # 1 for roots
    ancestors: tuple[int, ...]  # root first


def number_sections(rows: Iterable[TreeRow]) -> list[OutlineItem]:
    """Number the sections in reading order.

    A section whose parent is missing is treated as a root. Sections whose parents form a cycle come last.
    """
    tree_rows = {row.id: row for row in rows}
    children: defaultdict[int | None, list[TreeRow]] = defaultdict(list)
    for row in tree_rows.values():
        children[row.parent if row.parent in tree_rows else None].append(row)
    for group in children.values():
        group.sort(key=lambda row: (row.position, row.id))
    outline = list(_walk_tree(children, None, (), ""))
    in_cycle = [row for row in tree_rows.values() if row.id not in {place.id for place in outline}]
    first = len(children[None])
    return outline + [OutlineItem(row.id, str(first + rank), 1, ()) for rank, row in enumerate(in_cycle, start=1)]


def _walk_tree(
    children: dict[int | None, list[TreeRow]], parent: int | None, above: tuple[int, ...], before: str
) -> Iterator[OutlineItem]:
    for rank, row in enumerate(children.get(parent, ()), start=1):
        number = f"{before}{rank}"
        yield OutlineItem(row.id, number, len(above) + 1, above)
        yield from _walk_tree(children, row.id, (*above, row.id), f"{number}.")


class HistoryStep(NamedTuple):
    number: int
    verb: str
    note: str


class PublishedVersion(NamedTuple):
    revision: int
    step: int  # the transition that published it
    why: str


def list_published_versions(steps: Iterable[HistoryStep]) -> list[PublishedVersion]:
    """Return a section's published versions, oldest first, by replaying its history.

    A version's `why` field holds the note entered at publication, or else the note entered with the revision.
    """
    published_versions: list[PublishedVersion] = []
    last = 0
    note = ""
    for step in steps:
        if step.verb in (PROPOSE, REVISE):
            last = last + 1
            note = step.note
        elif step.verb == PUBLISH and last:
            published_versions.append(PublishedVersion(last, step.number, step.note or note))
    return published_versions


@dataclass(frozen=True)
class SectionChanges:
    """References of the sections that changed, in plan order. The removed ones (`gone`) are sorted by reference."""

    revised: tuple[str, ...] = ()
    new: tuple[str, ...] = ()
    gone: tuple[str, ...] = ()


def compare_revisions(before: Mapping[str, int], now: Mapping[str, int]) -> SectionChanges:
    """Compare two snapshots of a plan. Each maps a section's reference to its revision number."""
    return SectionChanges(
        revised=tuple(key for key in now if key in before and before[key] != now[key]),
        new=tuple(key for key in now if key not in before),
        gone=tuple(sorted(key for key in before if key not in now)),
    )
