"""Move entries up or down, and keep positions and call order numbered."""

from collections.abc import Mapping, Sequence

from django.db import transaction
from django.db.models import Max

from boucle.before.town import events
from boucle.before.town.enums import EntryVerb
from boucle.before.town.models import Entry, Role
from boucle.before.town.records.actions import locking
from boucle.before.town.records.sets import EntrySet
from boucle.foundation.accounts.models import User


@transaction.atomic
def move_entry(*, entry_set: EntrySet, entry: Entry, user: User, is_up: bool) -> bool:
    """Move an entry up or down one place. Return False if it is already first or last."""
    locking.lock_for_edit(entry_set, user)
    entry = locking.reload_entry(entry)
    if not _swap_with_neighbour(entry_set, entry, is_up=is_up):
        return False
    events.entries_changed.send(type(entry), entries=[entry], verb=EntryVerb.MOVED, user=user, changed={})
    return True


def get_next_position(entry_set: EntrySet) -> int:
    entries = entry_set.type.objects.filter(**entry_set.owner_fields)
    last: int | None = entries.aggregate(last=Max("position"))["last"]
    return (last or 0) + 1


def renumber_ranks(entry_set: EntrySet, entry: Entry) -> None:
    """Renumber the call order of a directory. If two people have the same rank, `entry` comes first."""
    if not isinstance(entry, Role):
        return
    ranked = list(entry_set.select().filter(rank__isnull=False))
    ranked.sort(key=lambda person: (person.rank, person.pk != entry.pk, person.position, person.pk))
    _renumber_entries(ranked, "rank")
    entry.rank = next((person.rank for person in ranked if person.pk == entry.pk), entry.rank)


def set_ranks(ranks: Mapping[int, int]) -> None:
    """Save each person's place in the call order, given as {id: rank}. The caller must lock the town."""
    Role.objects.bulk_update([Role(pk=pk, rank=rank) for pk, rank in ranks.items()], ["rank"])


def _swap_with_neighbour(entry_set: EntrySet, entry: Entry, *, is_up: bool) -> bool:
    entries = entry_set.select()
    name = "position"
    if isinstance(entry, Role):
        entries = entries.filter(rank__isnull=entry.rank is None)
        name = "position" if entry.rank is None else "rank"
    ordered: list[Entry] = list(entries)
    index = next(position for position, each in enumerate(ordered) if each.pk == entry.pk)
    target = index - 1 if is_up else index + 1
    if not 0 <= target < len(ordered):
        return False
    ordered[index], ordered[target] = ordered[target], ordered[index]
    _renumber_entries(ordered, name)
    return True


def _renumber_entries(ordered: Sequence[Entry], name: str) -> None:
    moved = [(position, entry) for position, entry in enumerate(ordered, start=1) if getattr(entry, name) != position]
    for position, entry in moved:
        setattr(entry, name, position)
    if moved:
        type(ordered[0])._default_manager.bulk_update([entry for _place, entry in moved], [name])
