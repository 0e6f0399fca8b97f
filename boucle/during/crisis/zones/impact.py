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
from boucle.foundation.territories.enums import GroupAccess
from boucle.foundation.territories.models import Territory, Within
from boucle.foundation.territories.queries import cache_by_revision, select_granting_ids

T = TypeVar("T")
DOUBT_METRES = 300  # a located place that names no street may be in one that passes this near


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
        self.zone = zone
        self.user = user
        self.territory = zone.room.situation.territory
        self.shape = shapes.load_shape(zone.geometry) if zone.geometry else None
        self.is_outage = zone.kind == ZoneKind.OUTAGE
        self.is_drawn = zone.is_drawn
        self._street_names = [shapes.extract_street_name(name) for name in zone.streets]
        named = [streets.list_key_words(name) for name in self._street_names]
        # Cached, because thousands of addresses share the same words.
        self._names_a_street = cache(lambda word: any(streets.is_in_street([word], each) for each in named))
        self._street_verdicts: dict[tuple[str, int], bool | None] = {}

    @cached_property
    def area(self) -> shapes.Shape | None:
        return shapes.add_margin(self.shape) if self.shape else None

    @cached_property
    def cascade(self) -> cascade.Cascade:
        assert self.user is not None
        return cascade.compute_cascade(self.zone, self.user)

    @cached_property
    def addresses(self) -> Counter[str] | None:
        """The number of addresses by street, or None if it cannot be known."""
        if self.area is None or not geocoder.has_addresses(self.territory):
            return None
        return self._drawing.streets

    @cached_property
    def communes(self) -> list[Territory]:
        """The communes of the failing services.

        Whole communes count as affected, because no data says which addresses a service supplies.
        """
        places = {failure.service.place or self.territory for failure in self.cascade.failures}
        return sorted(places or [self.territory], key=lambda place: place.name)

    @cached_property
    def people(self) -> Group[RegisteredPerson]:
        people = self.select_people()
        return _group_by_verdict((each, self.contains_address(each.contact.street, each.territory)) for each in people)

    def select_people(self) -> QuerySet[RegisteredPerson]:
        rows = RegisteredPerson.objects.filter(territory__in=self._granting)
        return rows.select_related("contact").prefetch_related("territory").order_by("contact__street", "pk")

    @cached_property
    def sites(self) -> Group[Stake]:
        return _group_by_verdict((each, self.judge_site(each)) for each in self.list_sites())

    def list_sites(self) -> list[Stake]:
        """A plan that is shared adds its sites that may be public, without their contact."""
        places = self._granting
        shared = Stake.objects.filter(
            is_open=True, section__plan__shared_with__in=places, section__contribution__state__in=ACTIVE_STATES
        )
        stakes = Stake.objects.filter(Q(town__in=places) | Q(pk__in=shared.values("pk")), is_retired=False)
        sites = list(
            stakes.annotate(is_own=Q(town__in=places)).select_related("town", "contact").order_by("name", "pk")
        )
        for site in (each for each in sites if not each.is_own):
            site.contact = None
        return list(sites)

    @cached_property
    def subscribers(self) -> Group[str]:
        """The distinct phone numbers, email addresses and devices that are subscribed to alerts.

        A subscriber with several street addresses is inside the zone if any of those addresses is inside.
        """
        rows = self.select_subscribers().order_by()
        verdicts: list[tuple[str, bool | None]] = []
        if self.is_drawn and self.area is not None and not self.is_outage:  # faster to test all points at once
            located = list(rows.exclude(lat=None).values_list("destination", "lon", "lat", "address", "territory"))
            are_inside = shapely.contains_xy(self.area, np.array([row[1:3] for row in located]).reshape(-1, 2)).tolist()
            verdicts += [
                (destination, is_inside or self._drawing.judge_outside(lat, lon, address, place))
                for (destination, lon, lat, address, place), is_inside in zip(located, are_inside, strict=True)
            ]
            rows = rows.filter(lat=None)
        rest = rows.values_list("destination", "address", "territory", "lat", "lon")
        verdicts += [(row[0], self.contains_place(*row[1:])) for row in rest]
        inside_last = sorted(verdicts, key=lambda each: (False, None, True).index(each[1]))
        return _group_by_verdict(dict(inside_last).items())

    def judge_subscriber(self, subscriber: AlertSubscriber) -> bool | None:
        """Somebody who gave no address wants every alert, but is not known to live anywhere."""
        verdict = self.contains_place(subscriber.address, subscriber.territory_id, subscriber.lat, subscriber.lon)
        return verdict if subscriber.address else bool(verdict)

    def judge_site(self, site: Stake) -> bool | None:
        if site.lat is None:
            return self.contains_address(site.address, site.town)
        return self.contains_place(site.address, site.town_id, site.lat, site.lon)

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
                houses.append(address_base.House(name, name, 0, None, None, self.territory.pk, f"address:{name}"))
        return houses

    def select_subscribers(self) -> QuerySet[AlertSubscriber]:
        related = Q(territory__in=self._granting) | Q(territory__in=_select_around([self.territory]))
        return AlertSubscriber.objects.filter(related, confirmed_at__isnull=False)

    @property
    def _granting(self) -> QuerySet[Within, int]:
        """An order lists and phones people, so a group reaches only the communes for which it acts."""
        return select_granting_ids([self.territory.pk], GroupAccess.ACT)

    @cached_property
    def _gazetteer(self) -> coverage.Gazetteer:
        return coverage.Gazetteer(self.territory)

    @cached_property
    def _drawing(self) -> coverage.Area:
        return coverage.Area(self.area, self._gazetteer)

    @cached_property
    def _verdict_by_territory(self) -> dict[int, bool | None]:
        """Map territory ids to whether a service outage affects them.

        The affected communes map to True. The territories that enclose them map to None (unknown): a person recorded
        only under a province may or may not live in an affected commune.
        """
        around = dict.fromkeys(_select_around(self.communes))
        return around | dict.fromkeys(_select_inside(self.communes), True)

    def contains_address(self, address: str, territory: Territory) -> bool | None:
        position = self._gazetteer.locate(address, territory.pk) if self.is_drawn and self.shape else None
        return (
            self._drawing.judge_position(position)
            if position
            else self.contains_place(address, territory.pk, None, None)
        )

    def contains_place(self, address: str, territory_id: int, lat: float | None, lon: float | None) -> bool | None:
        """Return whether this place is in the zone, or None if that cannot be known."""
        if self.is_outage:
            return self._verdict_by_territory.get(territory_id, False)
        if lat is not None and lon is not None and (self.is_drawn or not address) and self.area is not None:
            return self._drawing.judge_point(lat, lon, address, territory_id)
        if self.is_drawn:
            return True if self._is_named(address) else None
        key = address.lstrip("0123456789, "), territory_id  # the house does not matter
        if key not in self._street_verdicts:
            self._street_verdicts[key] = self._lies_in_named_streets(address, territory_id)
        verdict = self._street_verdicts[key]
        if verdict is None and lat is not None and self.area is not None:  # such as a campsite in a hamlet
            return None if shapely.contains_xy(self._surroundings, lon, lat) else False
        return verdict

    @cached_property
    def _surroundings(self) -> shapes.Shape:
        assert self.shape is not None
        return shapes.add_margin(self.shape.convex_hull, metres=DOUBT_METRES)

    def _is_named(self, address: str) -> bool:
        return any(streets.names_street(address, name) for name in self._street_names)

    def _lies_in_named_streets(self, address: str, territory_id: int) -> bool | None:
        """The address base decides when it can. An address that is neither plainly in nor plainly out is to check."""
        words = text.tokenize(address)
        if not words:
            return None
        if not any(map(self._names_a_street, words)) and self._names_a_known_street(address):
            return False
        position = self._gazetteer.locate(address, territory_id)
        if position is None:
            return True if self._is_named(address) else None
        houses, is_complete = self._named_houses
        if houses and houses.distance(shapely.Point(position.lon, position.lat)) <= shapes.METRE:
            return True
        # A name that the base lacks, or has twice, is compared as it is written.
        return not is_complete and self._is_named(address)

    def _names_a_known_street(self, address: str) -> bool:
        own = streets.parse_street(address)
        return bool(own) and (not self._known_words or own[0] in self._known_words)

    @cached_property
    def _known_words(self) -> frozenset[str]:
        return streets.load_street_words(self.territory)

    @cached_property
    def _named_houses(self) -> tuple[shapes.Shape | None, bool]:
        """The houses of the named streets, and whether the address base knows all those streets."""
        return _locate_streets(self.territory, *self.zone.streets)


@cache_by_revision  # each new case is compared with them, under the write lock
def _locate_streets(territory: Territory, *names: str) -> tuple[shapes.Shape | None, bool]:
    houses, unknown = address_base.locate_streets(territory, list(names))
    return houses, not unknown


def _select_inside(places: list[Territory]) -> QuerySet[Within, int]:
    return Within.objects.filter(outside__in=places).values_list("inside", flat=True)


def _select_around(places: list[Territory]) -> QuerySet[Within, int]:
    return Within.objects.filter(inside__in=places).values_list("outside", flat=True)
