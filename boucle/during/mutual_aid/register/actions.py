"""Import, edit and purge the register of vulnerable people. Every write and read is recorded in the access log."""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import date, timedelta
from difflib import SequenceMatcher
from itertools import groupby
from operator import attrgetter

from django.db import transaction
from django.db.models import QuerySet
from django.utils.translation import gettext as _

from boucle.commons.imports import actions as imports_actions
from boucle.during.mutual_aid import events
from boucle.during.mutual_aid.enums import Access
from boucle.during.mutual_aid.models import Callee, RegisterAccess, RegisteredPerson, RegisterPhoneKey
from boucle.during.mutual_aid.models.calls import REGISTER_RETENTION
from boucle.during.mutual_aid.queries.callees import OPEN_CALLEE
from boucle.during.mutual_aid.register import matching, remarks
from boucle.during.mutual_aid.register.parser import ListedPerson
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, person_names, phones
from boucle.foundation.core.columns import fit
from boucle.foundation.core.person_names import Name
from boucle.foundation.lifecycle.enums import Purpose
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.personal_data.actions import access_log, columns, suppression
from boucle.foundation.personal_data.enums import ImportedList
from boucle.foundation.personal_data.suppressions import SuppressionList
from boucle.foundation.territories.addresses import reader
from boucle.foundation.territories.addresses.values import NO_ADDRESS, Address
from boucle.foundation.territories.models import Territory

CALLS_RETENTION = timedelta(days=30)  # after the end of a campaign
ACCESS_LOG_RETENTION = timedelta(days=3 * 365)


@dataclass(frozen=True)
class ImportedRow:
    listed: ListedPerson
    person: RegisteredPerson
    result: str
    changes: tuple[str, ...] = ()  # what is new in an existing entry
    is_known: bool = False  # the row matches or resembles an entry
    kept: tuple[str, ...] = ()  # the entry's phone numbers and remarks that the row no longer has
    is_new: bool = False


def import_people(*, territory: Territory, user: User, people: Sequence[ListedPerson]) -> list[ImportedRow]:
    """Add new people to the register and update known ones, without removing anybody. Return one result per row."""
    own_reader = reader.Reader(territory)
    return _save_people(own_reader, user, _locate(people, own_reader))


def _locate(people: Sequence[ListedPerson], own_reader: reader.Reader) -> list[ListedPerson]:
    return [replace(each, location=each.location or own_reader.read(each.address)) for each in people]


@transaction.atomic
def _save_people(own_reader: reader.Reader, user: User, people: Sequence[ListedPerson]) -> list[ImportedRow]:
    territory = own_reader.territory
    # Lock the territory, so that a form submitted twice does not add the same people twice.
    Territory.objects.select_for_update(no_key=True).get(pk=territory.pk)
    entries = {each.pk: each for each in RegisteredPerson.objects.filter(territory=territory).select_related("contact")}
    by_name: dict[str, dict[int, matching.Profile]] = defaultdict(dict)
    by_number: dict[str, list[matching.Profile]] = defaultdict(list)
    for pk, entry in entries.items():
        profile = matching.build_profile(to_listed_person(entry), own_reader)
        by_name[person_names.build_name_key(profile.name)][pk] = profile
        for number in profile.numbers:
            by_number[number].append(profile)
    in_file: dict[int, list[matching.Profile]] = {}
    sources: dict[int, str] = {}
    rows = []
    for listed in people:
        profile = matching.build_profile(listed, own_reader)
        namesakes = by_name[person_names.build_name_key(listed.name)]
        if (match := matching.find_match(profile, namesakes, in_file)) is None:
            person = RegisteredPerson(territory=territory)
            housemates = [
                o.name for each in profile.numbers for o in by_number[each] if o.home.is_same_place(profile.home)
            ]
            warning = _format_duplicate_warning(listed.name, housemates, has_namesake=bool(namesakes))
            _save_person_and_callees(person, listed)
            rows.append(ImportedRow(listed, person, warning, is_known=bool(warning), is_new=True))
        else:
            person = entries[match]
            rows.append(_update_person(person, listed, own_reader, first_source=sources.get(match)))
        entries[person.pk], namesakes[person.pk] = person, matching.build_profile(to_listed_person(person), own_reader)
        in_file.setdefault(person.pk, []).append(profile)
        sources.setdefault(person.pk, listed.source)
    imports_actions.confirm(RegisteredPerson, [row.person.pk for row in rows if not row.is_new])
    log_access(territory=territory, user=user, action=Access.IMPORT, contacts=[row.person.contact for row in rows])
    events.people_saved.send(RegisteredPerson, people=list({row.person.pk: row.person for row in rows}.values()))
    return rows


