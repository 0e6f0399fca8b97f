"""An area, and the one test of whether an address is inside it."""

from collections import Counter
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from functools import cached_property
from itertools import compress
from typing import Any

import numpy as np
import shapely
from django.db.models import Q, QuerySet

from boucle.foundation.territories import queries
from boucle.foundation.territories.addresses import coverage, stored, tokens
from boucle.foundation.territories.addresses.values import Address, Point, Precision, Stretch
from boucle.foundation.territories.engine import distances
from boucle.foundation.territories.enums import Level
from boucle.foundation.territories.models import Territory

Verdict = bool | None  # None: cannot tell
DOUBT_METRES = 300  # a place that names no street may be in one that passes this near
HAMLET_METRES = 1000  # how far a house may lie from the one point of its hamlet


@dataclass(frozen=True)
class Area:
    """A drawing, some streets or, with neither, whole communes. The streets of a drawing only name it."""

    territory: Territory
    stretches: tuple[Stretch, ...] = ()
    drawing: Any = None  # a shapely geometry, with longitude as x
    margin_metres: int = 0  # around the drawing
    limits: tuple[Territory, ...] = ()  # the only communes that count

    def contains(self, address: Address) -> Verdict:
        """Return None unless the answer is certain. A guess may put an address inside, and never outside."""
        if address.precision == Precision.ELSEWHERE:
            return False
        if self.drawing is not None and address.pin:
            return self._contains_pin(address, address.pin)
        if self._limit_codes and address.commune and address.commune not in self._limit_codes:
            return False
        if address.candidates and all(map(self.contains, address.candidates)):
            return True
        if self.drawing is not None:
            return self._is_in_drawing(address)
        if self.stretches:
            return self._is_in_streets(address)
        return True if address.commune or not self._limit_codes else None

    def contains_by_name(self, address: Address) -> Verdict:
        """Judge an address whose street is known to exist, although no base has it.

        A row that adds words to its name, such as `bas de la rue Haute`, may still hold it.
        """
        words = set(address.street_key.split())
        rivals = (each for each in self._vague if _may_share_commune(each, address))
        is_in_longer_name = any(words < set(each.street_key.split()) for each in rivals)
        return combine(
            [*(_holds(each, address) for each in self._named(address)), None if is_in_longer_name else False]
        )

    def names_street(self, address: Address) -> bool:
        return any(_may_share_commune(each, address) for each in self._named(address))

    def match_far_houses(self, path: str = "") -> Q:
        """Match stored addresses for which `contains` is sure to be False, so that a large town's are not all read."""
        if self.drawing is not None:
            west, south, east, north = self.outline.bounds
            is_near = Q((f"{path}lat__range", (south, north)), (f"{path}lon__range", (west, east)))
            return _match_unpinned_houses(path) & ~is_near
        if not self.stretches or self._vague:
            return Q(pk__in=[])
        return _match_houses(path) & ~Q((f"{path}address_parts__street_key__in", list(self._by_key)))

    def judge_rows(
        self, rows: QuerySet[Any], column: str, judge: Callable[[Address], Verdict]
    ) -> Iterator[tuple[Any, Verdict]]:
        """Yield a column and a verdict for many stored addresses. `judge` gets those whose point does not tell."""
        if self.drawing is not None and not self.limits:
            houses = list(rows.filter(_match_unpinned_houses()).values_list(column, "lon", "lat"))
            are_inside = shapely.contains_xy(self.outline, [each[1] for each in houses], [each[2] for each in houses])
            yield from ((each[0], True) for each in compress(houses, are_inside))
            rows = rows.exclude(_match_unpinned_houses())
        else:
            rows = rows.exclude(self.match_far_houses())
        readers = stored.Readers()
        for value, *columns in rows.values_list(
            column, rows.model.TERRITORY_PATHS[0], rows.model.WORDS, *stored.COLUMNS
        ):
            yield value, judge(readers.load(*columns))

    @cached_property
    def outline(self) -> Any:
        """The drawing with its margin."""
        outline = distances.grow(self.drawing, self.margin_metres) if self.margin_metres else self.drawing
        shapely.prepare(outline)
        return outline

    @cached_property
    def houses(self) -> list[Address]:
        """The base's addresses that are inside. A street without numbers is one address."""
        if self.drawing is not None:
            return coverage.list_houses(self._near.list_rows(self.outline), inside=self.outline)
        keys = {each.street_key for each in self.stretches if each.is_in_base}
        found = coverage.list_houses(coverage.list_streets_by_key(self.territory, keys))
        return [house for house in found if any(_holds(each, house) is not False for each in self._named(house))]

    def count_houses(self, stretch: Stretch) -> int:
        return sum(each.street_key == stretch.street_key and _holds(stretch, each) is not False for each in self.houses)

    @cached_property
    def street_counts(self) -> Counter[str]:
        if self.drawing is not None:
            return self._near.count_by_street(self.outline)
        return Counter(each.street for each in self.houses)

    @cached_property
    def shape(self) -> Any:
        """The drawing, or the houses of the streets. None if there is nothing to draw."""
        if self.drawing is not None:
            return self.drawing
        return _build_points(self.houses)

    @cached_property
    def communes(self) -> list[Territory]:
        """The communes that it touches, or its whole territory if part of it cannot be placed."""
        if self.territory.level == Level.COMMUNE:
            return [self.territory]
        if self.drawing is not None:
            return queries.list_communes_in_polygon(self.territory, self.outline.convex_hull) or [self.territory]
        if not self.stretches or not all(each.communes for each in self.stretches):
            return [self.territory]
        return list(Territory.objects.filter(code__in={code for each in self.stretches for code in each.communes}))

    def _contains_pin(self, address: Address, pin: Point) -> Verdict:
        """If a house and its pin disagree, either may be wrong."""
        if self._is_drawn_over(pin):
            return True
        is_house_inside = address.precision == Precision.HOUSE and self._is_drawn_over(address.point)
        return None if is_house_inside else False

    def _is_in_drawing(self, address: Address) -> Verdict:
        if not address.is_in_base:
            return self._may_be_in_drawing(address)
        if self._is_drawn_over(address.point):
            return True
        if address.precision == Precision.HAMLET:
            return None if _is_near(self.outline, address.point, HAMLET_METRES) else False
        # A house that the base lacks may be anywhere along its street.
        return None if address.precision == Precision.STREET and address.street_id in self._drawn_streets else False

    def _may_be_in_drawing(self, address: Address) -> Verdict:
        if any(_holds(each, address) for each in self._named(address)):
            return True
        codes = _list_commune_codes(self.communes)
        return False if address.commune and codes and address.commune not in codes else None

    def _is_in_streets(self, address: Address) -> Verdict:
        named = self._named(address)
        verdict = combine(_holds(each, address) for each in named)
        # A street of the base can be confused only with a line that is not one.
        is_in_street = address.precision in (Precision.HOUSE, Precision.STREET)
        rivals = self._vague if is_in_street else self.stretches
        local = [each for each in rivals if _may_share_commune(each, address)]
        others = [each for each in local if each not in named]
        if verdict is not False or not others:
            return verdict
        if not all(each.is_in_base for each in others):
            return None
        if address.precision == Precision.HAMLET and not address.pin:
            return None if _is_near(self.shape, address.point, HAMLET_METRES) else False
        if not is_in_street:
            return self._is_pin_in_streets(address.pin)
        # The base gives a hamlet one point, and files its houses under their streets.
        return None if _is_near(self._hamlets, address.position, DOUBT_METRES) else False

    def _is_pin_in_streets(self, pin: Point | None) -> Verdict:
        if _is_near(self.shape, pin, coverage.SAME_HOUSE_METRES):
            return True
        return None if pin is None or _is_near(self.shape, pin, DOUBT_METRES) else False

    def _named(self, address: Address) -> list[Stretch]:
        if address.is_in_base:
            return self._by_key.get(address.street_key, [])
        return self._by_loose_key.get(tokens.loosen_key(address.street_key), [])

    def _is_drawn_over(self, point: Point | None) -> bool:
        return point is not None and bool(shapely.contains_xy(self.outline, point[1], point[0]))

    @cached_property
    def _by_key(self) -> dict[str, list[Stretch]]:
        found: dict[str, list[Stretch]] = {}
        for each in self.stretches:
            found.setdefault(each.street_key, []).append(each)
        return found

    @cached_property
    def _by_loose_key(self) -> dict[str, list[Stretch]]:
        found: dict[str, list[Stretch]] = {}
        for each in self.stretches:
            found.setdefault(tokens.loosen_key(each.street_key), []).append(each)
        return found

    @cached_property
    def _vague(self) -> tuple[Stretch, ...]:
        return tuple(each for each in self.stretches if each.is_hamlet or not each.is_in_base)

    @cached_property
    def _limit_codes(self) -> set[str]:
        """A drawing may cross its commune's border."""
        return _list_commune_codes(self.limits if self.limits or self.drawing is not None else [self.territory])

    @cached_property
    def _near(self) -> coverage.Houses:
        return coverage.Houses(coverage.select_near(self.territory, self.outline))

    @cached_property
    def _drawn_streets(self) -> set[tuple[str, str, str]]:
        return {coverage.describe_street(row).street_id for row in self._near.list_rows(self.outline)}

    @cached_property
    def _hamlets(self) -> Any:
        return _build_points([each for each in self.houses if each.precision == Precision.HAMLET])


