"""Forms to create and edit an offer."""

from typing import Any

from django import forms
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.during.mutual_aid.engine import text_rules
from boucle.during.mutual_aid.enums import DEFAULT_RANGE_KM, TravelMode
from boucle.during.mutual_aid.needs.forms import HelpForm, TimeSlotsForm, list_theme_choices
from boucle.foundation.core import text
from boucle.foundation.core.fields import LineField, TextField, textarea
from boucle.foundation.core.languages import get_language_code
from boucle.foundation.guard.forms import GuardedForm
from boucle.foundation.lifecycle.forms import VersionedForm
from boucle.foundation.territories.forms import AddressChoiceForm


class OfferFields(TimeSlotsForm):
    themes = forms.MultipleChoiceField(
        label=gettext_lazy("I can help with"),
        widget=forms.CheckboxSelectMultiple,
        error_messages={"required": gettext_lazy("Tick at least one box.")},
    )
    text = TextField(
        label=gettext_lazy("Additional information"),
        help_text=gettext_lazy("A car with a large boot, a first-aid certificate, a dog that is afraid of lifts."),
        max_length=1000,
        required=False,
        widget=textarea(2),
    )
    means = forms.ChoiceField(
        label=gettext_lazy("I travel"), choices=TravelMode.choices, initial=TravelMode.FOOT, widget=forms.RadioSelect
    )
    people = forms.IntegerField(
        label=gettext_lazy("How many people can you help at once?"), min_value=1, max_value=20, initial=1
    )
    languages = LineField(label=gettext_lazy("Languages that you speak"), max_length=120, required=False)

    def __init__(self, *args: Any, **options: Any) -> None:
        super().__init__(*args, **options)
        themes = self.fields["themes"]
        assert isinstance(themes, forms.ChoiceField)
        themes.choices = list_theme_choices()

    def clean_text(self) -> str:
        value: str = self.cleaned_data["text"]
        if text_rules.asks_for_payment(text.fold(value)):
            raise forms.ValidationError(
                _("Help between neighbours is free. For a paid service, propose a listing in the directory instead.")
            )
        return value

    def content(self) -> dict[str, Any]:
        data = self.cleaned_data
        return {
            **{name: data[name] for name in ("text", "themes", "means", "people", "languages")},
            "theme": data["themes"][0],
            "reach": DEFAULT_RANGE_KM[TravelMode(data["means"])],
            "moments": self.get_time_slots(),
        }


class OfferForm(AddressChoiceForm, HelpForm, OfferFields, GuardedForm):
    is_adult = forms.BooleanField(
        label=gettext_lazy("I am 18 or older"),
        error_messages={
            "required": gettext_lazy("Under 18, help together with an adult: let them fill in this page for you both.")
        },
    )

    def __init__(self, *args: Any, **options: Any) -> None:
        super().__init__(*args, **options)
        self.accept_whole_group()
        self.fields["address"].help_text = _("Only dispatchers see it: it is used to find requests near you.")

    def content(self) -> dict[str, Any]:
        return {
            **super().content(),
            "title": _("Help in %(place)s") % {"place": self.place.name},
            "language": get_language_code(),
            "territory": self.place.code,
            **self.get_blurred_point(),
        }


class EditOfferForm(VersionedForm, OfferFields):
    """Revise an offer; its place and contact details cannot change."""
