"""Web forms that extend `InitiativeForm` to propose and revise a fiche."""

from functools import cached_property
from typing import Any

from django import forms
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.during.initiatives.forms.initiative import InitiativeForm
from boucle.during.initiatives.forms.photos import PhotoForm
from boucle.during.initiatives.forms.visitors import FreeTextForm
from boucle.foundation.core.fields import EmailField, PhoneField, TextField, textarea
from boucle.foundation.core.languages import name_licence_lazy
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle.forms import VersionedForm
from boucle.foundation.territories.forms import AddressChoiceForm


class ProposeForm(AddressChoiceForm, PhotoForm, InitiativeForm, FreeTextForm):
    email = EmailField(
        label=gettext_lazy("Email, kept private"),
        required=False,
        widget=forms.EmailInput(attrs={"autocomplete": "email"}),
    )
    phone = PhoneField(label=gettext_lazy("Telephone, kept private"), required=False)
    consent = forms.BooleanField(
        label=name_licence_lazy(
            gettext_lazy(
                "I agree to my listing being published under the licence %(licence)s and to referents contacting me. "
                "I can withdraw it at any time."
            )
        )
    )
    # The user has already seen the similar fiches.
    is_seen = forms.BooleanField(required=False, widget=forms.HiddenInput)

    def __init__(self, *args: Any, **options: Any) -> None:
        super().__init__(*args, **options)
        self.accept_whole_group(lists_communes=False)
        self.fields["phone"].widget.attrs["autocomplete"] = "tel"
        self.fields["consent"].error_messages["required"] = _("Tick this box: nothing is sent without your consent.")

    def clean(self) -> dict[str, Any]:
        data = super().clean()
        if self.is_urgent:
            for name in {"phone", "public_phone"} & set(self.errors):  # a bad phone number must not block an emergency
                del self.errors[name]
                data[name] = self.fields[name].to_python(self.data.get(name))[:30]  # type: ignore[index]  # never None
            return data
        if not data.get("email") and not data.get("phone") and not {"email", "phone"} & set(self.errors):
            self.add_error("email", _("Give an email or a telephone: referents may have a question. Never shown."))
        return data

    @cached_property
    def is_urgent(self) -> bool:
        """Any flag counts for an author who gave neither an answer nor a way to reach them: it may not be a listing."""
        is_complete = any(map(self.cleaned_data.get, ("in_danger", "email", "phone")))
        return super().is_urgent or (not is_complete and self.is_help_request())

    def handle_missing_proof(self) -> None:
        """Require an email address if the browser sent no anti-spam proof of work. The user then confirms by email."""
        if not self.cleaned_data.get("email"):
            self.add_error(
                "email",
                _(
                    "Many forms are coming from your network right now. Enter an email address: we will send a "
                    "confirmation link."
                ),
            )

    def contact(self) -> lifecycle_actions.ContactDetails:
        return lifecycle_actions.ContactDetails(email=self.cleaned_data["email"], phone=self.cleaned_data["phone"])


class ReviseForm(AddressChoiceForm, VersionedForm, PhotoForm, InitiativeForm):
    note = TextField(
        label=gettext_lazy("Message to the referents"),
        help_text=gettext_lazy(
            "Your answer to their question, or the reason for the correction. It stays in the history: do not "
            "name anyone."
        ),
        required=False,
        max_length=1000,
        widget=textarea(3),
    )
    without_photo = forms.BooleanField(label=gettext_lazy("Remove the photo"), required=False)
