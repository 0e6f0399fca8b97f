"""Add, update and remove entries."""

from collections.abc import Mapping, Sequence
from copy import copy
from dataclasses import dataclass
from typing import Any
from uuid import UUID

from django.core.exceptions import ValidationError
from django.db import transaction

from boucle.before.plans import actions
from boucle.before.plans.cards import actions as cards_actions
from boucle.before.plans.entries import access, types
from boucle.before.plans.entries.actions import contacts, history, leaflet_copies, locking, ordering
from boucle.before.plans.enums import EntryVerb
from boucle.before.plans.models import Card, Entry, Person, Refuge, Section
from boucle.foundation.accounts.models import User
from boucle.foundation.lifecycle.actions import ContactDetails
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.lifecycle.rules import NotAllowedError


@dataclass(frozen=True)
class EntryDraft:
    fields: Mapping[str, Any]
    contact: ContactDetails | None = None


@transaction.atomic
def add_entry(
    *,
    section: Section,
    user: User | None,
    model: type[Entry],
    fields: Mapping[str, Any],
    contact: ContactDetails | None = None,
    form_key: UUID | None = None,
) -> Entry:
    """Append an entry to a section. A repeated `form_key` returns the entry that the first submission created.

    `user` is None from the command line. Raises if the user cannot edit the section, the section holds another type of
    entry, or a constraint fails.
    """
    locking.lock_for_edit(section, user)
    access.check_section_content(section, model)
    created = model._default_manager.filter(form_key=form_key).first() if form_key else None
    if created is not None:
        return created
    type_ = types.BY_MODEL[model]
    entry = model(section=section, form_key=form_key, **{"is_open": type_.is_public_by_default, **fields})
    entry.position = ordering.get_next_position(section, model)
    if type_.has_contact and contact:
        entry.contact = contacts.save_unlinked_contact(contact, None)  # type: ignore[attr-defined]  # types with a contact have the column
    _save_entry(entry)
    contacts.index_phones([entry])
    contacts.copy_phones_to_accounts([entry])
    cards_actions.create_measures([entry])
    ordering.renumber_ranks(entry)
    history.log_change(entry, user, EntryVerb.ADDED, {})
    actions.invalidate_pages(section.plan)
    return entry


@transaction.atomic
def add_entries(
    *, section: Section, user: User | None, model: type[Entry], drafts: Sequence[EntryDraft]
) -> list[Entry]:
    """Bulk-append imported entries in order. The caller removes duplicates."""
    locking.lock_for_edit(section, user)
    access.check_section_content(section, model)
    type_ = types.BY_MODEL[model]
    first = ordering.get_next_position(section, model)
    created = [
        model(section=section, position=first + position, **{"is_open": type_.is_public_by_default, **draft.fields})
        for position, draft in enumerate(drafts)
    ]
    for entry, draft in zip(created, drafts, strict=True):
        if type_.has_contact and draft.contact:
            entry.contact = contacts.save_unlinked_contact(draft.contact, None)  # type: ignore[attr-defined]  # its type has a contact
    model._default_manager.bulk_create(created)
    contacts.index_phones(created)
    contacts.copy_phones_to_accounts(created)
    cards_actions.create_measures(created)
    history.log_changes(created, user, EntryVerb.ADDED)
    if created:
        ordering.renumber_ranks(created[-1])
        actions.invalidate_pages(section.plan)
    return created


@transaction.atomic
def update_entry(
    *,
    entry: Entry,
    user: User,
    fields: Mapping[str, Any],
    contact: ContactDetails | None = None,
    seen: int | None = None,
) -> Entry:
    """Update an entry, if anything changed.

    Pass `contact=None` to keep the entry's contact, or empty details to delete the contact. `seen` is the version that
    the user's form showed. Raises StaleEntryError if the entry has changed since.
    """
    locking.lock_for_edit(entry.section, user)
    entry = locking.reload_entry(entry)
    access.check_version(entry, seen)
    old, before = copy(entry), history.snapshot_entry(entry)
    old_phone = entry.contact.phone if isinstance(entry, Person) and entry.contact else ""
    for name, value in fields.items():
        setattr(entry, name, value)
    changed = history.diff_entry(entry, before)
    if types.get_entry_type(entry).has_contact and contact is not None and contacts.update_contact(entry, contact):
        changed["contact"] = []
    if not changed:
        return entry
    entry.version += 1
    _save_entry(entry)
    if isinstance(entry, Person) and {"contact", "public_phone"} & set(changed):
        entry.phone_keys.all().delete()
        contacts.index_phones([entry])
        contacts.copy_phones_to_accounts([entry], old_phone)
    if isinstance(entry, Card):
        cards_actions.update_measures(entry)
    if isinstance(entry, Refuge) and isinstance(old, Refuge):
        leaflet_copies.update_copies(old, entry, user)
    if "rank" in changed:
        ordering.renumber_ranks(entry)
    history.log_change(entry, user, EntryVerb.CHANGED, changed)
    actions.invalidate_pages(entry.section.plan)
    return entry


@transaction.atomic
def remove_entry(*, entry: Entry, user: User, seen: int | None = None) -> None:
    """Delete an entry and its contact, saving its last values in the history. A no-op if already gone."""
    locking.lock_for_edit(entry.section, user)
    reloaded = type(entry)._default_manager.filter(pk=entry.pk).first()
    if reloaded is None:
        return
    access.check_version(reloaded, seen)
    history.log_change(
        reloaded,
        user,
        EntryVerb.REMOVED,
        {name: [value] for name, value in history.snapshot_entry(reloaded).items() if value},
    )
    contact: Contact | None = getattr(reloaded, "contact", None)
    reloaded.delete()
    if isinstance(reloaded, Refuge):
        leaflet_copies.update_copies(reloaded, None, user)
    if contact is not None:
        contact.delete()
    ordering.renumber_ranks(entry)
    actions.invalidate_pages(entry.section.plan)


def _save_entry(entry: Entry) -> None:
    try:
        entry.validate_constraints()
    except ValidationError as error:
        raise NotAllowedError(" ".join(error.messages)) from error
    entry.save()
