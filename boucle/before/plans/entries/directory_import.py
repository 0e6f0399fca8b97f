"""Derive the deputies and the call order of an imported directory."""

import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence

from django.utils.translation import gettext as _

from boucle.before.plans.entries.actions.editing import EntryDraft
from boucle.before.plans.entries.corrections import CONTACT_PARTS, Correction
from boucle.before.plans.entries.row_parser import ParsedRow
from boucle.before.plans.models import Entry, Person
from boucle.foundation.core.text import tokenize
from boucle.foundation.lifecycle.actions import ContactDetails

Contacts = Mapping[frozenset[str], ContactDetails]
PHONE = re.compile(r"\+?\d[\d\s./-]{6,}\d")
MAX_RANKED = 30  # a longer list is an address book, not a crisis team to call out


def index_contacts(people: Iterable[tuple[str, ContactDetails]]) -> Contacts:
    """Index (job title, contact) pairs by the words of the title and of the name. A later pair wins."""
    return {
        frozenset(tokenize(label)): contact
        for function, contact in people
        if contact
        for label in (function, contact.name)
        if label
    }


def build_deputy(principal: Entry, cell: str, contacts: Contacts) -> EntryDraft:
    """Build the entry of the deputy named in `cell`. A deputy who has their own row reuses its contact details."""
    name = _parse_deputy_name(cell)
    own = contacts.get(frozenset(tokenize(name)), ContactDetails(name=name[:80]))
    phone = ", ".join(PHONE.findall(cell))[:100] or own.phone
    fields = {"function": _format_deputy_function(principal), "stands_in_for": principal}
    return EntryDraft(fields, ContactDetails(name=own.name, phone=phone, email=own.email))


def _format_deputy_function(principal: Entry) -> str:
    return (_("Deputy: %(function)s") % {"function": principal})[:120]


def _parse_deputy_name(cell: str) -> str:
    return " ".join(PHONE.sub("", cell).replace("()", "").split()).strip(" ,;:/–-")


def list_deputy_changes(
    person: Person, parsed: ParsedRow, people: Sequence[Person]
) -> Iterator[tuple[str, Person | None]]:
    """Yield each deputy cell that differs from the plan, with the stored deputy whom it replaces, if any.

    A deputy who has a job title of their own is never overwritten. The row gets a note instead.
    """
    stored = sorted((each for each in people if each.stands_in_for_id == person.pk), key=lambda each: each.position)
    same = {cell: [each for each in stored if _is_same_deputy(each, cell, people)] for cell in parsed.deputies if cell}
    taken = {each for found in same.values() for each in found}
    for index, cell in enumerate(parsed.deputies):
        if not cell or same[cell]:
            continue
        name = _parse_deputy_name(cell)
        namesakes = [each for each in stored if name and _is_same_deputy(each, name, people)]
        former = next((each for each in (*namesakes, *stored[index : index + 1]) if each not in taken), None)
        if former is None or former.function == _format_deputy_function(person):
            taken |= {former} if former else set()
            yield cell, former
        else:
            parsed.notes.append(_("The deputy differs from the plan’s, and is not updated: change it by hand."))


def correct_deputy(former: Person, new: ContactDetails, *, is_staff: bool) -> Correction:
    """Return the correction that gives a deputy's entry new details. Another person inherits none of the old ones."""
    old = get_details(former)
    if set(tokenize(new.name)) <= set(tokenize(old.name)):
        new = ContactDetails(name=old.name, phone=new.phone or old.phone, email=new.email or old.email)
    change = " → ".join(f"{each.name} {each.phone}".strip() for each in (old, new))
    note = _("Changed: %(fields)s.") % {"fields": f"{former} ({change})" if is_staff else former}
    return Correction(former, {}, new, note, quotes_contact=is_staff)


def list_unapplied_changes(person: Person, parsed: ParsedRow, people: Sequence[Person]) -> list[str]:
    """Return a note if the row says that this person stands in for somebody else than in the plan."""
    principal = next((each for each in people if each.pk == person.stands_in_for_id), None)
    labels = (principal.function, getattr(principal.contact, "name", "")) if principal else ()
    if (words := set(tokenize(parsed.deputy_of))) and all(words != set(tokenize(each)) for each in labels):
        return [_("The person whom they replace differs from the plan’s, and is not updated: change it by hand.")]
    return []


def correct_deputies(corrections: list[Correction], entries: Iterable[Entry]) -> list[str]:
    """Extend `corrections` to the deputy entries that copy a corrected person's details, and return a note on each."""
    corrected = {
        get_details(each.entry): each.contact
        for each in corrections
        if each.contact and each.contact.name and each.contact.name == get_details(each.entry).name
    }
    listed = {each.entry.pk for each in corrections}
    copies = [
        Correction(each, {}, corrected[get_details(each)], "")
        for each in entries
        if getattr(each, "stands_in_for_id", None) and each.pk not in listed and get_details(each) in corrected
    ]
    corrections += copies
    note = _("“%(entry)s” is the same person as a corrected row, and gets the same contact details.")
    return [note % {"entry": each.entry} for each in copies]


def get_details(entry: Entry) -> ContactDetails:
    return ContactDetails(**{part: getattr(getattr(entry, "contact", None), part, "") for part in CONTACT_PARTS})


def _is_same_deputy(deputy: Person, cell: str, people: Sequence[Person]) -> bool:
    name, phone = (getattr(deputy.contact, part, "") for part in ("name", "phone"))
    digits = re.sub(r"\D", "", phone)
    has_numbers = all(re.sub(r"\D", "", each)[-8:] in digits for each in PHONE.findall(cell))
    words = set(tokenize(_parse_deputy_name(cell)))
    # The cell may give the job title of a deputy who has their own row.
    functions = (set(tokenize(each.function)) for each in people if each.contact and each.contact.name == name)
    return has_numbers and (words <= set(tokenize(name)) or words in functions)


def rank_in_file_order(drafts: list[EntryDraft], principals: Sequence[str]) -> bool:
    """Set the call order from the order of the rows, and return whether any draft was ranked.

    Deputies and people without a name or phone number are not ranked.
    """
    ranked = [
        index
        for index, draft in enumerate(drafts)
        if draft.contact and draft.contact.name and draft.contact.phone and not principals[index]
    ]
    if len(ranked) > MAX_RANKED:
        return False
    for rank, index in enumerate(ranked, start=1):
        drafts[index] = EntryDraft({**drafts[index].fields, "rank": rank}, drafts[index].contact)
    return bool(ranked)


def rank_unlisted(people: Iterable[Person], taken: Collection[int]) -> dict[Person, int]:
    """Return new call-order ranks for stored people to whom the imported file gives no rank.

    `taken` holds the ranks that the file uses. If it includes 1, these people come after everybody in the file.
    Otherwise they keep their rank, and move down only as far as needed to avoid a rank in use.
    """
    if not taken:
        return {each: each.rank for each in people if each.rank}
    ranks, last = {}, max(taken) if 1 in taken else 0
    for person in sorted((each for each in people if each.rank), key=lambda each: (each.rank, each.position)):
        last = max(last + 1, person.rank or 0)
        while last in taken:
            last += 1
        ranks[person] = last
    return ranks
