"""Opening hours form: the same every day, per day, always open, or an OpenStreetMap expression."""

from datetime import time
from typing import Any

from django import forms
from django.utils.dates import WEEKDAYS
from django.utils.functional import lazy
from django.utils.text import capfirst
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.during.initiatives import hours as hours_display
from boucle.during.initiatives.engine import hours as initiatives_hours
from boucle.during.initiatives.engine import normalisation, semantics
from boucle.foundation.core.fields import LineField
from boucle.foundation.files.cells import opening_hours, weekly_hours

DAY_FIELDS = ("monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday")


def _get_day_name(number: int) -> str:
    return capfirst(str(WEEKDAYS[number]))


def _build_day_field(number: int) -> LineField:
    return LineField(
        label=lazy(_get_day_name, str)(number),
        required=False,
        max_length=100,
        widget=forms.TextInput(attrs={"placeholder": gettext_lazy("8:00-12:00, 14:00-19:00")}),
    )


class HoursForm(forms.Form):
    opens = forms.TimeField(
        label=gettext_lazy("From"), required=False, widget=forms.TimeInput(attrs={"type": "time"}, format="%H:%M")
    )
    closes = forms.TimeField(
        label=gettext_lazy("To"), required=False, widget=forms.TimeInput(attrs={"type": "time"}, format="%H:%M")
    )
    always = forms.BooleanField(label=gettext_lazy("Open day and night"), required=False)
    monday, tuesday, wednesday, thursday, friday, saturday, sunday = (_build_day_field(number) for number in range(7))
    hours = LineField(
        label=gettext_lazy("Hours in OpenStreetMap format"),
        help_text=gettext_lazy("For seasons and holidays: Mo-Fr 08:00-12:00; PH off"),
        required=False,
        max_length=normalisation.MAX_EXPRESSION_LENGTH,
    )

    @property
    def has_per_day_input(self) -> bool:
        return any(self[name].value() or self[name].errors for name in (*DAY_FIELDS, "hours"))

    def parse_week(self) -> list[list[weekly_hours.Span]]:
        days: list[list[weekly_hours.Span]] = []
        for name in DAY_FIELDS:
            try:
                days.append(weekly_hours.parse_day(self.cleaned_data.get(name) or ""))
            except weekly_hours.HoursError as error:
                days.append([])
                self.add_error(name, _format_hours_error(error))
        return days

    def clean_hours(self) -> str:
        submitted = self.cleaned_data["hours"]
        parsed = opening_hours.parse_opening_hours(submitted)
        try:
            return normalisation.normalise(submitted if parsed.is_unclear else parsed.value or "")
        except weekly_hours.HoursError as error:
            raise forms.ValidationError(_format_hours_error(error)) from error

    def build_expression(self) -> str:
        submitted = self.cleaned_data
        if submitted.get("always"):
            return weekly_hours.ALWAYS
        if any(submitted.get(name) for name in DAY_FIELDS):
            return weekly_hours.format_week(self.parse_week())
        if submitted.get("opens") is not None or submitted.get("closes") is not None:
            return self.build_daily_expression(submitted.get("opens"), submitted.get("closes"))
        return submitted.get("hours") or ""

    def build_daily_expression(self, opens: time | None, closes: time | None) -> str:
        if opens is None or closes is None:
            missing = "opens" if opens is None else "closes"
            if missing not in self.errors:
                self.add_error(missing, _("Enter a start time and an end time."))
            return ""
        try:
            span = weekly_hours.build_span(_to_minutes(opens), _to_minutes(closes) or weekly_hours.MINUTES_PER_DAY)
        except weekly_hours.HoursError as error:
            self.add_error("closes", _format_hours_error(error))
            return ""
        return weekly_hours.format_week([[span]] * 7)


def _to_minutes(value: time) -> int:
    return value.hour * 60 + value.minute


def _format_hours_error(error: weekly_hours.HoursError) -> str:
    if error.code == "order":
        times = {
            "closes": hours_display.format_minutes(error.closes),
            "opens": hours_display.format_minutes(error.opens),
        }
        return _("The end (%(closes)s) comes before the beginning (%(opens)s). Correct one of the two.") % times
    if error.code == "overlap":
        return _("Two time ranges overlap. Example: 8:00-12:00, 14:00-19:00.")
    return _("Hours not recognised: “%(value)s”. Enter 8:00-12:00, 14:00-19:00, or “closed”.") % {"value": error.text}


def build_hours_initial(hours: str) -> dict[str, Any]:
    if not hours or hours == weekly_hours.ALWAYS:
        return {"always": bool(hours)}
    if semantics.varies_by_week(hours) or '"' in hours or "unknown" in hours:
        return {"hours": hours}
    week = initiatives_hours.list_open_spans_by_day(hours, normalisation.ANY_MONDAY)
    if all(day == week[0] for day in week) and len(week[0]) == 1:
        opens, closes = week[0][0]
        return {
            "opens": weekly_hours.format_time(opens),
            "closes": weekly_hours.format_time(closes % weekly_hours.MINUTES_PER_DAY),
        }
    return {
        name: ", ".join(map(weekly_hours.format_span, day)) or _("closed")
        for name, day in zip(DAY_FIELDS, week, strict=True)
    }
