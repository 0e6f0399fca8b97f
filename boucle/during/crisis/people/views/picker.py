"""Answer the picker's script, and give each device the copy that it searches while offline."""

from datetime import timedelta

from django.http import HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import render
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.cache import never_cache
from django.views.decorators.csrf import csrf_exempt
from django.views.decorators.gzip import gzip_page
from django.views.decorators.http import require_http_methods

from boucle.during.crisis.models import Shelter
from boucle.during.crisis.orders.address_check import Verdict, check_caller
from boucle.during.crisis.people import picker
from boucle.during.crisis.people.actions import access
from boucle.during.crisis.shelters.queries import select_expected, select_offered
from boucle.during.crisis.shelters.views.register import find_linked_shelter, get_hosted_shelter
from boucle.during.crisis.views import RoomContext, room_view, staff_view
from boucle.foundation.accounts.models import User
from boucle.foundation.core import page_cache, text
from boucle.foundation.core.languages import site_gettext
from boucle.foundation.core.shortcuts import or_404
from boucle.foundation.situations.models import Situation

ORDER_LABELS = {
    Verdict.LEAVE: gettext_lazy("This address is in the zone to evacuate"),
    Verdict.STAY: gettext_lazy("This address is under an order to stay indoors"),
    Verdict.READY: gettext_lazy("This address is under an order to get ready to leave"),
}
MAX_FIELDS, MAX_TYPED = 4, 200
SAME_COPY = timedelta(hours=12)  # a device renews its copy every minute, and each entry lists every case


@room_view("GET", "POST")
def offer_cases(request: HttpRequest, ctx: RoomContext) -> HttpResponse:
    """Return the cases that match the posted `typed` values or, to a GET, all of them for offline use. It is logged."""
    return _answer(request, ctx.room.situation, ctx.user, None)


@csrf_exempt  # as for the check-in link itself
@never_cache
@gzip_page
@require_http_methods(["GET", "HEAD", "POST"])
def offer_cases_by_link(request: HttpRequest, pk: int, key: str) -> HttpResponse:
    """Offer the people whom a shelter expects to the holders of its link, without phone or house number."""
    shelter = or_404(find_linked_shelter(pk, key))
    return page_cache.mark_private(_answer(request, shelter.room.situation, None, shelter))


@staff_view("GET", "POST")
def offer_cases_to_host(request: HttpRequest, slug: str, pk: int) -> HttpResponse:
    """Offer the people whom a shelter expects to the staff of its host, without phone or house number."""
    shelter, user = get_hosted_shelter(request, slug, pk)
    return _answer(request, shelter.room.situation, user, shelter)


def _answer(request: HttpRequest, situation: Situation, user: User | None, desk: Shelter | None) -> HttpResponse:
    """`desk` is the shelter of a reader who is not in the crisis room."""
    is_by_link = desk is not None
    team = desk.name if desk else ""
    offered = select_expected(desk) if desk else select_offered(situation, is_by_link=False)
    if request.method == "POST":
        typed = [text.clean_line(each[:MAX_TYPED]) for each in request.POST.getlist("typed")[:MAX_FIELDS]]
        found = picker.search(offered, typed)
        access.log_access(situation=situation, cases=found, user=user, team=team)
        order = "" if desk else _describe_order(situation, request.POST.get("address", ""))
        return JsonResponse(
            {"offers": [picker.describe(case, is_by_link=is_by_link) for case in found], "order": order}
        )
    cases = list(offered)
    aliases = picker.list_aliases(offered)
    reader = site_gettext("Offline copy: %(reader)s") % {"reader": user or team}
    access.log_access(situation=situation, cases=cases, user=user, team=reader, period=SAME_COPY)
    offers = [picker.describe(case, is_by_link=is_by_link, aliases=aliases[case.pk]) for case in cases]
    title = _("Names to offer without a network")
    return render(request, "crisis/people/offers.html", {"title": title, "situation": situation, "offers": offers})


def _describe_order(situation: Situation, words: str) -> str:
    """Say what a caller at this address must do, while they are still on the line."""
    if not (words := text.clean_line(words[:MAX_TYPED])):
        return ""
    answer = check_caller(situation, words)
    if answer.verdict in ORDER_LABELS:
        return str(ORDER_LABELS[answer.verdict])
    return _("This address may be under an order: check it") if answer.possible_orders else ""
