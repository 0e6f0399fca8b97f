"""Move entries up or down, and keep positions and call order numbered."""

from collections.abc import Mapping, Sequence

from django.db import transaction
from django.db.models import Max

from boucle.before.plans import actions
from boucle.before.plans.entries.actions import history, locking
from boucle.before.plans.enums import EntryVerb
from boucle.before.plans.models import Entry, Person, Section
from boucle.foundation.accounts.models import User


@transaction.atomic
def move_entry(*, entry: Entry, user: User, is_up: bool) -> bool:
    """Move an entry up or down one place. Return False if it is already first or last."""
    locking.lock_for_edit(entry.section, user)
    entry = locking.reload_entry(entry)
    if not _swap_with_neighbour(entry, is_up=is_up):
        return False
    history.log_change(entry, user, EntryVerb.MOVED, {})
    actions.invalidate_pages(entry.section.plan)
    return True


def get_next_position(section: Section, model: type[Entry]) -> int:
    last: int | None = model._default_manager.filter(section=section).aggregate(last=Max("position"))["last"]
    return (last or 0) + 1


def renumber_ranks(entry: Entry) -> None:
    """Renumber the call order of a directory. If two people have the same rank, `entry` comes first."""
    if not isinstance(entry, Person):
        return
    ranked = list(Person.objects.filter(section=entry.section_id).filter(rank__isnull=False))
    ranked.sort(key=lambda person: (person.rank, person.pk != entry.pk, person.position, person.pk))
    _renumber_entries(ranked, "rank")
    entry.rank = next((person.rank for person in ranked if person.pk == entry.pk), entry.rank)


def set_ranks(ranks: Mapping[int, int]) -> None:
    """Save each person's place in the call order, given as {id: rank}. The caller must lock the section."""
    Person.objects.bulk_update([Person(pk=pk, rank=rank) for pk, rank in ranks.items()], ["rank"])


def _swap_with_neighbour(entry: Entry, *, is_up: bool) -> bool:
    name = "rank" if isinstance(entry, Person) and entry.rank is not None else "position"
    ordered: list[Entry] = list(
        Person.objects.filter(section=entry.section_id).filter(rank__isnull=entry.rank is None)
        if isinstance(entry, Person)
        else type(entry)._default_manager.filter(section=entry.section_id)
    )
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
