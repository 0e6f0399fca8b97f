"""Read an address. It is placed only if its words can mean nothing else; otherwise a person is asked."""

from collections.abc import Iterable, Sequence
from functools import lru_cache, partial
from typing import NamedTuple

from rapidfuzz import fuzz, process

from boucle.foundation.core import fast_select, text
from boucle.foundation.territories.addresses import (
    communes,
    coverage,
    geocoder,
    house_numbers,
    lookups,
    street_names,
    tokens,
)
from boucle.foundation.territories.addresses.parts import Parts, split_address
from boucle.foundation.territories.addresses.values import Address, Precision
from boucle.foundation.territories.engine import points
from boucle.foundation.territories.models import Territory
from boucle.foundation.territories.queries.revision_cache import get_across_revisions

FIRST_POSTAL_CODE = 1000  # in Belgium, where it is written like a house number
MAX_MATCHES = 20
MAX_CANDIDATES = 6
MAX_REMEMBERED = 20_000  # spellings of streets
MIN_SUGGESTED_SIMILARITY = 70  # out of 100
# Before an address, they say that the place is only near it.
LANDMARK_WORDS = frozenset("angle coin carrefour croisement intersection face pres derriere entre cote hoek".split())


class NamedStreet(NamedTuple):
    """What an address says, apart from its house."""

    name: str
    place: Territory  # its commune, or else the territory that was searched
    meaning: street_names.Meaning
    has_locality: bool  # its words chose among namesakes
    is_elsewhere: bool  # it may name a commune that the site does not serve
    is_vague: bool  # a corner, or a place near the address


def read_address(words: str, territory: Territory) -> Address:
    return Reader(territory).read(words)


def find_point(words: str, *, inside: Territory) -> tuple[float, float] | None:
    """Return the position of an address, of coordinates or of a map's link."""
    return read_address(words, inside).position


def find_commune(address: Address, default: Territory) -> Territory:
    if address.commune in ("", default.code):
        return default
    return fast_select.get_by_unique_field(Territory, "code", address.commune) or default


class Reader:
    """Reads the addresses of a territory. It remembers each street, so use one instance for a whole list."""

    def __init__(self, territory: Territory) -> None:
        self.territory = territory
        self._find_street = lru_cache(MAX_REMEMBERED)(self._look_up_street)

    def read(self, words: str) -> Address:
        """Never raises on input."""
        pin = points.parse_point(words)
        if pin or not words:
            return Address(words, commune=communes.get_code(self.territory), pin=pin)
        parts = self.split(words)
        street = self.find_street(parts)
        unknown = Address(words, commune=communes.get_code(street.place), unit=parts.unit)
        if street.is_elsewhere:
            return unknown
        candidates = _list_candidates(parts, street)
        is_sure = len(candidates) == 1 and _is_sure(street, candidates[0])
        if parts.touching and not communes.get_directory(self.territory).is_place(parts.touching):
            candidates = _drop_repeated(map(_drop_number, candidates))
        if is_sure:
            return candidates[0]._replace(words=words, unit=parts.unit)
        return unknown._replace(
            precision=Precision.SEVERAL.value,
            point=candidates[0].point if len(candidates) == 1 else None,
            candidates=tuple(candidates[:MAX_CANDIDATES]),
        )

    def suggest(self, address: Address) -> list[Address]:
        """Return the addresses of the base among which a person may choose, the likeliest first."""
        if address.is_in_base:
            return [address]
        parts = self.split(address.words)
        found = [each for each in address.candidates if each.is_in_base]
        found = found or [_locate(each.row, parts) for each in self.list_resembling(parts)]
        found.sort(key=lambda each: each.precision != Precision.HOUSE)
        return _drop_repeated(found)[:MAX_CANDIDATES]

    def list_resembling(self, parts: Parts) -> Sequence[geocoder.Match]:
        street = self.find_street(parts)
        if street.meaning.resembling or not geocoder.has_addresses(street.place):
            return street.meaning.streets or street.meaning.resembling
        close = process.extract(
            _join_keywords(street.name),
            get_across_revisions(street.place, _list_keywords, partial(_list_keywords, street.place)),
            scorer=fuzz.token_set_ratio,
            score_cutoff=MIN_SUGGESTED_SIMILARITY,
            limit=3,
        )
        return [match for _words, _score, name in close for match in _find_meaning(name, street.place).streets]

    def split(self, words: str) -> Parts:
        parts = split_address(words, self.territory.country)
        may_be_code = parts.number >= FIRST_POSTAL_CODE and not parts.postal_code
        if may_be_code and str(parts.number) in communes.get_directory(self.territory).by_code:
            return parts._replace(number=0, postal_code=str(parts.number))
        return parts

    def find_street(self, parts: Parts) -> NamedStreet:
        return self._find_street(parts.street, parts.before, parts.after, parts.postal_code)

    def _look_up_street(self, name: str, before: tuple[str, ...], after: tuple[str, ...], code: str) -> NamedStreet:
        directory = communes.get_directory(self.territory)
        segments = [*before, *after]
        shorter, commune = directory.cut_commune(name)
        if commune and not _find_meaning(name, self.territory).is_exact:
            name = shorter
            segments.append(commune)
        place = directory.find(segments, code) or self.territory
        meaning = _find_meaning(name, place)
        if meaning.is_sure and not meaning.is_exact and directory.is_place(name):  # `Lecques` is not the road to it
            meaning = meaning._replace(is_sure=False)
        local = [each for each in meaning.streets if _names_locality(each, [name, *segments])]
        coded = [each for each in meaning.streets if code and each.postal_code == code]
        remarks = [each for each in segments if not any(_names_locality(match, [each]) for match in local)]
        is_code_known = not code or not directory.by_code or code in directory.by_code or bool(coded)
        is_commune_known = is_code_known or any(map(directory.is_commune, segments))
        names_another = any(map(directory.may_be_another_commune, remarks)) and not directory.is_own_code(code)
        return NamedStreet(
            name=name,
            place=place,
            meaning=meaning._replace(streets=local or coded or meaning.streets),
            has_locality=bool(local),
            is_elsewhere=not is_commune_known or names_another,
            is_vague=_is_vague(before, remarks),
        )


