"""Forms to enter a phone call or a field report, and to triage a signal."""

from typing import Any

from django import forms
from django.utils.translation import gettext_lazy

from boucle.during.crisis.enums import Origin
from boucle.during.crisis.forms import CaseField
from boucle.foundation.core import ids
from boucle.foundation.core.fields import FlagField, IdField, LineField, TextField, UncheckedPhoneField
from boucle.foundation.core.forms import ButtonForm
from boucle.foundation.territories.addresses.fields import AddressField, AddressForm


class CallForm(AddressForm):
    text = TextField(
        label=gettext_lazy("Reason for the call"),
        max_length=2000,
        widget=forms.Textarea(attrs={"rows": 2, "autofocus": True}),
        error_messages={"required": gettext_lazy("Briefly summarise the call.")},
    )
    place = AddressField(label=gettext_lazy("Where is it?"), max_length=None, required=False)
    phone = UncheckedPhoneField(label=gettext_lazy("Caller’s number"), required=False)
    name = LineField(label=gettext_lazy("Their name"), max_length=80, required=False)
    case = CaseField(label=gettext_lazy("Whom is the call about?"))
    origin = forms.ChoiceField(
        label=gettext_lazy("Caller"),
        choices=[(Origin.PHONE, Origin.PHONE.label), (Origin.FIELD, Origin.FIELD.label)],
        widget=forms.RadioSelect,
        initial=Origin.PHONE,
    )
    is_urgent = forms.BooleanField(label=gettext_lazy("Somebody is, or may be, in danger"), required=False)
    key = forms.UUIDField(widget=forms.HiddenInput, initial=ids.uuid7, required=False)
    log = FlagField(widget=forms.HiddenInput, required=False)


class TriageForm(ButtonForm):
    """Corrections to a signal, and `back`, the query string of the queue. Only posted fields are returned."""

    reading = LineField()
    topic = LineField()
    urgency = LineField()
    title = LineField()
    place = LineField()
    point = LineField()
    back = LineField()
    outcome = LineField()  # of a refused closing, to show again

    def clean(self) -> dict[str, Any]:
        return {name: value for name, value in self.cleaned_data.items() if name in self.data}


class CommandForm(ButtonForm):
    do = LineField()
    message = IdField()
    other = IdField()
    key = LineField()
    text = TextField()
    title = LineField()
    to = LineField()
    place = LineField()
    at = LineField()
    outcome = LineField()
