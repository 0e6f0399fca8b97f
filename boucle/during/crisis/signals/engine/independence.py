"""Group messages by independent source, and detect texts that are worded as rumours."""

import re
from collections.abc import Collection, Iterable
from typing import NamedTuple


class MessageRef(NamedTuple):
    """A message's id and author key, which is empty if the author is unknown."""

    id: int
    author: str
    copies: int | None  # id of the message it duplicates


def group_by_source(messages: Iterable[MessageRef]) -> dict[int, int]:
    """Map each message id to the lowest id from the same source.

    Messages have the same source if they have the same author, or if one copies the other.
    """
    parents: dict[int, int] = {}
    by_author: dict[str, int] = {}
    for message in messages:
        for other in (message.copies, by_author.setdefault(message.author, message.id) if message.author else None):
            _union(parents, message.id, message.id if other is None else other)
    return {id_: _find_root(parents, id_) for id_ in parents}


def _union(parents: dict[int, int], one: int, other: int) -> None:
    first, second = sorted((_find_root(parents, one), _find_root(parents, other)))
    parents[second] = parents[first] = first


def _find_root(parents: dict[int, int], id_: int) -> int:
    path = []
    while parents.setdefault(id_, id_) != id_:
        path.append(id_)
        id_ = parents[id_]
    for node in path:
        parents[node] = id_
    return id_


def count_sources(sources: dict[int, int], chosen: Collection[int]) -> int:
    return len({sources[id_] for id_ in chosen if id_ in sources})


HEARSAY = re.compile(
    r"\b(?:on (?:dit|raconte|entend|m.a dit)|para[iî]t|rumeurs?|facebook|whatsapp|tiktok|r[ée]seaux sociaux|selon"
    r"|aurai(?:en)?t|serai(?:en)?t|they say|people say|rumou?rs?|apparently)\b|\?",
    re.IGNORECASE,
)


def is_hearsay(text: str) -> bool:
    """Return whether the text is worded as a rumour or a question rather than as a fact."""
    return bool(HEARSAY.search(text))
