"""Forms of a need, for the requester and for staff on the phone."""

from functools import cached_property
from typing import Any

from django import forms
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.during.mutual_aid.enums import ANY_TIME_SLOT, NOT_SENSITIVE, Sensitivity, TimeSlot
from boucle.during.mutual_aid.needs.emergency import EmergencyForm
from boucle.foundation.core import clock
from boucle.foundation.core.columns import fit
from boucle.foundation.core.fields import (
    DateField,
    EmailField,
    LineField,
    PhoneField,
    TextField,
    UncheckedPhoneField,
    textarea,
)
from boucle.foundation.core.languages import get_language_code, use_language
from boucle.foundation.guard.forms import HelpRequestForm
from boucle.foundation.lifecycle.actions import ContactDetails
from boucle.foundation.lifecycle.actions.contact import HomeDetails
from boucle.foundation.lifecycle.forms import VersionedForm
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.situations import queries as situations_queries
from boucle.foundation.situations.models import Theme
from boucle.foundation.territories.addresses.fields import AddressField, AddressMixin
from boucle.foundation.territories.forms import AddressChoiceForm, HelpPlaceForm, PlaceForm
from boucle.foundation.territories.models import Territory

BLUR_STEPS_PER_DEGREE = 200  # a home's position is rounded to about half a kilometre


class HelpForm(PlaceForm):
    """The contact and address fields shared by requests for help and offers of help."""

    name = LineField(
        label=gettext_lazy("Your first name"),
        help_text=gettext_lazy("The person who helps you, or whom you help, only sees it once you have both agreed."),
        max_length=80,
        required=False,
        widget=forms.TextInput(attrs={"autocomplete": "given-name"}),
    )
    phone = PhoneField(
        label=gettext_lazy("Your telephone"),
        help_text=gettext_lazy("Landline or mobile. We need a phone number or an email address."),
        required=False,
    )
    email = EmailField(
        label=gettext_lazy("Your email address"),
        required=False,
        widget=forms.EmailInput(attrs={"autocomplete": "email"}),
    )

    def __init__(self, *args: Any, territory: Territory, **options: Any) -> None:
        super().__init__(*args, **options)
        self.home = self.place = territory
        self.phone_country = territory.country
        self.fields["address"].label = _("Your home address")
        self.fields["address"].help_text = _(
            "A neighbour sees it only if they come to help you, once you have both agreed."
        )
        self.fields["commune"].help_text = _("Its name or its postal code.")

    def clean(self) -> dict[str, Any]:
        form_data: dict[str, Any] = super().clean() or self.cleaned_data
        form_data["lat"], form_data["lon"] = self.resolve_place()
        if not form_data.get("phone") and not form_data.get("email") and not {"phone", "email"} & set(self.errors):
            self.handle_no_phone_or_email()
        return form_data

    def handle_no_phone_or_email(self) -> None:
        self.add_error("phone", _("Enter a phone number or an email address so we can reply."))

    def get_blurred_point(self) -> dict[str, float | None]:
        """Return a rounded position. It is precise enough to find nearby volunteers, but does not identify a home."""
        lat, lon = self.cleaned_data["lat"], self.cleaned_data["lon"]
        if lat is None or lon is None:
            lat, lon = self.place.lat, self.place.lon
        return {"lat": blur_coordinate(lat), "lon": blur_coordinate(lon)}

    def contact(self) -> ContactDetails:
        form_data = self.cleaned_data
        return HomeDetails(
            form_data["name"],
            form_data["email"],
            form_data["phone"],
            form_data["address"],
            self.location._replace(pin=None),
        )


def blur_coordinate(degrees: float | None) -> float | None:
    return None if degrees is None else round(degrees * BLUR_STEPS_PER_DEGREE) / BLUR_STEPS_PER_DEGREE


class TimeSlotsForm(forms.Form):
    moments = forms.MultipleChoiceField(
        label=gettext_lazy("Your availability"),
        choices=TimeSlot.choices,
        widget=forms.CheckboxSelectMultiple,
        required=False,
        help_text=gettext_lazy("Nothing ticked: any time."),
    )

    def get_time_slots(self) -> int:
        return sum(map(int, self.cleaned_data["moments"])) or ANY_TIME_SLOT


def list_theme_choices() -> list[tuple[str, str]]:
    return [(theme.slug, theme.name) for theme in situations_queries.list_root_themes()]


def list_time_slots(bits: int) -> list[int]:
    """Convert a bitmask to the time slots to tick in the form. Return [] if any time suits."""
    return [] if bits == ANY_TIME_SLOT else [slot.value for slot in TimeSlot if slot & bits]


class SensitivitiesForm(forms.Form):
    """Asks whether a request involves anything sensitive: a home, children, money or medicines.

    The question is optional. Without an answer, the request is assumed to involve all of them.
    """

    cares = forms.MultipleChoiceField(
        label=gettext_lazy("Does the help involve any of these?"),
        help_text=gettext_lazy("Without an answer, only the most thoroughly verified volunteers can be asked."),
        choices=[*Sensitivity.choices, (NOT_SENSITIVE, gettext_lazy("none of these"))],
        widget=forms.CheckboxSelectMultiple,
        required=False,
    )

    def clean_cares(self) -> list[str]:
        cares: list[str] = self.cleaned_data["cares"]
        return [care for care in cares if care != NOT_SENSITIVE] or cares


