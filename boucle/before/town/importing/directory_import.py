"""Derive the deputies and the call order of an imported directory."""

import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence

from django.utils.translation import gettext as _

from boucle.before.town.importing.corrections import CONTACT_PARTS, Correction
from boucle.before.town.importing.row_parser import SEVERAL_NAMES, ParsedRow
from boucle.before.town.models import Entry, Role
from boucle.before.town.records.actions.editing import EntryDraft
from boucle.foundation.core import phones
from boucle.foundation.core.columns import fit
from boucle.foundation.core.languages import site_language
from boucle.foundation.core.text import tokenize, truncate
from boucle.foundation.lifecycle.actions import ContactDetails
from boucle.foundation.lifecycle.models import Contact

Contacts = Mapping[frozenset[str], ContactDetails]
Holders = Mapping[frozenset[str], set[str]]
DIGITS = re.compile(r"\d\d")  # unlike the single one of “1er adjoint”
PHONE = re.compile(r"\+?\d[\d\s./-]{6,}\d")
MAX_RANKED = 30  # a longer list is an address book, not a crisis team to call out


def index_contacts(people: Iterable[tuple[str, ContactDetails]]) -> Contacts:
    """Map the words of each job title, and of each name, to a contact. For a repeated key, keep the last contact."""
    return {
        frozenset(tokenize(label)): contact
        for function, contact in people
        if contact
        for label in (function, contact.name)
        if label
    }


def index_holders(people: Iterable[tuple[str, ContactDetails]]) -> dict[frozenset[str], set[str]]:
    """Map the words of each job title to the names of its holders, given (job title, contact) pairs."""
    holders: dict[frozenset[str], set[str]] = {}
    for function, contact in people:
        if contact.name:
            holders.setdefault(frozenset(tokenize(function)), set()).add(contact.name)
    return holders


def build_deputy(principal: Entry, cell: str, contacts: Contacts) -> EntryDraft:
    """Build the entry of the deputy named in `cell`. A deputy who has their own row reuses its contact details."""
    name, numbers = split_deputy(cell)
    own = contacts.get(frozenset(tokenize(name)), ContactDetails(name=fit(Contact, "name", name)))
    phone = fit(Contact, "phone", numbers) or own.phone
    fields = {"function": _format_deputy_function(principal), "stands_in_for": principal}
    return EntryDraft(fields, ContactDetails(name=own.name, phone=phone, email=own.email))


@site_language()
def _format_deputy_function(principal: Entry) -> str:
    return fit(Role, "function", _("Deputy: %(function)s") % {"function": principal})


def describe_deputy(cell: str) -> str:
    name, numbers = split_deputy(cell)
    stored = f"{fit(Contact, 'name', name)} {fit(Contact, 'phone', numbers)}"
    return _("Deputy: %(function)s") % {"function": stored.strip()}


def list_deputy_doubts(cell: str) -> list[str]:
    name, numbers = split_deputy(cell)
    doubts = []
    if SEVERAL_NAMES.search(name):
        doubts.append(_("The row seems to name several people, who are saved as one. Give each a row."))
    if DIGITS.search(cell) and not phones.is_acceptable(numbers):
        doubts.append(_("Check the deputy’s phone number “%(number)s”.") % {"number": truncate(numbers or cell)})
    return doubts


def split_deputy(cell: str) -> tuple[str, str]:
    """Return the name and the phone numbers in a deputy's cell."""
    return _parse_deputy_name(cell), ", ".join(PHONE.findall(cell))


def _parse_deputy_name(cell: str) -> str:
    return " ".join(PHONE.sub("", cell).replace("()", "").split()).strip(" ,;:/–-")


