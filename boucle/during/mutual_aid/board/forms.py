"""The parameters of the buttons on a need's staff page."""

from django import forms
from django.utils.translation import gettext_lazy

from boucle.during.mutual_aid.enums import TrustLevel
from boucle.foundation.core.fields import FlagField, IdField, LineField, ListField, TextField
from boucle.foundation.core.forms import CommandForm

DATE_ERROR = gettext_lazy("Enter a date, such as 28/11/2026.")
TRUST_ERROR = gettext_lazy("Choose a verification level.")


class NeedCommandForm(CommandForm):
    callbacks = LineField()  # the slug of the callback list to return to
    notification = ListField()
    attempts = IdField()
    match = IdField()
    side = LineField()
    text = TextField()
    last_note = IdField()
    offer = IdField()
    revision = IdField()
    confirms_categories = FlagField()
    summary = TextField()
    service = LineField()
    outcome = TextField()


class DeadlineForm(forms.Form):
    due_on = forms.DateField(error_messages={"required": DATE_ERROR, "invalid": DATE_ERROR})
    due_time = forms.TimeField(required=False)


class TrustForm(forms.Form):
    trust = forms.TypedChoiceField(
        choices=TrustLevel.choices,
        coerce=lambda value: TrustLevel(int(value)),
        error_messages={"required": TRUST_ERROR, "invalid_choice": TRUST_ERROR},
    )
