"""The form field that picks one of the town's hazard zones."""

from typing import Any

from django import forms
from django.utils.translation import gettext_lazy

from boucle.before.town.models import HazardZone
from boucle.during.crisis.maps import queries
from boucle.foundation.territories.models import Territory


def name_zone(zone: HazardZone, territory: Territory) -> str:
    return zone.name if zone.town_id == territory.pk else f"{zone.name} ({zone.town.name})"


class HazardZoneField(forms.ModelChoiceField):  # type: ignore[type-arg]  # not generic at run time
    is_conditional = True  # hides “optional”

    def __init__(self, territory: Territory, **options: Any) -> None:
        label = gettext_lazy("Hazard zone")
        super().__init__(queries.select_ready_areas(territory), label=label, required=False, empty_label="—", **options)
        self.territory = territory

    def label_from_instance(self, obj: HazardZone) -> str:
        return name_zone(obj, self.territory)


def add_hazard_zone_field(form: forms.Form, territory: Territory) -> None:
    """Add the field `hazard_zone`, if the territory has a zone or the form names one that has since been deleted."""
    if queries.select_ready_areas(territory).exists() or form.data.get("hazard_zone"):
        form.fields["hazard_zone"] = HazardZoneField(territory)
