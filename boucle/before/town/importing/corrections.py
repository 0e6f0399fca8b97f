"""Compare an imported row with the existing entry that it matches. An empty cell keeps the stored value."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass
from typing import Any

from django.utils.translation import gettext as _

from boucle.before.town.importing.row_parser import PHONE_FIELDS, ParsedRow
from boucle.before.town.models import Entry, Equipment
from boucle.before.town.records.queries import identify
from boucle.foundation.core import phones, text
from boucle.foundation.core.person_names import Likeness
from boucle.foundation.files.cells import scalars
from boucle.foundation.lifecycle.actions import ContactDetails
from boucle.foundation.lifecycle.models import Contact

CONTACT_PARTS = ("name", "phone", "email")
KEPT_FIELDS = frozenset({"is_open"})  # staff set this on the site, so an import never changes it


@dataclass(frozen=True)
class Correction:
    entry: Entry
    fields: dict[str, Any]
    contact: ContactDetails | None
    note: str
    quotes_contact: bool = False  # the note shows stored contact details, so the access must be logged


def find_correction(entry: Entry, form: Any, given: Mapping[str, str], *, is_staff: bool) -> Correction | None:
    """Return the changes that an imported row (`form`) makes to `entry`, or None.

    `given` maps field names to the row's cells, and only non-empty cells are compared. The correction's note shows old
    and new values only to crisis staff.
    """
    filled = {name for name, value in given.items() if value} - KEPT_FIELDS
    values = {name: value for name, value in form.get_entry_values().items() if _get_form_name(name) in filled}
    if "public_phone" in values:
        values["public_phone"] = _merge_phones(getattr(entry, "public_phone", ""), form, "public_phone")
    fields = {name: value for name, value in values.items() if getattr(entry, name) != value}
    old = {part: getattr(getattr(entry, "contact", None), part, "") for part in CONTACT_PARTS}
    new = {} if _would_undo_own_correction(entry, form) else _find_contact_changes(old, form)
    if not fields and not new:
        return None
    changes = [(_get_form_name(name), getattr(entry, name), value) for name, value in fields.items()]
    changes += [(f"contact_{part}", old[part], value) for part, value in new.items()]
    labels = [_quote_change(form, *each) if is_staff else str(form.fields[each[0]].label) for each in changes]
    note = _("Changed: %(fields)s.") % {"fields": ", ".join(dict.fromkeys(labels))}
    return Correction(entry, fields, ContactDetails(**(old | new)) if new else None, note, is_staff and bool(new))


def _would_undo_own_correction(entry: Entry, form: Any) -> bool:
    """A file has no date, so what somebody said of themselves outranks it. It may still name their successor."""
    contact = getattr(entry, "contact", None)
    if contact is None or not _find_contact_changes(vars(contact), form) or not contact.holder.is_self_corrected:
        return False
    details = form.get_contact_details()
    stored, given = (identify(each, form.phone_country) for each in (contact, details))
    return (
        not details.name
        or bool(stored.mobiles & given.mobiles)
        or stored.spelt.compare(given.spelt) != Likeness.DIFFERENT
    )


def rebase_contact(correction: Correction) -> ContactDetails | None:
    """Return the contact details to save, keeping what an earlier row changed for the same person in another role."""
    read = getattr(correction.entry, "contact", None)
    new = correction.contact
    if read is None or new is None or new.name != read.name:
        return new
    stored = Contact.objects.get(pk=read.pk)
    changed = {part: getattr(new, part) for part in CONTACT_PARTS if getattr(new, part) != getattr(read, part)}
    return ContactDetails(**{part: getattr(stored, part) for part in CONTACT_PARTS} | changed)


def list_kept_notes(
    entry: Entry, form: Any, correction: Correction | None, mapped: Collection[str], parsed: ParsedRow
) -> list[str]:
    """Return a note that lists the stored values that are not in the imported row but are kept anyway.

    For example, an empty phone cell leaves the stored number in place. `mapped` lists the fields that have a column in
    the file.
    """
    if _would_undo_own_correction(entry, form):
        return [_("This person corrected their own details: the file does not replace them.")]
    given = form.get_entry_values()
    stored = {name: getattr(entry, name) for name in given} | (correction.fields if correction else {})
    contact = correction.contact if correction and correction.contact is not None else getattr(entry, "contact", None)
    for part in CONTACT_PARTS:
        given[f"contact_{part}"] = getattr(form.get_contact_details(), part, "")
        stored[f"contact_{part}"] = getattr(contact, part, "")
    compared = set(mapped) - KEPT_FIELDS - ({"stands_in_for"} if parsed.deputy_of else set())
    if isinstance(entry, Equipment):  # its name may end with an amount or a condition
        given["name"] = parsed.data["name"]
    kept = [
        str(form.fields[_get_form_name(name)].label)
        for name, value in stored.items()
        if _get_form_name(name) in compared and _list_parts(name, value, form) - _list_parts(name, given[name], form)
    ]
    note = _("Kept from the plan, because this row does not replace it: %(fields)s.")
    return [note % {"fields": ", ".join(dict.fromkeys(kept))}] if kept else []


def _list_parts(name: str, value: Any, form: Any) -> set[str]:
    if name in PHONE_FIELDS:
        return {phones.normalize(each, form.phone_country) for each in phones.split(value)}
    return set() if value is None else set(text.tokenize(str(value)))


def _get_form_name(name: str) -> str:
    return "point" if name in ("lat", "lon") else name


def _find_contact_changes(old: Mapping[str, str], form: Any) -> dict[str, str]:
    details = form.get_contact_details()
    new = {part: value for part in CONTACT_PARTS if (value := getattr(details, part, ""))}
    fewer, more = sorted((set(text.tokenize(each)) for each in (old["name"], new.get("name", ""))), key=len)
    if not fewer <= more:  # another person never inherits the phone number or email address
        new = dict.fromkeys(CONTACT_PARTS, "") | new
    elif "phone" in new:
        new["phone"] = _merge_phones(old["phone"], form, "contact_phone")
    return {part: value for part, value in new.items() if value != old[part]}


def _merge_phones(stored: str, form: Any, name: str) -> str:
    """Return the phone numbers to store when an imported row updates an entry.

    If the row has no new number, nothing changes. Otherwise its numbers come first, followed by the stored ones,
    except:
    - Stored mobiles are dropped if the row has at least as many mobiles.
    - All stored numbers are dropped if the row also has at least as many landlines, or if the result is too long.
    """
    given = text.clean_line(form.cleaned_data[name])
    country = form.phone_country
    limit = form.fields[name].max_length
    old, new = ({phones.normalize(each, country): each for each in phones.split(cell)} for cell in (stored, given))
    if new.keys() <= old.keys():
        return stored
    old_mobiles, new_mobiles = (set(filter(phones.is_mobile, each)) for each in (old, new))
    replaced = old_mobiles if len(new_mobiles) >= len(old_mobiles) else set()
    if len(new_mobiles) >= len(old_mobiles) and len(new) - len(new_mobiles) >= len(old) - len(old_mobiles):
        return given
    merged = ", ".join([given, *(each for key, each in old.items() if key not in new and key not in replaced)])
    merged = merged if len(merged) <= limit else scalars.format_phones(merged, country, max_length=limit)
    return merged if len(merged) <= limit else given


def _quote_change(form: Any, name: str, *values: Any) -> str:
    choices = dict(getattr(form.fields[name], "choices", ()))
    old, new = ("—" if value in (None, "") else choices.get(value, value) for value in values)
    return f"{form.fields[name].label} ({old} → {new})"
