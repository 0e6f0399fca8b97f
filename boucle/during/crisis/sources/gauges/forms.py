"""The form that adds a gauge."""

import re

from django import forms
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from boucle.during.crisis.sources.engine import hubeau, kiwis
from boucle.foundation.core.fields import LineField

CODE_ERROR = _("Enter a station code, such as F700000103 in France, or SPW:L7150 in Belgium.")


class GaugeForm(forms.Form):
    station = LineField(label=_("Station code"), error_messages={"required": CODE_ERROR})
    name = LineField(label=pgettext_lazy("source", "Name"), max_length=120, required=False)

    def clean_station(self) -> str:
        if belgian := kiwis.STATION_CODE.fullmatch(self.cleaned_data["station"]):
            return f"{belgian[1].upper()}:{belgian[2]}"
        code = "".join(self.cleaned_data["station"].split()).upper()  # HydroPortail prints it with spaces
        if not re.fullmatch(hubeau.STATION_CODE, code):
            raise forms.ValidationError(CODE_ERROR)
        return code
