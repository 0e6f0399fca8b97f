"""The site's and the territories' home pages."""

from typing import Any

from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.http import require_safe

from boucle.after.library.notebooks.queries import list_notebooks
from boucle.before.plans import hazards
from boucle.commons.search.counts import queries as counts_queries
from boucle.during.crisis.alerts import banner
from boucle.during.crisis.shelters.queries import list_public_shelters
from boucle.during.crisis.sources import coverage
from boucle.during.crisis.verification.notices import queries as notices_queries
from boucle.during.initiatives.queries import listing
from boucle.during.mutual_aid.policy.queries import find_help_phone
from boucle.foundation.core import page_cache
from boucle.foundation.core.shortcuts import or_404
from boucle.foundation.situations.enums import Nature
from boucle.foundation.situations.models import Situation
from boucle.foundation.situations.views import layout
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.models import Territory
from boucle.site import queries

LATEST_COUNT = 3  # how many fiches and how many verified notices the home page shows
MAX_CONFIRMED = 6
MAX_COMMUNE_CHOICES = 80
MAX_NOTEBOOKS = 6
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
    place = or_404(layout.find_covered_territory(slug))
    if commune := layout.find_covered_territory(request.GET.get("commune", "")):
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


def _render_home(request: HttpRequest, visited: Territory) -> HttpResponse:
    """Render a territory's home page.

    If `visited` is not open (a commune inside a served basin, for example), the page is that of the nearest open
    territory that contains it. The page shows the current situation unless `?situation=` names another. Exercises are
    shown only that way.
    """
    place = territories_queries.find_nearest_open(visited)
    ongoing = queries.rank_situations(place, visited)
    slug = request.GET.get("situation", "")
    aid_situation = layout.get_requested_situation(place, slug) if slug or ongoing else None
    situation = aid_situation if slug else next(iter(ongoing), None)
    layout.set_page_context(request, place, situation)
    is_exercise = situation is not None and layout.is_exercise_or_test(situation.nature)
    notices = [] if is_exercise else notices_queries.list_latest(place, LATEST_COUNT)
    confirmed = notices_queries.list_confirmed(place, MAX_CONFIRMED) if notices else []
    context = {
        "aid_situation": aid_situation,
        "figures": counts_queries.count_totals(place, aid_situation),
        "themes": [each for each in counts_queries.list_theme_counts(place, aid_situation) if each.count],
        "latest": listing.number_rows(counts_queries.list_latest(place, aid_situation, limit=LATEST_COUNT)),
        "notices": [each for each in notices if each not in confirmed],
        "confirmed": confirmed,
        "situation_slug": situation.slug if situation and slug else "",
        "others": [] if is_exercise else [each for each in ongoing if each != situation],
        "accepts_reports": bool(ongoing),
        "coverage": coverage.get_coverage(place),
        **_build_resident_context(visited, place, situation, is_exercise=is_exercise),
        **_build_alert_context(place, situation, ongoing),
    }
    return page_cache.mark_public(render(request, "site/home.html", context), place)


def _build_alert_context(place: Territory, situation: Situation | None, ongoing: list[Situation]) -> dict[str, Any]:
    """Pick the alert that leads the page: an order to evacuate, or the leading crisis's; never another commune's."""
    alerts, nearby = banner.list_banner_alerts(place), {each.pk for each in ongoing}
    alert = min(
        (each for each in alerts if each.alert.room_id in nearby),
        key=lambda each: (not each.is_evacuation, situation is None or each.alert.room_id != situation.pk),
        default=None,
    )
    others = [each for each in alerts if each is not alert]
    return {
        "alerts_now": alerts,
        "alert": alert,
        "other_alerts": others,
        "nearby_alerts": [each for each in others if each.alert.room_id in nearby],
        "evacuated": banner.list_unannounced_evacuations(place, [alert, *others] if alert else others)
        if ongoing
        else [],
    }


def _build_resident_context(
    visited: Territory, place: Territory, situation: Situation | None, *, is_exercise: bool
) -> dict[str, Any]:
    """Return the context for residents: shelters, a help phone, plans and, outside a crisis, the local risks."""
    if is_exercise:
        return {}
    is_crisis = situation is not None and situation.nature == Nature.REAL and not situation.is_closed
    communes = list(territories_queries.list_communes(place).order_by("name")[: MAX_COMMUNE_CHOICES + 1])
    risks = [] if situation else queries.list_risks(visited)
    return {
        "is_crisis": is_crisis,
        "visited": visited,
        "communes": communes if 1 < len(communes) <= MAX_COMMUNE_CHOICES else [],
        "affected": list(situation.communes.all()) if situation and communes[1:] else [],
        "all_clears": banner.list_all_clears(visited),
        "town_phone": find_help_phone(visited),
        "shelters": list_public_shelters(visited),
        "notebooks": list(list_notebooks(place, is_editor=False)[:MAX_NOTEBOOKS]),
        "risks": [(risk, hazards.ADVICE.get(risk.hazard, hazards.GENERAL)) for risk in risks],
    }
