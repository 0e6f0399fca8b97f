"""Import, edit and purge the register. Every write and read is recorded in the access log."""

from collections import defaultdict
from collections.abc import Container, Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import date, timedelta
from itertools import groupby
from operator import attrgetter

from django.db import transaction
from django.db.models import QuerySet
from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from boucle.during.exchange.enums import SAFE_OUTCOMES, Access
from boucle.during.exchange.models import Callee, RegisterAccess, RegisteredPerson, RegisterPhoneKey
from boucle.during.exchange.models.calls import REGISTER_RETENTION
from boucle.during.exchange.register.parser import ListedPerson
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, phones, text
from boucle.foundation.lifecycle.enums import Purpose
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.territories.models import Territory

CALLS_RETENTION = timedelta(days=30)  # after the end of a campaign
ACCESS_LOG_RETENTION = timedelta(days=3 * 365)


@dataclass(frozen=True)
class ImportedRow:
    listed: ListedPerson
    person: RegisteredPerson
    result: str


@transaction.atomic
def import_people(*, territory: Territory, user: User, people: Sequence[ListedPerson]) -> list[ImportedRow]:
    """Add new people to the register and update known ones, without removing anybody. Return one result per row."""
    # So that a resubmitted form adds nobody twice.
    Territory.objects.select_for_update(no_key=True).get(pk=territory.pk)
    country = territory.country
    entries = RegisteredPerson.objects.filter(territory=territory).select_related("contact")
    known: dict[tuple[str, ...], list[RegisteredPerson]] = defaultdict(list)
    for entry in entries:
        known[to_listed_person(entry).build_key(country)].append(entry)
    names = {ListedPerson(person.contact.name).build_key(country) for person in entries}
    homes = {key: each.contact.name for each in entries for key in _list_home_keys(to_listed_person(each), country)}
    sources: dict[int, str] = {}
    rows = []
    for listed in people:
        name, key = ListedPerson(listed.name).build_key(country), listed.build_key(country)
        person = _find_duplicate(listed, known[key], country, in_this_file=sources)
        if person is None:
            person = RegisteredPerson(territory=territory)
            known[key].append(person)
            result = _("added; another entry has the same name") if name in names else pgettext("register", "added")
            if other := next((homes[each] for each in _list_home_keys(listed, country) if each in homes), ""):
                result = _("added; same phone and address as %(name)s: check for a duplicate") % {"name": other}
            _save_person_and_callees(person, listed)
        else:
            is_repeated = person.pk in sources
            result = (
                _("same person as %(source)s") % {"source": sources[person.pk]}
                if is_repeated
                else pgettext("register", "updated")
            )
            stored = to_listed_person(person)
            pair = (stored, listed) if is_repeated else (listed, _drop_corrected_remarks(stored, listed))
            _save_person_and_callees(person, _merge_people(*pair, country))
        names.add(name)
        sources.setdefault(person.pk, listed.source)
        rows.append(ImportedRow(listed, person, result))
    log_access(territory=territory, user=user, action=Access.IMPORT, contacts=[row.person.contact for row in rows])
    return rows


@transaction.atomic
def save_person(*, person: RegisteredPerson, listed: ListedPerson, user: User) -> None:
    _save_person_and_callees(person, listed)
    log_access(territory=person.territory, user=user, action=Access.EDIT, contacts=[person.contact])


@transaction.atomic
def remove_person(*, person: RegisteredPerson, user: User) -> None:
    """Delete an entry. Raise NotAllowedError while a running campaign has not reached the person."""
    if _select_running_calls().filter(contact=person.contact).exclude(outcome__in=SAFE_OUTCOMES).exists():
        raise NotAllowedError(_("A campaign has still to reach this person: record the outcome there first."))
    log_access(territory=person.territory, user=user, action=Access.REMOVE, contacts=[person.contact])
    person.contact.delete()


def log_access(*, territory: Territory, user: User | None, action: Access, contacts: Iterable[Contact]) -> None:
    ids = {contact.pk for contact in contacts}
    if ids:
        only = next(iter(ids)) if len(ids) == 1 else None
        RegisterAccess.objects.create(
            territory=territory, user=user, action=action, contact_id=only, count=len(ids), at=clock.now()
        )


