"""Form for a mitigation measure."""

from typing import Any

from django import forms
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.before.dominos.engine import cells
from boucle.before.dominos.enums import Change
from boucle.before.dominos.inventory.forms import HoursField
from boucle.before.dominos.models import Inventory


class MeasureForm(forms.Form):
    name = forms.CharField(label=gettext_lazy("Measure"), max_length=120)
    service = forms.ChoiceField(label=gettext_lazy("Service"))
    change = forms.ChoiceField(label=gettext_lazy("What changes"), choices=Change.choices)
    value = forms.CharField(
        label=gettext_lazy("New value"),
        help_text=gettext_lazy("Hours (4 or 1:30); a share from 0 to 1 for a failure; empty for “never cut”."),
        max_length=12,
        required=False,
    )
    supplier = forms.ChoiceField(label=gettext_lazy("Supply concerned"), required=False)
    start = HoursField(
        label=gettext_lazy("From what time"),
        help_text=gettext_lazy("Such as 18:00 on the day of the cut; empty when it is there before."),
    )
    cost = forms.IntegerField(label=gettext_lazy("Cost, in euros"), min_value=0, max_value=2**31 - 1, required=False)
    delay = forms.CharField(
        label=gettext_lazy("Lead time"), max_length=60, required=False,
        help_text=gettext_lazy("For example: this evening, in spring."),
    )  # fmt: skip

    def __init__(self, *args: Any, inventory: Inventory, **options: Any) -> None:
        super().__init__(*args, **options)
        self.services = {service_row.code: service_row for service_row in inventory.services.order_by("name", "code")}
        choices = [(service_row.code, service_row.name) for service_row in self.services.values()]
        for name, first in (("service", []), ("supplier", [("", str(_("all of them")))])):
            field = self.fields[name]
            assert isinstance(field, forms.ChoiceField)
            field.choices = first + choices

    def clean(self) -> dict[str, Any]:
        cleaned: dict[str, Any] = super().clean() or self.cleaned_data
        value = cleaned.get("value") or ""
        change = cleaned.get("change")
        number = cells.parse_number(value) if change == Change.FAILURE else cells.parse_hour(value)
        max_value = 1 if change == Change.FAILURE else 366 * 24
        if change == Change.SHELTERED:
            number = 0.0
        if not 0 <= number <= max_value and "value" not in self.errors:
            self.add_error("value", _("Enter hours such as 4 or 1:30, or a probability from 0 to 1 for a failure."))
        cleaned["number"] = number
        return cleaned
