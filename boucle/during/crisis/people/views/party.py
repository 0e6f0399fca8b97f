"""One party's page: what to say, its status and history, and its links to other entries."""

from collections.abc import Callable
from typing import Any

from django.contrib import messages
from django.db.models import Q
from django.http import HttpRequest, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_POST

from boucle.during.crisis.alerts.display import build_alert_texts
from boucle.during.crisis.enums import PartyKind, PartyStatus, StatusSource
from boucle.during.crisis.models import Party
from boucle.during.crisis.people import display, engine, queries
from boucle.during.crisis.people.actions import calls, listing, orders, reports
from boucle.during.crisis.people.forms import CountsForm, StatusForm
from boucle.during.crisis.people.views.people import redirect_to_next_call
from boucle.during.crisis.shelters.queries import list_available
from boucle.during.crisis.views import RoomContext, get_room_context, render_room, room_view
from boucle.during.mutual_aid.queries.callees import select_other_open_calls
from boucle.foundation.core import phones
from boucle.foundation.core.params import get_post_int
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.lifecycle.views import form_actions

MAX_HISTORY = 50


@require_http_methods(["GET", "HEAD", "POST"])
@room_view
def party_detail(request: HttpRequest, number: int, pk: int) -> HttpResponseBase:
    """Show a person, household, site or address, and record news of it. Reading its name is logged."""
    ctx = get_room_context(request, number)
    party, data = _get_party(ctx, pk), form_actions.get_post_data(request)
    has_counts = data is not None and "expected" in data and party.kind == PartyKind.SITE
    source = StatusSource.CALL if party.phones and party.status not in engine.GRAVE else StatusSource.STAFF
    form = StatusForm(None if has_counts else data, initial={"source": source, "place": party.place})
    counts = CountsForm(
        data if has_counts else None, initial={"expected": party.headcount, **display.Row(party).counts}
    )
    if form.is_valid():
        report = form.build_report(user=ctx.user)
        return _redirect_after(request, ctx, reports.record(party=party, report=report), report.status)
    if counts.is_valid():
        values = {name: counts.cleaned_data.pop(name) for name in ("left", "arrived", "missing")}
        saved = reports.record_counts(site=party, counts=values, user=ctx.user, **counts.cleaned_data)
        return _redirect_after(request, ctx, saved, "")
    context = {"form": form, "counts": counts, **_build_context(ctx, party)}
    status = form_actions.get_form_status(counts if has_counts else form)
    return render_room(request, ctx, "crisis/people/party.html", context, status=status)


def _get_party(ctx: RoomContext, pk: int) -> Party:
    parties = queries.select_all(ctx.room.situation).select_related("zone", "taken_by")
    party = get_object_or_404(parties, pk=pk)
    return parties.get(pk=party.merged_into_id) if party.merged_into_id else party


def _redirect_after(request: HttpRequest, ctx: RoomContext, party: Party, asked: str) -> HttpResponseBase:
    url = reverse("crisis:party", args=[ctx.room.pk, party.pk])
    if party.status in engine.GRAVE and asked and asked != party.status:
        message = _("Saved, but the graver status stays: %(status)s. Read its history, then decide.")
        messages.warning(request, message % {"status": PartyStatus(party.status).label})
        return redirect(url)
    messages.success(request, _("Saved: %(name)s.") % {"name": display.Row(party).title})
    if party.status in engine.EMERGENCIES or party.kind == PartyKind.SITE:
        return redirect(url)
    return redirect_to_next_call(request, ctx) if "calling" in request.GET else redirect("crisis:people", ctx.room.pk)


def _build_context(ctx: RoomContext, party: Party) -> dict[str, Any]:
    parties = queries.select_all(ctx.room.situation)
    merged = list(parties.filter(merged_into=party))
    similar = list(parties.filter(Q(similar_to=party) | Q(pk=party.similar_to_id or 0), merged_into=None))
    listing.log_access(situation=ctx.room.situation, parties=[party, *merged, *similar], user=ctx.user)
    callees, (usual, rare) = list(queries.select_callees(party)), display.list_buttons(party)
    alert_calls = queries.select_alert_calls(party).select_related("alert__room__situation__territory")
    return {
        "party": party,
        "row": display.Row(party),
        "phones": [
            phones.format_for_display(each, ctx.room.situation.territory.country) for each in party.phones.splitlines()
        ],
        "remarks": list(dict.fromkeys(each.remarks for each in (party, *merged) if each.remarks)),
        "merged": list(map(display.Row, merged)),
        "similar": list(map(display.Row, similar)),
        "requests": queries.list_similar_requests(party),
        "history": queries.select_history(party)[:MAX_HISTORY],
        "callee": max(callees, key=lambda each: (each.is_urgent, each.needs_help), default=None),
        "other_calls": queries.exclude_own_calls(select_other_open_calls(callees[0]), party) if callees else [],
        "alerts": [build_alert_texts(call.alert)[0] for call in alert_calls.order_by("-alert")[:1]],
        "shelters": list_available(ctx.room),
        "is_grave": party.status in engine.GRAVE,
        "usual": usual,
        "rare": rare,
    }


@require_POST
@room_view
def act_on_party(request: HttpRequest, number: int, pk: int, verb: str) -> HttpResponseBase:
    """Take charge of a party, put it outside its zone, or confirm or reject its link to another entry or a request."""
    ctx = get_room_context(request, number)
    party, other_id = _get_party(ctx, pk), get_post_int(request, "other")

    def get_other() -> Party:
        if (other := ctx.room.situation.parties.filter(pk=other_id).first()) is None:
            raise NotAllowedError(_("No entry of this list has that number."))
        return other

    def link_request() -> None:
        for need, _contact in queries.list_similar_requests(party):
            if need.pk == other_id:
                reports.link_request(party=party, need=need, user=ctx.user)

    commands: dict[str, Callable[[], object]] = {
        "claim": lambda: calls.claim(party=party, user=ctx.user),
        "outside": lambda: orders.remove_from_zone(party=party, user=ctx.user),
        "link": lambda: calls.align_calls(listing.link(party=party, other=get_other()), ctx.user),
        "unlink": lambda: listing.separate(party=party, other=get_other()),
        "request": link_request,
    }
    form_actions.run_with_message(request, _("Your changes are saved."), commands[verb])
    return redirect("crisis:party", number, party.pk)
