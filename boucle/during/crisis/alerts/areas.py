"""The area of an order or of an alert, and whether it holds one address.

`zones.impact` answers for thousands of addresses, after reading the whole address base. This answers for one, in a
few queries, and keeps nothing of it. Wherever the list of people says yes, it never says no.
"""

import hashlib
from collections.abc import Iterable
from dataclasses import dataclass
from functools import cached_property, partial
from typing import NamedTuple

import shapely
from shapely import affinity

from boucle.during.crisis.maps import address_base, streets
from boucle.during.crisis.maps import queries as maps_queries
from boucle.during.crisis.maps.engine import areas, shapes
from boucle.during.crisis.models import PublicAlert, Zone
from boucle.during.crisis.zones.impact import DOUBT_METRES
from boucle.foundation.core import text, tiles
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.addresses import coverage, geocoder
from boucle.foundation.territories.enums import Level
from boucle.foundation.territories.models import Territory
from boucle.foundation.territories.queries.revision_cache import get_across_revisions

SAME_HOUSE_METRES = 2  # positions are rounded to the metre
DRAWING_METRES = shapes.MARGIN_METRES + 1


@dataclass(frozen=True)
class Home:
    """An address as a resident typed it. `found` is its only match in the address base, if it has one."""

    typed: str
    place: Territory  # its commune, or the page's group if that is unknown
    found: geocoder.Address | None

    @cached_property
    def spellings(self) -> list[str]:
        return [self.typed, self.found.line] if self.found else [self.typed]

    @cached_property
    def words(self) -> list[str]:
        return list({word for each in self.spellings for word in text.tokenize(each)})

    @cached_property
    def positions(self) -> shapes.Shape:
        """A house that the address base lacks may be anywhere along its street."""
        assert self.found is not None
        return shapely.multipoints([(self.found.lon, self.found.lat), *address_base.list_street_points(self.found)])

    def is_near(self, shape: shapes.Shape | None, metres: int) -> bool | None:
        """Return None if the address is unknown, or if only another part of its street is that near."""
        if self.found is None:
            return None
        if shape is None:
            return False
        if shapely.dwithin(shape, shapely.Point(self.found.lon, self.found.lat), metres * shapes.METRE):
            return True
        if self.found.is_exact:
            return False
        return None if shapely.dwithin(shape, self.positions, metres * shapes.METRE) else False


class NamedPlace(NamedTuple):
    """A line of a list of streets, as the address base knows it."""

    houses: shapes.Shape | None
    commune: Territory | None


@dataclass(frozen=True)
class Area:
    """A drawing, some streets or, with neither, whole communes."""

    territory: Territory
    streets: tuple[str, ...] = ()
    shape: shapes.Shape | None = None  # the drawing, or the houses of the streets
    is_drawn: bool = False
    limits: tuple[Territory, ...] = ()  # the communes that an alert names

    @cached_property
    def street_keys(self) -> frozenset[str]:
        return list_street_keys(() if self.is_drawn else self.streets)

    @cached_property
    def polygon(self) -> str:
        """The drawing as an alert stores it."""
        return shapes.format_alert_polygon(self.shape) if self.is_drawn and self.shape else ""

    @cached_property
    def street_names(self) -> list[str]:
        """The streets that it holds, wholly or in part."""
        if not (self.is_drawn and self.shape):
            return list(self.streets)
        names = get_across_revisions(self.territory, ("streets of", self.fingerprint), self._list_drawn_streets)
        return names or list(self.streets)

    def _list_drawn_streets(self) -> list[str]:
        return sorted(coverage.count_addresses(self.territory, shapes.add_margin(self.shape)))

    @cached_property
    def fingerprint(self) -> bytes:
        return hashlib.blake2b(shapely.to_wkb(self.shape), digest_size=16).digest()

    @cached_property
    def communes(self) -> list[Territory]:
        """The communes that it touches, or its whole territory if part of it cannot be placed."""
        if self.territory.level == Level.COMMUNE:
            return [self.territory]
        if self.is_drawn and self.shape:
            hull = shapes.add_margin(self.shape.convex_hull)
            return maps_queries.list_communes_in_polygon(self.territory, hull) or [self.territory]
        found = [_locate(self.territory, name).commune for name in self.streets]
        if not found or None in found:
            return [self.territory]
        return sorted(filter(None, set(found)), key=lambda each: each.name)

    def holds_point(self, lat: float, lon: float) -> bool:
        return self._reaches(shapely.Point(lon, lat))

    def touches(self, other: "Area", line: str) -> bool:
        """Return whether this area may hold part of a street of the `other`."""
        houses = _locate(other.territory, line).houses
        if houses is not None and self.shape is not None:
            return self._reaches(houses)
        return self.is_drawn or list_street_keys([line]) <= self.street_keys

    def contains(self, home: Home) -> bool | None:
        """Return whether the area holds this address, or None if that cannot be known."""
        if self.limits and home.place not in self.limits and home.place.level == Level.COMMUNE:
            return False
        verdict = self._contains_in_commune(home)
        is_commune_sure = home.place.level == Level.COMMUNE or (self.territory == home.place and not self.limits)
        return None if verdict and not is_commune_sure else verdict

    def _reaches(self, shape: shapes.Shape) -> bool:
        metres = DRAWING_METRES if self.is_drawn else SAME_HOUSE_METRES
        return self.shape is not None and bool(shapely.dwithin(self.shape, shape, metres * shapes.METRE))

    def _contains_in_commune(self, home: Home) -> bool | None:
        if self.is_drawn:
            return home.is_near(self.shape, DRAWING_METRES) if self.shape else None
        if not self.streets:
            return True
        verdicts = {home.is_near(self.shape, SAME_HOUSE_METRES)}
        for line, key_words, may_be_district in self._lines:
            if streets.is_in_street(home.words, key_words):
                verdicts.add(self._judge_resembling(home, line))
            if may_be_district:
                verdicts.add(self._judge_district(home, line))
        return combine(verdicts)

    @cached_property
    def _lines(self) -> list[tuple[str, list[str], bool]]:
        names = {line: shapes.extract_street_name(line) for line in self.streets}
        return [(line, streets.list_key_words(name), _may_be_district(name)) for line, name in names.items()]

    def _judge_resembling(self, home: Home, line: str) -> bool | None:
        """Villages share street names. A name that the base lacks, or has twice, is compared as it is written."""
        named = _locate(self.territory, line)
        if named.houses is not None and home.found is not None:
            return home.is_near(named.houses, SAME_HOUSE_METRES)
        if not any(streets.names_street(each, shapes.extract_street_name(line)) for each in home.spellings):
            return None  # staff may have written "rue du Moulin" for the "chemin du Moulin"
        is_any_commune = named.commune is None and home.place.level == Level.COMMUNE
        return True if is_any_commune or named.commune == home.place else None

    def _judge_district(self, home: Home, line: str) -> bool | None:
        """The base gives a hamlet one point, and files its houses under their streets."""
        houses = _locate(self.territory, line).houses
        if houses is None:
            return None
        is_hamlet = streets.is_district(line) or len(houses.geoms) == 1
        return None if is_hamlet and home.is_near(houses, DOUBT_METRES) is not False else False


