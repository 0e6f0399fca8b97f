"""The form that asks for a test call."""

from typing import Any

from django import forms
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.foundation.core import ids, phones
from boucle.foundation.core.fields import PhoneField
from boucle.foundation.core.form_keys import FormKeyField
from boucle.foundation.territories.models import Territory
from boucle.foundation.voice import numbers
from boucle.foundation.voice.enums import Purpose
from boucle.foundation.voice.registry import Draft


class TestCallForm(forms.Form):
    form_key = FormKeyField()
    number = PhoneField(label=gettext_lazy("Your phone number"))

    def __init__(self, *args: Any, territory: Territory, **options: Any) -> None:
        super().__init__(*args, **options)
        self.territory = territory
        self.phone_country = phones.get_region(territory.country, territory.code)

    def clean_number(self) -> str:
        number = phones.to_e164(self.cleaned_data["number"], self.phone_country)
        if not numbers.may_ring(number, self.territory):
            raise forms.ValidationError(_("Only ordinary numbers of the allowed countries can be called."))
        return number

    def build_draft(self, text: str, language: str, user_id: int) -> Draft:
        return Draft(
            dedupe=f"test:{self.cleaned_data['form_key'] or ids.uuid7()}",
            purpose=Purpose.TEST,
            reference=user_id,
            territory=self.territory,
            number=self.cleaned_data["number"],
            language=language,
            text=text,
        )
