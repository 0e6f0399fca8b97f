"""Recognise the commune that an address names."""

from collections import defaultdict
from collections.abc import Iterable
from functools import cached_property

from django.db.models import Exists, OuterRef
from rapidfuzz import fuzz

from boucle.foundation.core import fast_select, text
from boucle.foundation.territories import queries
from boucle.foundation.territories.addresses import address_parser, lookups, parts, tokens
from boucle.foundation.territories.engine import names
from boucle.foundation.territories.enums import Level
from boucle.foundation.territories.models import PostalName, Street, Territory
from boucle.foundation.territories.queries import revision_cache

NEAR_DEGREES = 0.3  # people shorten and misspell the communes around their own
MIN_SIMILARITY = 85  # out of 100
POSTAL_WORDS = frozenset("a cedex france belgique belgie belgium".split())


class Directory:
    """The names and postal codes of the communes that a territory's pages serve."""

    def __init__(self, territory: Territory) -> None:
        self.territory = territory
        self.by_name: dict[str, set[int]] = defaultdict(set)
        self.by_code: dict[str, set[int]] = defaultdict(set)
        group = queries.find_group(territory)
        rows = PostalName.objects.filter(territory__outward__outside=group, territory__level=Level.COMMUNE)
        for pk, folded, postal_code in rows.values_list("territory", "folded", "postal_code"):
            self.by_name[folded].add(pk)
            self.by_code[postal_code].add(pk)
        self.by_code.pop("", None)

    def is_commune(self, words: str) -> bool:
        return _fold(words) in self.by_name

    def is_place(self, words: str) -> bool:
        return self.is_commune(words) or _fold(words) in _list_localities(self.territory)

    def find(self, segments: Iterable[str], postal_code: str) -> Territory | None:
        named = {pk for each in segments for pk in self.by_name.get(_fold(each), ())}
        coded = self.by_code.get(postal_code, set())
        found = (named & coded) or named or coded
        if self.is_own_code(postal_code):
            found = coded
        if len(found) != 1 or self.territory.pk in found:
            return None
        return fast_select.get_by_unique_field(Territory, "id", min(found))

    def is_own_code(self, postal_code: str) -> bool:
        """A Belgian code gives its commune, whatever name follows: `1060 Bruxelles` is in Saint-Gilles."""
        return self.territory.country == "BE" and len(self.by_code.get(postal_code, ())) == 1

    def cut_commune(self, street: str) -> tuple[str, str]:
        """Split `rue Haute Lecques` in two. `Route de Lecques` names no commune."""
        words = street.split()
        for at in range(max(1, len(words) - address_parser.MAX_COMMUNE_WORDS), len(words)):
            name = " ".join(words[:at])
            rest = " ".join(words[at:])
            is_name_whole = text.fold(words[at - 1]) not in parts.PREPOSITIONS
            if self.is_commune(rest) and is_name_whole and set(tokens.tokenize_street(name)) - tokens.STREET_TYPES:
                return name, rest
        return street, ""

    def may_be_another_commune(self, words: str) -> bool:
        folded = _fold(words)
        if not folded or folded in self.by_name:
            return False
        if any(
            f"{each} ".startswith(f"{folded} ") or fuzz.ratio(each, folded) >= MIN_SIMILARITY for each in self._near
        ):
            return True
        return bool(lookups.list_communes([folded], (), None))

    @cached_property
    def _near(self) -> set[str]:
        lat = self.territory.lat or 0
        lon = self.territory.lon or 0
        near = PostalName.objects.filter(
            territory__level=Level.COMMUNE,
            territory__lat__range=(lat - NEAR_DEGREES, lat + NEAR_DEGREES),
            territory__lon__range=(lon - NEAR_DEGREES, lon + NEAR_DEGREES),
        )
        found = {*self.by_name, *near.values_list("folded", flat=True)}
        return {name for name in found if self.by_name.get(name) != {self.territory.pk}}


def get_directory(territory: Territory) -> Directory:
    return revision_cache.get_across_revisions(territory, Directory, lambda: Directory(territory))


@revision_cache.cache_by_revision
def has_all_addresses(territory: Territory) -> bool:
    """In a group, a street may have a namesake in a commune that has no address base."""
    has_streets = Exists(Street.objects.filter(territory=OuterRef("pk")))
    return territory.level == Level.COMMUNE or not queries.list_communes(territory).filter(~has_streets).exists()


@revision_cache.cache_by_revision
def _list_localities(territory: Territory) -> set[str]:
    streets = Street.objects.filter(queries.match_within([territory.pk])).exclude(locality="").order_by()
    return set(map(_fold, streets.values_list("locality", flat=True).distinct()))


def get_code(territory: Territory) -> str:
    return territory.code if territory.level == Level.COMMUNE else ""


def _fold(words: str) -> str:
    folded = names.fold(words).split()
    while folded and folded[-1] in POSTAL_WORDS and folded[-2:-1] not in (["de"], ["en"]):
        folded.pop()
    return " ".join(folded).removeprefix("a ")
