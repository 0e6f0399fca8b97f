"""The addresses that could not be placed, and the page on which a member places one."""

from django.core.paginator import Paginator
from django.http import HttpRequest, HttpResponseBase
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.during.cases import queries
from boucle.during.crisis.people.actions import access, placing
from boucle.during.crisis.people.display import Row
from boucle.during.crisis.people.forms.cases import PlacingForm
from boucle.during.crisis.people.views.case import get_case
from boucle.during.crisis.views import RoomContext, build_page_context, render_room, room_view
from boucle.foundation.core import phones
from boucle.foundation.core.form_pages import form_page

PAGE_SIZE = 30


@room_view("GET")
def list_unplaced(request: HttpRequest, ctx: RoomContext) -> HttpResponseBase:
    """List the addresses that no team can be sent to yet, gravest first."""
    cases = queries.rank(queries.select_unplaced(ctx.room.situation))
    page = Paginator(cases, PAGE_SIZE).get_page(request.GET.get("page"))
    access.log_access(situation=ctx.room.situation, cases=list(page), user=ctx.user)
    return render_room(request, ctx, "crisis/people/unplaced.html", {"page": page, "rows": list(map(Row, page))})


@room_view("GET", "POST")
def place_case(request: HttpRequest, ctx: RoomContext, pk: int) -> HttpResponseBase:
    """Pick the house of an unclear address, or drop a pin."""
    case = get_case(ctx, pk)
    access.log_access(situation=ctx.room.situation, cases=[case], user=ctx.user)
    return form_page(
        request,
        PlacingForm,
        title=_("Place the address"),
        form_options={"case": case},
        save=lambda data: placing.place_case(case=case, chosen=data["location"], user=ctx.user),
        success=_("The address was placed."),
        next_url=reverse("crisis:unplaced", args=[ctx.room.pk]),
        template="crisis/people/place.html",
        row=Row(case),
        phones=[phones.format_for_display(each, case.territory.country) for each in case.phones.splitlines()],
        **build_page_context(ctx),
    )
