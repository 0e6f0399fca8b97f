"""The form field for an address. It suggests the base's streets, and asks when in doubt."""

from collections.abc import Sequence
from typing import Any

from django import forms
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.foundation.core.fields import LineField
from boucle.foundation.core.languages import get_language_code
from boucle.foundation.territories.addresses import geocoder, parts, reader
from boucle.foundation.territories.addresses.values import Address
from boucle.foundation.territories.models import Territory

KEEP_AS_TYPED = "-"


class SuggestingField(forms.BoundField):
    """Tells `territories/address.js` where to find the streets of its form's `address_territory`."""

    def build_widget_attrs(self, attrs: Any, widget: Any = None) -> Any:
        attrs = super().build_widget_attrs(attrs, widget)
        if not self.has_streets:
            return attrs
        form: Any = self.form
        slug = form.address_territory.slug
        attrs["data-streets"] = reverse("territories:street_names", args=[slug])
        if isinstance(self.field, AddressField) and form.checks_address_live:
            attrs["data-check"] = reverse("territories:address", query={"dans": slug, "language": get_language_code()})
        return attrs

    @property
    def location(self) -> Address | None:
        return getattr(self.form, "location", None) if self.form.is_bound else self.form.initial.get("location")

    @property
    def addresses(self) -> Sequence[Address]:
        """Those to choose from. A form that opens on a doubtful address offers them at once."""
        form: Any = self.form
        if not form.is_bound and self.location and self.location.is_doubtful:
            return reader.Reader(form.address_territory).suggest(self.location)
        return list(form.addresses)

    @property
    def has_streets(self) -> bool:
        territory = getattr(self.form, "address_territory", None)
        return territory is not None and geocoder.has_addresses(territory)


class AddressField(LineField):
    """Its value is the words as typed. `AddressMixin.read_address` gives their meaning."""

    bound_field_class = SuggestingField
    extra_template = "territories/address_field.html"

    def __init__(self, *, is_own: bool = False, **options: Any) -> None:
        """`is_own`: the browser may fill in its user's address."""
        options.setdefault("max_length", parts.MAX_LENGTH)
        options.setdefault("widget", forms.TextInput(attrs={"autocomplete": "street-address" if is_own else "off"}))
        super().__init__(**options)


class AddressMixin(forms.BaseForm):
    asks_address = False  # never in a call for help, which is saved first, nor in an import
    checks_address_live = True  # False where a whole town may fill in the form at once
    is_point_enough = False  # True for a public place, to whose door no team is sent
    addresses: Sequence[Address] = ()  # to choose from
    location = Address()

    def read_address(self, name: str, territory: Territory) -> Address:
        """Read a cleaned field, with the user's choice if they made one. Add an error if they must choose."""
        words = self.cleaned_data.get(name) or ""
        known: Address | None = self.initial.get("location")
        chosen = self.data.get("spot")
        if known and known.words == words and not (known.is_doubtful or chosen):
            self.location = known
            return known
        own_reader = reader.Reader(territory)
        self.location = address = own_reader.read(words)
        if not (address.is_doubtful and (self.asks_address or chosen)):
            return address
        self.addresses = own_reader.suggest(address)
        if choice := next((each for each in self.addresses if each.label == chosen), None):
            self.location = address.confirm_as(choice)
        elif chosen == KEEP_AS_TYPED:
            self.location = address._replace(point=None)
        elif self.addresses and self.asks_address and not (self.is_point_enough and address.point):
            self.add_error(name, _("We are not sure of this address: choose the right one below."))
        return self.location


class AddressForm(AddressMixin, forms.Form):
    """A form with one `AddressField`, whose meaning it adds to its cleaned data as `location`."""

    def __init__(self, *args: Any, territory: Territory, **options: Any) -> None:
        super().__init__(*args, **options)
        self.address_territory = territory

    def _post_clean(self) -> None:
        for name, field in self.fields.items():
            if isinstance(field, AddressField):
                self.cleaned_data["location"] = self.read_address(name, self.address_territory)
