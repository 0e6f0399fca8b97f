"""Inventory, service and dependency forms."""

from typing import Any

from django import forms
from django.utils.text import slugify
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, pgettext_lazy

from boucle.before.dominos import wording
from boucle.before.dominos.engine import cells
from boucle.before.dominos.enums import HOME_KINDS, VITAL_KINDS, Confidence, Gate, Kind, Vulnerability
from boucle.before.dominos.inventory import library
from boucle.before.dominos.models import Dependency, Inventory, Service
from boucle.before.dominos.queries import FigureSource
from boucle.foundation.core.columns import fit
from boucle.foundation.core.fields import DateField, textarea
from boucle.foundation.core.form_keys import FormKeyField
from boucle.foundation.core.languages import site_gettext
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.addresses.fields import AddressMixin
from boucle.foundation.territories.models import Territory

MAX_HOURS = 366 * 24


class HoursField(forms.CharField):
    """Accepts hours as `1:30`, `1,5` or `1.5`; cleans to minutes, or None if empty."""

    def __init__(self, **options: Any) -> None:
        options.setdefault("required", False)
        options.setdefault("max_length", 12)
        options.setdefault("help_text", gettext_lazy("In hours: 1:30 or 1,5"))
        super().__init__(**options)

    def clean(self, value: Any) -> Any:
        entered = super().clean(value)
        if not entered:
            return None
        found = cells.parse_hour(entered.strip())
        if not 0 <= found <= MAX_HOURS:
            raise forms.ValidationError(_("Enter a number of hours, 0 or more, such as 1:30 or 1,5."))
        return round(60 * found)

    def prepare_value(self, value: Any) -> Any:
        return f"{value // 60}:{value % 60:02}" if isinstance(value, int) else value


class PercentField(forms.FloatField):
    """Accepts 0 to 100; cleans to a probability."""

    def __init__(self, **options: Any) -> None:
        super().__init__(required=False, min_value=0, max_value=100, localize=True, **options)

    def clean(self, value: Any) -> Any:
        entered = super().clean(value)
        return None if entered is None else entered / 100


class InventoryForm(forms.Form):
    name = forms.CharField(label=pgettext_lazy("dominoes", "Name"), max_length=120)
    introduction = forms.CharField(
        label=gettext_lazy("Introduction"), required=False, max_length=4000, widget=textarea(5)
    )
    form_key = FormKeyField()


class SourcedForm(forms.Form):
    expert_names: tuple[str, ...] = ()  # folded away with the source, so each needs a default

    source = forms.CharField(
        label=gettext_lazy("Source of the figures"),
        help_text=gettext_lazy("A visit, an exercise, the operator, a network plan."),
        max_length=300,
        required=False,
    )
    dated_on = DateField(label=gettext_lazy("Date of the source"), required=False)
    confidence = forms.ChoiceField(
        label=gettext_lazy("Confidence level"), choices=Confidence.choices, initial=Confidence.ESTIMATED
    )

    @property
    def expert_fields(self) -> list[forms.BoundField]:
        return [self[name] for name in (*self.expert_names, "source", "dated_on", "confidence")]

    @property
    def has_expert_error(self) -> bool:
        return any(each.errors for each in self.expert_fields)

    def get_figure_source(self) -> FigureSource:
        entered = self.cleaned_data
        return FigureSource(
            entered["source"] or site_gettext("entered manually"), entered["confidence"], entered["dated_on"]
        )


