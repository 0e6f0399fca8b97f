"""The abstract model of every record that has a home or a place."""

import zlib
from collections.abc import Iterable, Mapping
from typing import Any, ClassVar

from django.db import models
from django.db.models.fields.json import KT
from django.db.models.functions import Cast, Concat

from boucle.foundation.territories.addresses import reader
from boucle.foundation.territories.addresses.values import Address, Precision, load_address
from boucle.foundation.territories.models import Territory

COLUMNS = ("address_parts", "lat", "lon")  # personal data wherever the words are
OUTDATED = -1  # a checksum that fits no words


class Addressed(models.Model):
    """Stores what was understood of an address, beside its words.

    Assign `location` an address that was read before the write lock was taken. The stored parts carry a checksum of
    their words: if only the words are written, as by an older laptop, they are read again and never misunderstood.
    """

    WORDS: ClassVar[str] = "address"  # the column that holds them
    TERRITORY_PATHS: ClassVar[tuple[str, ...]] = ("territory",)  # the first that is set says where they are searched

    address_parts = models.JSONField(null=True, blank=True, editable=False)  # see `Address.serialize`
    lat = models.FloatField(null=True, blank=True)
    lon = models.FloatField(null=True, blank=True)

    class Meta:
        abstract = True

    def save(self, **options: Any) -> None:
        names = options.get("update_fields")
        if names is None or self.WORDS in names:
            self.store_location()
            options["update_fields"] = names and [*names, *COLUMNS]
        super().save(**options)

    @property
    def location(self) -> Address:
        words = getattr(self, self.WORDS)
        if stored := load_location(words, self.address_parts, self.lat, self.lon):
            return stored
        territory = self.find_address_territory()
        return self.keep_pin(reader.read_address(words, territory) if territory else Address(words))

    @location.setter
    def location(self, address: Address) -> None:
        for name, value in self.build_columns(address).items():
            setattr(self, name, value)

    @property
    def full_address(self) -> str:
        """What to show to whoever must find the place."""
        return self.location.full_words if self.address_parts else str(getattr(self, self.WORDS))

    @classmethod
    def build_columns(cls, address: Address) -> dict[str, Any]:
        lat, lon = address.position or (None, None)
        return {cls.WORDS: address.words, "address_parts": serialize(address), "lat": lat, "lon": lon}

    def store_location(self) -> None:
        """Bring the columns in line with the words, without saving."""
        if (self.lat is None) != (self.lon is None):
            return  # the table's constraint reports half a point
        if self.address_parts or (getattr(self, self.WORDS) and self.find_address_territory()):
            self.location = self.location

    def keep_pin(self, address: Address) -> Address:
        """Add the row's position to a new reading of its words, unless the former reading gave it."""
        if self.address_parts and not load_address("", self.address_parts).with_position(self.lat, self.lon).pin:
            return address
        return address.with_position(self.lat, self.lon)

    def find_address_territory(self) -> Territory | None:
        for path in self.TERRITORY_PATHS:
            found: Any = self
            for name in path.split("__"):
                found = getattr(found, name, None)
            if isinstance(found, Territory):
                return found
        return None


class Readers(dict[int, reader.Reader]):
    """The reader of each territory, by id, for code that goes through too many rows to build their models."""

    def __missing__(self, territory_id: int) -> reader.Reader:
        return self.setdefault(territory_id, reader.Reader(Territory.objects.get(pk=territory_id)))

    def load(self, territory_id: int, words: str, parts: Any, lat: float | None, lon: float | None) -> Address:
        return load_location(words, parts, lat, lon) or self[territory_id].read(words).with_position(lat, lon)


def store_locations(rows: Iterable[Addressed], territory: Territory) -> None:
    """Read the words of new rows that will be inserted without `save`."""
    own_reader = reader.Reader(territory)
    for row in (each for each in rows if each.address_parts is None):
        row.location = row.keep_pin(own_reader.read(getattr(row, row.WORDS)))


def serialize(address: Address) -> dict[str, Any] | None:
    """`house` lets a query compare buildings without loading each address."""
    if not address.words:
        return None
    return address.serialize() | {"house": address.house_key, "checksum": _compute_checksum(address.words)}


def load_location(words: str, parts: Mapping[str, Any] | None, lat: float | None, lon: float | None) -> Address | None:
    """Return None if these words have not been read."""
    if not parts or parts["checksum"] != _compute_checksum(words):
        return None
    return load_address(words, parts).with_position(lat, lon)


def build_search_text(words: str, path: str = "") -> Concat:
    """Return the column `words` followed by its house, so that a search finds either."""
    house = [Cast(KT(f"{path}address_parts__{name}"), models.TextField()) for name in ("number", "street")]
    return Concat(
        path + words, models.Value(" "), house[0], models.Value(" "), house[1], output_field=models.TextField()
    )


def match_doubtful() -> models.Q:
    """Match the rows for which `Address.is_doubtful` is true."""
    precisions = [Precision.SEVERAL.value, Precision.UNKNOWN.value]
    return models.Q(address_parts__precision__in=precisions) & ~match_settled()


def match_settled() -> models.Q:
    return models.Q(address_parts__has_any_keys=["is_confirmed", "pin"])


def _compute_checksum(words: str) -> int:
    return zlib.crc32(words.encode(errors="replace"))