class NeedDetailsForm(SensitivitiesForm, TimeSlotsForm):
    text = TextField(
        label=gettext_lazy("What do you need?"),
        help_text=gettext_lazy("In your own words: “Somebody to carry my shopping to the third floor”."),
        max_length=1000,
        widget=textarea(3),
        error_messages={"required": gettext_lazy("Briefly describe what you need.")},
    )
    theme = forms.ChoiceField(
        label=gettext_lazy("Type of help"),
        error_messages={"required": gettext_lazy("Choose what is closest.")},
    )
    due_on = DateField(
        label=gettext_lazy("By what date?"),
        help_text=gettext_lazy(
            "Without a date here, the deadline is in 24 hours, or today if your text says “today” or “tonight”."
        ),
        required=False,
        error_messages={"invalid": gettext_lazy("Enter a date, such as 28/11/2026.")},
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
        theme = self.fields["theme"]
        assert isinstance(theme, forms.ChoiceField)
        theme.choices = lambda: [("", "—"), *((slug, each.name) for slug, each in self.themes.items())]

    @cached_property
    def themes(self) -> dict[str, Theme]:
        return {each.slug: each for each in situations_queries.list_root_themes()}

    def clean_due_on(self) -> Any:
        day = self.cleaned_data["due_on"]
        if day is not None and day < clock.today() and day != self.initial.get("due_on"):
            raise forms.ValidationError(_("This date is in the past. Select a future date, or leave it empty."))
        return day

    def format_title(self, place: Territory) -> str:
        """Return the need's title. It quotes none of the requester's words, because titles appear in emails."""
        with use_language(get_language_code()):  # staff read it, so never Dutch or German
            theme = str(self.themes.get(self.cleaned_data["theme"]) or _("Request for help"))
        return fit(Contribution, "title", f"{theme}, {place.name}")

    def get_details(self) -> dict[str, Any]:
        form_data = self.cleaned_data
        return {
            **{name: form_data[name] for name in ("text", "theme", "is_weekly", "cares")},
            "due_on": form_data["due_on"].isoformat() if form_data["due_on"] else "",
            "due_time": form_data["due_time"].isoformat("minutes") if form_data["due_time"] else "",
            "moments": self.get_time_slots(),
        }


class NeedForm(HelpForm, NeedDetailsForm):
    def content(self) -> dict[str, Any]:
        return {
            **self.get_details(),
            "title": self.format_title(self.place),
            "language": get_language_code(),
            "territory": self.place.code,
            **self.get_blurred_point(),
        }


class RequestHelpForm(EmergencyForm, AddressChoiceForm, NeedForm, HelpPlaceForm, HelpRequestForm):
    def __init__(self, *args: Any, **options: Any) -> None:
        super().__init__(*args, **options)
        self.accept_whole_group()
        self.fields["address"].label = _("Address where help is needed")
        hint = _("If it is for somebody else, give their name and phone here, and pass our messages on to them.")
        self.fields["text"].help_text = f"{self.fields['text'].help_text} {hint}"

    def clean(self) -> dict[str, Any]:
        """Accept an invalid request that was queued offline, because its author can no longer correct it."""
        data = super().clean()
        is_reachable = self._get_raw("phone") or self._get_raw("email")
        if self.errors and clock.backdated_to.get() and is_reachable and data.get("text"):
            data["text"] = "\n".join([data["text"], *self._drop_errors(data)])
            self.needs_review = True
        if "text" in data:
            data["text"] = self.add_unknown_commune(data["text"])
        return data


class PhoneRequestForm(EmergencyForm, AddressChoiceForm, NeedForm):
    asks_address = False

    phone = UncheckedPhoneField(required=False)  # type: ignore[assignment]  # a form may replace an inherited field
    has_agreed = forms.BooleanField(
        label=gettext_lazy("The person agrees to their contact details being kept to find them help"),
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
            field.label = label
            field.help_text = ""
            field.widget.attrs["autocomplete"] = "off"
        self.fields["phone"].help_text = _("Without a phone or an email, give the address: staff will have to visit.")

    def handle_no_phone_or_email(self) -> None:
        if not self._get_raw("address"):
            self.add_error("phone", _("Give a phone number, an email address or the person’s address."))


class ReviseNeedForm(EmergencyForm, AddressMixin, VersionedForm, NeedDetailsForm):
    """Revise a need; its commune, name and email cannot change."""

    address = AddressField(
        label=gettext_lazy("Your home address"),
        help_text=gettext_lazy("For another commune, make a new request."),
        required=False,
        is_own=True,
    )
    phone = PhoneField(label=gettext_lazy("Your telephone"), required=False)

    def __init__(self, *args: Any, territory: Territory, **options: Any) -> None:
        super().__init__(*args, **options)
        self.phone_country = territory.country
        self.address_territory = territory

    def clean_phone(self) -> str:
        if not self._is_corrected("phone"):
            return str(self.initial["phone"])
        if not self.cleaned_data["phone"] and not self.initial["has_email"]:
            raise forms.ValidationError(_("Leave a phone number: it is our only way to reach you."))
        return str(self.cleaned_data["phone"])

    def contact(self) -> dict[str, Any]:
        """Return what changed. Call `content` first, which reads the address."""
        names = {"street": "address", "phone": "phone"}
        changes = {column: self.cleaned_data[name] for column, name in names.items() if self._is_corrected(name)}
        return changes | {"location": self.location} if self.location.words else changes

    def _is_corrected(self, name: str) -> bool:
        return name in self.data and self.cleaned_data[name] != self.initial[name]

    def content(self, place: Territory) -> dict[str, Any]:
        self.cleaned_data["theme"] = self.cleaned_data["theme"] or self.initial["theme"]
        content = {**self.get_details(), "title": self.format_title(place)}
        if self._is_corrected("address") or self.data.get("spot"):
            lat, lon = self.read_address("address", place).position or (place.lat, place.lon)
            content |= {"lat": blur_coordinate(lat), "lon": blur_coordinate(lon)}
        return content
