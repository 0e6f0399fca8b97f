"""The form of an evacuation sector."""

from typing import Any

from django import forms
from django.utils.text import capfirst
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, pgettext_lazy

from boucle.before.town.models import HazardZone, Refuge, Sector
from boucle.before.town.records.queries import select_records
from boucle.before.town.sectors import queries
from boucle.foundation.core.countries.widgets import HazardSelect
from boucle.foundation.core.fields import LineField, textarea
from boucle.foundation.core.form_keys import FormKeyField
from boucle.foundation.situations.enums import Hazard
from boucle.foundation.territories.addresses.street_rows import StreetRowsMixin, StreetsField
from boucle.foundation.territories.models import Territory

SAVED = ("name", "hazard", "zone", "stretches", "assembly_point", "route", "transport", "refuge")


class SectorForm(StreetRowsMixin, forms.Form):
    form_key = FormKeyField()
    name = LineField(label=pgettext_lazy("entry", "Name"), max_length=120)
    hazard = forms.ChoiceField(label=gettext_lazy("Hazard"), required=False)
    zone = forms.ModelChoiceField(HazardZone.objects.none(), label=gettext_lazy("Area"), required=False)
    streets = StreetsField(label=gettext_lazy("Or paste a list of streets"), help_text="")
    assembly_point = LineField(
        label=gettext_lazy("Assembly point"),
        help_text=gettext_lazy("Residents read it in the order’s message."),
        max_length=120,
        required=False,
    )
    route = LineField(
        label=gettext_lazy("Route"),
        help_text=gettext_lazy("Residents read it on the order’s page."),
        max_length=500,
        required=False,
        widget=textarea(2),
    )
    transport = LineField(
        label=gettext_lazy("Transport for those who have none"),
        help_text=gettext_lazy("Name the service or the vehicle, not a person. Crisis team only."),
        max_length=300,
        required=False,
    )
    refuge = forms.ModelChoiceField(Refuge.objects.none(), label=gettext_lazy("Shelter"), required=False)

    def __init__(self, *args: Any, town: Territory, **options: Any) -> None:
        super().__init__(*args, **options)
        self.address_territory = town
        fields: dict[str, Any] = self.fields
        fields["hazard"].widget = HazardSelect()
        fields["hazard"].choices = [("", _("Any")), *((each.value, capfirst(each.label)) for each in Hazard)]
        fields["zone"].queryset = HazardZone.objects.filter(town=town)
        fields["zone"].empty_label = _("Some streets")
        fields["zone"].is_conditional = True  # hides “optional”
        fields["refuge"].queryset = select_records(Refuge, town)
        fields["refuge"].empty_label = _("None for now")

    def clean(self) -> dict[str, Any]:
        data = self.cleaned_data
        has_streets = bool(data.get("streets") or self.filled_rows)
        if data.get("zone") and has_streets:
            self.add_error("zone", _("Choose a hazard zone or streets, not both."))
        elif not (data.get("zone") or has_streets or self.errors):
            self.add_error("zone", _("Choose a hazard zone, or enter streets."))
        known = self.initial.get("stretches", ())
        streets = self.read_rows(data.get("streets", ""), limits=(), known=known) if has_streets else []
        data["stretches"] = [each.serialize() for each in streets]
        if not self.errors:
            self._check_shelter(Sector(town=self.address_territory, **self.get_values()))
        return data

    def _check_shelter(self, sector: Sector) -> None:
        if queries.holds_its_shelter(sector):
            self.add_error("refuge", _("%(name)s is inside this area. Choose another.") % {"name": sector.refuge})
        elif warning := queries.describe_exposed_shelter(sector):
            self.add_error("refuge", warning)

    def get_values(self) -> dict[str, Any]:
        return {name: self.cleaned_data[name] for name in SAVED}
