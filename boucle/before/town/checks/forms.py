"""The form in which a holder, or staff, confirm or correct one person's details."""

from typing import Any

from django import forms
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.before.town.checks import queries
from boucle.before.town.models import Holder
from boucle.before.town.records.succession import NameChangeMixin, complete_details
from boucle.foundation.accounts.models import User
from boucle.foundation.core.fields import EmailField, LineField, PhoneField
from boucle.foundation.lifecycle.actions import ContactDetails


class HolderForm(NameChangeMixin, forms.Form):
    name = LineField(label=gettext_lazy("First name and surname"), max_length=80, required=False)
    phone = PhoneField(
        label=gettext_lazy("Phone"),
        help_text=gettext_lazy("Separate several numbers with commas."),
        max_length=100,
        allows_short=True,
        required=False,
    )
    email = EmailField(label=gettext_lazy("Email address"), max_length=254, required=False)
    seen = forms.CharField(widget=forms.HiddenInput, required=False)

    def __init__(self, data: Any, *, holder: Holder, editor: User | None = None) -> None:
        """`editor` is None for the holder, who cannot name a successor."""
        self.holder = holder
        self.editor = editor
        contact = holder.contact
        self.phone_country = holder.town.country
        initial = {"name": contact.name, "phone": contact.phone, "email": contact.email}
        super().__init__(data, initial=initial | {"seen": queries.format_details(holder)})
        self.fields["name"].required = bool(contact.name)

    def clean(self) -> None:
        if self.editor and not self.errors:
            self.ask_about_name(self.holder.town, self.holder.contact)
        if not self.errors and not (self.get_details().phone or self.get_details().email):
            self.add_error("phone", _("Enter a phone number or an email address."))

    def get_details(self) -> ContactDetails:
        typed = ContactDetails(**{name: self.cleaned_data[name] for name in ("name", "phone", "email")})
        return complete_details(self.holder.town, typed) if self.is_correction is False else typed

    def mark_conflict(self) -> str:
        """Say what was saved meanwhile. If the form is sent again, it replaces that."""
        current = self.initial["seen"]
        self.data = {**self.data.dict(), "seen": current}  # type: ignore[attr-defined]  # data is a QueryDict
        return _("Saved in the meantime: %(details)s") % {"details": current}
