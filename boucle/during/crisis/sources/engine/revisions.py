"""Find the feed items that are new, or that have changed since they were imported."""

import hashlib
from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime

KEY_LENGTH = 48  # this many characters of an external id identify the item; the rest is its revision


@dataclass(frozen=True)
class Revision:
    external_id: str
    text: str
    said_at: datetime | None
    source_id: int | None


def select_new(fetched: Sequence[Revision], stored: Iterable[Revision]) -> Iterator[tuple[int, str]]:
    """Yield (index, new external id) for each fetched item that must be imported. `stored` is sorted oldest first."""
    history: dict[str, list[Revision]] = defaultdict(list)
    for each in stored:
        history[each.external_id[:KEY_LENGTH]].append(each)
    counts = Counter(each.external_id for each in fetched)
    for index, item in enumerate(fetched):
        key = item.external_id[:KEY_LENGTH]
        earlier = history[key]
        is_new_text = all(each.text != item.text for each in earlier)
        # Several items without an id may share a link. They are different items, not versions of one item.
        if is_new_text or (counts[item.external_id] == 1 and _has_changed_back(item, earlier)):
            suffix = hashlib.sha256(f"{len(earlier)} {item.text}".encode()).hexdigest()
            yield index, key + suffix[: 64 - KEY_LENGTH] if earlier else item.external_id
            earlier.append(item)


def _has_changed_back(item: Revision, earlier: Sequence[Revision]) -> bool:
    """Return whether an item has returned to an earlier text, as when a closed bridge reopens."""
    own = [each for each in earlier if each.source_id == item.source_id]
    is_same_dated_item = item.said_at is not None and any(
        (each.text, each.said_at) == (item.text, item.said_at) for each in own
    )
    has_one_date = len({each.said_at for each in own}) == 1  # the feed does not date its changes
    return len(own) > 1 and own[-1].text != item.text and (has_one_date or not is_same_dated_item)
