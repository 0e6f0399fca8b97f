"""The form on which a resident corrects their report: what, where and a photo."""

from functools import cached_property
from typing import Any

from django import forms
from django.core.exceptions import NON_FIELD_ERRORS
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.foundation.core import text as core_text
from boucle.foundation.core.columns import fit
from boucle.foundation.core.fields import ImageField, TextField
from boucle.foundation.core.languages import site_language
from boucle.foundation.danger import detector
from boucle.foundation.danger.forms import DangerForm
from boucle.foundation.guard.forms import copy_with_value
from boucle.foundation.lifecycle.forms import VersionedForm
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.forms import AddressChoiceForm, PlaceForm
from boucle.foundation.territories.models import Territory

MAX_TITLE_LENGTH = 120
MAX_TEXT_LENGTH = 4000  # of a message in the room


class CorrectReportForm(AddressChoiceForm, PlaceForm, DangerForm, VersionedForm):
    """The existing photo is kept unless a new one is uploaded.

    Invalid input is rejected only if the user answered that nobody is in danger. Without that answer, the report is
    accepted despite its errors, because the user may leave without reading them. A bad photo never stops it.
    """

    is_photo_dropped = False

    text = TextField(
        label=gettext_lazy("What do you see?"),
        help_text=gettext_lazy("In a few words: “The bridge is under water, cars turn round”."),
        max_length=MAX_TEXT_LENGTH,
        widget=forms.Textarea(attrs={"rows": 3}),
        error_messages={"required": gettext_lazy("Briefly describe what you see.")},
    )
    photo = ImageField(
        label=gettext_lazy("A photo"),
        help_text=gettext_lazy("Its position and its date are removed. Only those who check it see it."),
        required=False,
    )

    def __init__(self, *args: Any, territory: Territory, **options: Any) -> None:
        super().__init__(*args, **options)
        self.home = self.place = territory
        self.fields["address"].label = _("Where is it?")
        self.fields["address"].help_text = _("A street and number, or a nearby landmark: the school, the bridge.")
        self.fields["commune"].help_text = _("Its name or its postal code.")
        self.fields["point"].widget = forms.HiddenInput()

    def clean(self) -> dict[str, Any]:
        cleaned: dict[str, Any] = super().clean() or self.cleaned_data
        self.drop_far_position(cleaned)
        is_stale = self.has_stale_point(cleaned) if cleaned.get("address") else False
        cleaned["lat"], cleaned["lon"] = point = self.resolve_place()
        if is_stale and point == self.resolve_point(cleaned):
            cleaned["lat"] = cleaned["lon"] = None  # the address was corrected, and the new one has no known position
        return cleaned

    def full_clean(self) -> None:
        super().full_clean()
        if set(self.errors) - {NON_FIELD_ERRORS} == {"photo"} or (
            self.errors and (self.may_be_in_danger or (self._get_input("text") and self.data.get("in_danger") != "no"))
        ):
            self._accept_despite_errors()

    @cached_property
    def may_be_in_danger(self) -> bool:
        return self.declares_danger or detector.may_be_in_danger(self._get_input("text")[: 2 * MAX_TEXT_LENGTH])

    def get_danger_answer(self) -> bool | None:
        return {"yes": True, "no": False}.get(self.cleaned_data.get("in_danger", ""))

    def _get_input(self, name: str) -> str:
        return core_text.clean(str(self.data.get(name) or ""))

    @site_language()
    def _accept_despite_errors(self) -> None:
        """Accept the report, and append the invalid input to its text for staff to read."""
        cleaned = self.cleaned_data
        remarks = []
        for name in [name for name in self.errors if name != NON_FIELD_ERRORS]:
            del self.errors[name]
            value = core_text.clean_line(self._get_input(name))
            if name == "photo":
                self.is_photo_dropped = True
                remarks.append(_("A photo was attached but could not be read."))
            elif name == "commune" and value:
                remarks.append(f"{self.fields[name].label}: {value[:200]}")
            if name not in ("lat", "lon"):
                cleaned[name] = {"photo": None, "address": fit(Contribution, "address", value)}.get(name, "")
        remark = "".join(f"\n{line}" for line in remarks)
        text = self._get_input("text") or _("Somebody is in danger (no details given).")
        available = MAX_TEXT_LENGTH - len(remark)
        if len(text) > available:
            text = f"{text[: available // 2]} […] {text[-(available // 2 - 5) :]}"
        cleaned["text"] = text + remark

    def drop_far_position(self, cleaned: dict[str, Any]) -> None:
        """Discard a device position that is outside the territory, and ask for an address instead."""
        lat, lon = cleaned.get("lat"), cleaned.get("lon")
        if lat is None or lon is None or territories_queries.contains_point(self.home, lat, lon):
            return
        cleaned["lat"] = cleaned["lon"] = None
        self.data = copy_with_value(copy_with_value(self.data, "lat", ""), "lon", "")
        if not cleaned.get("address"):
            self.add_error(
                "address", _("Your phone is outside %(place)s: enter the location.") % {"place": self.home.name}
            )

    def get_content(self) -> dict[str, Any]:
        cleaned = self.cleaned_data
        return {
            "title": core_text.clean_line(cleaned["text"])[:MAX_TITLE_LENGTH],
            "territory": self.place.code,
            **{name: cleaned[name] for name in ("text", "address", "lat", "lon")},
        }