def combine(verdicts: Iterable[Verdict]) -> Verdict:
    """Return the verdict on a union of areas, from those on its parts."""
    found = set(verdicts)
    if True in found:
        return True
    return None if None in found else False


def _match_houses(path: str) -> Q:
    return Q((f"{path}address_parts__isnull", False), (f"{path}address_parts__precision", Precision.HOUSE.value))


def _match_unpinned_houses(path: str = "") -> Q:
    return _match_houses(path) & Q((f"{path}lat__isnull", False)) & ~Q((f"{path}address_parts__has_key", "pin"))


def _holds(stretch: Stretch, address: Address) -> Verdict:
    """Judge an address that has the stretch's street key."""
    if not _may_share_commune(stretch, address) or (address.number and address.number not in stretch.numbers):
        return False
    if stretch.locality not in (None, address.locality):
        return False if address.is_in_base else None
    lacks_number = (stretch.side or stretch.has_range) and not address.number
    lacks_commune = stretch.communes and not address.commune
    return None if lacks_number or lacks_commune else True


def _may_share_commune(stretch: Stretch, address: Address) -> bool:
    return not (stretch.communes and address.commune) or address.commune in stretch.communes


def _list_commune_codes(places: Iterable[Territory]) -> set[str]:
    """Empty if a place is wider than a commune."""
    levels = {each.code: each.level for each in places}
    return set(levels) if set(levels.values()) == {Level.COMMUNE} else set()


def _build_points(houses: list[Address]) -> Any:
    return shapely.multipoints(np.array([each.point for each in houses])[:, ::-1]) if houses else None


def _is_near(shape: Any, point: Point | None, metres: int) -> bool:
    if shape is None or point is None:
        return False
    return bool(distances.draw_disc(*point, metres).intersects(shape))
