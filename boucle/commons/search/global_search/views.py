"""The global search page of a territory, and the form that saves a search."""

import itertools
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import timedelta
from typing import Any

from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import render
from django.urls import reverse
from django.utils import formats, timezone
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, ngettext
from django.views.decorators.http import require_http_methods, require_safe

from boucle.commons.opendata import exports
from boucle.commons.search.counts import actions as counts_actions
from boucle.commons.search.enums import DISTANCES_KM, Sort
from boucle.commons.search.global_search import filters, histogram, results
from boucle.commons.search.global_search.actions import save_search
from boucle.commons.search.global_search.alerts import build_alert_filter, describe_search
from boucle.commons.search.global_search.filters import GlobalFilter
from boucle.commons.search.global_search.histogram import MonthHistogram
from boucle.commons.search.global_search.results import KindFacet, SearchResult
from boucle.commons.search.lists.choices import Choice, build_choices, list_choices
from boucle.commons.search.lists.conditions import COUNT_LIMIT
from boucle.commons.search.lists.pagination import RowBatch
from boucle.foundation.core import form_pages, page_cache
from boucle.foundation.core.languages import get_language_code
from boucle.foundation.figures.engine.bars import BarChart, Series
from boucle.foundation.figures.engine.figure import Figure, Table
from boucle.foundation.guard import actions as guard_actions
from boucle.foundation.guard import rules as guard_rules
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.messages.enums import MAX_REQUESTS_PER_HOUR, Frequency
from boucle.foundation.messages.forms import BaseSubscriptionForm
from boucle.foundation.situations import queries as situations_queries
from boucle.foundation.situations.enums import PUBLIC_NATURES, Phase
from boucle.foundation.situations.views import layout

MAX_SITUATIONS = 12
VIEWS = (("", gettext_lazy("List")), ("dates", gettext_lazy("By date")))
EXPORT_FORMATS = (("csv", gettext_lazy("CSV (spreadsheet)")), ("json", "JSON"), ("atom", gettext_lazy("Atom (follow)")))


