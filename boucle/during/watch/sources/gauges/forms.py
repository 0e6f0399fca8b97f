"""The form that adds a gauge."""

import re

from django import forms
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from boucle.during.watch.sources.engine import hubeau
from boucle.foundation.core.fields import LineField

CODE_ERROR = _("Enter the 10 characters of a station code, such as F700000103.")


class GaugeForm(forms.Form):
    station = LineField(label=_("Station code"), error_messages={"required": CODE_ERROR})
    name = LineField(label=pgettext_lazy("source", "Name"), max_length=120, required=False)

    def clean_station(self) -> str:
        code = "".join(self.cleaned_data["station"].split()).upper()  # HydroPortail prints it with spaces
        if not re.fullmatch(hubeau.STATION_CODE, code):
            raise forms.ValidationError(CODE_ERROR)
        return code
