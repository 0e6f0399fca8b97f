"""Search territories by name, postal code or pasted coordinates."""

import dataclasses
import re
from collections.abc import Collection, Iterable
from dataclasses import dataclass
from typing import Any

from django.db import connection
from django.db.models import BooleanField, Case, Exists, F, IntegerField, Min, OuterRef, Q, QuerySet, Value, When
from django.db.models.functions import Length
from rapidfuzz.distance import OSA

from boucle.foundation.territories.engine import names, points
from boucle.foundation.territories.enums import Level
from boucle.foundation.territories.models import PostalName, Territory, Within
from boucle.foundation.territories.queries import hierarchy, reverse_geocoder

EXACT, PREFIX, WORD, FUZZY = range(4)
MIN_FUZZY_LENGTH = 4  # in a shorter name, changing one letter gives another real name
MIN_WORD_SEARCH_LENGTH = 4
MIN_SIMILARITY = 0.5
MAX_BY_POSTAL_CODE = 60  # a rural postal code has dozens of communes
COMMUNE_LEVELS = (Level.COMMUNE,)
BELGIAN_CODE = re.compile(r"\d{5}", re.ASCII)  # a NIS code; Belgian postal codes have four digits


@dataclass(frozen=True)
class Candidate:
    territory: Territory
    postal_codes: tuple[str, ...]
    department: str  # its département or province, else its region
    is_exact: bool  # the whole name or code, not a prefix or fuzzy match
    is_inside: bool  # in the searched territory

    @property
    def label(self) -> str:
        """An unambiguous label, such as `Villeurbanne (69100)` or `Lyon (Rhône)`.

        `search_places` accepts it as input.
        """
        postal_code = self.postal_codes[0] if len(self.postal_codes) == 1 else self.department
        return f"{self.territory.name} ({postal_code})" if postal_code else self.territory.name


@dataclass(frozen=True)
class PlaceSearchResult:
    candidates: tuple[Candidate, ...] = ()
    point: tuple[float, float] | None = None  # set if the input was coordinates

    @property
    def only(self) -> Territory | None:
        """The territory that the user most likely means, or None if the user must choose."""
        exact = [candidate for candidate in self.candidates if candidate.is_exact]
        near = [candidate for candidate in exact if candidate.is_inside] or exact or list(self.candidates)
        return near[0].territory if len(near) == 1 else None

    @property
    def best_inside(self) -> list[Candidate]:
        """The exact matches inside the territory or, if there are none, all the matches inside it."""
        inside = [candidate for candidate in self.candidates if candidate.is_inside]
        return [candidate for candidate in inside if candidate.is_exact] or inside


