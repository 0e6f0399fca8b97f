"""Record that entries were checked and are still accurate."""

from collections.abc import Sequence

from django.db import transaction

from boucle.before.town import events
from boucle.before.town.enums import EntryVerb
from boucle.before.town.models import Entry, Holder
from boucle.before.town.records.actions import locking
from boucle.before.town.records.sets import EntrySet
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock


@transaction.atomic
def verify_entry(*, entry_set: EntrySet, entry: Entry, user: User) -> None:
    locking.lock_for_edit(entry_set, user)
    _verify_with_holders([locking.reload_entry(entry)], user)


@transaction.atomic
def verify_entries(*, entry_set: EntrySet, user: User) -> int:
    """Mark a set's entries as checked today, and return how many were not already."""
    locking.lock_for_edit(entry_set, user)
    return _verify_with_holders(list(entry_set.select()), user)


def _verify_with_holders(entries: Sequence[Entry], user: User) -> int:
    if contact_ids := [pk for entry in entries if (pk := getattr(entry, "contact_id", None))]:
        Holder.objects.filter(contact__in=contact_ids).update(checked_on=clock.today())
    return mark_verified(entries, user)


def mark_verified(entries: Sequence[Entry], user: User | None) -> int:
    """Date entries of one type, and return how many were not already checked today."""
    unverified = [entry for entry in entries if entry.checked_on != clock.today()]
    if unverified:
        model = type(unverified[0])
        model._default_manager.filter(pk__in=[each.pk for each in unverified]).update(checked_on=clock.today())
        events.entries_changed.send(model, entries=unverified, verb=EntryVerb.CHECKED, user=user, changed={})
    return len(unverified)
