"""Queries on territories: search, hierarchy, borders and reverse geocoding."""

from boucle.foundation.territories.queries.borders import (
    build_outline_paths,
    get_communes_box,
    get_outlines_box,
)
from boucle.foundation.territories.queries.hierarchy import (
    find_by_code,
    find_by_slug,
    find_nearest_open,
    get_postal_codes,
    is_within,
    list_ancestor_ids,
    list_by_national_code,
    list_communes,
    list_descendant_ids,
    list_open_territories,
    match_containing,
    match_within,
)
from boucle.foundation.territories.queries.reverse_geocoder import contains_point, estimate_reach, find_commune_at
from boucle.foundation.territories.queries.revision_cache import cache_by_revision, clear_revision_caches
from boucle.foundation.territories.queries.search import Candidate, PlaceSearchResult, search_places

__all__ = [
    "Candidate",
    "PlaceSearchResult",
    "build_outline_paths",
    "cache_by_revision",
    "clear_revision_caches",
    "contains_point",
    "estimate_reach",
    "find_by_code",
    "find_by_slug",
    "find_commune_at",
    "find_nearest_open",
    "get_communes_box",
    "get_outlines_box",
    "get_postal_codes",
    "is_within",
    "list_ancestor_ids",
    "list_by_national_code",
    "list_communes",
    "list_descendant_ids",
    "list_open_territories",
    "match_containing",
    "match_within",
    "search_places",
]
