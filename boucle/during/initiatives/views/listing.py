"""A territory's list of fiches, with its map and exports."""

from typing import Any
from urllib.parse import urlencode

from django.http import HttpRequest, HttpResponse, HttpResponseBase, QueryDict
from django.shortcuts import render
from django.utils.translation import gettext_lazy as _
from django.views.decorators.http import require_safe

from boucle.commons.maps import views as maps_views
from boucle.commons.maps.queries import static_map
from boucle.commons.opendata import exports
from boucle.commons.search.counts import actions as counts_actions
from boucle.commons.search.lists import filters, pagination, parser
from boucle.commons.search.lists.choices import Choice
from boucle.during.initiatives.queries import listing
from boucle.foundation.core import page_cache
from boucle.foundation.guard import rules as guard_rules
from boucle.foundation.situations import queries as situations_queries
from boucle.foundation.situations.views import layout

KIND = "initiative"
MAP_ROUTES = maps_views.MapRoutes("initiatives:clusters", "initiatives:fiche", "initiatives:card")
PAGE_SIZE = 12  # about five phone screens
DISPLAY_MODES = {"liste": _("List"), "tableau": _("Table"), "carte": _("Map")}
FOLDED_FILTERS = {"theme", "public", "cote", "genre", "depuis", "ouvert"}
EXPORT_FORMATS = (("csv", _("CSV (spreadsheet)")), ("geojson", _("GeoJSON (map)")), ("atom", _("Atom (follow)")))


@require_safe
def fiche_list(request: HttpRequest, slug: str) -> HttpResponseBase:
    """List a territory's fiches.

    With `format`, return the same rows in the same order as JSON, CSV, GeoJSON or Atom.
    """
    territory = layout.enter_group(request, slug)
    place = layout.get_request_territory(request)
    search_filter, warnings = parser.parse_filter(request.GET, territory, KIND, near=place)
    export_format = exports.parse_format(request) or _negotiate_format(request)
    if export_format:
        return exports.export_response(request, search_filter, export_format)
    situation = search_filter.situation or situations_queries.get_current_situation(place)
    layout.set_page_context(request, place, situation, locality=search_filter.place)
    context = build_list_context(search_filter, warnings, request.GET)
    if search_filter.q and not context["rows"]:
        counts_actions.record_empty_search(
            territory=territory, q=search_filter.q, address=guard_rules.get_client_ip(request)
        )
    response = render(request, "initiatives/list.html", context)
    return page_cache.mark_public(response, territory)


def _negotiate_format(request: HttpRequest) -> str:
    types = {kind.partition(";")[0]: export_format for export_format, kind in exports.FORMATS.items()}
    return types.get(request.get_preferred_type(["text/html", *types]) or "", "")


def build_list_context(search_filter: filters.Filter, warnings: list[str], params: QueryDict) -> dict[str, Any]:
    page = pagination.get_page(search_filter.changed(size=PAGE_SIZE))
    numbered = pagination.number_page(page, params)
    view = search_filter.view or "liste"
    ages = listing.list_child_age_links(search_filter)
    has_map = page.rows and view != "tableau"
    map_drawing = static_map.build_list_map(page, listing.MAP_LABELS, numbered.first) if has_map else None
    return {
        "page": page,
        "asked": search_filter,
        "filter_errors": warnings,
        "search_terms": {"q": search_filter.q, "ou": search_filter.ou},
        "view": view,
        "shows_shelters": not (search_filter.q or search_filter.theme or search_filter.after or ages),
        "ages": ages,
        "views": _list_display_mode_links(search_filter),
        "rows": listing.number_rows(page.rows, numbered.first),
        "drawing": map_drawing,
        "unmapped": listing.count_unmapped(page, map_drawing) if map_drawing else 0,
        "origin": listing.get_origin_labels(search_filter),
        **{name: getattr(numbered, name) for name in ("first", "next", "previous")},
        "last": numbered.first + len(page.rows) - 1,
        "suggestions": [] if page.rows else listing.list_suggestions(search_filter),
        "heading": listing.format_heading(search_filter),
        "order": listing.get_sort_label(search_filter),
        **_build_search_context(search_filter),
        "formats": exports.list_export_links(search_filter, EXPORT_FORMATS, for_people=True),
        "alternates": exports.list_export_links(search_filter, EXPORT_FORMATS, for_people=False),
        "candidates": [
            (candidate, search_filter.to_query(ou=candidate.territory.code)) for candidate in search_filter.candidates
        ],
        "map": maps_views.build_map_config(search_filter, MAP_ROUTES) if page.rows else None,
        "leaflet_query": search_filter.to_query(vue="", apres=""),
        "prefill_query": _build_prefill_query(search_filter),
    }


def _build_search_context(search_filter: filters.Filter) -> dict[str, Any]:
    return {
        "fields": _build_filter_choices(search_filter),
        "hidden_fields": {
            name: value for name, value in search_filter.parameters().items() if name in {"q", "ou", "lat", "lon"}
        },
        "active_filters": {
            name: value for name, value in search_filter.parameters(apres="").items() if name not in {"q", "ou"}
        },
        "filter_count": len(search_filter.parameters().keys() & FOLDED_FILTERS),
    }


def _list_display_mode_links(search_filter: filters.Filter) -> list[tuple[Any, str, str]]:
    return [
        (label, search_filter.to_query(vue="" if name == "liste" else name), name)
        for name, label in DISPLAY_MODES.items()
    ]


def _build_prefill_query(search_filter: filters.Filter) -> str:
    values = {
        "q": search_filter.q,
        "ou": search_filter.ou,
        "theme": search_filter.theme.slug if search_filter.theme else "",
        "public": search_filter.audience,
    }
    filled = {name: value for name, value in values.items() if value}
    return "?" + urlencode(filled) if filled else ""


def _build_filter_choices(search_filter: filters.Filter) -> dict[str, list[Choice]]:
    return {
        "theme": listing.list_theme_choices(search_filter, search_filter.situation),
        "public": listing.list_audience_choices(search_filter),
        "distance": listing.list_distance_choices(search_filter),
        "cote": listing.list_side_choices(search_filter),
        "genre": listing.list_type_choices(search_filter),
        "depuis": listing.list_age_choices(search_filter),
        "tri": listing.list_sort_choices(search_filter),
    }


@require_safe
def map_clusters(request: HttpRequest, slug: str) -> HttpResponse:
    """Return the clusters and pins in a map box, given `z`, `box` and the list's parameters."""
    return maps_views.build_clusters_response(request, layout.get_group_or_404(slug), KIND, MAP_ROUTES)
