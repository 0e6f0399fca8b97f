"""The shift handover page."""

from django.http import HttpRequest, HttpResponseBase
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.during.crisis import actions as crisis_actions
from boucle.during.crisis.teams import queries as teams_queries
from boucle.during.crisis.views import RoomContext, render_room, room_view
from boucle.during.crisis.workspace import briefing, exports, queries
from boucle.during.crisis.workspace.actions import handover as handover_actions
from boucle.foundation.core import form_pages
from boucle.foundation.core.params import get_post_int
from boucle.foundation.documents.responses import send_document


@room_view("GET", "POST")
def handover_detail(request: HttpRequest, ctx: RoomContext) -> HttpResponseBase:
    """Show open items and who holds each role, and take over a role. `?pdf` returns two pages to print."""
    if request.method == "POST":
        _take_over_role(request, ctx)
        return redirect("crisis:board" if request.GET.get("back") == "overview" else "crisis:handover", ctx.room.pk)
    is_pdf = "pdf" in request.GET
    handover = queries.load_handover(ctx.room, limit=exports.MAX_LINES) if is_pdf else queries.load_handover(ctx.room)
    state = briefing.load_briefing(ctx.room, handover)
    if is_pdf:
        return send_document(exports.build_document(ctx.room, handover, state, ctx.user), "handover")
    context = {"handover": handover, "briefing": state, "places": teams_queries.list_role_seats(ctx.room)}
    return render_room(request, ctx, "crisis/handover/handover.html", context)


def _take_over_role(request: HttpRequest, ctx: RoomContext) -> None:
    role = request.POST.get("place", "")
    seat = ctx.room.seats.filter(pk=get_post_int(request, "seat")).first()
    success_message = _("You have taken over the role. The handover is recorded in the log.")
    form_pages.run_with_message(
        request,
        success_message,
        lambda: handover_actions.take_over_role(room=ctx.room, user=ctx.user, role=role, seat=seat),
    )


@room_view("POST")
def choose_role(request: HttpRequest, ctx: RoomContext) -> HttpResponseBase:
    """Take or leave a role in the room, then return to the previous page."""
    if "leave" in request.POST:
        crisis_actions.leave_seat(room=ctx.room, user=ctx.user)
    else:
        role = request.POST.get("role", "")
        form_pages.run_with_message(
            request, "", lambda: handover_actions.take_role(room=ctx.room, user=ctx.user, role=role)
        )
    back = request.POST.get("back", "")
    board = reverse("crisis:board", args=[ctx.room.pk])
    return redirect(back if back.startswith(board) else board)