def search_places(
    text: str,
    *,
    inside: Territory | None = None,
    limit: int = 8,
    levels: Collection[Level] = COMMUNE_LEVELS,
) -> PlaceSearchResult:
    """Search for territories. Those in `inside` come first, then the best matches, then the most populated.

    The text may be a current or former name, a postal code, both, a full address, "Saint-Denis (93)", coordinates or a
    map URL. Accents, case, hyphens and one typo are ignored. Coordinates also set the result's `point`. No input raises
    an exception.
    """
    cleaned = text.replace("\x00", " ")
    if inside is not None and inside.country == "BE" and BELGIAN_CODE.fullmatch(cleaned.strip()):
        cleaned = f"BE-{cleaned.strip()}"  # a French commune may have the same code
    point = points.parse_point(cleaned)
    if point:
        commune = reverse_geocoder.find_commune_at(*point, inside=inside) or reverse_geocoder.find_commune_at(*point)
        ranked = [(commune.pk, EXACT)] if commune else []
        return PlaceSearchResult(_build_candidates(ranked, inside), point)
    readings = names.parse_place_queries(cleaned)
    for query in readings:
        ranked = _rank_territories(query, inside, levels, limit)
        if ranked and query.postal_code and not query.name and readings[0].name:
            # The name and the postal code disagree, and either may be the mistake.
            named = _rank_territories(names.PlaceQuery(name=readings[0].name), inside, levels, limit)
            ranked = _order_by_similarity(
                _rank_territories(query, inside, levels, MAX_BY_POSTAL_CODE), readings[0].name
            )
            ranked = [*[each for each in named if each[1] == EXACT][: max(1, limit // 2)], *ranked][:limit]
        if ranked:
            return PlaceSearchResult(_build_candidates(ranked, inside))
    return PlaceSearchResult()


def _order_by_similarity(ranked: list[tuple[int, int]], name: str) -> list[tuple[int, int]]:
    """Put first the territories whose name resembles this one. The others keep their order."""
    scores: dict[int, float] = {}
    known = PostalName.objects.filter(territory__in=[pk for pk, _rank in ranked])
    for pk, folded in known.values_list("territory", "folded"):
        scores[pk] = max(scores.get(pk, 0), OSA.normalized_similarity(folded, name, score_cutoff=MIN_SIMILARITY))
    return sorted(ranked, key=lambda each: -scores.get(each[0], 0))


def _rank_territories(
    query: names.PlaceQuery, inside: Territory | None, levels: Collection[Level], limit: int
) -> list[tuple[int, int]]:
    """Return ordered `(territory id, rank)` pairs; fuzzy search runs only if nothing else matches."""
    postal_names = _filter_postal_names(query, levels)
    ordered = list(
        _order_matches(postal_names.filter(_match_name_prefix(query)), _build_rank_expression(query), inside)[:limit]
    )
    if len(query.name) >= MIN_WORD_SEARCH_LENGTH and not any(row["rank"] == EXACT for row in ordered):
        ordered = list(
            _order_matches(postal_names.filter(match_word_prefix(query)), _build_rank_expression(query), inside)[:limit]
        )
    found = [(row["territory"], row["rank"]) for row in ordered]
    is_enough = bool(found) if inside is None else any(row["near"] for row in ordered)
    if is_enough or len(query.name) < MIN_FUZZY_LENGTH:
        return found
    if found:  # every match is outside the territory, so the input may be a typo for a place inside
        postal_names = postal_names.filter(_match_inside(inside))
    return (_list_fuzzy_matches(postal_names, query, inside)[:limit] + found)[:limit]


def _filter_postal_names(query: names.PlaceQuery, levels: Collection[Level]) -> QuerySet[PostalName, PostalName]:
    postal_names = PostalName.objects.filter(territory__level__in=levels)
    if not query.department:
        return postal_names
    codes = [f"FR-{query.department}", f"BE-{query.department}"]
    ancestors = Q(outside__code__in=codes) | Q(outside__postal_names__folded=query.department)
    wide = Within.objects.filter(ancestors, outside__level__in=(Level.DEPARTMENT, Level.REGION, Level.COUNTRY))
    return postal_names.filter(territory__in=wide.values("inside"))


def _match_inside(inside: Territory | None) -> Exists:
    return Exists(Within.objects.filter(inside=OuterRef("territory"), outside=inside))


def _match_name_prefix(query: names.PlaceQuery) -> Q:
    condition = Q(territory__code=query.code) if query.code else Q()
    if query.postal_code and query.name:
        coded = match_prefix("postal_code", query.postal_code)
        condition &= Q(territory__in=PostalName.objects.filter(coded).values("territory"))
    elif query.postal_code:
        condition &= match_prefix("postal_code", query.postal_code)
    return condition & match_prefix("folded", query.name) if query.name else condition


def match_word_prefix(query: names.PlaceQuery) -> Q:
    """Match the places in which any word of the name starts with the searched name."""
    coded = _match_name_prefix(dataclasses.replace(query, name=""))
    if query.postal_code:
        coded = Q(territory__in=PostalName.objects.filter(coded).values("territory"))
    return coded & (Q(folded__startswith=query.name) | Q(folded__contains=f" {query.name}"))


def _build_rank_expression(query: names.PlaceQuery) -> Case:
    """Build the SQL expression that ranks a match. Lower is better."""
    steps = [When(Q(folded=query.name), then=EXACT), When(Q(folded__startswith=query.name), then=PREFIX)]
    if not query.name:
        exact = Q(territory__code=query.code) if query.code else Q(postal_code=query.postal_code)
        steps = [When(exact, then=EXACT), When(Q(postal_code__startswith=query.postal_code), then=PREFIX)]
    return Case(*steps, default=WORD, output_field=IntegerField())


def _order_matches(
    postal_names: QuerySet[PostalName, Any], rank: Case | Value, inside: Territory | None
) -> QuerySet[PostalName, Any]:
    near = _match_inside(inside) if inside else Value(False, output_field=BooleanField())
    names_near = postal_names.order_by().annotate(near=near)
    grouped = names_near.values("territory", "near", "territory__population", "territory__code")
    return grouped.annotate(rank=Min(rank)).order_by(
        "-near", "rank", F("territory__population").desc(nulls_last=True), "territory__code"
    )


def _list_fuzzy_matches(
    postal_names: QuerySet[PostalName, PostalName], query: names.PlaceQuery, inside: Territory | None
) -> list[tuple[int, int]]:
    """Find the names that are one typo away. Only names with the same prefix or suffix are compared."""
    start, end = names.split_for_fuzzy_search(query.name)
    postal_names = postal_names.filter(Q(folded__startswith=start) | Q(folded__endswith=end))
    if query.postal_code:
        postal_names = postal_names.filter(territory__postal_names__postal_code=query.postal_code)
    sized = postal_names.annotate(size=Length("folded")).filter(
        size__gte=len(query.name) - 1, size__lte=len(query.name) + 1
    )
    similar = {
        name
        for name in set(sized.values_list("folded", flat=True))
        if bool(OSA.distance(name, query.name, score_cutoff=1) <= 1)
    }
    if not similar:
        return []
    ordered = _order_matches(postal_names.filter(folded__in=similar), Value(FUZZY), inside)
    return [(row["territory"], FUZZY) for row in ordered]


def _build_candidates(ranked: list[tuple[int, int]], inside: Territory | None) -> tuple[Candidate, ...]:
    ids = [territory_id for territory_id, _ in ranked]
    if not ids:
        return ()
    territories = Territory.objects.in_bulk(ids)
    postal = hierarchy.get_postal_codes(ids)
    departments = _get_department_names(ids)
    near = _filter_inside_ids(ids, inside)
    return tuple(
        Candidate(
            territories[territory_id],
            tuple(postal.get(territory_id, [])),
            departments.get(territory_id, ""),
            rank == EXACT,
            territory_id in near,
        )
        for territory_id, rank in ranked
    )


def _get_department_names(ids: Iterable[int]) -> dict[int, str]:
    rows = Within.objects.filter(inside__in=ids, outside__level__in=(Level.DEPARTMENT, Level.REGION))
    outward = rows.order_by("-distance", "-outside_id")
    return dict(outward.values_list("inside_id", "outside__name"))


def _filter_inside_ids(ids: Iterable[int], inside: Territory | None) -> set[int]:
    if inside is None:
        return set()
    return set(Within.objects.filter(inside__in=ids, outside=inside).values_list("inside_id", flat=True))


def match_prefix(field: str, prefix: str) -> Q:
    """Match the rows whose `field` starts with `prefix`, using an index. The field holds lower-case text or a code.

    SQLite gets a range condition, because its LIKE ignores the index. PostgreSQL gets LIKE, because its sort order
    depends on the locale and a range would be wrong.
    """
    if connection.vendor == "sqlite":
        return Q(**{f"{field}__gte": prefix, f"{field}__lt": prefix + "\U0010ffff"})
    return Q(**{f"{field}__startswith": prefix})