class ServiceForm(AddressMixin, SourcedForm):
    asks_address = True
    is_point_enough = True
    expert_names = ("code", "commune", "network", "tranche", "restart")

    code = forms.CharField(
        label=gettext_lazy("Code"),
        help_text=gettext_lazy("Short, the same in your files."),
        max_length=40,
        required=False,
    )
    name = forms.CharField(label=pgettext_lazy("dominoes", "Name"), max_length=120)
    kind = forms.ChoiceField(label=pgettext_lazy("dominoes", "Kind"), choices=Kind.choices)
    network = forms.CharField(label=gettext_lazy("Network or operator"), max_length=40, required=False)
    commune = forms.CharField(
        label=gettext_lazy("Commune"), help_text=gettext_lazy("Its name or its postal code."), max_length=120,
        required=False,
    )  # fmt: skip
    point = forms.CharField(
        label=gettext_lazy("Precise point"),
        help_text=gettext_lazy("Its address, or latitude and longitude as maps give them: 50.5704, 5.6844"),
        required=False,
        max_length=300,
    )
    people = forms.IntegerField(
        label=gettext_lazy("People served"),
        help_text=gettext_lazy("Directly: 0 for a pump that only fills a reservoir, or they would count twice."),
        min_value=0,
        max_value=2**31 - 1,
        initial=0,
    )
    vulnerability = forms.ChoiceField(label=gettext_lazy("Population type"), choices=Vulnerability.choices)
    tranche = forms.CharField(
        label=gettext_lazy("Tranche"), help_text=gettext_lazy("Of the rotation that cuts it."), max_length=40,
        required=False,
    )  # fmt: skip
    restart = HoursField(label=gettext_lazy("Time to restart once supply is back"))
    is_vital = forms.BooleanField(
        label=gettext_lazy("A vital function: it comes first, however few people it serves"), required=False
    )
    is_closed = forms.BooleanField(
        label=gettext_lazy(
            "Confidential: a priority site, or people who depend on a device at home. Never shown to the public"
        ),
        required=False,
    )

    def __init__(self, *args: Any, inventory: Inventory, service: Service | None = None, **options: Any) -> None:
        super().__init__(*args, **options)
        self.inventory = inventory
        self.service = service
        kind = self.fields["kind"]
        assert isinstance(kind, forms.ChoiceField)
        kind.choices = wording.list_kinds(inventory.territory.country)
        if inventory.territory.country == "FR":
            self.fields["tranche"].label = _("Load-shedding block (tranche)")
        if service is not None:
            self.fields["code"].disabled = True
            self.initial = {**_build_service_initial(service), **self.initial}

    def clean_code(self) -> str:
        code = (
            str(self.cleaned_data["code"]).strip()
            or fit(Service, "code", slugify(self.data.get("name", "")))
            or "service"
        )
        if self.service is None and self.inventory.services.filter(code=code).exists():
            raise forms.ValidationError(_("Another service has this code already."))
        return code

    def clean(self) -> dict[str, Any]:
        entered: dict[str, Any] = super().clean() or self.cleaned_data
        entered["lat"], entered["lon"] = self.resolve_point(entered.get("point") or "") or (None, None)
        entered["place"] = self.resolve_commune(entered.get("commune") or "")
        if entered["place"] is None and entered["lat"] is not None and not self.errors:
            entered["place"] = territories_queries.find_commune_at(
                entered["lat"], entered["lon"], inside=self.inventory.territory
            )
        if not self.errors and not entered["is_closed"] and self.requires_privacy(entered):
            self.add_error(
                "is_closed",
                _(
                    "Homes, devices and a few vulnerable people are never shown: tick this box, or group at least ten"
                    " people, with no precise point."
                ),
            )
        return entered

    def requires_privacy(self, entered: dict[str, Any]) -> bool:
        names = ("kind", "vulnerability", "people", "lat")
        return Service(**{name: entered[name] for name in names}).must_be_private

    def resolve_point(self, entered: str) -> tuple[float, float] | None:
        if not entered:
            return None
        point = self.read_address("point", self.inventory.territory).position
        if point is None and not self.addresses:
            self.add_error(
                "point",
                _(
                    "Address not found. Place the point on the map, or enter the latitude, then the longitude, such "
                    "as 50.5704, 5.6844."
                ),
            )
        elif point is not None and not territories_queries.contains_point(self.inventory.territory, *point):
            message = _("This point is outside %(territory)s.") % {"territory": self.inventory.territory.name}
            self.add_error("point", message)
        else:
            return point
        return None

    def resolve_commune(self, entered: str) -> Territory | None:
        if not entered:
            return None
        exact = territories_queries.search_places(entered, inside=self.inventory.territory).best_inside
        if len(exact) == 1:
            return exact[0].territory
        message = (
            _("Several communes match “%(name)s”. Enter its postcode.") if exact else _("“%(name)s” was not found.")
        )
        self.add_error("commune", message % {"name": entered})
        return None

    def get_model_fields(self) -> dict[str, Any]:
        entered = self.cleaned_data
        names = ("name", "kind", "network", "place", "lat", "lon", "people", "vulnerability", "tranche", "is_vital")
        return {
            **{name: entered[name] for name in names},
            "restart": entered["restart"] or 0,
            "is_open": not entered["is_closed"],
        }


