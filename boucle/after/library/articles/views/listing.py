"""The article list of a territory, as a page or an export."""

from django.http import HttpRequest, HttpResponseBase
from django.urls import reverse
from django.utils.translation import gettext_lazy as _
from django.views.decorators.http import require_safe

from boucle.after.library.articles import queries
from boucle.after.library.notebooks import queries as notebooks_queries
from boucle.commons.opendata import exports
from boucle.commons.search.counts import actions as counts_actions
from boucle.commons.search.lists import pagination, parser
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.guard import rules as guard_rules
from boucle.foundation.situations.views import layout

KIND = "sheet"
EXPORT_FORMATS = (("csv", _("CSV (spreadsheet)")), ("json", _("JSON (programs)")), ("atom", _("Atom (follow)")))


@require_safe
def article_list(request: HttpRequest, slug: str) -> HttpResponseBase:
    """List a territory's articles. `?format=` exports the same rows as JSON, CSV, GeoJSON or Atom."""
    place = layout.enter_group(request, slug)
    search_filter, filter_messages = parser.parse_filter(request.GET, place, KIND)
    export_format = exports.parse_format(request)
    if export_format:
        return exports.export_response(request, search_filter, export_format)
    page = pagination.get_page(search_filter)
    if search_filter.q and not page.ids:
        counts_actions.record_empty_search(
            territory=place, q=search_filter.q, address=guard_rules.get_client_ip(request)
        )
    context = {
        "place": place,
        "asked": search_filter,
        "page": page,
        "rows": queries.build_article_rows(page.rows),
        "filter_errors": filter_messages,
        "heading": queries.format_list_heading(search_filter),
        "fields": queries.get_filter_choices(search_filter),
        "type_counts": queries.list_type_counts(place, search_filter),
        "formats": [
            (label, search_filter.to_query(format=name), exports.FORMATS[name]) for name, label in EXPORT_FORMATS
        ],
        "has_notebooks": notebooks_queries.list_notebooks(place, is_editor=False).exists(),
        "lessons": reverse("lessons:list", args=[slug]),
        "may_import": accounts_rules.can_coordinate(request.user, place.pk),
    }
    return layout.cache_if_anonymous(request, layout.render_page(request, "library/list.html", context))
