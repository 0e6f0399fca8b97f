"""Find what an imported row changes in the entry that it matches. An empty cell changes nothing."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from django.utils.translation import gettext as _

from boucle.before.plans.models import Entry
from boucle.foundation.lifecycle.actions import ContactDetails

CONTACT_PARTS = ("name", "phone", "email")
KEPT_FIELDS = frozenset({"is_open", "rank"})  # staff set these on the site


@dataclass(frozen=True)
class Correction:
    entry: Entry
    fields: dict[str, Any]
    contact: ContactDetails | None
    note: str


def find_correction(entry: Entry, form: Any, given: Mapping[str, str]) -> Correction | None:
    """Compare an entry with a valid entry form, on the fields that have a value in `given`."""
    filled = {name for name, value in given.items() if value} - KEPT_FIELDS
    fields = {
        name: value
        for name, value in form.get_entry_values().items()
        if ("point" if name in ("lat", "lon") else name) in filled and getattr(entry, name) != value
    }
    old = {part: getattr(getattr(entry, "contact", None), part, "") for part in CONTACT_PARTS}
    details = form.get_contact_details()
    new = {part: value for part in CONTACT_PARTS if (value := getattr(details, part, "")) not in ("", old[part])}
    if not fields and not new:
        return None
    names = ["point" if name in ("lat", "lon") else name for name in fields] + [f"contact_{part}" for part in new]
    labels = ", ".join(str(form.fields[name].label) for name in dict.fromkeys(names))
    contact = ContactDetails(**(old | new)) if new else None
    return Correction(entry, fields, contact, _("Changed: %(fields)s.") % {"fields": labels})
