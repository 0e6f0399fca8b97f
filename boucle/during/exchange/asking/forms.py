"""The form of a need, for whoever needs it and for an agent on the telephone."""

from dataclasses import replace
from typing import Any

from django import forms
from django.utils.translation import get_language, gettext_lazy
from django.utils.translation import gettext as _

from boucle.during.exchange.asking.emergency import EmergencyForm
from boucle.during.exchange.enums import ANY_MOMENT, NO_CARE, Care, Moment
from boucle.foundation.core import clock
from boucle.foundation.core.fields import LineField, MailField, PhoneField, TextField
from boucle.foundation.guard.forms import HelpRequestForm
from boucle.foundation.lifecycle.actions import ContactDetails
from boucle.foundation.lifecycle.forms import SeenForm
from boucle.foundation.situations import queries as situations
from boucle.foundation.territories.forms import AddressChoice, AddressSearch, PlaceForm
from boucle.foundation.territories.models import Territory

MIN_PHONE_DIGITS = 9
BLUR = 200  # parts of a degree: a home is kept to the nearest half kilometre


class HelpForm(PlaceForm):
    """What a need and an offer have in common: where somebody lives, when they can, how they are reached."""

    name = LineField(
        label=gettext_lazy("Your first name"),
        help_text=gettext_lazy("The one who helps, or whom you help, sees it once you have both said yes."),
        max_length=80,
        required=False,
        widget=forms.TextInput(attrs={"autocomplete": "given-name"}),
    )
    phone = PhoneField(
        label=gettext_lazy("Your telephone"),
        help_text=gettext_lazy("Landline or mobile. We need a phone number or an email address."),
        required=False,
    )
    email = MailField(
        label=gettext_lazy("Your e-mail address"),
        required=False,
        widget=forms.EmailInput(attrs={"autocomplete": "email"}),
    )

    def __init__(self, *args: Any, territory: Territory, **options: Any) -> None:
        super().__init__(*args, **options)
        self.home = self.place = territory
        self.fields["address"].label = _("Your home address")
        self.fields["address"].help_text = _(
            "A neighbour sees it only if they come to help you, once you have both agreed."
        )
        self.fields["commune"].help_text = _("Its name or its postal code.")

    def clean(self) -> dict[str, Any]:
        typed: dict[str, Any] = super().clean() or self.cleaned_data
        typed["lat"], typed["lon"] = self.settle_place()
        if not typed.get("phone") and not typed.get("email") and not {"phone", "email"} & set(self.errors):
            self.add_error("phone", _("Leave a telephone number or an e-mail address: we answer you there."))
        return typed

    def clean_phone(self) -> str:
        return _validate_phone(self.cleaned_data["phone"])

    def read_blurred_point(self) -> dict[str, float | None]:
        """Near enough to find a neighbour, and no home."""
        lat, lon = self.cleaned_data["lat"], self.cleaned_data["lon"]
        if lat is None or lon is None:
            lat, lon = self.place.lat, self.place.lon
        return {"lat": blur(lat), "lon": blur(lon)}

    def contact(self) -> ContactDetails:
        typed = self.cleaned_data
        details = ContactDetails(typed["name"], typed["email"], typed["phone"], typed["address"])
        # Details without a name or a number are not stored, and an emergency may give nothing but its address.
        return details if details or not details.street else replace(details, name="—")


def _validate_phone(phone: str) -> str:
    if phone and sum(map(str.isdigit, phone)) < MIN_PHONE_DIGITS:
        raise forms.ValidationError(_("This number is incomplete: check it."))
    return phone


def blur(degrees: float | None) -> float | None:
    return None if degrees is None else round(degrees * BLUR) / BLUR


class Moments(forms.Form):
    """When somebody can."""

    moments = forms.MultipleChoiceField(
        label=gettext_lazy("When does it suit you?"),
        choices=Moment.choices,
        widget=forms.CheckboxSelectMultiple,
        required=False,
        help_text=gettext_lazy("Nothing ticked: any time."),
    )

    def read_moments(self) -> int:
        return sum(map(int, self.cleaned_data["moments"])) or ANY_MOMENT


def list_themes() -> list[tuple[str, str]]:
    return [(theme.slug, theme.name) for theme in situations.widest_themes()]


def list_moments(bits: int) -> list[int]:
    """The boxes that are ticked; none where any time suits."""
    return [] if bits == ANY_MOMENT else [each.value for each in Moment if each & bits]


class CaresForm(forms.Form):
    """Optional, so that no request is refused: no answer is treated as the most sensitive one."""

    cares = forms.MultipleChoiceField(
        label=gettext_lazy("Does the help involve any of these?"),
        help_text=gettext_lazy("Without an answer, only the most thoroughly verified volunteers can be asked."),
        choices=[*Care.choices, (NO_CARE, gettext_lazy("none of these"))],
        widget=forms.CheckboxSelectMultiple,
        required=False,
    )

    def clean_cares(self) -> list[str]:
        cares: list[str] = self.cleaned_data["cares"]
        return [care for care in cares if care != NO_CARE] or cares


