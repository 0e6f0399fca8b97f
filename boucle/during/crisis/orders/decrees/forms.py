"""The two steps of an order: its facts, then its text."""

from datetime import datetime
from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from boucle.during.crisis.enums import DecreeKind
from boucle.foundation.core import clock
from boucle.foundation.core.fields import DateTimeField, LineField, TextField, textarea
from boucle.foundation.core.form_keys import FormKeyField

MAX_TEXT_LENGTH = 10_000
SUBJECT_LABELS = {
    DecreeKind.EVACUATION: _("Streets or places to evacuate"),
    DecreeKind.ROAD: _("Roads to close"),
    DecreeKind.REQUISITION: _("Goods or services requisitioned"),
    DecreeKind.RETURN: _("Places or goods concerned"),
}
OPTIONAL_FIELDS = {
    "shelter": {DecreeKind.EVACUATION},
    "holder": {DecreeKind.REQUISITION},
    "destination": {DecreeKind.REQUISITION},
    "ends_at": {DecreeKind.EVACUATION, DecreeKind.ROAD, DecreeKind.REQUISITION},
}


class DecreeForm(forms.Form):
    form_key = FormKeyField()
    subject = LineField(help_text=_("This goes in the log: name nobody."), max_length=500)
    holder = LineField(label=_("Owner or holder"), max_length=200)
    destination = LineField(label=_("Place of delivery"), max_length=200, required=False)
    reason = LineField(label=_("Grounds"), help_text=_("The facts that justify this order."), max_length=500)
    shelter = LineField(label=_("Where evacuees are received"), max_length=800, required=False)
    ends_at = DateTimeField(label=_("End of the order"), required=False)
    commune = LineField(label=_("Commune"), max_length=200)
    signatory = LineField(label=_("Name and office of the signatory"), max_length=200)
    reference = LineField(label=_("Number in your register of orders"), max_length=40, required=False)

    def __init__(self, *args: Any, kind: DecreeKind, **options: Any) -> None:
        super().__init__(*args, **options)
        self.fields["subject"].label = SUBJECT_LABELS[kind]
        self.fields["ends_at"].required = kind == DecreeKind.REQUISITION
        for name, kinds in OPTIONAL_FIELDS.items():
            if kind not in kinds:
                del self.fields[name]

    def clean_ends_at(self) -> datetime | None:
        ends_at: datetime | None = self.cleaned_data["ends_at"]
        if ends_at is not None and ends_at <= clock.now():
            raise forms.ValidationError(_("The end must be in the future."))
        return ends_at


class DecreeTextForm(forms.Form):
    text = TextField(
        label=_("Text of the order"),
        help_text=_("Check the laws cited. Once issued, an order can only be lifted."),
        max_length=MAX_TEXT_LENGTH,
        widget=textarea(18),
    )