def log_view(*, people: Iterable[RegisteredPerson], user: User | None) -> None:
    """Log that the user saw these people, in the access log of each one's territory."""
    for territory, group in groupby(sorted(people, key=attrgetter("territory_id")), attrgetter("territory")):
        log_access(territory=territory, user=user, action=Access.VIEW, contacts=[each.contact for each in group])


@transaction.atomic
def purge_register() -> int:
    old_calls = Callee.objects.filter(campaign__ended_at__lt=clock.now() - CALLS_RETENTION)
    # In campaigns created before the register existed, each callee has a contact of their own to delete.
    Contact.objects.filter(pk__in=old_calls.values("contact"), registration=None).delete()
    old_calls.delete()
    expired = RegisteredPerson.objects.filter(confirmed_on__lt=clock.today() - REGISTER_RETENTION)
    people = list(expired.exclude(contact__in=_select_running_calls().values("contact")).select_related("contact"))
    for person in people:
        log_access(territory=person.territory, user=None, action=Access.EXPIRE, contacts=[person.contact])
        person.contact.delete()
    RegisterAccess.objects.filter(at__lt=clock.now() - ACCESS_LOG_RETENTION).delete()
    return len(people)


def to_listed_person(person: RegisteredPerson) -> ListedPerson:
    return ListedPerson(person.contact.name, person.contact.street, tuple(person.phones), person.remarks)


def _select_running_calls() -> QuerySet[Callee]:
    return Callee.objects.filter(campaign__ended_at=None)


def _find_duplicate(
    listed: ListedPerson, namesakes: list[RegisteredPerson], country: str, in_this_file: Container[int]
) -> RegisteredPerson | None:
    """Return the registered person that an imported row duplicates, or None.

    Two rows of one file with different phone numbers are never merged, because reaching one person would then mark both
    as safe.
    """
    numbers = {phones.normalize(phone, country) for phone in listed.phones}
    for person in namesakes:
        if numbers & {phones.normalize(phone, country) for phone in person.phones} or not (numbers or person.phones):
            return person
    return next((person for person in namesakes if person.pk not in in_this_file), None)


def _list_home_keys(person: ListedPerson, country: str) -> list[tuple[str, ...]]:
    return [(phones.normalize(phone, country), *sorted(text.tokenize(person.address))) for phone in person.phones]


def _drop_corrected_remarks(stored: ListedPerson, listed: ListedPerson) -> ListedPerson:
    """Remove the stored remarks, such as "GIR : 1", whose column has a value in the new row."""
    filled = {column for column, cell in listed.cells.items() if cell}
    lines = [line for line in stored.remarks.splitlines() if line.partition(":")[0].strip() not in filled]
    return replace(stored, remarks="\n".join(lines))


def _merge_people(first: ListedPerson, second: ListedPerson, country: str) -> ListedPerson:
    numbers: dict[str, str] = {}
    for phone in first.phones + second.phones:
        numbers.setdefault(phones.normalize(phone, country), phone)
    remarks = dict.fromkeys(first.remarks.splitlines() + second.remarks.splitlines())
    return replace(first, phones=tuple(numbers.values()), remarks="\n".join(remarks))


def _save_person_and_callees(person: RegisteredPerson, listed: ListedPerson) -> None:
    is_new = person.pk is None
    # Only `purge_register` deletes this contact, because the general purge ignores running campaigns.
    contact = (
        Contact(purpose=Purpose.DIRECTORY, consent_at=clock.now(), keep_until=date.max) if is_new else person.contact
    )
    contact.name, contact.street, contact.phone = listed.name, listed.address, "".join(listed.phones[:1])[:30]
    contact.save()
    person.contact, person.phones, person.remarks = contact, list(listed.phones), listed.remarks
    person.confirmed_on = clock.today()
    person.save()
    if not is_new:
        person.phone_keys.all().delete()
        _select_running_calls().filter(contact=contact).update(phones=person.phones, known=person.remarks)
    RegisterPhoneKey.objects.bulk_create(
        RegisterPhoneKey(person=person, key=key) for key in phones.list_index_keys(person.phones)
    )
