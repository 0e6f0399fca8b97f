"""Say which addresses, places and registered people lie in a hazard zone."""

from collections import Counter
from collections.abc import Iterable
from functools import cached_property

import shapely
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from boucle.before.town import registry
from boucle.before.town.enums import StakeType
from boucle.before.town.models import HazardZone, Refuge, Stake
from boucle.foundation.core import formatting
from boucle.foundation.territories.addresses import coverage
from boucle.foundation.territories.models import Territory


class Census:
    """What a territory holds, read once for all its zones."""

    def __init__(self, territory: Territory) -> None:
        self.territory = territory

    @cached_property
    def houses(self) -> coverage.Houses:
        return coverage.Houses(coverage.select_streets(self.territory))

    @cached_property
    def places(self) -> list[Stake | Refuge]:
        inside = {"town__outward__outside": self.territory, "is_retired": False}
        return [*Stake.objects.filter(**inside).exclude(variety=StakeType.VULNERABLE), *Refuge.objects.filter(**inside)]

    @cached_property
    def residents(self) -> dict[int, coverage.Position | None]:
        """Locate each registered person, by id."""
        rows = [row for find in registry.RESIDENT_FINDERS for row in find(self.territory)]
        if not rows:
            return {}
        locator = coverage.Locator(self.territory)
        return {pk: locator.locate(address, commune) for pk, address, commune in rows}


class Exposure:
    """Who is in one zone. Each part is computed when it is first read."""

    def __init__(self, zone: HazardZone, census: Census) -> None:
        self.zone, self.census = zone, census
        self.area = shapely.geometry.shape(zone.geometry)
        shapely.prepare(self.area)

    def contains(self, lat: float, lon: float) -> bool:
        return bool(shapely.contains_xy(self.area, lon, lat))

    @cached_property
    def streets(self) -> Counter[str]:
        return self.census.houses.count_by_street(self.area)

    @cached_property
    def places(self) -> list[Stake | Refuge]:
        located = ((each, each.lat, each.lon) for each in self.census.places)
        return [each for each, lat, lon in located if lat is not None and lon is not None and self.contains(lat, lon)]

    @cached_property
    def resident_ids(self) -> list[int]:
        return [pk for pk, spot in self.census.residents.items() if self._judge(spot)]

    @cached_property
    def doubtful_ids(self) -> list[int]:
        return [pk for pk, spot in self.census.residents.items() if self._judge(spot) is None]

    def _judge(self, spot: coverage.Position | None) -> bool | None:
        """None means unknown: the address was not found, or its street crosses the zone and its number is not known."""
        if spot is None or (not spot.is_exact and spot.street in self.streets):
            return None
        return self.contains(spot.lat, spot.lon)

    def describe_addresses(self) -> str:
        if not self.census.houses.names:
            return _("addresses not loaded")
        count = self.streets.total()
        return ngettext("%(count)s address", "%(count)s addresses", count) % formatting.format_integers(count=count)

    def describe_places(self) -> str:
        count = len(self.places)
        found = ngettext("%(count)d place", "%(count)d places", count) % {"count": count}
        unlocated = sum(each.lat is None for each in self.census.places)
        return _add_doubts(found, unlocated) if self.census.places else _("no place is recorded")

    def describe_residents(self) -> str:
        count = len(self.resident_ids)
        found = ngettext("%(count)d registered person", "%(count)d registered people", count) % {"count": count}
        return _add_doubts(found, len(self.doubtful_ids)) if self.census.residents else _("the register is empty")

    def list_streets(self) -> list[str]:
        return [f"{name} ({count})" for name, count in self.streets.most_common()]


def _add_doubts(found: str, count: int) -> str:
    return _("%(found)s (not located: %(count)d)") % {"found": found, "count": count} if count else found


def list_exposures(territory: Territory, zones: Iterable[HazardZone]) -> list[Exposure]:
    census = Census(territory)
    return [Exposure(zone, census) for zone in zones]
