"""Forms of the operational map."""

from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from django import forms
from django.utils.text import capfirst
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.before.dominos.models import Service
from boucle.before.town.models import HazardZone
from boucle.during.crisis.enums import ZoneKind
from boucle.during.crisis.geometry import shapes
from boucle.during.crisis.maps import cascade, follow_up
from boucle.during.crisis.maps.drafts import ZoneDraft
from boucle.during.crisis.maps.fields import add_hazard_zone_field, name_zone
from boucle.foundation.accounts.models import User
from boucle.foundation.core.fields import LineField
from boucle.foundation.core.form_keys import FormKeyField
from boucle.foundation.privacy import addresses as privacy_addresses
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.addresses import coverage, geocoder
from boucle.foundation.territories.addresses.street_rows import StreetsField, StreetsMixin
from boucle.foundation.territories.addresses.values import Stretch
from boucle.foundation.territories.models import Territory

MAX_NAMED_STREETS = 3  # in the title of a drawing that staff did not name


class ZoneForm(StreetsMixin, forms.Form):
    form_key = FormKeyField()
    kind = forms.TypedChoiceField(
        coerce=ZoneKind,
        label=gettext_lazy("What to record"),
        choices=[
            (kind.value, capfirst(kind.label))
            for kind in ZoneKind
            if kind not in (ZoneKind.OUTAGE, ZoneKind.CONFINED, ZoneKind.READY)
        ],
        initial=ZoneKind.ROAD.value,
        widget=forms.RadioSelect,
    )
    known = forms.MultipleChoiceField(
        label=gettext_lazy("Streets already named"), widget=forms.CheckboxSelectMultiple, required=False
    )
    streets = StreetsField()
    drawing = forms.CharField(required=False, widget=forms.HiddenInput)

    def __init__(self, *args: Any, territory: Territory, known: Sequence[str] = (), **options: Any) -> None:
        super().__init__(*args, **options)
        self.territory = self.address_territory = territory
        field = self.fields["known"]
        assert isinstance(field, forms.MultipleChoiceField)
        # A street that was ticked stays valid, even if its signal has ended since the page was opened.
        field.choices = [(name, name) for name in dict.fromkeys([*known, *(self["known"].data or ())])]
        self.fields["streets"].is_conditional = True  # type: ignore[attr-defined]  # read by site/field.html
        # Orders have their own form. This one still accepts an evacuation from a page saved before it existed.
        kinds = self.fields["kind"].widget
        kinds.choices = [each for each in kinds.choices if each[0] != ZoneKind.EVACUATED]
        self.warnings: list[str] = []
        add_hazard_zone_field(self, territory)

    def clean_streets(self) -> list[Stretch]:
        """Only an order decides who is called, so a road or a flooded place may have any name."""
        typed = "\n".join([*self.cleaned_data.get("known", ()), self.cleaned_data["streets"]])
        is_order = self.cleaned_data.get("kind") == ZoneKind.EVACUATED
        stretches = self.read_streets(typed, may_ask=is_order and not self.data.get("drawing"))
        if not is_order:  # the number of a flooded house is not published
            stretches = [each.widen_to_street() if each.is_building else each for each in stretches]
        return [each if each.has_range else self._make_public(each) for each in stretches]

    def _make_public(self, stretch: Stretch) -> Stretch:
        label = privacy_addresses.strip_house_number(stretch.label)
        return replace(stretch, label=label.removesuffix(f", {self.territory.name}"))

    def clean(self) -> dict[str, Any]:
        data = self.cleaned_data
        if self.errors:
            return data
        if data.get("hazard_zone"):
            return self._use_hazard_zone(data["hazard_zone"], data)
        names = [each.label for each in data["streets"]]
        if data["drawing"]:
            data["shape"] = self._parse_drawing(data["drawing"], is_line=data["kind"] == ZoneKind.ROAD)
            if not names:
                counts = coverage.count_addresses(self.territory, shapes.add_margin(data["shape"]))
                limit = 1 if data["kind"] == ZoneKind.ROAD else MAX_NAMED_STREETS
                nearest = ", ".join(name for name, _count in counts.most_common(limit))
                names = [_("around %(streets)s") % {"streets": nearest}] if nearest else []
        else:
            data["shape"] = None
            unknown = [each.label for each in data["streets"] if not each.is_in_base]
            if unknown and geocoder.has_addresses(self.territory):
                warning = _("Recorded, but not found in the address base, so not on the map: %(streets)s.")
                self.warnings.append(warning % {"streets": ", ".join(unknown)})
        if not names:
            self.add_error("streets", _("Name the street or the place, so that everybody knows where it is."))
        return {**data, "where": ", ".join(names)}

    def _use_hazard_zone(self, zone: HazardZone, data: dict[str, Any]) -> dict[str, Any]:
        if data["kind"] == ZoneKind.ROAD:
            self.add_error("kind", _("A hazard zone is not a road: choose “flooded zone”."))
        if data["streets"] or data["drawing"]:
            self.add_error("hazard_zone", _("Choose only one: a hazard zone, or streets and a drawing."))
        return {**data, "where": name_zone(zone, self.territory), "shape": shapes.load_hazard_zone(zone.geometry)}

    def _parse_drawing(self, drawing: str, *, is_line: bool) -> shapes.Shape:
        try:
            shape, is_crossing = shapes.parse_drawing(drawing, is_line=is_line)
        except ValueError as error:
            message = _("A road needs 2 points, and a zone 3 that are not in a line. Draw it again, or erase it.")
            raise forms.ValidationError(message) from error
        if not territories_queries.list_communes_in_polygon(self.territory, shapes.add_margin(shape).convex_hull):
            raise forms.ValidationError(_("This place is outside %(place)s.") % {"place": self.territory.name})
        if is_crossing:
            self.warnings.append(_("The outline crosses itself: every part that it encloses was kept."))
        return shape

    def build_draft(self) -> ZoneDraft:
        data = self.cleaned_data
        is_drawn = bool(data["drawing"] or data.get("hazard_zone"))
        return ZoneDraft(data["form_key"], data["kind"], data["where"], data["streets"], data["shape"], is_drawn)


class OutageForm(forms.Form):
    prefix = "outage"

    form_key = FormKeyField()
    service = forms.ModelChoiceField(Service.objects.none(), label=gettext_lazy("Service that is down"))

    def __init__(self, *args: Any, territory: Territory, user: User, **options: Any) -> None:
        super().__init__(*args, **options)
        field = self.fields["service"]
        assert isinstance(field, forms.ModelChoiceField)
        self.services = field.queryset = cascade.select_services(territory, user)

    def build_draft(self) -> ZoneDraft:
        key = self.cleaned_data["form_key"]
        service = self.cleaned_data["service"]
        return ZoneDraft(key, ZoneKind.OUTAGE, follow_up.get_loggable_name(service), service=service)


class TaskRoleForm(forms.Form):
    role = LineField(
        label=gettext_lazy("Team or role"), max_length=60, widget=forms.TextInput(attrs={"list": "task-roles"})
    )
