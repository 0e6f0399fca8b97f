"""Forms to add a trigger and to decline a proposal."""

from collections.abc import Mapping
from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from boucle.before.plans.enums import Phenomenon, WarningLevel
from boucle.during.crisis.sources.engine import hubeau
from boucle.foundation.core.countries.widgets import HazardSelect
from boucle.foundation.core.fields import LineField

HEIGHT_ERROR = _("Enter a height in metres, such as 2.40.")


class MetresField(forms.DecimalField):
    widget = forms.TextInput(attrs={"inputmode": "decimal", "size": 8})

    def to_python(self, value: Any) -> Any:
        return super().to_python(str(value or "").strip().removesuffix("m").replace(",", ".").strip())


class WarningTriggerForm(forms.Form):
    phenomenon = forms.ChoiceField(
        label=_("Phenomenon"),
        choices=[("", _("any phenomenon")), *Phenomenon.choices],
        required=False,
        widget=HazardSelect,
    )
    level = forms.TypedChoiceField(
        label=_("From this level"), choices=WarningLevel.choices, coerce=int, initial=WarningLevel.ORANGE.value
    )


class GaugeTriggerForm(forms.Form):
    station = forms.ChoiceField(label=_("Station"))
    height = MetresField(
        label=_("Water height, in metres"),
        help_text=_("On the station’s own scale, as on its chart."),
        min_value=-10,
        max_value=hubeau.MAX_HEIGHT_MM // 1000,
        decimal_places=2,
        error_messages=dict.fromkeys(
            ["required", "invalid", "min_value", "max_value", "max_decimal_places"], HEIGHT_ERROR
        ),
    )

    def __init__(self, data: Mapping[str, Any] | None, *, stations: Mapping[str, str]) -> None:
        super().__init__(data)
        field = self.fields["station"]
        assert isinstance(field, forms.ChoiceField)
        field.choices = list(stations.items())


class DeclineForm(forms.Form):
    reason = LineField(
        label=_("Reason for not activating"),
        max_length=300,
        error_messages={"required": _("Say why the scenario is not activated.")},
    )
    latest_seen = forms.IntegerField(min_value=0, max_value=2**62, widget=forms.HiddenInput)
