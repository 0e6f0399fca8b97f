"""Queries on territories: search, hierarchy, borders and reverse geocoding."""

from boucle.foundation.territories.queries.borders import (
    build_outline_paths,
    get_communes_box,
    get_outlines_box,
    list_communes_in_polygon,
)
from boucle.foundation.territories.queries.group_rows import cache_by_group
from boucle.foundation.territories.queries.hierarchy import (
    find_by_code,
    find_by_slug,
    find_group,
    get_postal_codes,
    is_hosted,
    is_served,
    is_within,
    list_ancestor_ids,
    list_by_national_code,
    list_communes,
    list_descendant_ids,
    list_open_territories,
    list_refusing,
    match_containing,
    match_granted_by,
    match_granting,
    match_overlapping,
    match_within,
    select_granting_ids,
    select_overlapping_ids,
)
from boucle.foundation.territories.queries.reverse_geocoder import contains_point, estimate_reach, find_commune_at
from boucle.foundation.territories.queries.revision_cache import cache_by_revision
from boucle.foundation.territories.queries.search import Candidate, PlaceSearchResult, search_places

__all__ = [
    "Candidate",
    "PlaceSearchResult",
    "build_outline_paths",
    "cache_by_group",
    "cache_by_revision",
    "contains_point",
    "estimate_reach",
    "find_by_code",
    "find_by_slug",
    "find_commune_at",
    "find_group",
    "get_communes_box",
    "get_outlines_box",
    "get_postal_codes",
    "is_hosted",
    "is_served",
    "is_within",
    "list_ancestor_ids",
    "list_by_national_code",
    "list_communes",
    "list_communes_in_polygon",
    "list_descendant_ids",
    "list_open_territories",
    "list_refusing",
    "match_containing",
    "match_granted_by",
    "match_granting",
    "match_overlapping",
    "match_within",
    "search_places",
    "select_granting_ids",
    "select_overlapping_ids",
]
