"""Save the contacts of entries, index their phone numbers, link deputies, and copy numbers to user accounts."""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from contextvars import ContextVar

from boucle.before.plans.models import Entry, Person, PersonPhoneKey, Plan, Section
from boucle.before.plans.team import actions as team_actions
from boucle.foundation.core import phones, text
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle.actions import ContactDetails
from boucle.foundation.lifecycle.enums import Purpose
from boucle.foundation.lifecycle.models import Contact

_pending_copies: ContextVar[set[tuple[Plan, str]] | None] = ContextVar("pending_copies", default=None)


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


def index_phones(entries: Sequence[Entry]) -> None:
    PersonPhoneKey.objects.bulk_create(
        PersonPhoneKey(person=each, key=key)
        for each in entries
        if isinstance(each, Person)
        for key in phones.list_index_keys([each.public_phone, each.contact.phone if each.contact else ""])
    )


@contextmanager
def defer_phone_copies() -> Iterator[None]:
    """Copy phone numbers to accounts once, at the end of the block. Each copy reads the whole directory."""
    pending: set[tuple[Plan, str]] = set()
    token = _pending_copies.set(pending)
    try:
        yield
    finally:
        _pending_copies.reset(token)
    for plan, replaced_phone in pending:
        team_actions.copy_phones_to_accounts(plan, replaced_phone=replaced_phone)


def copy_phones_to_accounts(entries: Sequence[Entry], replaced_phone: str = "") -> None:
    """Copy the directory's phone numbers to staff accounts, if one of these entries has a private number."""
    if any(isinstance(each, Person) and each.contact and each.contact.phone for each in entries):
        if (pending := _pending_copies.get()) is None:
            team_actions.copy_phones_to_accounts(entries[0].section.plan, replaced_phone=replaced_phone)
        else:
            pending.add((entries[0].section.plan, replaced_phone))


def update_contact(entry: Entry, details: ContactDetails) -> bool:
    """Create, update or delete an entry's contact, and return whether it changed. Empty details delete it."""
    contact: Contact | None = entry.contact  # type: ignore[attr-defined]  # the caller checked has_contact
    if not details:
        if contact is not None:
            entry.contact = None  # type: ignore[attr-defined]  # its type has a contact
            contact.delete()
        return contact is not None
    if contact and all(getattr(contact, name) == getattr(details, name) for name in ("name", "phone", "email")):
        return False
    entry.contact = save_unlinked_contact(details, contact)  # type: ignore[attr-defined]  # its type has a contact
    return True


def save_unlinked_contact(details: ContactDetails, contact: Contact | None) -> Contact | None:
    """Save an entry's contact without linking it to the section's contribution (its moderated text).

    A contact linked to a published contribution would never be purged, and moderators would see it in their queue.
    """
    return lifecycle_actions.save_contact(contribution=None, purpose=Purpose.DIRECTORY, details=details, known=contact)
