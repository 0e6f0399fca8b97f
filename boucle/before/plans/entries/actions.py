"""Add, update, reorder, verify and remove entries, recording each change in the history."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any
from uuid import UUID

from django.core.exceptions import ValidationError
from django.db import connection, transaction
from django.db.models import Max
from django.utils.translation import gettext as _

from boucle.before.plans import actions, rules
from boucle.before.plans.cards import actions as cards_actions
from boucle.before.plans.entries import access, queries, types
from boucle.before.plans.enums import EntryVerb, MilestoneType, StakeType
from boucle.before.plans.models import Card, Entry, EntryChange, Milestone, Person, PersonPhoneKey, Plan, Section, Stake
from boucle.before.plans.team import actions as team_actions
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, phones, text
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle.actions import ContactDetails
from boucle.foundation.lifecycle.enums import Purpose
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.lifecycle.rules import NotAllowedError

MAX_LOGGED_VALUE_LENGTH = 500
EXTRA_LOGGED_FIELDS = ("is_open",)


def _log_change(entry: Entry, user: User | None, verb: EntryVerb, changed: dict[str, list[str]]) -> EntryChange:
    return EntryChange.objects.create(**_build_change_fields(entry, user, verb, changed))


def _log_changes(entries: list[Any], user: User | None, verb: EntryVerb) -> None:
    EntryChange.objects.bulk_create(EntryChange(**_build_change_fields(entry, user, verb, {})) for entry in entries)


def _build_change_fields(
    entry: Entry, user: User | None, verb: EntryVerb, changed: dict[str, list[str]]
) -> dict[str, Any]:
    sensitive = _is_sensitive(entry)
    return {
        "section_id": entry.section_id,
        "content": types.get_entry_type(entry).content,
        "entry": entry.pk,
        "name": "" if sensitive else str(entry)[:160],
        "verb": verb,
        "changed": {
            name: [] if sensitive else [value[:MAX_LOGGED_VALUE_LENGTH] for value in values]
            for name, values in changed.items()
        },
        "at": clock.now(),
        "by": user,
    }


def _is_sensitive(entry: Entry) -> bool:
    """Return whether the entry is about vulnerable people. The history does not record such an entry's values."""
    return isinstance(entry, Stake) and entry.variety == StakeType.VULNERABLE


def _snapshot_entry(entry: Entry) -> dict[str, str]:
    names = (*types.get_entry_type(entry).fields, *EXTRA_LOGGED_FIELDS)
    return {name: queries.format_value(entry, name) for name in names}


def _diff_entry(entry: Entry, before: dict[str, str]) -> dict[str, list[str]]:
    after = _snapshot_entry(entry)
    return {name: [before[name], after[name]] for name in before if before[name] != after[name]}


def _get_next_position(section: Section, model: type[Entry]) -> int:
    last: int | None = model._default_manager.filter(section=section).aggregate(last=Max("position"))["last"]
    return (last or 0) + 1


def _renumber_ranks(entry: Entry) -> None:
    """Renumber the call order of a directory. If two people have the same rank, `entry` comes first."""
    if not isinstance(entry, Person):
        return
    ranked = list(Person.objects.filter(section=entry.section_id).filter(rank__isnull=False))
    ranked.sort(key=lambda person: (person.rank, person.pk != entry.pk, person.position, person.pk))
    _renumber_entries(ranked, "rank")
    entry.rank = next((person.rank for person in ranked if person.pk == entry.pk), entry.rank)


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
    """Append an entry to a section. Idempotent on `form_key`; `user` is None from the command line.

    Raises if the user cannot edit the section, it holds another content type, or a constraint fails.
    """
    _lock_for_edit(section, user)
    access.check_section_content(section, model)
    created = model._default_manager.filter(form_key=form_key).first() if form_key else None
    if created is not None:
        return created
    type_ = types.BY_MODEL[model]
    entry = model(section=section, form_key=form_key, **{"is_open": type_.is_public_by_default, **fields})
    entry.position = _get_next_position(section, model)
    if type_.has_contact and contact:
        entry.contact = _save_unlinked_contact(contact, None)  # type: ignore[attr-defined]  # types with a contact have the column
    _save_entry(entry)
    _index_phones([entry])
    _link_accounts([entry])
    cards_actions.create_measures([entry])
    _renumber_ranks(entry)
    _log_change(entry, user, EntryVerb.ADDED, {})
    actions.invalidate_pages(section.plan)
    return entry


