"""Form fields for a location: commune, address and coordinates.

Addresses are geocoded where an address database is loaded. If an address is ambiguous, web pages ask the user to choose
(see `AddressChoiceForm`), while imports and the API save it without a point.
"""

from collections.abc import Callable
from functools import cache, cached_property, partial
from typing import Any

from django import forms
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.foundation.core import fast_select, text
from boucle.foundation.core.fields import LineField
from boucle.foundation.territories import queries
from boucle.foundation.territories.addresses import geocoder
from boucle.foundation.territories.enums import Level
from boucle.foundation.territories.models import Territory

MAX_COMMUNE_LENGTH = 120
MAX_LISTED_COMMUNES = 100
NO_MATCH_CHOICE = "-"  # "none of these"


class GeocodingMixin(forms.BaseForm):
    """Geocode an address field; pages that include territories/addresses.html let the user choose a match."""

    addresses: tuple[geocoder.Address, ...] = ()  # matches, best first
    asks_address = False

    def geocode_address(self, field: str, entered: str, around: Territory, chosen: str) -> geocoder.Address | None:
        """Return the address that the user chose, or the only good match. Add a field error if they must choose.

        `entered` is the text of `field`, and is searched inside `around`. `chosen` is the label of the selected match.
        """
        if not geocoder.has_addresses(around):
            return None
        result = geocoder.geocode(entered, inside=around)
        self.addresses = result.addresses
        if chosen == NO_MATCH_CHOICE:
            return None
        for address in result.addresses:
            if address.label == chosen:
                return address
        if self.asks_address and result.addresses and result.only is None:
            self.add_error(field, _("We are not sure of this address: choose the right one below."))
        return result.only


class PlaceForm(GeocodingMixin, forms.Form):
    address = LineField(
        label=gettext_lazy("Address"),
        help_text=gettext_lazy("A place open to the public. Never the address of a private home."),
        required=False,
        max_length=200,
        widget=forms.TextInput(attrs={"autocomplete": "street-address"}),
    )
    commune = LineField(
        label=gettext_lazy("Commune"),
        help_text=gettext_lazy("Name or postcode. Leave blank if it covers the whole territory."),
        required=False,
        max_length=MAX_COMMUNE_LENGTH,
        widget=forms.TextInput(attrs={"autocomplete": "postal-code"}),
    )
    territory = LineField(required=False, max_length=20, widget=forms.HiddenInput)  # code of the chosen commune
    point = LineField(
        label=gettext_lazy("Precise point"),
        help_text=gettext_lazy("Latitude and longitude, for example: 45.7712, 4.8803"),
        required=False,
        max_length=300,
    )
    lat = forms.FloatField(required=False, min_value=-90, max_value=90, widget=forms.HiddenInput)
    lon = forms.FloatField(required=False, min_value=-180, max_value=180, widget=forms.HiddenInput)

    home: Territory  # the territory on whose site the form is shown
    place: Territory  # the resolved territory
    candidates: tuple[queries.Candidate, ...] = ()  # when the commune's name is ambiguous
    page_commune: Territory | None = None  # the place, unless another commune is named
    reads_commune_in_address = False

    def accept_whole_group(self, *, lists_communes: bool = True) -> None:
        """On a commune's public page, offer that commune, and accept any other of its group."""
        self.reads_commune_in_address = True
        if self.home.level == Level.COMMUNE and not self.home.is_open:
            self.page_commune = self.home
            self.home = queries.find_group(self.home)
            self.initial["commune"] = self.initial.get("commune") or self.page_commune.name
        if lists_communes:
            offer_communes(self.fields["commune"], self.home)

    def resolve_place(self) -> tuple[float | None, float | None]:
        """Set `self.place` to the entered commune and return the latitude and longitude. Errors go on their fields."""
        entered = self.cleaned_data
        point = self.resolve_point(entered)
        commune = self.resolve_commune(entered.get("territory") or "", entered.get("commune") or "", point)
        if self.reads_commune_in_address and commune in (None, self.page_commune):
            named = queries.find_commune_in_address(entered.get("address", ""), inside=self.home)
            commune = named or self.page_commune
        if entered.get("address") and not self.errors and (point is None or self.has_stale_point(entered)):
            address = self.geocode_address(
                "address", entered["address"], commune or self.home, entered.get("spot") or ""
            )
            if address is not None and address.label == entered.get("spot") and not address.has_extra_text:
                entered["address"] = address.line
            if address is not None:
                point = (address.lat, address.lon)
                commune = fast_select.get_by_unique_field(Territory, "id", address.territory_id)
        is_wide = self.home.level != Level.COMMUNE  # within a commune, `resolve_point` has already checked the point
        if commune is None and point is not None and is_wide and not self.errors:
            commune = queries.find_commune_at(*point, inside=self.home)
        self.place = commune or self.home
        return point if point is not None else (None, None)

    def has_stale_point(self, entered: dict[str, Any]) -> bool:
        """Return whether the user changed the address but left the old point."""
        point = self.initial.get("point")
        address = self.initial.get("address")
        return bool(point) and entered.get("point") == point and entered["address"] != address

    def resolve_point(self, entered: dict[str, Any]) -> tuple[float, float] | None:
        field = "point"
        point = None
        if entered.get("point"):
            point = geocoder.find_point(entered["point"], inside=self.home)
            if point is None:
                self.add_error("point", _("Enter the latitude, then the longitude, such as 45.7712, 4.8803."))
        elif entered.get("lat") is not None and entered.get("lon") is not None:
            field = "lat"
            point = (entered["lat"], entered["lon"])
        elif (entered.get("lat") is None) != (entered.get("lon") is None) and not {"lat", "lon"} & set(self.errors):
            self.add_error("lat", _("Enter the latitude and longitude, in degrees."))
        if point is not None and not queries.contains_point(self.home, *point):
            self.add_error(
                field,
                _("This point is outside %(territory)s. Check the latitude and the longitude, or leave it empty.")
                % {"territory": self.home.name},
            )
            return None
        return point

    def resolve_commune(self, code: str, name: str, point: tuple[float, float] | None) -> Territory | None:
        if code:
            if chosen := self.find_inside(code):
                return chosen
            if not name:
                self.add_error("commune", self.format_unknown_commune(code))
                return None
        return self.find_commune(name, point) if name else None

    @cached_property
    def find_inside(self) -> Callable[[str], Territory | None]:
        """A function that finds a territory by its code, inside `home`.

        Its results are cached, because an import validates all its rows with one form.
        """
        return cache(partial(_find_inside, self.home))

    def find_commune(self, name: str, point: tuple[float, float] | None) -> Territory | None:
        if self.page_commune and name == self.page_commune.name:
            return self.page_commune
        exact = tuple(queries.search_places(name, inside=self.home).best_inside)
        if len(exact) == 1:
            return exact[0].territory
        if not exact:
            self.add_error("commune", self.format_unknown_commune(name))
            return None
        here = queries.find_commune_at(*point, inside=self.home) if point else None
        if here in [candidate.territory for candidate in exact]:
            return here
        self.candidates = exact
        self.add_error("commune", _("Several communes match “%(name)s”. Select yours.") % {"name": name})
        return None

    def format_unknown_commune(self, name: str) -> str:
        return _("Commune “%(name)s” not found in %(territory)s. Enter its full name or postcode.") % {
            "name": name,
            "territory": self.home.name,
        }


