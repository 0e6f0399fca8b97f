"""Public views of notices: the list with its map, and the detail page."""

from typing import Any

from django.conf import settings
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.translation import gettext_lazy as _
from django.views.decorators.http import require_safe

from boucle.commons.maps import views as maps_views
from boucle.commons.maps.queries import static_map
from boucle.commons.opendata import exports
from boucle.commons.search.lists import filters, pagination, parser
from boucle.during.crisis.enums import Topic
from boucle.during.crisis.maps import places
from boucle.during.crisis.models import Notice
from boucle.during.crisis.signals.notices import queries
from boucle.during.crisis.views import get_watched_territory
from boucle.foundation.core import page_cache
from boucle.foundation.lifecycle import queries as lifecycle_queries
from boucle.foundation.lifecycle.enums import Reason, State
from boucle.foundation.situations import queries as situations_queries
from boucle.foundation.situations.views import layout
from boucle.foundation.territories import queries as territories_queries

KIND = "notice"
MAP_ROUTES = maps_views.MapRoutes("crisis:notice_clusters", "crisis:notice", "crisis:notice_card")
EXPORT_FORMATS = (("csv", _("CSV (spreadsheet)")), ("geojson", _("GeoJSON (map)")), ("atom", _("Atom (follow)")))


@require_safe
def notice_list(request: HttpRequest, slug: str) -> HttpResponseBase:
    """List a territory's notices, latest first.

    `?situation=` selects the notices of an exercise. `?format=` returns the list as CSV, GeoJSON, JSON or Atom.
    """
    place = get_watched_territory(slug)
    territory = territories_queries.find_group(place)
    search_filter, warnings = parser.parse_filter(request.GET, territory, KIND)
    export_format = exports.parse_format(request)
    if export_format:
        return exports.export_response(request, search_filter, export_format)
    layout.set_page_context(request, place, search_filter.situation or situations_queries.get_current_situation(place))
    page = pagination.get_page(search_filter)
    numbered = pagination.number_page(page, request.GET)
    is_exercise = search_filter.situation is not None and layout.is_exercise_or_test(search_filter.situation.nature)
    context = {
        "place": territory,
        "filter_warnings": warnings,
        "rows": [(number, row, row.own) for number, row in enumerate(page.rows, numbered.first)],
        "first": numbered.first,
        "next": numbered.next,
        "previous": numbered.previous,
        "tabs": _list_filter_tabs(search_filter),
        "map": static_map.build_list_map(page, queries.MAP_LABELS, numbered.first) if page.rows else None,
        "map_config": maps_views.build_map_config(search_filter, MAP_ROUTES),
        "changes": [] if search_filter.after else queries.list_changes(territory, search_filter.situation),
        "formats": [] if is_exercise else exports.list_export_links(search_filter, EXPORT_FORMATS, for_people=True),
        "alternates": [] if is_exercise else exports.list_export_links(search_filter, EXPORT_FORMATS, for_people=False),
    }
    return page_cache.mark_public(render(request, "crisis/notices/list.html", context), territory)


def _list_filter_tabs(search_filter: filters.Filter) -> list[tuple[Any, str, bool]]:
    offered = (
        (_("Everything"), "", ""),
        (_("True"), "vrai", ""),
        (_("False"), "faux", ""),
        (_("Closed roads"), "vrai", Topic.ROAD.value),
    )
    chosen = (search_filter.extra("dit"), search_filter.extra("sujet"))
    return [
        (label, search_filter.to_query(dit=truth, sujet=topic, apres="") or "?", (truth, topic) == chosen)
        for label, truth, topic in offered
    ]


@require_safe
def map_clusters(request: HttpRequest, slug: str) -> HttpResponse:
    """Return the clusters and pins of notices in a map box."""
    group = territories_queries.find_group(get_watched_territory(slug))
    return maps_views.build_clusters_response(request, group, KIND, MAP_ROUTES)


def _get_notice_or_404(reference: str) -> Notice:
    row = lifecycle_queries.find_by_reference(reference)
    if row is None or row.kind != KIND or row.erased_at is not None or row.published_at is None:
        raise Http404
    if row.state not in (State.PUBLISHED, State.ARCHIVED):
        raise Http404
    notice = row.notice
    notice.contribution = row
    return notice


@require_safe
def notice_detail(request: HttpRequest, reference: str) -> HttpResponseBase:
    """Show a notice with a text to share. A retracted one says so and links to its replacement."""
    notice = _get_notice_or_404(reference)
    row = notice.contribution
    if row.merged_into is not None:
        return redirect("crisis:notice", lifecycle_queries.resolve_merged(row).reference, permanent=True)
    if row.reference != reference:
        return redirect("crisis:notice", row.reference, permanent=True)
    territory = row.territory
    layout.set_page_context(request, territory, row.situation or situations_queries.get_current_situation(territory))
    url = settings.ORIGIN + reverse("crisis:notice", args=[row.reference])
    is_exercise = layout.is_exercise_or_test(row.nature)
    archival = lifecycle_queries.get_last_transition(row) if row.state == State.ARCHIVED else None
    context = {
        "place": territory,
        "row": row,
        "own": notice,
        "exercise": is_exercise,
        "archival": archival,
        "is_wrong": archival is not None and (archival.reason == Reason.UNVERIFIABLE or notice.is_disputed),
        "is_over": queries.is_over(notice),
        "replacement": queries.find_replacement(notice) if archival else None,
        "corrections": queries.list_corrections(notice),
        "share": "" if archival else queries.build_share_text(notice, url, is_exercise=is_exercise),
        "is_evacuation": hasattr(notice, "zone") and notice.zone.kind == "evacuated" and not archival,
        "zone_map": places.build_zone_map(notice.zone) if hasattr(notice, "zone") and not archival else None,
        "map": static_map.build_detail_map(row.territory, row.lat, row.lon, row.title) if row.lat is not None else None,
    }
    template = (
        "crisis/notices/under_review.html" if notice.is_disputed and not archival else "crisis/notices/notice.html"
    )
    # Nobody checks this denial any more, so the rumour may have become true.
    if archival and notice.is_denial and not context["is_wrong"]:
        template = "crisis/notices/lapsed_denial.html"
    return page_cache.mark_public(render(request, template, context), territory)


@require_safe
def notice_card(request: HttpRequest, reference: str) -> HttpResponse:
    """Return the HTML fragment that the map shows for a published notice."""
    notice = _get_notice_or_404(reference)
    row = notice.contribution
    if row.state != State.PUBLISHED:
        raise Http404
    context = {"row": row, "own": notice, "exercise": layout.is_exercise_or_test(row.nature)}
    return page_cache.mark_public(render(request, "crisis/notices/card.html", context), row.territory)