class NeedWords(CaresForm, Moments):
    """What is needed, by when, and what to know."""

    text = TextField(
        label=gettext_lazy("What do you need?"),
        help_text=gettext_lazy("In your own words: “Somebody to carry my shopping to the third floor”."),
        max_length=1000,
        widget=forms.Textarea(attrs={"rows": 3}),
        error_messages={"required": gettext_lazy("Say in a few words what you need.")},
    )
    theme = forms.ChoiceField(
        label=gettext_lazy("Type of help"),
        error_messages={"required": gettext_lazy("Choose what is closest.")},
    )
    due_on = forms.DateField(
        label=gettext_lazy("Before which day?"),
        help_text=gettext_lazy("Without a date here, the deadline is in 24 hours, even if your text gives one."),
        required=False,
        widget=forms.DateInput(attrs={"type": "date"}, format="%Y-%m-%d"),
        error_messages={"invalid": gettext_lazy("Write a day, such as 28/11/2026.")},
    )
    due_time = forms.TimeField(
        label=gettext_lazy("Before what time?"),
        required=False,
        input_formats=["%H:%M", "%H:%M:%S", "%Hh%M", "%Hh", "%H h %M", "%H h"],
        widget=forms.TimeInput(attrs={"type": "time"}, format="%H:%M"),
    )
    is_weekly = forms.BooleanField(label=gettext_lazy("Every week"), required=False)

    def __init__(self, *args: Any, **options: Any) -> None:
        super().__init__(*args, **options)
        self.themes = dict(list_themes())
        theme = self.fields["theme"]
        assert isinstance(theme, forms.ChoiceField)
        theme.choices = [("", "—"), *self.themes.items()]

    def clean_due_on(self) -> Any:
        day = self.cleaned_data["due_on"]
        if day is not None and day < clock.today() and day != self.initial.get("due_on"):
            raise forms.ValidationError(_("This day is past. Choose one to come, or leave it empty."))
        return day

    def format_title(self, place: Territory) -> str:
        """Never the requester's words: titles appear in emails."""
        theme = self.themes.get(self.cleaned_data["theme"]) or _("Request for help")
        return f"{theme}, {place.name}"[:120]

    def read_words(self) -> dict[str, Any]:
        typed = self.cleaned_data
        return {
            **{name: typed[name] for name in ("text", "theme", "is_weekly", "cares")},
            "due_on": typed["due_on"].isoformat() if typed["due_on"] else "",
            "due_time": typed["due_time"].isoformat("minutes") if typed["due_time"] else "",
            "moments": self.read_moments(),
        }


class NeedForm(HelpForm, NeedWords):
    def content(self) -> dict[str, Any]:
        return {
            **self.read_words(),
            "title": self.format_title(self.place),
            "language": (get_language() or "fr")[:2],
            "territory": self.place.code,
            **self.read_blurred_point(),
        }


class AskForm(EmergencyForm, AddressChoice, NeedForm, HelpRequestForm):
    """Sent by whoever needs it."""


class CallForm(EmergencyForm, AddressChoice, NeedForm):
    """Typed by an agent while the person is on the telephone."""

    has_agreed = forms.BooleanField(
        label=gettext_lazy("The person agrees that we keep this, to find somebody who helps"),
        error_messages={"required": gettext_lazy("Ask the person, then tick this box.")},
    )

    def __init__(self, *args: Any, **options: Any) -> None:
        super().__init__(*args, **options)
        labels = {
            "text": _("What does the person need?"),
            "name": _("Person’s first name"),
            "address": _("Person’s address"),
            "phone": _("Person’s phone"),
            "email": _("Person’s email"),
        }
        for name, label in labels.items():
            field = self.fields[name]
            field.label, field.help_text, field.widget.attrs["autocomplete"] = label, "", "off"


class CorrectNeedForm(EmergencyForm, AddressSearch, SeenForm, NeedWords):
    """The commune, the name and the email stay as they are."""

    address = LineField(
        label=gettext_lazy("Your home address"),
        help_text=gettext_lazy("For another commune, make a new request."),
        max_length=200,
        required=False,
        widget=forms.TextInput(attrs={"autocomplete": "street-address"}),
    )
    phone = PhoneField(label=gettext_lazy("Your telephone"), required=False)

    def clean_phone(self) -> str:
        if not self._is_corrected("phone"):
            return str(self.initial["phone"])
        if not self.cleaned_data["phone"] and not self.initial["has_email"]:
            raise forms.ValidationError(_("Leave a phone number: it is our only way to reach you."))
        return _validate_phone(self.cleaned_data["phone"])

    def contact(self) -> dict[str, str]:
        names = {"street": "address", "phone": "phone"}
        return {column: self.cleaned_data[name] for column, name in names.items() if self._is_corrected(name)}

    def _is_corrected(self, name: str) -> bool:
        return name in self.data and self.cleaned_data[name] != self.initial[name]

    def content(self, place: Territory) -> dict[str, Any]:
        self.cleaned_data["theme"] = self.cleaned_data["theme"] or self.initial["theme"]
        content = {**self.read_words(), "title": self.format_title(place)}
        if self._is_corrected("address"):
            street = self.cleaned_data["address"]
            point = (self.search_address("address", street, place, "") if street else None) or place
            content |= {"lat": blur(point.lat), "lon": blur(point.lon)}
        return content
