"""Base forms shared by the subjects of a crisis."""

from typing import Any
from uuid import UUID, uuid4

from django import forms


class KeyedForm(forms.Form):
    """A form with an idempotency key, so that a double tap or a retry saves once."""

    form_key = forms.UUIDField(required=False, widget=forms.HiddenInput, initial=uuid4)

    def __init__(self, *args: Any, **options: Any) -> None:
        super().__init__(*args, **options)
        # Django would add a hidden copy, because the initial value is callable.
        self.fields["form_key"].show_hidden_initial = False

    def clean_form_key(self) -> UUID:
        return self.cleaned_data["form_key"] or uuid4()


class CountryPhoneForm(forms.Form):
    def __init__(self, *args: Any, country: str, **options: Any) -> None:
        super().__init__(*args, **options)
        self.phone_country = country