def preview_import(*, territory: Territory, user: User, people: Sequence[ListedPerson]) -> list[ImportedRow]:
    """Run the import without saving it, and log the reading of the entries that its rows match."""
    located = _locate(people, reader.Reader(territory))
    with transaction.atomic():
        rows = import_people(territory=territory, user=user, people=located)
        transaction.set_rollback(True)
    shown = {row.person.contact_id for row in rows if row.is_known}
    log_access(territory=territory, user=user, action=Access.VIEW, contacts=Contact.objects.filter(pk__in=shown))
    return rows


@transaction.atomic
def save_person(*, person: RegisteredPerson, listed: ListedPerson, user: User) -> None:
    _save_person_and_callees(person, listed)
    log_access(territory=person.territory, user=user, action=Access.EDIT, contacts=[person.contact])
    events.people_saved.send(RegisteredPerson, people=[person])


@transaction.atomic
def remove_person(*, person: RegisteredPerson, user: User) -> None:
    """Delete an entry, and keep its person out of imports. Raise NotAllowedError if calls to them are under way."""
    listed = to_listed_person(person)
    _prepare_removal(person, user)
    columns.delete(person.contact)
    suppressed = SuppressionList(ImportedList.REGISTER)
    digests = suppressed.list_digests(listed.name, ", ".join(listed.phones), address=listed.address)
    suppression.suppress(digests)


def _prepare_removal(person: RegisteredPerson, user: User) -> None:
    if Callee.objects.filter(OPEN_CALLEE, contact=person.contact).exists():
        raise NotAllowedError(_("A campaign has still to reach this person: record the outcome there first."))
    log_access(territory=person.territory, user=user, action=Access.REMOVE, contacts=[person.contact])


@transaction.atomic
def remove_people(ids: Sequence[int], *, territory: Territory, user: User) -> None:
    """Undo the import of all these entries, or of none."""
    for person in RegisteredPerson.objects.filter(territory=territory, pk__in=ids).select_related("contact"):
        _prepare_removal(person, user)
        person.contact.delete()


def log_access(*, territory: Territory, user: User | None, action: Access, contacts: Iterable[Contact]) -> None:
    ids = {contact.pk for contact in contacts}
    if ids:
        only = next(iter(ids)) if len(ids) == 1 else None
        shown = {"contact_id": only, "count": len(ids)}
        access_log.record(RegisterAccess, [shown], territory=territory, user=user, action=action)


def log_view(*, people: Iterable[RegisteredPerson], user: User | None) -> None:
    """Log that the user saw these people, in the access log of each one's territory."""
    for territory, group in groupby(sorted(people, key=attrgetter("territory_id")), attrgetter("territory")):
        log_access(territory=territory, user=user, action=Access.VIEW, contacts=[each.contact for each in group])


def log_callees_read(callees: list[Callee], reader: User) -> None:
    places = {each.contact_id: each.campaign.territory_id for each in callees}
    shown = [{"contact_id": contact, "territory_id": place} for contact, place in places.items()]
    access_log.record(RegisterAccess, shown, is_live=True, user=reader, action=Access.VIEW, count=1)


@transaction.atomic
def purge_register() -> int:
    """Delete expired register entries, old welfare calls and old access logs. Return the number of entries deleted."""
    old_calls = Callee.objects.filter(campaign__ended_at__lt=clock.now() - CALLS_RETENTION)
    # Older campaigns predate the register, so their callees have separate contacts. Delete those too.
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
    contact = person.contact
    location = contact.location if contact.address_parts else None
    return ListedPerson(contact.name, contact.street, tuple(person.phones), person.remarks, location=location)


def _select_running_calls() -> QuerySet[Callee]:
    return Callee.objects.filter(campaign__ended_at=None)


def _format_duplicate_warning(name: str, housemates: list[str], *, has_namesake: bool) -> str:
    if not housemates:
        return _("added; another entry has the same name: check for a duplicate") if has_namesake else ""
    words = person_names.build_name_key(name)
    closest = max(housemates, key=lambda each: SequenceMatcher(None, words, person_names.build_name_key(each)).ratio())
    return _("added; same phone and address as %(name)s: check for a duplicate") % {"name": closest}


