"""Lists of hazards without those that the page's country lacks. A hazard that is already chosen stays."""

from typing import Any

from django import forms
from django.forms.widgets import ChoiceWidget

from boucle.foundation.core import languages


class HazardWidget(ChoiceWidget):
    def optgroups(self, name: str, value: list[str], attrs: dict[str, Any] | None = None) -> Any:
        absent = languages.get_country().absent_hazards.difference(value)
        groups = super().optgroups(name, value, attrs)
        return [group for group in groups if not all(str(each["value"]) in absent for each in group[1])]


class HazardSelect(HazardWidget, forms.Select):
    pass


class HazardCheckboxes(HazardWidget, forms.CheckboxSelectMultiple):
    pass
