"""Rank the base's addresses against free text, such as `12 av du mal joffre`. `reader` decides what it means."""

from collections.abc import Iterator
from dataclasses import dataclass
from typing import NamedTuple

from boucle.foundation.territories.addresses import address_parser, house_numbers, lookups, repairs, similarity, tokens
from boucle.foundation.territories.models import Street, Territory
from boucle.foundation.territories.queries import revision_cache

GOOD_SCORE = 0.9  # the search stops at a match with this score
EXACT_SCORE = 0.94  # if the best score is lower, corrected spellings of the input are tried too
MIN_REPAIR_GAIN = 0.03
CONFIDENT_SCORE = 0.88
MIN_SCORE = 0.7
MIN_LEAD = 0.04  # a match that beats the next by this much is chosen without asking the user
DEFAULT_LIMIT = 6
MAX_PARSE_ATTEMPTS = 3
PREPOSITIONS = (("de",), ("du",), ("des",), ("d",))
POSTAL_CODE_PENALTY, HOUSE_NUMBER_PENALTY = 0.1, 0.05


@dataclass(frozen=True)
class Match:
    """A geocoded address. `is_exact` is true if the house itself was found, and not only its street."""

    number: str
    street: str
    locality: str
    postal_code: str
    commune: str
    territory_id: int
    lat: float
    lon: float
    is_exact: bool
    population: int  # of the commune; used to break ties
    score: float
    row: lookups.StreetRow
    typed: tuple[str, ...]  # the input's words, with their spaces corrected

    @property
    def line(self) -> str:
        return f"{self.number} {self.street}".strip()

    @property
    def label(self) -> str:
        commune = f"{self.postal_code} {self.commune}".strip()
        return ", ".join(part for part in (self.line, self.locality, commune) if part)


@dataclass(frozen=True)
class GeocodeResult:
    """The matching addresses, best first. `only` is the best match if it is unambiguous."""

    addresses: tuple[Match, ...] = ()

    @property
    def only(self) -> Match | None:
        if not self.addresses or self.addresses[0].score < CONFIDENT_SCORE:
            return None
        best, *others = self.addresses
        return None if others and others[0].score > best.score - MIN_LEAD else best

    @property
    def score(self) -> float:
        return self.addresses[0].score if self.addresses else 0.0


class StreetMatch(NamedTuple):
    """A street scored against the input. `number` is the house number found in the input."""

    score: float
    number: str
    street: lookups.StreetRow
    name: str


@dataclass(frozen=True)
class CommuneHints:
    """The communes that an address mentions.

    `named` maps the id of each commune found by name to the words that matched. `coded` holds the ids of the communes
    found by postal code.
    """

    named: dict[int, tuple[str, ...]]
    coded: frozenset[int]
    codes: frozenset[str]
    is_in_name: bool  # the commune may be part of the street's name, as in `rue du pont de Bron`

    def communes(self) -> set[int]:
        return set(self.named.keys() & self.coded or self.coded or self.named)


@revision_cache.cache_by_revision
def has_addresses(territory: Territory) -> bool:
    return Street.objects.filter(territory__outward__outside=territory).exists()


def geocode(text: str, *, inside: Territory | None = None, limit: int = DEFAULT_LIMIT) -> GeocodeResult:
    """Match an address, tolerating typos, abbreviations and a missing number or commune. Never raises on input."""
    best = _match_line(text, inside, limit)
    if best.score < EXACT_SCORE and (country := address_parser.POSSIBLE_COUNTRY.search(text)):
        best = max(best, _match_line(text[: country.start()], inside, limit), key=lambda one: one.score)
    for line in repairs.list_repairs(text, lookups.select_known_words) if best.score < EXACT_SCORE else ():
        repaired = _match_line(line, inside, limit)
        if repaired.score >= max(GOOD_SCORE, best.score + MIN_REPAIR_GAIN):
            best = repaired
        if best.score >= EXACT_SCORE:
            break
    return best


def _match_line(line: str, inside: Territory | None, limit: int) -> GeocodeResult:
    best = GeocodeResult()
    for attempt in range(MAX_PARSE_ATTEMPTS):
        query = address_parser.parse_address(line)
        if attempt == 0 or query.has_street:
            best = max(best, _match_address(query, inside, limit), key=lambda one: one.score)
        line = address_parser.strip_venue_name(line)
        if best.score >= GOOD_SCORE or not line:
            break
    return best


