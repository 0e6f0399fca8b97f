"""Find the vulnerable people, sensitive sites, subscribers and services that a zone affects."""

from collections import Counter
from collections.abc import Iterable
from dataclasses import dataclass, field
from functools import cache, cached_property
from typing import Generic, TypeVar

import numpy as np
import shapely
from django.db.models import Q, QuerySet

from boucle.before.plans.entries.presets import ACTIVE_STATES
from boucle.before.town.models import Stake
from boucle.during.crisis.enums import ZoneKind
from boucle.during.crisis.maps import address_base, streets
from boucle.during.crisis.maps.engine import shapes
from boucle.during.crisis.models import AlertSubscriber, Zone
from boucle.during.crisis.zones import cascade
from boucle.during.mutual_aid.models import RegisteredPerson
from boucle.foundation.accounts.models import User
from boucle.foundation.core import text
from boucle.foundation.territories.addresses import coverage, geocoder
from boucle.foundation.territories.models import Territory, Within

T = TypeVar("T")


@dataclass
class Group(Generic[T]):
    """The items of one kind, such as subscribers: those inside the zone, and those that could not be located.

    A `total` of 0 means that Boucle has no such data. It does not mean that nobody is affected.
    """

    total: int = 0
    inside: list[T] = field(default_factory=list)
    unlocated: list[T] = field(default_factory=list)


def _group_by_verdict(verdicts: Iterable[tuple[T, bool | None]]) -> Group[T]:
    group: Group[T] = Group()
    for item, is_inside in verdicts:
        group.total += 1
        if is_inside is not False:
            (group.inside if is_inside else group.unlocated).append(item)
    return group


