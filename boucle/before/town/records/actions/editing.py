"""Add, update and remove entries."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any
from uuid import UUID

from django.core.exceptions import ValidationError
from django.db import transaction

from boucle.before.town import events
from boucle.before.town.enums import EntryVerb
from boucle.before.town.models import Entry, Held, Record, Reserve, Role
from boucle.before.town.records import queries
from boucle.before.town.records.actions import contacts, locking, ordering
from boucle.before.town.records.sets import EntrySet
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, form_keys
from boucle.foundation.core.errors import NotAllowedError
from boucle.foundation.lifecycle.actions import ContactDetails
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.territories.addresses import stored


@dataclass(frozen=True)
class EntryDraft:
    fields: Mapping[str, Any]
    contact: ContactDetails | None = None


@transaction.atomic
def add_entry(
    *,
    entry_set: EntrySet,
    user: User | None,
    fields: Mapping[str, Any],
    contact: ContactDetails | None = None,
    form_key: UUID | None = None,
) -> Entry:
    """Append an entry to a set. A repeated `form_key` returns the entry that the first submission created.

    `user` is None from the command line. Raises if the user cannot edit the set, or a constraint fails.
    """
    locking.lock_for_edit(entry_set, user)
    if replay := form_keys.find_replay(entry_set.type.model, form_key):
        return replay
    draft = EntryDraft({**fields, "form_key": form_key}, contact)
    _validate(_build_entry(entry_set, draft, 1))
    return _add_drafts(entry_set, user, [draft])[0]


@transaction.atomic
def add_entries(
    *, entry_set: EntrySet, user: User | None, drafts: Sequence[EntryDraft], validates: bool = False
) -> list[Entry]:
    """Bulk-append entries in order, and return one for each draft. The caller removes the set's duplicates.

    Pass `validates` unless the drafts come from the entries' own form.
    """
    locking.lock_for_edit(entry_set, user)
    for draft in drafts if validates else ():
        _validate(_build_entry(entry_set, draft, 1))
    return _add_drafts(entry_set, user, drafts) if drafts else []


def _add_drafts(entry_set: EntrySet, user: User | None, drafts: Sequence[EntryDraft]) -> list[Entry]:
    """A draft that only repeats one of the town's records brings that record into the set."""
    model = entry_set.type.model
    book = contacts.ContactBook(entry_set.town)
    first = ordering.get_next_position(entry_set)
    unlisted: defaultdict[str, list[Entry]] = defaultdict(list)
    for record in entry_set.select_unlisted():
        unlisted[str(record)].append(record)
    entries: list[Entry] = []
    for position, draft in enumerate(drafts, start=first):
        entry = _build_entry(entry_set, draft, position)
        if known := next((each for each in unlisted[str(entry)] if _is_repeated(each, draft, entry_set)), None):
            unlisted[str(entry)].remove(known)
        elif isinstance(entry, Held) and draft.contact:
            entry.contact = book.find_or_create(draft.contact)
        entries.append(known or entry)
    stored.store_locations([each for each in entries if isinstance(each, stored.Addressed)], entry_set.town)
    contacts.index_phones(model._default_manager.bulk_create([each for each in entries if each.pk is None]))
    _report(entry_set, entries, EntryVerb.ADDED, user, {})
    ordering.renumber_ranks(entry_set, entries[-1])
    return entries


def _build_entry(entry_set: EntrySet, draft: EntryDraft, position: int) -> Entry:
    defaults: dict[str, Any] = {"is_open": entry_set.type.is_public_by_default, "position": position}
    if issubclass(entry_set.type.model, Record):
        defaults["added_on"] = clock.today()
    return entry_set.type.model(**{**defaults, **entry_set.owner_fields, **draft.fields})