def combine(verdicts: set[bool | None]) -> bool | None:
    """Return the verdict on a union of areas, from those on its parts."""
    if True in verdicts:
        return True
    return None if None in verdicts else False


def list_street_keys(lines: Iterable[str]) -> frozenset[str]:
    return frozenset(" ".join(text.tokenize(shapes.extract_street_name(line))) for line in lines)


def build_zone_area(zone: Zone) -> Area:
    shape = shapes.load_shape(zone.geometry) if zone.geometry else None
    # A zone without streets is never taken for its whole commune.
    return Area(zone.room.situation.territory, tuple(zone.streets), shape, zone.is_drawn or not zone.streets)


def build_alert_area(alert: PublicAlert) -> Area:
    shape = areas.parse_polygon(alert.polygon) if alert.polygon else None
    if circle := areas.parse_circle(alert.circle):
        box = tiles.box_around(circle.lat, circle.lon, circle.kilometres * 1000)
        disc = shapely.Point(circle.lon, circle.lat).buffer(0.5)
        shape = affinity.scale(disc, box.east - box.west, box.north - box.south)
    territory = alert.room.situation.territory
    return Area(territory, tuple(alert.streets), shape, shape is not None, tuple(alert.communes.all()))


def _may_be_district(name: str) -> bool:
    """A district or a hamlet spans streets of other names."""
    words = text.tokenize(name)
    is_road = streets.get_road_type(words) or any(map(streets.COMPOUND_ROAD.fullmatch, words))
    return streets.is_district(name) or not is_road


def _locate(territory: Territory, line: str) -> NamedPlace:
    """`line` is what staff wrote, never what a resident typed."""
    return get_across_revisions(territory, (_locate, line), lambda: _geocode_line(territory, line))


def _geocode_line(territory: Territory, line: str) -> NamedPlace:
    found = address_base.find_street(territory, line) if geocoder.has_addresses(territory) else None
    if found is not None:
        return NamedPlace(shapely.multipoints(address_base.list_street_points(found)), _get_commune(territory, found))
    if territory.level == Level.COMMUNE:
        return NamedPlace(None, territory)
    written = line.replace("(", ", ").replace(")", "")
    return NamedPlace(None, territories_queries.find_commune_in_address(written, inside=territory))


def _get_commune(territory: Territory, found: geocoder.Address) -> Territory:
    if found.territory_id == territory.pk:
        return territory
    load = partial(Territory.objects.get, pk=found.territory_id)
    return get_across_revisions(territory, (_get_commune, found.territory_id), load)
