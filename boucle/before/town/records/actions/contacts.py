"""Give records their contact. One person has one contact, whatever the number of their roles."""

from collections.abc import Iterable, Mapping, Sequence
from functools import cached_property

from django.db.models import F, QuerySet

from boucle.before.town import events
from boucle.before.town.enums import EntryVerb
from boucle.before.town.models import HELD_MODELS, Entry, Held, Holder, PersonPhoneKey, Role
from boucle.before.town.records import queries
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, person_names, phones, text
from boucle.foundation.lifecycle.actions import ContactDetails
from boucle.foundation.lifecycle.actions import contact as contact_actions
from boucle.foundation.lifecycle.enums import Purpose
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.territories.models import Territory


class ContactBook:
    """Finds the town's contact that has exactly these details, or creates it."""

    def __init__(self, town: Territory) -> None:
        self.town = town

    @cached_property
    def known(self) -> dict[queries.PersonKey, Contact]:
        return queries.index_contacts(self.town)

    def find_or_create(self, details: ContactDetails) -> Contact:
        key = queries.build_person_key(details.name, details.phone, details.email)
        if details.name and key in self.known:
            if self.known[key].keep_until != contact_actions.RETAIN_INDEFINITELY:
                retain([self.known[key].pk])
            return self.known[key]
        # It has no contribution: moderators would see it in their queue.
        contact = contact_actions.set_details(contact_actions.build_contact(None, Purpose.DIRECTORY), details)
        contact.keep_until = contact_actions.RETAIN_INDEFINITELY
        contact.save()
        Holder.objects.create(town=self.town, contact=contact, added_on=clock.today())
        if details.name:
            self.known[key] = contact
        return contact


def retain(contact_ids: Iterable[int]) -> None:
    Contact.objects.filter(pk__in=contact_ids).update(keep_until=contact_actions.RETAIN_INDEFINITELY)


def release(contact_ids: Iterable[int | None]) -> list[int]:
    """Start the retention period of those of these contacts who hold no record any more, and return them."""
    ids = set(filter(None, contact_ids))
    former = sorted(ids - {each.contact_id for each in queries.list_roles(ids)})
    Contact.objects.filter(pk__in=former).update(keep_until=contact_actions.compute_retention_date(None))
    Holder.objects.filter(contact__in=former).update(has_left=False, asked_on=None, link_version=F("link_version") + 1)
    return former


def _has_same_name(contact: Contact, name: str) -> bool:
    if contact.name == name:
        return True
    if not (contact.name and name):
        return False
    return person_names.Name(contact.name).compare(person_names.Name(name)) == person_names.Likeness.SAME


def set_contact(entry: Held, details: ContactDetails, user: User | None, is_correction: bool | None) -> bool:
    """Correct the entry's holder in all their roles, or give it to somebody else. Return whether anything changed.

    The caller saves the entry, then releases its former contact. Empty details leave the entry vacant.
    `is_correction` is None if nobody was asked: another name then changes this entry alone.
    """
    old = entry.contact
    if not details:
        entry.contact = None
        return old is not None
    if old is not None and is_correction is None:
        is_correction = _has_same_name(old, details.name)
    if old is not None and is_correction:
        return correct_contact(old, details, user, edited=entry)
    entry.contact = ContactBook(entry.town).find_or_create(details)
    return entry.contact != old


def correct_contact(contact: Contact, details: ContactDetails, user: User | None, edited: Held | None = None) -> bool:
    """Save a person's new details, and return whether they differ. The caller reports the change of `edited`."""
    old_phone = contact.phone
    email = text.clean_email(details.email)
    if (contact.name, old_phone, contact.email) == (details.name, details.phone, email):
        return False
    contact.name = details.name
    contact.phone = details.phone
    contact.email = email
    contact.save(update_fields=["name", "phone", "email"])
    if user is not None:
        Holder.objects.filter(contact=contact).update(link_version=F("link_version") + 1, asked_on=None)
    for model in HELD_MODELS:
        if others := [each for each in model.objects.filter(contact=contact) if each != edited]:
            model.objects.filter(pk__in=[each.pk for each in others]).update(version=F("version") + 1)
            index_phones(others)
            events.entries_changed.send(
                model, entries=others, verb=EntryVerb.CHANGED, user=user, changed={"contact": []}
            )
    if old_phone != details.phone:
        events.phone_replaced.send(Contact, contact=contact, old_phone=old_phone)
    return True


def index_phones(entries: Sequence[Entry]) -> None:
    people = [each for each in entries if isinstance(each, Role)]
    PersonPhoneKey.objects.filter(person__in=people).delete()
    PersonPhoneKey.objects.bulk_create(
        PersonPhoneKey(person=each, key=key)
        for each in people
        for key in phones.list_index_keys([each.public_phone, each.contact.phone if each.contact else ""])
    )


def link_deputies(directory: QuerySet[Role], principals: Mapping[int, str]) -> list[Role]:
    """Link each deputy to the person they replace, and return the deputies who could not be linked.

    `principals` maps each deputy's id to that person's job title or name. Two people cannot be each other's deputy.
    """
    people = directory.select_related("contact").order_by("-position")
    by_id = {person.pk: person for person in people}
    by_label = {frozenset(text.tokenize(person.contact.name)): person for person in people if person.contact}
    by_label |= {frozenset(text.tokenize(person.function)): person for person in people}
    for pk, label in principals.items():
        chosen = by_label.get(frozenset(text.tokenize(label)))
        if chosen is not None and chosen.pk != pk and chosen.stands_in_for_id != pk:
            by_id[pk].stands_in_for = chosen
    deputies = [by_id[pk] for pk in principals]
    Role.objects.bulk_update(deputies, ["stands_in_for"])
    return [deputy for deputy in deputies if deputy.stands_in_for_id is None]