@require_safe
def global_search(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Search everything public in a territory.

    With `format`, return the same rows as JSON, CSV, GeoJSON or Atom.
    """
    place = layout.enter_group(request, slug)
    search_filter, warnings = filters.parse_global_filter(request.GET, place)
    export_format = exports.parse_format(request)
    if export_format:
        return exports.export_response(request, search_filter, export_format)
    layout.set_page_situation(request, search_filter.situation)
    context = _build_search_context(search_filter, warnings, slug)
    if search_filter.q and not context["page"].rows:
        counts_actions.record_empty_search(
            territory=place, q=search_filter.q, address=guard_rules.get_client_ip(request)
        )
    return page_cache.mark_public(render(request, "search/everywhere.html", context), place)


def _build_search_context(search_filter: GlobalFilter, warnings: list[str], slug: str) -> dict[str, Any]:
    by_date = search_filter.view == "dates"
    text_matches = results.find_text_matches(search_filter)
    page = results.get_global_page(search_filter, text_matches)
    facets = results.list_kind_facets(search_filter, text_matches)
    months = histogram.build_histogram(search_filter, text_matches) if by_date else None
    is_public = search_filter.situation is None or search_filter.situation.nature in PUBLIC_NATURES
    return {
        "asked": search_filter,
        "place": search_filter.territory,
        "filter_errors": warnings,
        "page": page,
        "rows": page.rows,
        "has_filters": search_filter.changed(q="").is_narrowed,
        "facets": facets,
        "total": _count_total(search_filter, facets, page.batch),
        "order": _("most relevant first") if search_filter.sort == Sort.RELEVANCE else _("most recently checked first"),
        "heading": _format_heading(search_filter),
        "fields": _build_filter_choices(search_filter),
        "hidden_fields": {name: value for name, value in search_filter.parameters().items() if name in {"quoi", "vue"}},
        "candidates": [
            (candidate, search_filter.to_query(ou=candidate.territory.code)) for candidate in search_filter.candidates
        ],
        "views": [(label, search_filter.to_query(vue=name), name == search_filter.view) for name, label in VIEWS],
        "groups": _group_by_month(page.rows) if by_date else [("", page.rows)],
        "figure": _build_months_chart(search_filter, months) if months and months.rows else None,
        "older_url": _build_older_url(search_filter, months) if months else "",
        "follow_url": reverse("search:follow", args=[slug]) + search_filter.to_query(vue="", tri="", apres="")
        if is_public
        else "",
        "formats": exports.list_export_links(search_filter, EXPORT_FORMATS, for_people=True) if is_public else [],
        "alternates": exports.list_export_links(search_filter, EXPORT_FORMATS, for_people=False) if is_public else [],
    }


@dataclass(frozen=True)
class Total:
    number: int
    is_more: bool


def _format_heading(search_filter: GlobalFilter) -> str:
    what = _("“%(words)s”") % {"words": search_filter.q} if search_filter.q else _("Search everywhere")
    if search_filter.place is not None and search_filter.point is not None:
        return _("%(what)s, around %(place)s") % {"what": what, "place": search_filter.place.name}
    return f"{what}, {(search_filter.place or search_filter.territory).name}"


def _count_total(search_filter: GlobalFilter, facets: Sequence[KindFacet], batch: RowBatch) -> Total:
    if batch.total is not None and search_filter.q and search_filter.kind:
        return Total(min(batch.total, COUNT_LIMIT), batch.total > COUNT_LIMIT or batch.rest != 0)
    chosen = [facet for facet in facets if search_filter.kind in ("", facet.kind)]
    number = sum(facet.count for facet in chosen)
    is_more = number > COUNT_LIMIT or any(facet.is_more for facet in chosen) or batch.rest != 0
    return Total(min(number, COUNT_LIMIT), is_more)


def _build_filter_choices(search_filter: GlobalFilter) -> dict[str, list[Choice]]:
    orders = [(sort.value, sort.label) for sort in (Sort.RELEVANCE, Sort.FRESHNESS)]
    themes = situations_queries.build_theme_choices(situations_queries.get_theme_tree())
    return {
        "theme": list_choices(search_filter.theme.slug if search_filter.theme else "", _("All themes"), themes),
        "moment": list_choices(search_filter.phase, _("At any time"), Phase.choices),
        "situation": list_choices(
            search_filter.situation.slug if search_filter.situation else "",
            _("Any situation"),
            _list_situation_choices(search_filter),
        ),
        "distance": _list_distance_choices(search_filter),
        "tri": build_choices(search_filter.sort, orders) if search_filter.q and not search_filter.view else [],
    }


def _list_situation_choices(search_filter: GlobalFilter) -> list[tuple[str, str]]:
    found = situations_queries.list_applicable_situations(search_filter.territory).public()[:MAX_SITUATIONS]
    offered = {situation.slug: situation.name for situation in found}
    if search_filter.situation:
        offered.setdefault(search_filter.situation.slug, search_filter.situation.name)
    return list(offered.items())


def _list_distance_choices(search_filter: GlobalFilter) -> list[Choice]:
    if search_filter.point is None:
        return []
    offered = [(str(each), f"{each}\u00a0km") for each in DISTANCES_KM]
    return build_choices(str(search_filter.distance or 0), [*offered, ("0", _("Everywhere here"))])


def _group_by_month(rows: Iterable[SearchResult]) -> list[tuple[str, list[SearchResult]]]:
    def month(result: SearchResult) -> str:
        return formats.date_format(timezone.localdate(result.verified_at), "F Y")

    return [(name, list(group)) for name, group in itertools.groupby(rows, month)]


def _build_months_chart(search_filter: GlobalFilter, months: MonthHistogram) -> Figure:
    names = [formats.date_format(month.first, "F Y") for month in months.rows]
    short = [formats.date_format(month.first, "b Y") for month in months.rows]
    counts = [month.count for month in months.rows]
    links = [month.url for month in months.rows]
    return Figure(
        key="mois",
        headline=_format_busiest_month(names, counts),
        reading=_("Results by month of last check, up to %(month)s. Each bar links to its month.")
        % {"month": names[-1]},
        title=_("Results by month"),
        description=_describe_months(names, counts),
        picture=BarChart(short, [Series(_("found"), counts)], max_labels=5, links=links),
        table=Table(
            caption=_("Results by month"),
            head=[_("Month"), _("How many")],
            rows=[
                (name, _("%(n)s and more") % {"n": month.count} if month.is_more else month.count)
                for name, month in zip(names, months.rows, strict=True)
            ],
            links=links,
        ),
    )


def _format_busiest_month(names: Sequence[str], counts: Sequence[int]) -> str:
    peak = max(counts)
    values = {"n": peak, "month": names[counts.index(peak)]}
    return ngettext("%(month)s has the most: %(n)s row.", "%(month)s has the most: %(n)s rows.", peak) % values


def _describe_months(names: Sequence[str], counts: Sequence[int]) -> str:
    """Return the chart's text alternative, leaving out the empty months."""
    return ", ".join(f"{name}: {number}" for name, number in zip(names, counts, strict=True) if number)


def _build_older_url(search_filter: GlobalFilter, months: MonthHistogram) -> str:
    if not months.has_older:
        return ""
    return search_filter.to_query(au=(months.rows[0].first - timedelta(days=1)).isoformat(), apres="")


@require_http_methods(["GET", "HEAD", "POST"])
def follow_search(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Subscribe to a search by email.

    The response does not reveal whether the address is known. Exercises cannot be followed.
    """
    place = layout.enter_group(request, slug)
    requested, _warnings = filters.parse_global_filter(request.GET, place)
    search_filter = build_alert_filter(requested)
    if search_filter.situation is not None and search_filter.situation.nature not in PUBLIC_NATURES:
        raise Http404
    form = BaseSubscriptionForm(request.POST if request.method == "POST" else None)

    def save(data: dict[str, Any]) -> None:
        if not guard_actions.allow_request(request, scope="subscribe", limit=MAX_REQUESTS_PER_HOUR):
            raise NotAllowedError(_("Too many requests came from your network this hour. Try again later."))
        _save_search_from_form(form, search_filter)

    response = form_pages.form_page(
        request,
        form,
        save=save,
        next_url=reverse("messages:subscription_pending", args=[slug]),
        render_form=lambda: _render_follow_form(request, form, search_filter, requested),
    )
    return page_cache.mark_private(response)


def _render_follow_form(
    request: HttpRequest, form: BaseSubscriptionForm, search_filter: GlobalFilter, requested: GlobalFilter
) -> HttpResponse:
    back = reverse("search:global", args=[layout.get_request_territory(request).slug])
    context = {
        "form": form,
        "search_filter": search_filter,
        "what": describe_search(search_filter),
        "has_dates": bool(requested.first or requested.last),
        "back": back + (search_filter.to_query() if search_filter.is_narrowed else ""),
        "feed": back + search_filter.to_query(format="atom"),
    }
    return render(request, "search/follow.html", context, status=422 if form.errors else 200)


def _save_search_from_form(form: BaseSubscriptionForm, search_filter: GlobalFilter) -> None:
    """Save the search. If the honeypot field is filled, discard it silently."""
    if form.cleaned_data["website"]:
        return
    save_search(
        search_filter=search_filter,
        email=form.cleaned_data["email"],
        rhythm=Frequency(form.cleaned_data["rhythm"]),
        language=get_language_code(),
    )
