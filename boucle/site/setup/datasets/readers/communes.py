"""Tell which of the site's communes a row or a point belongs to."""

from collections.abc import Sequence
from functools import cached_property
from typing import Any

import shapely

from boucle.before.town.findings.engine import Facts
from boucle.before.town.models import Role, Site
from boucle.foundation.core import phones, text, tiles
from boucle.foundation.core.columns import fit
from boucle.foundation.files.cells import numbers, scalars
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.addresses import coverage
from boucle.foundation.territories.engine import codes
from boucle.foundation.territories.models import Outline, Territory

NEAR_ADDRESS_METRES = 100
PLAUSIBLE_REACHES = 2
MAX_PEOPLE = 100_000


class Communes:
    def __init__(self, communes: Sequence[Territory]) -> None:
        self.all = communes
        self._by_code = {each.code: each for each in communes}
        self._by_name = {tuple(text.tokenize(each.name)): each for each in communes}
        self._houses: dict[int, coverage.Houses] = {}

    def find_by_code(self, code: str) -> Territory | None:
        """A spreadsheet drops the leading zero of a code."""
        return self._by_code.get(codes.resolve_current_code(code.upper().removesuffix(".0").zfill(5)))

    def find_by_name(self, name: str) -> Territory | None:
        return self._by_name.get(tuple(text.tokenize(name)))

    @cached_property
    def _borders(self) -> dict[int, Any]:
        rows = Outline.objects.filter(territory__in=self.all).values_list("territory", "geometry")
        return {pk: shapely.geometry.shape(geometry) for pk, geometry in rows}

    @cached_property
    def areas(self) -> dict[Territory, Any]:
        """Each commune's border or, without one, a box that is sure to hold it."""
        areas = {}
        for commune in self.all:
            if commune.pk in self._borders:
                areas[commune] = self._borders[commune.pk]
            elif commune.lat is not None and commune.lon is not None:
                box = tiles.box_around(commune.lat, commune.lon, territories_queries.estimate_reach(commune.radius))
                areas[commune] = shapely.box(box.west, box.south, box.east, box.north)
        shapely.prepare(list(areas.values()))
        return areas

    def find_at(self, lat: float, lon: float) -> Territory | None:
        around = [commune for commune, area in self.areas.items() if shapely.contains_xy(area, lon, lat)]
        is_sure = (each for each in around if each.pk in self._borders or self._has_address_near(each, lat, lon))
        if commune := next(is_sure, None):
            return commune
        likeliest = territories_queries.find_commune_at(lat, lon) if around else None
        return likeliest if likeliest in around else None

    def _has_address_near(self, commune: Territory, lat: float, lon: float) -> bool:
        if commune.pk not in self._houses:
            self._houses[commune.pk] = coverage.Houses(coverage.select_streets(commune))
        return bool(self._houses[commune.pk].find_street_near(lat, lon, NEAR_ADDRESS_METRES))


def parse_point(lat: object, lon: object) -> list[float] | None:
    try:
        north, east = (float(str(each).replace(",", ".")) for each in (lat, lon))
    except ValueError:
        return None
    if not (0 < abs(north) <= 85 and abs(east) <= 180):
        return None
    return [round(north, 6), round(east, 6)]


def _is_plausible(commune: Territory, point: list[float]) -> bool:
    """The test is loose, because a commune may be long and thin, and its border may not be loaded yet."""
    if commune.lat is None or commune.lon is None:
        return True
    metres = tiles.distance_metres(commune.lat, commune.lon, point[0], point[1])
    return metres <= PLAUSIBLE_REACHES * territories_queries.estimate_reach(commune.radius)


def build_facts(
    commune: Territory,
    *,
    name: str,
    address: str = "",
    phone: str = "",
    point: list[float] | None = None,
    people: str = "",
) -> Facts:
    """Keep the values that a record can hold. A point far from the commune is an error of the source."""
    dialable = (
        each for each in scalars.parse_phones(phone, commune.country) if phones.is_acceptable(each, commune.country)
    )
    head_count = numbers.parse_number(people, is_whole=True).value or 0
    facts = {
        "name": fit(Site, "name", name),
        "address": fit(Site, "address", address),
        "phone": fit(Role, "public_phone", phones.format_for_display(next(dialable, ""), commune.country)),
        "point": point if point and _is_plausible(commune, point) else None,
        "people": int(head_count) if 0 < head_count <= MAX_PEOPLE and not head_count % 1 else None,
    }
    return {key: value for key, value in facts.items() if value}