def list_deputy_changes(
    person: Role, parsed: ParsedRow, people: Sequence[Role], holders: Holders
) -> Iterator[tuple[str, Role | None]]:
    """Yield (cell, stored deputy to replace or None) for each deputy cell that differs from the plan.

    `people` is the stored directory. A stored deputy who has a job title of their own is never overwritten: a note is
    added to `parsed` instead.
    """
    stored = sorted((each for each in people if each.stands_in_for_id == person.pk), key=lambda each: each.position)
    same = {cell: [each for each in stored if _is_same_deputy(each, cell, holders)] for cell in parsed.deputies if cell}
    taken = {each for found in same.values() for each in found}
    for index, cell in enumerate(parsed.deputies):
        if not cell or same[cell]:
            continue
        name = _parse_deputy_name(cell)
        namesakes = [each for each in stored if name and _is_same_deputy(each, name, holders)]
        former = next((each for each in (*namesakes, *stored[index : index + 1]) if each not in taken), None)
        if former is None or former.function == _format_deputy_function(person):
            taken |= {former} if former else set()
            yield cell, former
        else:
            parsed.notes.append(_("The deputy differs from the plan’s, and is not updated: change it by hand."))


def correct_deputy(former: Role, new: ContactDetails, *, is_staff: bool) -> Correction:
    """Return the correction that gives new contact details to a deputy's entry.

    If the name is the same, the old phone number and email address fill any blanks.
    """
    old = get_details(former)
    if set(tokenize(new.name)) <= set(tokenize(old.name)):
        new = ContactDetails(name=old.name, phone=new.phone or old.phone, email=new.email or old.email)
    change = " → ".join(f"{each.name} {each.phone}".strip() for each in (old, new))
    note = _("Changed: %(fields)s.") % {"fields": f"{former} ({change})" if is_staff else former}
    return Correction(former, {}, new, note, quotes_contact=is_staff)


def list_principal_notes(person: Role, parsed: ParsedRow, people: Sequence[Role]) -> list[str]:
    """Return a note if the imported row makes `person` the deputy of somebody other than in the plan."""
    principal = next((each for each in people if each.pk == person.stands_in_for_id), None)
    labels = (principal.function, getattr(principal.contact, "name", "")) if principal else ()
    if (words := set(tokenize(parsed.deputy_of))) and all(words != set(tokenize(each)) for each in labels):
        return [_("The person whom they replace differs from the plan’s, and is not updated: change it by hand.")]
    return []


def get_details(entry: Entry) -> ContactDetails:
    return ContactDetails(**{part: getattr(getattr(entry, "contact", None), part, "") for part in CONTACT_PARTS})


def _is_same_deputy(deputy: Role, cell: str, holders: Holders) -> bool:
    name, phone = (getattr(deputy.contact, part, "") for part in ("name", "phone"))
    digits = re.sub(r"\D", "", phone)
    has_numbers = all(re.sub(r"\D", "", each)[-8:] in digits for each in PHONE.findall(cell))
    words = set(tokenize(_parse_deputy_name(cell)))
    # The cell may give the job title of a deputy who has their own row.
    return has_numbers and (words <= set(tokenize(name)) or name in holders.get(frozenset(words), ()))


def rank_in_file_order(drafts: list[EntryDraft], principals: Sequence[str]) -> bool:
    """Set the call order from the order of the rows, and return whether any draft was ranked.

    `principals` gives, for each draft, whom it stands in for, or "". Deputies and people without a name or phone number
    are not ranked.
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


def rank_unlisted(people: Iterable[Role], taken: Collection[int]) -> dict[Role, int]:
    """Return new call-order ranks for the stored people who have no rank in the imported file.

    `taken` holds the ranks used in the file. If rank 1 is taken, put these people after everybody in the file.
    Otherwise move each person down only as far as needed to reach a free rank.
    """
    if not taken:
        return {each: each.rank for each in people if each.rank}
    ranks = {}
    last = max(taken) if 1 in taken else 0
    for person in sorted((each for each in people if each.rank), key=lambda each: (each.rank, each.position)):
        last = max(last + 1, person.rank or 0)
        while last in taken:
            last += 1
        ranks[person] = last
    return ranks
