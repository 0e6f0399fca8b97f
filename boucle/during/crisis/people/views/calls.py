"""Phone the next person on the list, and start a round of calls."""

from django.contrib import messages
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.during.cases.models import Case
from boucle.during.crisis.people.actions import calls, rounds
from boucle.during.crisis.people.forms.cases import RoundForm
from boucle.during.crisis.views import RoomContext, room_view
from boucle.foundation.core import form_pages
from boucle.foundation.core.params import get_post_int


@room_view("POST")
def next_call(request: HttpRequest, ctx: RoomContext) -> HttpResponseBase:
    """Reserve the next person to phone, and show their page."""
    return redirect_to_next_call(request, ctx)


def redirect_to_next_call(request: HttpRequest, ctx: RoomContext) -> HttpResponse:
    if case := calls.claim_next_call(room=ctx.room, user=ctx.user):
        return redirect(f"{reverse('crisis:party', args=[ctx.room.pk, case.pk])}?calling=1")
    messages.info(request, _("No call is due right now. Check the list below for visits and later calls."))
    return redirect("crisis:people", ctx.room.pk)


@room_view("GET", "POST")
def start_round(request: HttpRequest, ctx: RoomContext) -> HttpResponseBase:
    """Start a round of calls and visits, and set how often it repeats."""
    url = reverse("crisis:people", args=[ctx.room.pk])
    return form_pages.form_page(
        request,
        RoundForm,
        title=_("New round of calls"),
        lede=_("Earlier good news stops counting. Emergencies and people in shelters keep their status."),
        save=lambda data: rounds.start_round(room=ctx.room, user=ctx.user, script=RoundForm.get_script(), **data),
        next_url=lambda _saved: redirect_to_next_call(request, ctx) if "at_once" in request.POST else url,
        form_options={"initial": {"hours": ctx.room.round_hours, "is_automatic": ctx.room.has_automatic_rounds}},
        submit_label=_("Start the calls"),
        cancel_url=url,
    )


@room_view("GET", "POST")
def redirect_alert_calls(request: HttpRequest, ctx: RoomContext, alert_id: int) -> HttpResponseBase:
    """Lead to the list of people, where an alert's calls are made. POST records a call about the alert."""
    alert = get_object_or_404(ctx.room.alerts, pk=alert_id, dispatch__isnull=False)
    posted = alert.calls.filter(pk=get_post_int(request, "call"))
    if case := Case.objects.filter(alert_calls__in=posted).first():
        calls.record_alert_call(case=case, user=ctx.user, is_reached=request.POST.get("do") == "reached")
    if ctx.room.situation.is_closed:  # its list offers no calls, but its all-clear may still have to be phoned
        return redirect("crisis:alert", ctx.room.pk, alert.pk)
    return redirect("crisis:people", ctx.room.pk)
