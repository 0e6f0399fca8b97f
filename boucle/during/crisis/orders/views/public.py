"""The answer to the address check."""

from django.http import HttpRequest, HttpResponseBase
from django.shortcuts import redirect, render
from django.views.decorators.csrf import csrf_exempt
from django.views.decorators.debug import sensitive_post_parameters, sensitive_variables
from django.views.decorators.http import require_http_methods

from boucle.commons.maps.queries import background
from boucle.during.crisis.alerts import public_map
from boucle.during.crisis.orders import address_check
from boucle.during.crisis.views import get_watched_territory
from boucle.foundation.core import page_cache
from boucle.foundation.situations.views import layout


@csrf_exempt  # it changes nothing, and the pages that hold its form are cached for everybody
@sensitive_post_parameters()
@sensitive_variables()
@require_http_methods(["GET", "HEAD", "POST"])
def check_address(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Give the order for the posted address. A GET, such as a change of language, leads back to the form."""
    territory = get_watched_territory(slug)
    if request.method != "POST":
        return redirect("crisis:public_alerts", slug)
    layout.set_page_territory(request, territory)
    answer = address_check.check_address(territory, request.POST.get("address", ""), request.POST.get("spot", ""))
    drawing = public_map.build_map(answer.place)
    point = answer.home.position
    context = {"place": territory, "answer": answer, "order_map": drawing}
    if drawing and point:
        context["homes"] = background.project_points(drawing.ground.view, [point])
    return page_cache.mark_private(render(request, "crisis/address_check/answer.html", context))
