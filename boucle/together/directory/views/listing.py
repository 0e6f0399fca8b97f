"""A territory's directory as a list, a map and exports."""

from typing import Any

from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.http import require_safe

from boucle.commons.maps import views as maps_views
from boucle.commons.maps.queries import static_map
from boucle.commons.opendata import exports
from boucle.commons.search.counts import actions as counts_actions
from boucle.commons.search.lists import filters, pagination, parser
from boucle.foundation.guard import rules as guard_rules
from boucle.foundation.situations.views import layout
from boucle.together.directory import queries

KIND = "actor"
MAP_ROUTES = maps_views.MapRoutes("directory:clusters", "directory:actor", "directory:card")
EXPORT_FORMATS = (("csv", gettext_lazy("CSV (spreadsheet)")), ("json", gettext_lazy("JSON")))


@require_safe
def actor_list(request: HttpRequest, slug: str) -> HttpResponseBase:
    """List a territory's actors. `?format=` exports those who consented to open data."""
    territory = layout.enter_group(request, slug)
    search_filter, errors = parser.parse_filter(request.GET, territory, KIND)
    export_format = exports.parse_format(request)
    if export_format:
        return exports.export_response(request, search_filter, export_format)
    page = pagination.get_page(search_filter)
    if search_filter.q and not page.ids:
        counts_actions.record_empty_search(
            territory=territory, q=search_filter.q, address=guard_rules.get_client_ip(request)
        )
    context = {
        "place": territory,
        "filter_errors": errors,
        **_build_context(search_filter, page, pagination.number_page(page, request.GET)),
    }
    return layout.cache_if_anonymous(request, layout.render_page(request, "directory/list.html", context))


def _build_context(
    search_filter: filters.Filter, page: pagination.ListPage, numbered: pagination.NumberedPage
) -> dict[str, Any]:
    return {
        "asked": search_filter,
        "page": page,
        "rows": queries.build_actor_rows(page.rows, numbered.first),
        "first": numbered.first,
        "map": static_map.build_list_map(page, queries.MAP_LABELS, numbered.first, by_commune=True)
        if page.rows
        else None,
        "moving": maps_views.build_map_config(search_filter, MAP_ROUTES),
        "fields": queries.get_filter_choices(search_filter),
        "heading": _("“%(words)s”") % {"words": search_filter.q} if search_filter.q else _("Who does what"),
        "next": numbered.next,
        "previous": numbered.previous,
        "formats": exports.list_export_links(search_filter, EXPORT_FORMATS, for_people=True),
        "alternates": exports.list_export_links(search_filter, EXPORT_FORMATS, for_people=False),
        "candidates": [
            (candidate, search_filter.to_query(ou=candidate.territory.code)) for candidate in search_filter.candidates
        ],
    }


@require_safe
def actor_clusters(request: HttpRequest, slug: str) -> HttpResponse:
    """Return the clustered actors of a map area. The parameters are `z` (zoom), `box` and the list's filters."""
    return maps_views.build_clusters_response(request, layout.get_group_or_404(slug), KIND, MAP_ROUTES, by_commune=True)
