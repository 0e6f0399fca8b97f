"""Merge a stored address as one value: its words, its parts and its point never come from different sides."""

from boucle.foundation.territories.addresses import stored
from boucle.standby.journals.changes import Change, Row


def settle(change: Change, current: Row, laptop: set[str], site: set[str]) -> tuple[set[str], set[str]]:
    """Take and return the columns that each side changed. What a person said wins over a mere reading."""
    if not issubclass(change.model, stored.Addressed):
        return laptop, site
    columns = {change.model.WORDS, *stored.COLUMNS}
    if site.isdisjoint(columns):
        return laptop, site
    if _is_edited(change, change.row) and not _is_edited(change, current):
        return laptop | columns, site - columns
    is_conflict = _is_edited(change, current) and change.model.WORDS not in change.policy.combined
    return (laptop, site) if is_conflict else (laptop - columns, site - columns)


def list_recomputed(change: Change, current: Row) -> set[str]:
    """Return the columns that the site changed only by reading the same words again."""
    is_recomputed = issubclass(change.model, stored.Addressed) and not _is_edited(change, current)
    return set(stored.COLUMNS) if is_recomputed else set()


def _is_edited(change: Change, row: Row) -> bool:
    old = change.old or {}
    words = row[change.model.WORDS]
    if words != old[change.model.WORDS]:
        return True
    address = stored.load_location(words, *(row[name] for name in stored.COLUMNS))
    has_moved = (row["lat"], row["lon"]) != (old["lat"], old["lon"])
    if address is None or address.pin:
        return has_moved
    return address.is_confirmed and row["address_parts"] != old["address_parts"]
