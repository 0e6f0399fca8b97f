"""The site's and the territories' home pages."""

from typing import Any

from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.http import require_safe

from boucle.commons.search.counts import queries as counts_queries
from boucle.during.crisis.alerts import banner, first_screen, public_map
from boucle.during.crisis.shelters.queries import list_public_shelters
from boucle.during.crisis.signals.notices import queries as notices_queries
from boucle.during.crisis.sources import coverage
from boucle.during.initiatives.queries import listing
from boucle.during.mutual_aid.policy.queries import find_help_phone
from boucle.foundation.core import page_cache
from boucle.foundation.situations import queries as situations_queries
from boucle.foundation.situations.enums import Nature
from boucle.foundation.situations.models import Situation
from boucle.foundation.situations.views import layout
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.enums import Level
from boucle.foundation.territories.models import Territory
from boucle.site import queries

MAX_COMMUNE_CHOICES = 400  # 20 kB of options
MAX_NEIGHBOURING_CRISES = 10
MAX_SEARCH_LENGTH = 200


@require_safe
def site_home(request: HttpRequest) -> HttpResponse:
    """Show the only open territory's home page, a list if several are open, or set-up help if none is open."""
    open_territories = list(territories_queries.list_open_territories())
    if not open_territories:
        return render(request, "site/start.html")
    if len(open_territories) == 1:
        return _render_home(request, open_territories[0])
    return _render_chooser(request, open_territories)


@require_safe
def territory_home(request: HttpRequest, slug: str) -> HttpResponse:
    """Show a territory's home page."""
    place = layout.get_served_territory_or_404(slug)
    if commune := layout.find_served_territory(request.GET.get("commune", "")):
        return redirect("site:territory", commune.slug)
    return _render_home(request, place)


def _render_chooser(request: HttpRequest, open_territories: list[Territory]) -> HttpResponse:
    query = request.GET.get("ou", "").strip()[:MAX_SEARCH_LENGTH]
    context = {
        "open_territories": open_territories,
        "search_terms": {"ou": query},
        "places": queries.search_communes(query) if query else [],
    }
    return render(request, "site/choose.html", context)


def _render_home(request: HttpRequest, place: Territory) -> HttpResponse:
    """Render a territory's home page: what concerns it, then its neighbours' crises, then its group's directory.

    The page shows the current situation unless `?situation=` names another. Exercises are shown only that way.
    """
    group = territories_queries.find_group(place)
    ongoing = queries.rank_situations(place)
    slug = request.GET.get("situation", "")
    situation = layout.get_requested_situation(place, slug) if slug else next(iter(ongoing), None)
    layout.set_page_context(request, place, situation)
    neighbours = queries.list_neighbouring_crises(group, ongoing)
    context = {
        "group": group,
        "situation_slug": situation.slug if situation and slug else "",
        "accepts_reports": bool(ongoing or neighbours),
        "coverage": coverage.get_coverage(place),
        **_build_directory_context(group, situation if slug else None),
    }
    if situation is None or not layout.is_exercise_or_test(situation.nature):
        context |= _build_resident_context(place, group, situation)
        context |= _build_alert_context(place, situation, ongoing)
        context["neighbours"] = neighbours[:MAX_NEIGHBOURING_CRISES]
    return page_cache.mark_public(render(request, "site/home.html", context), group)


@territories_queries.cache_by_revision
def _build_directory_context(group: Territory, chosen: Situation | None) -> dict[str, Any]:
    """Return the way into the help directory, which is the same for all the communes of a group."""
    situation = chosen or situations_queries.get_current_situation(group)
    return {
        "aid_situation": situation,
        "figures": counts_queries.count_totals(group, situation),
        "themes": [each for each in counts_queries.list_theme_counts(group, situation) if each.count],
        "latest": listing.number_rows(counts_queries.list_latest(group, situation, limit=queries.LATEST_COUNT)),
    }


def _build_alert_context(place: Territory, situation: Situation | None, ongoing: list[Situation]) -> dict[str, Any]:
    """Return the orders, alerts and crises that open the page, and the situations that follow them."""
    alerts = banner.list_banner_alerts(place)
    others = [each for each in ongoing if each != situation]
    crises = [situation, *filter(_is_crisis, others)] if situation and _is_crisis(situation) else []
    screen = first_screen.arrange(alerts, crises)
    return {
        "is_crisis": bool(crises),
        "alerts_now": alerts,
        "screen": screen,
        "others": [each for each in others if each not in screen.crises],
        "offers_check": bool(alerts or banner.list_returns(place)),
        "order_map": public_map.build_map(place),
    }


def _is_crisis(situation: Situation) -> bool:
    return situation.nature == Nature.REAL and not situation.is_closed


def _build_resident_context(place: Territory, group: Territory, situation: Situation | None) -> dict[str, Any]:
    """Return what an exercise's page leaves out: news, shelters, a help phone and, outside a crisis, the risks."""
    notices = notices_queries.list_latest(place, queries.LATEST_COUNT)
    confirmed = notices_queries.list_confirmed(place, queries.MAX_CONFIRMED) if notices else []
    return {
        "notices": [each for each in notices if each not in confirmed],
        "confirmed": confirmed,
        "communes": _list_commune_choices(place),
        "all_clears": banner.list_all_clears(place),
        "has_plan": queries.get_public_content(place).has_plan,
        "town_phone": find_help_phone(place),
        "shelters": list_public_shelters(place),
        "readings": queries.list_readings(group),
        "risks": [] if situation else queries.list_advice(place),
    }


def _list_commune_choices(place: Territory) -> list[Territory]:
    if place.level == Level.COMMUNE:
        return []
    communes = list(territories_queries.list_communes(place)[: MAX_COMMUNE_CHOICES + 1])
    return communes if len(communes) <= MAX_COMMUNE_CHOICES else []
