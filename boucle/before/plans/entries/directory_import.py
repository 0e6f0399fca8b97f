"""Derive the deputies and the call order of an imported directory."""

import re
from collections.abc import Collection, Iterable, Sequence

from django.utils.translation import gettext as _

from boucle.before.plans.entries.actions.editing import EntryDraft
from boucle.before.plans.entries.corrections import CONTACT_PARTS, Correction
from boucle.before.plans.entries.row_parser import ParsedRow
from boucle.before.plans.models import Entry, Person
from boucle.foundation.core.text import tokenize
from boucle.foundation.lifecycle.actions import ContactDetails

PHONE = re.compile(r"\+?\d[\d\s./-]{6,}\d")
MAX_RANKED = 30  # a longer list is an address book, not a crisis team to call out


def build_deputies(principals: Sequence[Entry], drafts: Sequence[EntryDraft], cells: Sequence[str]) -> list[EntryDraft]:
    """Build a draft entry for each deputy named in `cells`.

    If a deputy also has their own row in the file, that row's contact details are reused.
    """
    contacts = {
        frozenset(tokenize(label)): draft.contact
        for draft in drafts
        if draft.contact
        for label in (draft.fields["function"], draft.contact.name)
        if label
    }
    deputies = []
    for principal, cell in zip(principals, cells, strict=True):
        if not tokenize(cell):
            continue
        name = _parse_deputy_name(cell)
        own = contacts.get(frozenset(tokenize(name)), ContactDetails(name=name[:80]))
        phone = ", ".join(PHONE.findall(cell))[:100] or own.phone
        function = _("Deputy: %(function)s") % {"function": principal}
        fields = {"function": function[:120], "stands_in_for": principal}
        deputies.append(EntryDraft(fields, ContactDetails(name=own.name, phone=phone, email=own.email)))
    return deputies


def _parse_deputy_name(cell: str) -> str:
    return " ".join(PHONE.sub("", cell).replace("()", "").split()).strip(" ,;:/–-")


def list_unapplied_changes(person: Person, parsed: ParsedRow, people: Sequence[Person]) -> list[str]:
    """Return a note if the row names a deputy other than the stored one, because imports never change deputies."""
    notes = []
    deputies = (each for each in people if each.stands_in_for_id == person.pk)
    if tokenize(parsed.deputy) and not any(_is_same_deputy(each, parsed.deputy, people) for each in deputies):
        notes.append(_("The deputy differs from the plan’s, and is not updated: change it by hand."))
    principal = next((each for each in people if each.pk == person.stands_in_for_id), None)
    labels = (principal.function, getattr(principal.contact, "name", "")) if principal else ()
    if (words := set(tokenize(parsed.deputy_of))) and all(words != set(tokenize(each)) for each in labels):
        notes.append(_("The person whom they replace differs from the plan’s, and is not updated: change it by hand."))
    return notes


def correct_deputies(corrections: list[Correction], entries: Iterable[Entry]) -> list[str]:
    """Extend `corrections` to the deputy entries that copy a corrected person's details, and return a note on each."""
    corrected = {
        _get_details(each.entry): each.contact
        for each in corrections
        if each.contact and each.contact.name and each.contact.name == _get_details(each.entry).name
    }
    listed = {each.entry.pk for each in corrections}
    copies = [
        Correction(each, {}, corrected[_get_details(each)], "")
        for each in entries
        if getattr(each, "stands_in_for_id", None) and each.pk not in listed and _get_details(each) in corrected
    ]
    corrections += copies
    note = _("“%(entry)s” is the same person as a corrected row, and gets the same contact details.")
    return [note % {"entry": each.entry} for each in copies]


def _get_details(entry: Entry) -> ContactDetails:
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
    ranks, last = {}, max(taken) if 1 in taken else 0
    for person in sorted((each for each in people if each.rank), key=lambda each: (each.rank, each.position)):
        last = max(last + 1, person.rank or 0)
        while last in taken:
            last += 1
        ranks[person] = last
    return ranks