def _is_repeated(record: Entry, draft: EntryDraft, entry_set: EntrySet) -> bool:
    """Return whether the draft says nothing that the record does not."""
    given = {name: value for name in entry_set.type.fields if (value := draft.fields.get(name)) not in (None, "")}
    given.pop("rank", None)  # a printed call order is numbered afresh
    if any(getattr(record, name) != value for name, value in given.items()):
        return False
    if not draft.contact:
        return True
    stored: Contact | None = getattr(record, "contact", None)
    key = queries.build_person_key(draft.contact.name, draft.contact.phone, draft.contact.email)
    return stored is not None and queries.build_person_key(stored.name, stored.phone, stored.email) == key


@transaction.atomic
def update_entry(
    *,
    entry_set: EntrySet,
    entry: Entry,
    user: User,
    fields: Mapping[str, Any],
    contact: ContactDetails | None = None,
    is_correction: bool | None = None,
    seen: int | None = None,
) -> Entry:
    """Update an entry, if anything changed.

    Pass `contact=None` to keep the entry's contact, or empty details to leave it vacant. `seen` is the version that
    the user's form showed. Raises StaleEntryError if the entry has changed since.
    """
    locking.lock_for_edit(entry_set, user)
    entry = locking.reload_entry(entry)
    locking.check_version(entry.version, seen)
    before = queries.format_values(entry, entry_set.type)
    old_contact_id = getattr(entry, "contact_id", None)
    for name, value in fields.items():
        setattr(entry, name, value)
    after = queries.format_values(entry, entry_set.type)
    changed = {name: [before[name], after[name]] for name in before if before[name] != after[name]}
    if isinstance(entry, Held) and contact is not None and contacts.set_contact(entry, contact, user, is_correction):
        changed["contact"] = []
    if not changed:
        return entry
    _save_changes(entry_set, entry, changed, old_contact_id)
    _report(entry_set, [entry], EntryVerb.CHANGED, user, changed)
    return entry


def _save_changes(entry_set: EntrySet, entry: Entry, changed: Mapping[str, Any], old_contact_id: int | None) -> None:
    if isinstance(entry, Role | Reserve) and entry.contact_id != old_contact_id:
        entry.checked_on = entry.contact.holder.checked_on if entry.contact else None  # it vouched for somebody else
    entry.version += 1
    _validate(entry)
    entry.save()
    if getattr(entry, "contact_id", None) != old_contact_id:
        contacts.release([old_contact_id])
    if isinstance(entry, Role) and {"contact", "public_phone"} & set(changed):
        contacts.index_phones([entry])
    if "rank" in changed:
        ordering.renumber_ranks(entry_set, entry)


@transaction.atomic
def remove_entry(
    *, entry_set: EntrySet, entry: Entry, user: User, seen: int | None = None, successor: Entry | None = None
) -> None:
    """Delete an entry from every list that shows it. A no-op if it is already gone."""
    locking.lock_for_edit(entry_set, user)
    reloaded = type(entry)._default_manager.filter(pk=entry.pk).first()
    if reloaded is None:
        return
    locking.check_version(reloaded.version, seen)
    last_values = {name: [value] for name, value in queries.format_values(reloaded, entry_set.type).items() if value}
    _report(entry_set, [reloaded], EntryVerb.REMOVED, user, last_values, successor=successor)
    reloaded.delete()
    contacts.release([getattr(reloaded, "contact_id", None)])
    ordering.renumber_ranks(entry_set, entry)


@transaction.atomic
def undo_entries(ids: Sequence[int], *, entry_set: EntrySet, user: User) -> None:
    """Remove entries that were added by mistake, with the contacts that only they named."""
    entries = list(entry_set.select().filter(pk__in=ids))
    for entry in entries:
        remove_entry(entry_set=entry_set, entry=entry, user=user)
    Contact.objects.filter(pk__in=contacts.release(getattr(each, "contact_id", None) for each in entries)).delete()


def _report(
    entry_set: EntrySet, entries: list[Entry], verb: EntryVerb, user: User | None, changed: Any, **details: Any
) -> None:
    events.entries_changed.send(
        entry_set.type.model, entries=entries, verb=verb, user=user, changed=changed, entry_set=entry_set, **details
    )


def _validate(entry: Entry) -> None:
    try:
        entry.validate_constraints()
    except ValidationError as error:
        raise NotAllowedError(" ".join(error.messages)) from error