def offer_communes(field: forms.Field, group: Territory) -> None:
    """Turn a commune field into a list, in a group small enough to scroll through. It still accepts any text."""
    names = _list_commune_names(group) if group.level != Level.COMMUNE else []
    if 1 < len(names) <= MAX_LISTED_COMMUNES:
        field.widget = forms.Select(choices=[("", "—"), *((name, name) for name in names)])
        field.help_text = ""


@queries.cache_by_revision
def _list_commune_names(group: Territory) -> list[str]:
    return list(queries.list_communes(group).values_list("name", flat=True)[: MAX_LISTED_COMMUNES + 1])


def _find_inside(home: Territory, code: str) -> Territory | None:
    found = queries.find_by_code(code)
    return found if found is not None and queries.is_within(found.pk, home.pk) else None


class HelpPlaceForm(PlaceForm):
    """The place of a report or of a call for help, which is never refused for its commune.

    A commune that cannot be identified is kept in `unknown_commune`, for staff to read.
    """

    unknown_commune = ""

    def resolve_commune(self, code: str, name: str, point: tuple[float, float] | None) -> Territory | None:
        commune = super().resolve_commune(code, name, point)
        if self.errors.pop("commune", None):
            self.unknown_commune = text.clean_line(str(self.data.get("commune") or ""))[:MAX_COMMUNE_LENGTH]
            self.candidates = ()
        return commune

    def add_unknown_commune(self, message: str) -> str:
        return f"{message}\n{_('Commune')}: {self.unknown_commune}" if self.unknown_commune else message


class AddressChoiceForm(forms.Form):
    """Adds the choice among address matches to a `PlaceForm`; rendered by territories/addresses.html."""

    spot = LineField(label=gettext_lazy("Exact address"), required=False, max_length=400)
    asks_address = True