def _update_person(
    person: RegisteredPerson, listed: ListedPerson, own_reader: reader.Reader, first_source: str | None
) -> ImportedRow:
    """Merge an imported row into a register entry and save the entry.

    If an earlier row of the same file matched this entry, `first_source` says where that row is, such as “line 4”.
    Otherwise `first_source` is None.
    """
    stored = to_listed_person(person)
    country = own_reader.territory.country
    if first_source is None:
        kept = remarks.merge(stored.remarks, listed.remarks, person.confirmed_on)
        merged = replace(_merge_people(listed, stored, country), remarks=kept)
    else:
        merged = _merge_people(stored, listed, country)
    merged = _merge_addresses(
        merged, person.contact.location, listed.location or NO_ADDRESS, None if first_source else person.confirmed_on
    )
    # Keep the title (M., Mme), so that a spouse with the same name is not merged later.
    merged = replace(merged, name=max(stored.name, listed.name, key=lambda each: bool(Name(each).sexes)))
    numbers = {phones.normalize(phone, country) for phone in stored.phones}
    changes = [phone for phone in merged.phones if phones.normalize(phone, country) not in numbers]
    changes += [merged.address] if merged.address != stored.address else []
    changes += [line for line in merged.remarks.splitlines() if line not in stored.remarks.splitlines()]
    if first_source is None:
        result = _("already registered: updated") if changes else _("already registered: no change")
    else:
        result = _("same person as %(source)s") % {"source": first_source}
    _save_person_and_callees(person, merged)
    absent = () if first_source else _list_absent(merged, listed, country)
    return ImportedRow(listed, person, result, tuple(changes), is_known=True, kept=absent)


def _list_absent(merged: ListedPerson, listed: ListedPerson, country: str) -> tuple[str, ...]:
    numbers = {phones.normalize(phone, country) for phone in listed.phones}
    lines = [line for line in merged.remarks.splitlines() if not remarks.EARLIER_MARK.search(line)]
    return (
        *(phone for phone in merged.phones if phones.normalize(phone, country) not in numbers),
        *(line for line in lines if line not in listed.remarks.splitlines()),
    )


def _merge_addresses(merged: ListedPerson, stored: Address, new: Address, stored_on: date | None) -> ListedPerson:
    """Return `merged` with either the `stored` or the `new` address. If they differ, add the other to the remarks.

    - If `stored_on` (the date of the stored address) is given, use the new address.
    - If `stored_on` is None, both addresses come from the same file. Use `stored`, which came first.
    """
    if not (stored.words and new.words) or stored.words == new.words or stored.is_same_place(new):
        fuller = max(stored, new, key=lambda each: (bool(each.words), len(each.unit.split()), each.is_confirmed))
        return replace(merged, address=fuller.words, location=fuller)
    kept, other = (new, stored) if stored_on else (stored, new)
    line = _("%(who)s: %(words)s") % {"who": _("Address"), "words": other.words}
    lines = [*merged.remarks.splitlines(), remarks.mark_earlier(line, stored_on) if stored_on else line]
    return replace(merged, address=kept.words, location=kept, remarks="\n".join(dict.fromkeys(lines)))


def _merge_people(first: ListedPerson, second: ListedPerson, country: str) -> ListedPerson:
    numbers: dict[str, str] = {}
    for phone in first.phones + second.phones:
        numbers.setdefault(phones.normalize(phone, country), phone)
    lines = dict.fromkeys(first.remarks.splitlines() + second.remarks.splitlines())
    return replace(first, phones=tuple(numbers.values()), remarks="\n".join(lines))


def _save_person_and_callees(person: RegisteredPerson, listed: ListedPerson) -> None:
    is_new = person.pk is None
    # Only `purge_register` deletes this contact, because the general purge ignores running campaigns.
    contact = (
        Contact(purpose=Purpose.DIRECTORY, consent_at=clock.now(), keep_until=date.max) if is_new else person.contact
    )
    contact.name = listed.name
    contact.location = listed.location or reader.read_address(listed.address, person.territory)
    contact.phone = fit(Contact, "phone", "".join(listed.phones[:1]))
    contact.save()
    person.contact = contact
    person.phones = list(listed.phones)
    person.remarks = listed.remarks
    person.confirmed_on = clock.today()
    person.save()
    if not is_new:
        person.phone_keys.all().delete()
        _select_running_calls().filter(contact=contact).update(phones=person.phones, known=person.remarks)
    RegisterPhoneKey.objects.bulk_create(
        RegisterPhoneKey(person=person, key=key) for key in phones.list_index_keys(person.phones)
    )
