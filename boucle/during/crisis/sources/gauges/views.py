"""Views to choose a gauge and to read its chart."""

from django.http import HttpRequest, HttpResponseBase
from django.shortcuts import render
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.before.plans import rules as plans_rules
from boucle.before.plans.models import Scenario
from boucle.during.crisis import rules
from boucle.during.crisis.enums import SourceType
from boucle.during.crisis.models import Source
from boucle.during.crisis.sources import clients, error_messages, presets
from boucle.during.crisis.sources.actions import sources as sources_actions
from boucle.during.crisis.sources.engine import kiwis
from boucle.during.crisis.sources.forms import CommandForm
from boucle.during.crisis.sources.gauges import charts, queries
from boucle.during.crisis.sources.gauges.forms import GaugeForm
from boucle.during.crisis.views import get_territory_and_user, staff_view
from boucle.foundation.core import form_pages
from boucle.foundation.core.shortcuts import or_404


@staff_view("GET", "POST")
def choose_gauge(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Add a river gauge by its code. With `search`, ask the country's networks for the stations near the territory."""
    territory, user = get_territory_and_user(request, slug)
    rules.check_manage(territory, user)
    is_search = CommandForm.parse(request)["search"]
    stations, errors = clients.search_stations(territory) if is_search else ([], {})
    return form_pages.form_page(
        request,
        GaugeForm() if is_search else GaugeForm,
        save=lambda data: sources_actions.add_gauge(territory=territory, user=user, **data),
        success=_("It is now being followed."),
        next_url=reverse("crisis:sources", args=[territory.slug]),
        template="crisis/sources/stations.html",
        place=territory,
        is_search=is_search,
        networks=presets.name_gauge_networks(territory),
        stations=stations,
        errors=[(network, error_messages.format_error(code)) for network, code in errors.items()],
    )


@staff_view("GET")
def gauge_detail(request: HttpRequest, slug: str, number: int) -> HttpResponseBase:
    """Show a gauge's heights over three days. Thresholds are shown for the plans that the member may read."""
    territory, user = get_territory_and_user(request, slug)
    own = Source.objects.filter(pk=number, territory=territory, type=SourceType.GAUGE)
    source = own.first() or or_404(
        next((each.source for each in queries.list_gauges(territory) if each.source.pk == number), None)
    )
    readings = queries.list_readings(source)
    thresholds = [
        each for each in queries.list_thresholds(source.query) if plans_rules.is_staff(each.scenario.plan, user)
    ]
    context = {
        "place": territory,
        "gauge": queries.Gauge(source, readings[-1] if readings else None),
        "network": kiwis.get_network(source.query) or "Hub’Eau",
        "error": error_messages.format_error(source.error_type),
        "chart": charts.build_height_chart(readings, thresholds) if readings else None,
        "thresholds": thresholds,
        "scenarios": Scenario.objects.filter(plan__territory=territory).select_related("plan"),
    }
    return render(request, "crisis/sources/gauge.html", context)