def _find_meaning(name: str, place: Territory) -> street_names.Meaning:
    if not name or not geocoder.has_addresses(place):
        return street_names.Meaning()
    typed = _geocode_street(name, place)
    if typed.is_exact:
        return typed
    respelt = (_geocode_street(each, place) for each in tokens.list_respellings(name))
    return next((each for each in respelt if each.is_exact), typed)


def _geocode_street(name: str, place: Territory) -> street_names.Meaning:
    return street_names.find_meaning(geocoder.geocode(name, inside=place, limit=MAX_MATCHES).addresses)


def _names_locality(match: geocoder.Match, segments: Iterable[str]) -> bool:
    """`Route de Montval` does not say that the house is in Montval."""
    locality = lookups.tokenize_commune(match.locality)
    if not locality:
        return False
    street = tuple(tokens.tokenize_street(match.street))
    return any(tuple(tokens.tokenize_street(each)) in (locality, street + locality) for each in segments)


def _is_vague(before: Sequence[str], remarks: Sequence[str]) -> bool:
    is_only_near = not LANDMARK_WORDS.isdisjoint(text.tokenize(" ".join(before)))
    return is_only_near or any(tokens.names_road(each) or each.isdecimal() for each in remarks)


def _list_candidates(parts: Parts, street: NamedStreet) -> list[Address]:
    if parts.other_number:
        first = parts._replace(other_number=0)
        second = first._replace(number=parts.other_number, suffix="")
        return [*_list_candidates(first, street), *_list_candidates(second, street)]
    meaning = street.meaning
    if not meaning.streets:
        return [_build_written(parts, street)]
    found = [_locate(each.row, parts) for each in meaning.streets]
    houses = [each for each in found if each.precision == Precision.HOUSE]
    if not meaning.is_sure or len({each.commune for each in found}) > 1:
        return _drop_repeated([*houses, *found])
    if houses:
        return _drop_repeated(houses)
    rivals = (_locate(each.row, parts) for each in meaning.rivals)
    return _drop_repeated([*(each for each in rivals if each.precision == Precision.HOUSE), *found])


def _is_sure(street: NamedStreet, candidate: Address) -> bool:
    """A name that had to be corrected is trusted only if that street has the number."""
    if street.is_vague:
        return False
    if not candidate.is_in_base:
        return True
    is_borne_out = street.meaning.is_exact or candidate.precision == Precision.HOUSE or not candidate.number
    has_no_namesake = street.has_locality or communes.has_all_addresses(street.place)
    return street.meaning.is_sure and is_borne_out and has_no_namesake


def _drop_number(house: Address) -> Address:
    """The 3 of `lot 3` or `3e maison` may be no house's. Its point stays, as the best guess for a map."""
    precision = Precision.STREET.value if house.precision == Precision.HOUSE else house.precision
    return house._replace(precision=precision, number=0, suffix="")


def _build_written(parts: Parts, street: NamedStreet) -> Address:
    precision = Precision.UNKNOWN if geocoder.has_addresses(street.place) else Precision.WRITTEN
    return Address(
        precision=precision.value,
        commune=communes.get_code(street.place),
        street_key=tokens.build_street_key(street.name),
        street=street.name,
        number=parts.number,
        suffix=house_numbers.SUFFIX_ALIASES.get(parts.suffix, parts.suffix),
    )


def _locate(row: lookups.StreetRow, parts: Parts) -> Address:
    number = 0 if _ends_the_name(parts, row) else parts.number
    spot = house_numbers.locate_house(row.numbers, (row.lat, row.lon), number or None, parts.suffix)
    street = coverage.describe_street(row)
    if spot.is_exact:
        street = street._replace(precision=Precision.HOUSE.value)
    suffix = spot.suffix if spot.is_exact else parts.suffix
    return street._replace(number=number, suffix=suffix, point=(spot.lat, spot.lon))


def _ends_the_name(parts: Parts, row: lookups.StreetRow) -> bool:
    """As in `route Nationale 7` and `rue du 8 Mai 45`."""
    last = row.words.partition("\n")[0].rpartition(" ")[2]
    if parts.is_number_first or last not in (str(parts.number), f"19{parts.number}"):
        return False
    return last not in tokens.tokenize_street(parts.street)


def _drop_repeated(addresses: Iterable[Address]) -> list[Address]:
    """The base may spell a street twice, or split it by postal code. One number under two codes is two houses."""
    first: dict[tuple[str, str], Address] = {}
    for address in addresses:
        town = address.town if address.precision == Precision.HOUSE else ""
        first.setdefault((address.key, town), address)
    return list(first.values())


def _list_keywords(place: Territory) -> dict[str, str]:
    return {name: _join_keywords(name) for name in coverage.list_street_names(place)}


def _join_keywords(name: str) -> str:
    return " ".join(tokens.select_rare_keywords(tokens.tokenize_street(name)))