@transaction.atomic
def add_entries(
    *, section: Section, user: User | None, model: type[Entry], drafts: Sequence[EntryDraft]
) -> list[Entry]:
    """Bulk-append imported entries in order. The caller removes duplicates."""
    _lock_for_edit(section, user)
    access.check_section_content(section, model)
    type_ = types.BY_MODEL[model]
    first = _get_next_position(section, model)
    created = [
        model(section=section, position=first + position, **{"is_open": type_.is_public_by_default, **draft.fields})
        for position, draft in enumerate(drafts)
    ]
    for entry, draft in zip(created, drafts, strict=True):
        if type_.has_contact and draft.contact:
            entry.contact = _save_unlinked_contact(draft.contact, None)  # type: ignore[attr-defined]  # its type has a contact
    model._default_manager.bulk_create(created)
    _index_phones(created)
    _link_accounts(created)
    cards_actions.create_measures(created)
    _log_changes(created, user, EntryVerb.ADDED)
    if created:
        _renumber_ranks(created[-1])
        actions.invalidate_pages(section.plan)
    return created


def link_deputies(section: Section, principals: Mapping[int, str]) -> list[Person]:
    """Link each deputy to the person they replace, and return the deputies who could not be linked.

    `principals` maps each deputy's id to that person's job title or name. Two people cannot be each other's deputy.
    """
    people = Person.objects.filter(section=section).select_related("contact").order_by("-position")
    by_id = {person.pk: person for person in people}
    by_label = {frozenset(text.tokenize(person.contact.name)): person for person in people if person.contact}
    by_label |= {frozenset(text.tokenize(person.function)): person for person in people}
    for pk, label in principals.items():
        chosen = by_label.get(frozenset(text.tokenize(label)))
        if chosen is not None and chosen.pk != pk and chosen.stands_in_for_id != pk:
            by_id[pk].stands_in_for = chosen
    deputies = [by_id[pk] for pk in principals]
    Person.objects.bulk_update(deputies, ["stands_in_for"])
    return [deputy for deputy in deputies if deputy.stands_in_for_id is None]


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

    Pass `contact=None` to keep the entry's contact, or empty details to delete the contact. Raises StaleEntryError if
    the entry changed since the form was opened.
    """
    _lock_for_edit(entry.section, user)
    entry = _reload_entry(entry)
    access.check_version(entry, seen)
    before = _snapshot_entry(entry)
    old_phone = entry.contact.phone if isinstance(entry, Person) and entry.contact else ""
    for name, value in fields.items():
        setattr(entry, name, value)
    changed = _diff_entry(entry, before)
    if types.get_entry_type(entry).has_contact and contact is not None and _update_contact(entry, contact):
        changed["contact"] = []
    if not changed:
        return entry
    entry.version += 1
    _save_entry(entry)
    if isinstance(entry, Person) and {"contact", "public_phone"} & set(changed):
        entry.phone_keys.all().delete()
        _index_phones([entry])
        _link_accounts([entry], old_phone)
    if isinstance(entry, Card):
        cards_actions.update_measures(entry)
    if "rank" in changed:
        _renumber_ranks(entry)
    _log_change(entry, user, EntryVerb.CHANGED, changed)
    actions.invalidate_pages(entry.section.plan)
    return entry


@transaction.atomic
def remove_entry(*, entry: Entry, user: User, seen: int | None = None) -> None:
    """Delete an entry and its contact, saving its last values in the history. A no-op if already gone."""
    _lock_for_edit(entry.section, user)
    reloaded = type(entry)._default_manager.filter(pk=entry.pk).first()
    if reloaded is None:
        return
    access.check_version(reloaded, seen)
    _log_change(
        reloaded,
        user,
        EntryVerb.REMOVED,
        {name: [value] for name, value in _snapshot_entry(reloaded).items() if value},
    )
    contact: Contact | None = getattr(reloaded, "contact", None)
    reloaded.delete()
    if contact is not None:
        contact.delete()
    _renumber_ranks(entry)
    actions.invalidate_pages(entry.section.plan)


@transaction.atomic
def move_entry(*, entry: Entry, user: User, is_up: bool) -> bool:
    _lock_for_edit(entry.section, user)
    entry = _reload_entry(entry)
    if not _swap_with_neighbour(entry, is_up=is_up):
        return False
    _log_change(entry, user, EntryVerb.MOVED, {})
    actions.invalidate_pages(entry.section.plan)
    return True


def check_can_edit(section: Section, user: User | None) -> None:
    """Check write permission, except from the command line (`user` is None)."""
    if user is not None:
        rules.check_write(section, user)


def _lock_for_edit(section: Section, user: User | None) -> None:
    """Check write permission, then lock the section against concurrent edits (SQLite has one writer anyway)."""
    check_can_edit(section, user)
    if connection.features.has_select_for_update:
        Section.objects.select_for_update().values_list("pk").get(pk=section.pk)


def _reload_entry(entry: Entry) -> Entry:
    reloaded = type(entry)._default_manager.select_related("section__plan").filter(pk=entry.pk).first()
    if reloaded is None:
        raise NotAllowedError(_("This row has since been removed: add it again if it is still valid."))
    return reloaded


def _save_entry(entry: Entry) -> None:
    try:
        entry.validate_constraints()
    except ValidationError as error:
        raise NotAllowedError(" ".join(error.messages)) from error
    entry.save()


def _index_phones(entries: Sequence[Entry]) -> None:
    PersonPhoneKey.objects.bulk_create(
        PersonPhoneKey(person=each, key=key)
        for each in entries
        if isinstance(each, Person)
        for key in phones.list_index_keys([each.public_phone, each.contact.phone if each.contact else ""])
    )


def _link_accounts(entries: Sequence[Entry], replaced_phone: str = "") -> None:
    if any(isinstance(each, Person) and each.contact and each.contact.phone for each in entries):
        team_actions.link_accounts(entries[0].section.plan, replaced_phone=replaced_phone)


def _update_contact(entry: Entry, details: ContactDetails) -> bool:
    contact: Contact | None = entry.contact  # type: ignore[attr-defined]  # the caller checked has_contact
    if not details:
        if contact is not None:
            entry.contact = None  # type: ignore[attr-defined]  # its type has a contact
            contact.delete()
        return contact is not None
    if contact and all(getattr(contact, name) == getattr(details, name) for name in ("name", "phone", "email")):
        return False
    entry.contact = _save_unlinked_contact(details, contact)  # type: ignore[attr-defined]  # its type has a contact
    return True


def _save_unlinked_contact(details: ContactDetails, contact: Contact | None) -> Contact | None:
    """Save an entry's contact without linking it to the section's contribution.

    If it were linked to a published section, it would never be purged, and referents would see it in the moderation
    queue.
    """
    return lifecycle_actions.save_contact(contribution=None, purpose=Purpose.DIRECTORY, details=details, known=contact)


@transaction.atomic
def verify_entry(*, entry: Entry, user: User) -> None:
    _lock_for_edit(entry.section, user)
    _mark_verified([_reload_entry(entry)], user)
    actions.invalidate_pages(entry.section.plan)


@transaction.atomic
def verify_entries(*, section: Section, user: User) -> int:
    _lock_for_edit(section, user)
    type_ = types.BY_CONTENT.get(section.content)
    if type_ is None:
        raise NotAllowedError(_("This section is text only: it has no lines."))
    entries = list(type_.model._default_manager.filter(section=section))
    count = _mark_verified(entries, user)
    actions.invalidate_pages(section.plan)
    return count


def _mark_verified(entries: list[Entry], user: User) -> int:
    today = clock.today()
    unverified = [entry for entry in entries if entry.checked_on != today]
    for entry in unverified:
        entry.checked_on = today
    if unverified:
        type(unverified[0])._default_manager.bulk_update(unverified, ["checked_on"])
        _log_changes(unverified, user, EntryVerb.CHECKED)
    lifecycle_actions.renew_retention(contacts=_list_contacts(entries))
    return len(unverified)


def _list_contacts(entries: list[Entry]) -> list[Contact]:
    if not entries or not types.get_entry_type(entries[0]).has_contact:
        return []
    contact_ids = [entry.contact_id for entry in entries]  # type: ignore[attr-defined]  # its type has a contact
    return list(Contact.objects.filter(pk__in=[each for each in contact_ids if each]))


@transaction.atomic
def add_contacts_verified_milestone(*, plan: Plan, user: User) -> Milestone:
    """Add a "contacts verified" milestone, dated on the last verification.

    Raises if the user does not manage the plan or a directory entry is unverified.
    """
    rules.check_manage(plan, user)
    day: date | None = queries.find_verification_date(plan)
    if day is None:
        raise NotAllowedError(_("Some directory rows have not been checked yet: start with those."))
    return actions.add_milestone(plan=plan, user=user, type=MilestoneType.CONTACTS, on=day)
