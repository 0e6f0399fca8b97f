"""The pages of neighbouring sites, and the inbox that receives their messages."""

import json
from http import HTTPStatus
from typing import Any

from django.conf import settings
from django.contrib import messages
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.csrf import csrf_exempt
from django.views.decorators.http import require_http_methods, require_POST

from boucle.during.crisis.models import NeighbourSite, Room
from boucle.during.crisis.neighbour_sites import forms, queries
from boucle.during.crisis.neighbour_sites.actions import requests, sites
from boucle.during.crisis.sources import coverage
from boucle.during.crisis.sources.actions.sources import check_manage_sources
from boucle.during.crisis.views import build_page_context, get_room_context, room_view
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.views import current_user
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.lifecycle.views import form_actions
from boucle.foundation.situations.views import layout
from boucle.foundation.territories.models import Territory


@require_http_methods(["GET", "HEAD", "POST"])
@room_view
def site_list(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Show a territory's neighbouring sites and its resource requests. A POST answers a request."""
    territory = get_object_or_404(Territory, slug=slug)
    current_user.check_room_right(request, territory.pk)
    layout.set_page_context(request, territory, None)
    if request.method == "POST":
        return _take_step(request, territory, None)
    return render(request, "crisis/neighbour_sites/list.html", _build_context(request, territory, None))


@require_http_methods(["GET", "HEAD", "POST"])
@room_view
def room_site_list(request: HttpRequest, number: int) -> HttpResponseBase:
    """Show the neighbouring sites in a crisis; POST requests a resource or answers a request."""
    ctx = get_room_context(request, number)
    territory = ctx.room.situation.territory
    if forms.AnswerForm.parse(request)["request"] is not None:
        return _take_step(request, territory, ctx.room)
    return form_actions.form_page(
        request,
        forms.AskForm,
        form_options={"territory_id": territory.pk},
        save=lambda data: requests.create_request(room=ctx.room, user=ctx.user, **data),
        next_url=request.path,
        template="crisis/neighbour_sites/room.html",
        get_context=lambda: _build_context(request, territory, ctx.room),
        **build_page_context(ctx),
    )


def _take_step(request: HttpRequest, territory: Territory, room: Room | None) -> HttpResponseBase:
    user, form = request.user, forms.StepForm(request.POST)
    assert isinstance(user, User)
    found = get_object_or_404(queries.select_requests(territory, room), pk=forms.AnswerForm.parse(request)["request"])
    if forms.AnswerForm.parse(request)["is_read"]:
        requests.mark_answer_read(request=found, user=user)
    elif form.is_valid():
        form_actions.run_with_message(
            request, "", lambda: requests.take_step(request=found, room=room, user=user, **form.cleaned_data)
        )
    else:
        messages.error(request, _("Nothing was saved: check the quantity and the comment."))
    return redirect(request.path)


def _build_context(request: HttpRequest, territory: Territory, room: Room | None) -> dict[str, Any]:
    listed = list(NeighbourSite.objects.filter(territory=territory).select_related("source"))
    alerts, rows = queries.list_alerts(listed), []
    for each in queries.select_requests(territory, room):
        stuck = next((step for step in each.steps.all() if step.next_at), None)
        rows.append(
            {
                "request": each,
                "title": queries.describe(each),
                "is_undelivered": stuck is not None,
                "error": queries.format_error(stuck.error) if stuck and stuck.error else "",
                "kinds": queries.list_next_kinds(each),
            }
        )
    neighbours = [
        {
            "site": site,
            "alerts": [each for each in alerts if each.alert.source_id == site.source_id],
            "has_current_alerts": site.source is not None and site.source.is_on and coverage.is_current(site.source),
            "is_current": site.read_at and not site.error and clock.now() - site.read_at < 3 * sites.POLL_INTERVAL,
            "error": queries.format_error(site.error) if site.error else "",
        }
        for site in listed
    ]
    can_decide = accounts_rules.can(request.user, Right.DECIDE, territory_id=territory.pk, theme_id=None)
    can_ask = can_decide and any(site.is_on for site in listed)
    return {"place": territory, "rows": rows, "neighbours": neighbours, "can_decide": can_decide, "can_ask": can_ask}


@require_http_methods(["GET", "HEAD", "POST"])
@room_view
def edit_site(request: HttpRequest, slug: str, number: int | None = None) -> HttpResponseBase:
    """Add or edit a neighbouring site. Also show the URL and key that the other site needs."""
    territory, user = get_object_or_404(Territory, slug=slug), request.user
    assert isinstance(user, User)
    check_manage_sources(territory, user)
    layout.set_page_context(request, territory, None)
    own = NeighbourSite.objects.filter(territory=territory)
    site = NeighbourSite(territory=territory) if number is None else get_object_or_404(own, pk=number)
    initial = {name: getattr(site, name) for name in forms.SiteForm.base_fields}

    def save(data: dict[str, Any]) -> None:
        for name, value in data.items():
            setattr(site, name, value)
        sites.save_site(site=site, user=user)

    return form_actions.form_page(
        request,
        forms.SiteForm,
        form_options={"initial": initial},
        save=save,
        success=lambda _saved: _("“%(name)s” is updated.") % {"name": site.name},
        next_url=lambda _saved: reverse("crisis:neighbour_site", args=[slug, site.pk]),
        template="crisis/neighbour_sites/form.html",
        title=_("Neighbouring site"),
        cancel_url=reverse("crisis:neighbour_sites", args=[slug]),
        own_url=str(settings.ORIGIN).rstrip("/") + reverse("site:territory", args=[slug]),
        key=initial["key"],
    )


@csrf_exempt  # the shared key authenticates, and no cookie is read
@require_POST
def inbox(request: HttpRequest, slug: str) -> HttpResponse:
    """Receive one step of a resource request from a neighbouring site, and acknowledge it."""
    site = queries.find_by_key(slug, request.headers.get("Authorization", "").removeprefix("Bearer "))
    if site is None:
        return HttpResponse(status=HTTPStatus.UNAUTHORIZED, headers={"WWW-Authenticate": "Bearer"})
    try:
        form = forms.MessageForm({name: str(value) for name, value in json.loads(request.body).items() if value})
    except (ValueError, AttributeError, RecursionError):
        return HttpResponse(status=HTTPStatus.BAD_REQUEST)
    if not form.is_valid():
        return HttpResponse(status=HTTPStatus.BAD_REQUEST)
    message = requests.Message(**form.cleaned_data)
    try:
        requests.receive_step(neighbour=site, message=message)
    except NotAllowedError as error:
        return HttpResponse(str(error), "text/plain", HTTPStatus.CONFLICT)
    return HttpResponse(message.receipt, "text/plain")
