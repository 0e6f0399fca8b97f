"""The form of a report: what, where, a photo. Nothing else must be filled in."""

from functools import cached_property
from typing import Any

from django import forms
from django.core.exceptions import NON_FIELD_ERRORS
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.foundation.core import text as texts
from boucle.foundation.core.fields import MailField, PhoneField, PictureField, TextField
from boucle.foundation.danger import detector
from boucle.foundation.danger.forms import DangerForm
from boucle.foundation.guard.forms import HelpRequestForm, renewed
from boucle.foundation.lifecycle.actions import ContactDetails
from boucle.foundation.lifecycle.forms import SeenForm
from boucle.foundation.situations import queries as situations
from boucle.foundation.territories import queries as territories
from boucle.foundation.territories.forms import AddressChoice, PlaceForm
from boucle.foundation.territories.models import Territory

LONGEST_TITLE = 120
MAX_TEXT = 4000  # of a message in the room


class ObservationForm(AddressChoice, PlaceForm, DangerForm):
    """Errors are shown only to somebody who said that nobody is in danger. Anybody else may not stay to read them."""

    text = TextField(
        label=gettext_lazy("What do you see?"),
        help_text=gettext_lazy("In a few words: “The bridge is under water, cars turn round”."),
        max_length=MAX_TEXT,
        widget=forms.Textarea(attrs={"rows": 3}),
        error_messages={"required": gettext_lazy("Say in a few words what you see.")},
    )
    photo = PictureField(
        label=gettext_lazy("A photo"),
        help_text=gettext_lazy("Its position and its date are removed. Only those who check it see it."),
        required=False,
    )

    def __init__(self, *args: Any, territory: Territory, **options: Any) -> None:
        super().__init__(*args, **options)
        self.home = self.place = territory
        self.fields["address"].label = _("Where is it?")
        self.fields["address"].help_text = _("A street and a number, or what stands near: the school, the bridge.")
        self.fields["commune"].help_text = _("Its name or its postal code.")
        self.fields["point"].widget = forms.HiddenInput()

    def clean(self) -> dict[str, Any]:
        typed: dict[str, Any] = super().clean() or self.cleaned_data
        self.drop_far_position(typed)
        former = self.is_of_former_address(typed) if typed.get("address") else False
        typed["lat"], typed["lon"] = point = self.settle_place()
        if former and point == self.read_point(typed):
            typed["lat"] = typed["lon"] = None  # the address was corrected, and no point is known for it
        return typed

    def full_clean(self) -> None:
        super().full_clean()
        if self.errors and (self.may_be_in_danger or (self._get_input("text") and self.data.get("in_danger") != "no")):
            self._accept_despite_errors()

    @cached_property
    def may_be_in_danger(self) -> bool:
        return self.declares_danger or detector.may_be_in_danger(self._get_input("text")[: 2 * MAX_TEXT])

    def _get_input(self, name: str) -> str:
        return texts.clean(str(self.data.get(name) or ""))

    def _accept_despite_errors(self) -> None:
        """What could not be validated goes into the text, where a person can make sense of it."""
        typed, remarks = self.cleaned_data, []
        for name in [name for name in self.errors if name != NON_FIELD_ERRORS]:
            del self.errors[name]
            value = texts.clean_line(self._get_input(name))
            if name == "photo":
                remarks.append(_("A photo was attached but could not be read."))
            elif name in ("commune", "email", "phone") and value:
                remarks.append(f"{self.fields[name].label}: {value[:200]}")
            if name not in ("lat", "lon"):
                typed[name] = {"photo": None, "address": value[:200]}.get(name, "")
        remark = "".join(f"\n{line}" for line in remarks)
        text = self._get_input("text") or _("Somebody is in danger (no details given).")
        room = MAX_TEXT - len(remark)
        if len(text) > room:
            text = f"{text[: room // 2]} […] {text[-(room // 2 - 5) :]}"
        typed["text"] = text + remark

    def drop_far_position(self, typed: dict[str, Any]) -> None:
        """A telephone may be elsewhere by now: nobody can correct what it says, so the address is asked for."""
        lat, lon = typed.get("lat"), typed.get("lon")
        if lat is None or lon is None or territories.contains(self.home, lat, lon):
            return
        typed["lat"] = typed["lon"] = None
        self.data = renewed(renewed(self.data, "lat", ""), "lon", "")
        if not typed.get("address"):
            self.add_error(
                "address", _("Your telephone is outside %(place)s: write where it is.") % {"place": self.home.name}
            )

    def content(self) -> dict[str, Any]:
        typed = self.cleaned_data
        return {
            "title": texts.clean_line(typed["text"])[:LONGEST_TITLE],
            "territory": self.place.code,
            **{name: typed[name] for name in ("text", "address", "lat", "lon")},
        }


class ReportForm(ObservationForm, HelpRequestForm):
    phone = PhoneField(label=gettext_lazy("Your telephone"), required=False)
    email = MailField(
        label=gettext_lazy("Your e-mail address"),
        help_text=gettext_lazy(
            "If you wish: those who check it may have a question, and we tell you what became of it."
        ),
        required=False,
        widget=forms.EmailInput(attrs={"autocomplete": "email"}),
    )

    def clean(self) -> dict[str, Any]:
        typed = super().clean()
        if self.place == self.home and situations.current(self.home) is None and "commune" not in self.errors:
            self.add_error("commune", _("Say in which commune it is: each has its own crisis room."))
        return typed

    def contact(self) -> ContactDetails:
        return ContactDetails(email=self.cleaned_data["email"], phone=self.cleaned_data["phone"])


class CorrectReportForm(ObservationForm, SeenForm):
    """Sent by the private page. Without a new photo, the former one stays."""
