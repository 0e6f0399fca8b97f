"""Base forms shared by the subjects of a crisis."""

from typing import Any

from django import forms
from django.utils.translation import gettext_lazy

from boucle.during.cases.actions.picks import Pick
from boucle.foundation.core import params

NEW_CASE = "new"


class CountryPhoneForm(forms.Form):
    def __init__(self, *args: Any, country: str, **options: Any) -> None:
        super().__init__(*args, **options)
        self.phone_country = country


class CaseField(forms.Field):
    """The pick made in `crisis/people/picker.html`: a case's id, `NEW_CASE`, or "". It is never invalid.

    The id may be stale or foreign, so the action looks it up among the cases that it may use.
    """

    widget = forms.HiddenInput

    def __init__(self, **options: Any) -> None:
        super().__init__(required=False, **options)

    def to_python(self, value: Any) -> int | str:
        return NEW_CASE if value == NEW_CASE else params.parse_int(value, "")


class SeenField(forms.DateTimeField):
    """The date of the status that the page showed. An unreadable one counts as not seen, which is the safe side."""

    widget = forms.HiddenInput

    def clean(self, value: Any) -> Any:
        try:
            return super().clean(value) if value else None
        except forms.ValidationError:
            return None


class PickForm(forms.Form):
    """A pick, with what the picker showed."""

    case = CaseField(label=gettext_lazy("Already on the list?"))
    seen_at = SeenField(required=False)
    offered = forms.Field(required=False, widget=forms.HiddenInput)

    def build_pick(self) -> Pick:
        picked = self.cleaned_data["case"]
        if picked == NEW_CASE:
            offered = (self.cleaned_data["offered"] or "").split()
            return Pick(refused_ids=frozenset(params.parse_int(each, 0) for each in offered))
        return Pick(case_id=picked or None, seen_at=self.cleaned_data["seen_at"])
