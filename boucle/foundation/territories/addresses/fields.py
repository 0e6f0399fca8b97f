"""The form fields for an address and for a list of streets. Both suggest the base's streets, and ask when in doubt."""

import re
import zlib
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import Any

from django import forms
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.foundation.core import text
from boucle.foundation.core.fields import LineField, TextField, textarea
from boucle.foundation.territories.addresses import geocoder, parts, reader, street_lines
from boucle.foundation.territories.addresses.values import Address, Stretch
from boucle.foundation.territories.models import Territory

KEEP_AS_TYPED = "-"
MAX_STREETS = 200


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
            attrs["data-check"] = f"{reverse('territories:address')}?dans={slug}"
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


class StreetsField(TextField):
    bound_field_class = SuggestingField
    extra_template = "territories/streets_field.html"

    def __init__(self) -> None:
        super().__init__(
            label=gettext_lazy("Streets, one per line"),
            help_text=gettext_lazy("For part of a street, add “even side”, “odd side” or “from 2 to 20”."),
            max_length=4000,
            required=False,
            widget=textarea(3),
        )


@dataclass(frozen=True)
class Question:
    name: str  # of its radio buttons; made from the line, so that an answer never applies to another
    reading: street_lines.Reading
    answer: str

    @property
    def choice(self) -> Stretch | None:
        if self.answer == KEEP_AS_TYPED:
            return self.reading.stretch
        return next((each for each in self.reading.candidates if each.label == self.answer), None)


class StreetsMixin(forms.BaseForm):
    address_territory: Territory
    street_questions: Sequence[Question] = ()

    def read_streets(
        self, typed: str, *, limits: Sequence[Territory] = (), known: Iterable[Stretch] = (), may_ask: bool = True
    ) -> list[Stretch]:
        """Read the lines of the field `streets`. The `known` ones keep the meaning that they were given."""
        settled = {each.label: each for each in known}
        lines_reader = street_lines.LineReader(self.address_territory, limits)
        lines = []
        for line in map(text.clean_line, re.split(r"[\n;]", typed)):
            lines += [line] if line in settled else lines_reader.split(line)
        if len(lines) > MAX_STREETS:
            self.add_error("streets", _("Enter %(limit)d streets at most, or draw the area.") % {"limit": MAX_STREETS})
            return []
        found = [settled.get(line) or self._settle(lines_reader.read(line), may_ask) for line in dict.fromkeys(lines)]
        if not all(each.choice for each in self.street_questions):
            self.add_error("streets", _("We are not sure of every street: choose below."))
        return list(dict.fromkeys(found))

    def _settle(self, reading: street_lines.Reading, may_ask: bool) -> Stretch:
        if not (reading.is_doubtful and may_ask):
            return reading.stretch
        name = f"street_{zlib.crc32(reading.stretch.label.encode())}"
        question = Question(name, reading, self.data.get(name, ""))
        self.street_questions = [*self.street_questions, question]
        return question.choice or reading.stretch
