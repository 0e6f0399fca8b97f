"""Several records on one page: each row is its list's own form, reduced to a few fields."""

import uuid
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from django import forms
from django.utils.translation import gettext as _

from boucle.before.town.records import succession
from boucle.before.town.records.actions import editing, successors
from boucle.before.town.records.base_form import CONTACT_FIELDS, EntryForm, build_entry_form
from boucle.before.town.records.sets import EntrySet
from boucle.foundation.accounts.models import User
from boucle.foundation.core import form_keys
from boucle.foundation.lifecycle.actions import ContactDetails

HIDDEN = ("form_key", "seen")


@dataclass
class Row:
    key: str  # the prefix of its fields
    legend: str
    entry_set: EntrySet
    shown: Sequence[str]
    entry: Any = None
    defaults: Mapping[str, Any] = field(default_factory=dict)  # of a new record
    hint: str = ""
    is_required: bool = False
    is_folded: bool = False

    def bind(self, data: Mapping[str, Any] | None, editor: User) -> None:
        """Build `form`. It is bound only if the row is required or was changed, so a blank row is no error."""
        self.editor = editor
        is_sent = data is not None and f"{self.key}-{self.shown[0]}" in data
        is_owed = data is not None and self.is_required and self.entry is None
        self.form = self._build_form(data if is_sent or is_owed else None)
        if is_sent and not (is_owed or self._has_input()):
            self.form = self._build_form(None)

    def _build_form(self, data: Mapping[str, Any] | None) -> EntryForm:
        initial = {} if self.entry else dict(self.defaults)
        form = build_entry_form(self.entry_set, data, instance=self.entry, initial=initial, prefix=self.key)
        form.editor = self.editor
        form.hides_optional = True
        # The choice between addresses has one name on a page. The town's overview lists what could not be placed.
        form.asks_address = form.checks_address_live = False
        if "location" in form.initial and form.initial["location"].is_doubtful:
            del form.initial["location"]
        form.fields.pop("member", None)
        for name, each in form.fields.items():
            each.disabled = name not in (*self.shown, *HIDDEN)
            each.help_text = ""
        first = form.fields[self.shown[0]]
        first.required |= self.is_required
        if not self.shown[1:]:
            first.label = self.legend
            first.help_text = self.hint
        if "contact_name" in self.shown:
            form.fields["contact_name"].widget.attrs["list"] = "people"
        return form

    def _has_input(self) -> bool:
        changed = [self.form[name] for name in self.shown if name in self.form.changed_data]
        if self.entry and self.form["seen"].data:
            return bool(changed)
        if self.entry and self.entry.form_key == self.form_key:
            return False  # this very form added it
        return any(
            each.data not in (None, "", "0") for each in changed if not isinstance(each.field, forms.BooleanField)
        )

    @property
    def form_key(self) -> uuid.UUID:
        """The same for a form that is sent twice, but not if it was changed in between."""
        sent = [self.form[name].data for name in ("form_key", *self.shown)]
        return form_keys.derive(uuid.NAMESPACE_OID, repr([self.entry_set.town.pk, self.key, *sent]))

    @property
    def fields(self) -> list[forms.BoundField]:
        return [self.form[name] for name in (*self.shown, *succession.FIELDS, *HIDDEN) if name in self.form.fields]

    def is_valid(self) -> bool:
        if not self.form.is_bound:
            return True
        if self.form.is_valid() and self.entry and self.form.cleaned_data["seen"] != self.entry.version:
            saved = " · ".join(str(self.form[name].initial or "—") for name in self.shown)
            self.form.add_error(None, _("Saved in the meantime: %(details)s") % {"details": saved})
            self.form.mark_conflict(self.entry.version)
        return not self.form.errors

    def save(self, others: Sequence[ContactDetails]) -> None:
        """`others` are the people whom the page names. Call `is_valid` first, under the town's lock."""
        values = self.form.get_entry_values()
        contact = self._get_contact(others)
        if self.entry is None:
            self.entry = editing.add_entry(
                entry_set=self.entry_set, user=self.editor, fields=values, contact=contact, form_key=self.form_key
            )
            return
        changed = {name: value for name, value in values.items() if name in (*self.shown, "lat", "lon", "location")}
        self.entry = editing.update_entry(
            entry_set=self.entry_set,
            entry=self.entry,
            user=self.editor,
            fields=changed,
            contact=contact,
            is_correction=self.form.is_correction,
        )
        successors.end_access(scopes=self.form.ended_scopes, user=self.editor)

    def _get_contact(self, others: Sequence[ContactDetails]) -> ContactDetails | None:
        """Somebody's details are typed once: in their other roles, the name is enough."""
        own = self.form.get_contact_details()
        if own is None or set(CONTACT_FIELDS).isdisjoint(self.form.changed_data):
            return None
        if not own.name or "contact_name" not in self.form.changed_data:
            return own
        return succession.complete_details(self.entry_set.town, own, others=others)


def save_rows(rows: Sequence[Row]) -> None:
    filled = [row for row in rows if row.form.is_bound]
    people = [details for row in filled if (details := row.form.get_contact_details())]
    for row in filled:
        row.save(people)