class Impact:
    """A zone's impact as this user may see it. Each part is computed when it is first read.

    Only `cascade` and `communes` need the user.
    """

    def __init__(self, zone: Zone, user: User | None = None) -> None:
        self.zone, self.user, self.territory = zone, user, zone.room.situation.territory
        self.shape = shapes.load_shape(zone.geometry) if zone.geometry else None
        self.area = shapes.add_margin(self.shape) if self.shape else None
        self.is_outage, self.is_drawn = zone.kind == ZoneKind.OUTAGE, zone.is_drawn
        named = [streets.list_key_words(shapes.extract_street_name(name)) for name in zone.streets]
        # Cached, because thousands of addresses share the same words.
        self._names_a_street = cache(lambda word: any(streets.is_in_street([word], each) for each in named))

    @cached_property
    def cascade(self) -> cascade.Cascade:
        assert self.user is not None
        return cascade.compute_cascade(self.zone, self.user)

    @cached_property
    def addresses(self) -> Counter[str] | None:
        """The number of addresses by street, or None if it cannot be known."""
        if self.area is None or not geocoder.has_addresses(self.territory):
            return None
        return coverage.count_addresses(self.territory, self.area)

    @cached_property
    def communes(self) -> list[Territory]:
        """The communes of the failing services.

        Whole communes count as affected, because no data says which addresses a service supplies.
        """
        places = {failure.service.place or self.territory for failure in self.cascade.failures}
        return sorted(places or [self.territory], key=lambda place: place.name)

    @cached_property
    def people(self) -> Group[RegisteredPerson]:
        rows = RegisteredPerson.objects.filter(territory__outward__outside=self.territory)
        people = rows.select_related("contact").prefetch_related("territory").order_by("contact__street", "pk")
        return _group_by_verdict((each, self.contains_address(each.contact.street, each.territory)) for each in people)

    @cached_property
    def sites(self) -> Group[Stake]:
        places = Within.objects.filter(outside=self.territory).values("inside")
        shared = Stake.objects.filter(
            section__plan__shared_with__in=places, section__contribution__state__in=ACTIVE_STATES
        )
        stakes = Stake.objects.filter(Q(town__in=places) | Q(pk__in=shared.values("pk")), is_retired=False)
        return _group_by_verdict(
            (
                each,
                self.contains_address(each.address, each.town)
                if each.lat is None
                else self.contains_place(each.address, each.town_id, each.lat, each.lon),
            )
            for each in stakes.select_related("town", "contact").order_by("name", "pk")
        )

    @cached_property
    def subscribers(self) -> Group[str]:
        """The distinct phone numbers, email addresses and devices that are subscribed to alerts.

        A subscriber with several street addresses is inside the zone if any of those addresses is inside.
        """
        rows = self._select_subscribers().order_by()
        verdicts: list[tuple[str, bool | None]] = []
        if self.is_drawn and self.area is not None and not self.is_outage:  # faster to test all points at once
            located = list(rows.exclude(lat=None).values_list("destination", "lon", "lat"))
            are_inside = shapely.contains_xy(self.area, np.array([row[1:] for row in located]).reshape(-1, 2)).tolist()
            verdicts += zip((row[0] for row in located), are_inside, strict=True)
            rows = rows.filter(lat=None)
        rest = rows.values_list("destination", "address", "territory", "lat", "lon")
        verdicts += [(row[0], self.contains_place(*row[1:])) for row in rest]
        inside_last = sorted(verdicts, key=lambda each: (False, None, True).index(each[1]))
        return _group_by_verdict(dict(inside_last).items())

    def list_subscribers_inside(self) -> list[AlertSubscriber]:
        rows = self._select_subscribers()
        return [each for each in rows if self.contains_place(each.address, each.territory_id, each.lat, each.lon)]

    def list_houses(self) -> list[address_base.House]:
        """Return the zone's houses. A named street that the address base lacks is one house."""
        houses = []
        if self.shape is not None:
            # The shape of named streets is their houses, so a margin would add those of other streets.
            area = self.area if self.is_drawn else shapes.add_margin(self.shape, metres=1)
            houses = address_base.list_houses(self.territory, area)
        known = [text.tokenize(street) for street in {house.street for house in houses}]
        for name in () if self.is_drawn and houses else self.zone.streets:
            key_words = streets.list_key_words(shapes.extract_street_name(name))
            if not any(streets.is_in_street(words, key_words) for words in known):
                houses.append(address_base.House(name, name, 0, None, None))
        return houses

    def _select_subscribers(self) -> QuerySet[AlertSubscriber]:
        related = Q(territory__in=_select_inside([self.territory])) | Q(territory__in=_select_around([self.territory]))
        return AlertSubscriber.objects.filter(related, confirmed_at__isnull=False)

    @cached_property
    def _locator(self) -> coverage.Locator:
        return coverage.Locator(self.territory)

    @cached_property
    def _verdict_by_territory(self) -> dict[int, bool | None]:
        """Map territory ids to whether a service outage affects them.

        The affected communes map to True. The territories that enclose them map to None (unknown): a person recorded
        only under a province may or may not live in an affected commune.
        """
        around = dict.fromkeys(_select_around(self.communes))
        return around | dict.fromkeys(_select_inside(self.communes), True)

    def contains_address(self, address: str, territory: Territory) -> bool | None:
        position = self._locator.locate(address, territory) if self.is_drawn else None
        if position is None:
            return self.contains_place(address, territory.pk, None, None)
        is_inside = self.contains_place(address, territory.pk, position.lat, position.lon)
        # The street crosses the zone, but the house is not in the address base. It may be inside or outside.
        is_doubtful = not is_inside and not position.is_exact and position.street in (self.addresses or ())
        return None if is_doubtful else is_inside

    def contains_place(self, address: str, territory_id: int, lat: float | None, lon: float | None) -> bool | None:
        """Return whether this place is in the zone, or None if that cannot be known."""
        if self.is_outage:
            return self._verdict_by_territory.get(territory_id, False)
        if lat is not None and self.area is not None and (self.is_drawn or not address):
            return bool(shapely.contains_xy(self.area, lon, lat))
        words = text.tokenize(address)
        if any(map(self._names_a_street, words)):
            return True
        return None if self.is_drawn or not words else False


def _select_inside(places: list[Territory]) -> QuerySet[Within, int]:
    return Within.objects.filter(outside__in=places).values_list("inside", flat=True)


def _select_around(places: list[Territory]) -> QuerySet[Within, int]:
    return Within.objects.filter(inside__in=places).values_list("outside", flat=True)
