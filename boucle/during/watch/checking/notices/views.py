"""What everybody reads of what was checked: the list with its map, and one notice, which can be shared."""

from typing import Any

from django.conf import settings
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.translation import gettext_lazy as _
from django.views.decorators.http import require_safe

from boucle.commons.maps import views as maps
from boucle.commons.maps.queries import drawing
from boucle.commons.opendata import exports
from boucle.commons.search.lists import filters, paging, reading
from boucle.during.watch.checking.notices import listing
from boucle.during.watch.enums import Topic
from boucle.during.watch.models import Notice
from boucle.during.watch.views import find_public_home
from boucle.foundation.core import ready
from boucle.foundation.lifecycle import queries as lifecycle
from boucle.foundation.lifecycle.enums import Reason, State
from boucle.foundation.situations import queries as situations
from boucle.foundation.situations.views import standing
from boucle.foundation.territories import queries as territories

KIND = "notice"
MAP = maps.Routes("watch:notice_clusters", "watch:notice", "watch:notice_card")
TAKE_AWAY = (("csv", _("CSV (spreadsheet)")), ("geojson", _("GeoJSON (map)")), ("atom", _("Atom (follow)")))


@require_safe
def list_notices(request: HttpRequest, slug: str) -> HttpResponseBase:
    """What is true and what is false, the latest first; `situation` shows an exercise's; with `format` the same rows as
    CSV, GeoJSON, JSON or Atom."""
    place = territories.open_around(standing.find_covered_territory(slug) or find_public_home(slug))
    search_filter, sentences = reading.read_filter(request.GET, place, KIND)
    form = exports.wanted(request)
    if form:
        return exports.respond(request, search_filter, form)
    standing.stand(request, place, search_filter.situation or situations.current(place))
    page = paging.list_page(search_filter)
    numbered = paging.number_page(page, request.GET)
    is_trial = search_filter.situation is not None and standing.is_trial(search_filter.situation.nature)
    context = {
        "place": place,
        "asked": search_filter,
        "sentences": sentences,
        "page": page,
        "rows": [(number, row, row.own) for number, row in enumerate(page.rows, numbered.first)],
        "first": numbered.first,
        "next": numbered.next,
        "previous": numbered.previous,
        "tabs": link_choices(search_filter),
        "map": drawing.of_page(page, listing.SAYINGS, numbered.first) if page.rows else None,
        "moving": maps.describe_map(search_filter, MAP),
        "changes": [] if search_filter.after else listing.list_changes(place, search_filter.situation),
        "formats": [] if is_trial else exports.links(search_filter, TAKE_AWAY, for_people=True),
        "alternates": [] if is_trial else exports.links(search_filter, TAKE_AWAY, for_people=False),
    }
    return ready.public(render(request, "watch/notices/list.html", context), place)


def link_choices(search_filter: filters.Filter) -> list[tuple[Any, str, bool]]:
    """Everything, what is true, what is false, closed roads: each with its address."""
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
def show_clusters(request: HttpRequest, slug: str) -> HttpResponse:
    """What lies in a box of the moving map."""
    return maps.answer_clusters(request, find_public_home(slug), KIND, MAP)


def find_notice(reference: str) -> Notice:
    """One that is public, or was. Raises Http404 for any other."""
    row = lifecycle.by_reference(reference)
    if row is None or row.kind != KIND or row.erased_at is not None or row.published_at is None:
        raise Http404
    if row.state not in (State.PUBLISHED, State.ARCHIVED):
        raise Http404
    notice = row.notice
    notice.contribution = row
    return notice


@require_safe
def show_notice(request: HttpRequest, reference: str) -> HttpResponseBase:
    """What is true, since when, where; and a text to paste. One that was taken back says so, and leads to what is
    true."""
    notice = find_notice(reference)
    row = notice.contribution
    if row.merged_into is not None:
        return redirect("watch:notice", lifecycle.survivor(row).reference, permanent=True)
    if row.reference != reference:
        return redirect("watch:notice", row.reference, permanent=True)
    place = territories.open_around(row.territory)
    standing.stand(request, place, row.situation or situations.current(place))
    address = settings.ORIGIN + reverse("watch:notice", args=[row.reference])
    is_trial = standing.is_trial(row.nature)
    left = lifecycle.last_transition(row) if row.state == State.ARCHIVED else None
    context = {
        "place": place,
        "row": row,
        "own": notice,
        "exercise": is_trial,
        "left": left,
        "is_wrong": left is not None and left.reason == Reason.UNVERIFIABLE,
        "is_over": listing.is_over(notice),
        "instead": listing.find_next(notice) if left else None,
        "corrections": listing.list_corrections(notice),
        "share": "" if left else listing.write_share_text(notice, address, is_trial=is_trial),
        "map": drawing.of_point(row.territory, row.lat, row.lon, row.title) if row.lat is not None else None,
    }
    return ready.public(render(request, "watch/notices/notice.html", context), place)


@require_safe
def show_card(request: HttpRequest, reference: str) -> HttpResponse:
    """What the moving map shows of a public notice."""
    notice = find_notice(reference)
    row = notice.contribution
    if row.state != State.PUBLISHED:
        raise Http404
    known = {"row": row, "own": notice, "exercise": standing.is_trial(row.nature)}
    return ready.public(render(request, "watch/notices/card.html", known), territories.open_around(row.territory))
