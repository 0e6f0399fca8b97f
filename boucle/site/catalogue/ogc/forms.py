"""The query parameters of a collection's items."""

import math
import re
from datetime import UTC, date, datetime, time

from django import forms
from django.utils.translation import gettext as _

from boucle.commons.opendata.datasets.engine import Period, Position
from boucle.foundation.core.tiles import Box

DEFAULT_LIMIT, MAX_LIMIT = 100, 1000
POSITION = re.compile(r"[0-9]{1,18}(\.[0-9]{1,18})?")


class ItemsForm(forms.Form):
    limit = forms.IntegerField(required=False, min_value=1)
    bbox = forms.CharField(required=False)
    datetime = forms.CharField(required=False)
    after = forms.CharField(required=False)

    def clean_limit(self) -> int:
        """Cap the limit at MAX_LIMIT. The standard forbids rejecting a limit that is too high."""
        return min(int(self.cleaned_data["limit"] or DEFAULT_LIMIT), MAX_LIMIT)

    def clean_bbox(self) -> Box | None:
        if not self.cleaned_data["bbox"]:
            return None
        error = forms.ValidationError(_("Give west, south, east and north in degrees, separated by commas."))
        try:
            sides = [float(side) for side in self.cleaned_data["bbox"].split(",")]
            west, south, east, north = sides[:2] + sides[3:5] if len(sides) == 6 else sides  # heights are ignored
        except ValueError:
            raise error from None
        if not (all(map(math.isfinite, sides)) and -90 <= south <= north <= 90 and max(abs(west), abs(east)) <= 180):
            raise error
        return Box(south, west, north, east)

    def clean_datetime(self) -> Period:
        first, slash, last = self.cleaned_data["datetime"].partition("/")
        error = forms.ValidationError(_("Give a time such as 2030-01-31T18:00:00Z, or start/end with .. for no limit."))
        try:
            start, end = _parse_instant(first, time.min), _parse_instant(last if slash else first, time.max)
        except ValueError:
            raise error from None
        if start and end and start > end:
            raise error
        return start, end

    def clean_after(self) -> Position:
        value = self.cleaned_data["after"]
        if value and not POSITION.fullmatch(value):
            raise forms.ValidationError(_("Use the “next” link of the previous page."))
        return tuple(int(part) for part in value.split(".") if part)


def _parse_instant(value: str, time_of_day: time) -> datetime | None:
    """Parse RFC 3339. A date alone gets `time_of_day`, and a time without an offset is UTC."""
    if value in ("", ".."):
        return None
    if "T" not in value.upper():
        return datetime.combine(date.fromisoformat(value), time_of_day, UTC)
    parsed = datetime.fromisoformat(value.upper().replace(" ", "+"))  # an unescaped + arrives as a space
    return parsed if parsed.tzinfo else parsed.replace(tzinfo=UTC)