def _match_address(query: address_parser.ParsedAddress, inside: Territory | None, limit: int) -> GeocodeResult:
    if not query.words:
        return GeocodeResult()
    hints = _find_communes(query, inside)
    query = query.with_codes(hints.codes)
    matches: list[StreetMatch] = []
    for streets in _iter_candidate_streets(query.words, hints, inside):
        matches += [_score_street(street, query, hints) for street in streets]
        if any(match.score >= GOOD_SCORE for match in matches):
            break
    matches.sort(key=lambda match: (-match.score, -(match.street.population or 0)))
    addresses = {
        point.label: point
        for match in matches[: 2 * limit]
        if (point := _build_address(match, query)).score >= MIN_SCORE
    }
    ranked = sorted(addresses.values(), key=lambda each: (-round(each.score, 2), -each.population, each.label))
    return GeocodeResult(tuple(ranked[:limit]))


def _find_communes(query: address_parser.ParsedAddress, inside: Territory | None) -> CommuneHints:
    possible = query.list_commune_candidates()
    named: dict[int, tuple[str, ...]] = {}
    coded = set()
    codes = set()
    for territory_id, folded, postal_code in lookups.list_communes(possible, query.postal_codes, inside):
        if folded in possible and len(possible[folded]) > len(named.get(territory_id, ())):
            named[territory_id] = possible[folded]
        if postal_code in query.postal_codes:
            coded.add(territory_id)
            codes.add(postal_code)
    longest = max(map(len, named.values()), default=0)
    is_in_name = bool(longest) and not coded and query.folded[-longest - 1 : -longest] in PREPOSITIONS
    return CommuneHints(named, frozenset(coded), frozenset(codes), is_in_name)


def _iter_candidate_streets(
    words: tuple[str, ...], hints: CommuneHints, inside: Territory | None
) -> Iterator[list[lookups.StreetRow]]:
    """Yield batches of candidate streets, first from the named communes and then from the whole territory.

    Both searches are then repeated with typos allowed.
    """
    keywords = tokens.select_rare_keywords(words)
    communes = hints.communes()
    near = lookups.list_streets(keywords, communes=communes) if communes else []
    if communes and not hints.is_in_name:
        yield near
        near = []
    yield near + lookups.list_streets(keywords, inside=inside)
    similar = lookups.list_similar_words([word for word in keywords if not word.isdigit()])
    similar |= set(tokens.select_keywords(words))  # the `Col` of `route du Col` reads as a title
    if communes:
        yield lookups.list_streets(similar, communes=communes)
    yield lookups.list_streets(similar, inside=inside)


def _score_street(street: lookups.StreetRow, query: address_parser.ParsedAddress, hints: CommuneHints) -> StreetMatch:
    around = (
        *lookups.tokenize_commune(f"{street.commune} {street.locality}"),
        *hints.named.get(street.territory_id, ()),
    )
    matches = [
        StreetMatch(*similarity.match_street(query.words, tuple(street_tokens.split(" ")), around), street, name)
        for name, street_tokens in zip(street.names.split("\n"), street.words.split("\n"), strict=True)
    ]
    return max(matches, key=lambda match: match.score)


def _build_address(match: StreetMatch, query: address_parser.ParsedAddress) -> Match:
    street = match.street
    suffix = query.suffixes.get(match.number, "")
    number = int(match.number) if match.number else None
    spot = house_numbers.locate_house(street.numbers, (street.lat, street.lon), number, suffix)
    score = match.score
    if query.postal_codes and street.postal_code not in query.postal_codes:
        score -= POSTAL_CODE_PENALTY
    if number is not None and not spot.is_exact:
        score -= HOUSE_NUMBER_PENALTY
    return Match(
        f"{match.number} {suffix}".strip(),
        match.name,
        street.locality,
        street.postal_code,
        street.commune,
        street.territory_id,
        spot.lat,
        spot.lon,
        spot.is_exact,
        street.population or 0,
        score,
        street,
        query.words,
    )