def _build_service_initial(service: Service) -> dict[str, Any]:
    names = ("code", "name", "kind", "network", "people", "vulnerability", "tranche", "restart", "is_vital")
    point = f"{service.lat:.5f}, {service.lon:.5f}" if service.lat is not None else ""
    return {
        **{name: getattr(service, name) for name in names},
        "commune": service.place.name if service.place else "",
        "point": point,
        "is_closed": not service.is_open,
    }


def build_typical_initial(kind: str) -> dict[str, Any]:
    if kind not in Kind.values:
        return {}
    typical = library.get_typical_values(kind)
    values: dict[str, Any] = {name: typical[name] for name in ("restart", "vulnerability", "source") if name in typical}
    if "source" in typical:
        values["source"] = _(typical["source"])
    if "date" in typical:
        values |= {"dated_on": typical["date"], "confidence": Confidence.ASSUMED}
    return {"kind": kind, "is_vital": kind in VITAL_KINDS, "is_closed": kind in HOME_KINDS, **values}


class DependencyForm(SourcedForm):
    expert_names = ("gate", "need", "low", "high", "failure", "refill")

    suppliers = forms.MultipleChoiceField(
        label=gettext_lazy("Suppliers"),
        help_text=gettext_lazy("Several suppliers share the same reserve."),
        widget=forms.SelectMultiple(attrs={"size": 8}),
    )
    gate = forms.ChoiceField(label=gettext_lazy("Suppliers required"), choices=Gate.choices)
    need = forms.IntegerField(label=gettext_lazy("k, for “at least k”"), min_value=1, max_value=999, required=False)
    likely = HoursField(label=gettext_lazy("Likely autonomy"))
    low = HoursField(label=gettext_lazy("Minimum"))
    high = HoursField(label=gettext_lazy("Maximum"))
    failure = PercentField(label=gettext_lazy("Probability of backup failure, in %"))
    refill = HoursField(
        label=gettext_lazy("Recharge time for one hour of autonomy"), help_text=gettext_lazy("Empty: at once")
    )

    def __init__(self, *args: Any, service: Service, **options: Any) -> None:
        super().__init__(*args, **options)
        others = service.inventory.services.exclude(pk=service.pk).order_by("name", "code")
        field = self.fields["suppliers"]
        assert isinstance(field, forms.MultipleChoiceField)
        field.choices = [(other.code, other.name) for other in others]

    def clean(self) -> dict[str, Any]:
        entered: dict[str, Any] = super().clean() or self.cleaned_data
        likely = entered.get("likely") or 0
        low = entered["low"] if entered.get("low") is not None else likely
        high = entered["high"] if entered.get("high") is not None else likely
        if not self.errors and not low <= likely <= high:
            self.add_error("likely", _("The likely autonomy must be between the minimum and maximum."))
        if (
            entered.get("gate") == Gate.SOME
            and entered.get("need")
            and entered["need"] > len(entered.get("suppliers") or [])
        ):
            message = _("A gate that needs %(need)s suppliers has %(size)s only.")
            self.add_error("need", message % {"need": entered["need"], "size": len(entered.get("suppliers") or [])})
        entered["times"] = {"low": low, "likely": likely, "high": high}
        return entered

    def get_model_fields(self) -> dict[str, Any]:
        entered = self.cleaned_data
        is_joined = len(entered["suppliers"]) > 1
        return {
            **entered["times"],
            "gate": entered["gate"],
            "need": entered["need"] or 1,
            "group": fit(Dependency, "group", "+".join(entered["suppliers"])) if is_joined else "",
            "failure": entered["failure"] or 0,
            "refill": entered["refill"] or 0,
        }
