"""The pages of requests and of neighbouring sites, and the inbox that receives those sites' messages."""

import json
from collections.abc import Callable
from functools import cache
from http import HTTPStatus
from typing import Any

from django.conf import settings
from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.csrf import csrf_exempt
from django.views.decorators.http import require_POST

from boucle.before.town.records.numbers import map_duty_lines
from boucle.during.crisis import rules
from boucle.during.crisis.enums import RequestStepKind
from boucle.during.crisis.models import NeighbourSite, ResourceRequest, Room
from boucle.during.crisis.models.neighbour_sites import PLACES
from boucle.during.crisis.neighbour_sites import forms, offers, queries
from boucle.during.crisis.neighbour_sites.actions import loans, requests, sites
from boucle.during.crisis.queries import is_exercise
from boucle.during.crisis.sources import coverage
from boucle.during.crisis.views import (
    RoomContext,
    build_page_context,
    get_managed_territory,
    get_territory_and_user,
    room_view,
    staff_view,
)
from boucle.during.mutual_aid.policy.queries import find_help_phone
from boucle.foundation.accounts.models import User
from boucle.foundation.core import form_pages, restores
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.territories.models import Territory


@staff_view("GET", "POST")
def site_list(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Show a territory's neighbouring sites and its resource requests. A POST answers a request."""
    territory, user = get_territory_and_user(request, slug)
    if request.method == "POST":
        return _take_step(request, user, territory, None)
    return render(request, "crisis/neighbour_sites/list.html", _build_context(request, territory, None))


@room_view("GET", "POST")
def room_site_list(request: HttpRequest, ctx: RoomContext) -> HttpResponseBase:
    """Show the neighbouring sites in a crisis; POST requests a resource or answers a request."""
    territory = ctx.room.situation.territory
    if forms.AnswerForm.parse(request)["request"] is not None:
        return _take_step(request, ctx.user, territory, ctx.room)
    return form_pages.form_page(
        request,
        forms.AskForm,
        form_options={"territory_id": territory.pk},
        save=lambda data: requests.create_request(room=ctx.room, user=ctx.user, **data),
        next_url=request.path,
        template="crisis/neighbour_sites/room.html",
        get_context=lambda: _build_context(request, territory, ctx.room),
        **build_page_context(ctx),
    )


def _take_step(request: HttpRequest, user: User, territory: Territory, room: Room | None) -> HttpResponseBase:
    form = forms.StepForm(request.POST)
    found = queries.select_requests(territory, room).filter(pk=forms.AnswerForm.parse(request)["request"]).first()
    if found is None:  # the group has passed it on
        messages.error(request, _("This request has changed meanwhile: check its steps."))
    elif forms.AnswerForm.parse(request)["is_read"]:
        requests.mark_answer_read(request=found, user=user)
    elif form.is_valid():
        form_pages.run_with_message(
            request, "", lambda: requests.take_step(request=found, room=room, user=user, **form.cleaned_data)
        )
    else:
        messages.error(request, _("Nothing was saved: check the quantity and the comment."))
    return redirect(request.path)


def _build_context(request: HttpRequest, territory: Territory, room: Room | None) -> dict[str, Any]:
    listed = list(NeighbourSite.objects.filter(territory=territory).select_related("source"))
    alerts = queries.list_alerts(listed)
    find_phone = cache(_find_duty_line)
    rows = [_build_row(each, find_phone) for each in queries.select_requests(territory, room)]
    neighbours = [
        {
            "site": site,
            "alerts": [each for each in alerts if each.alert.source_id == site.source_id],
            "has_current_alerts": site.source is not None and site.source.is_on and coverage.is_current(site.source),
            "is_current": sites.is_current(site),
            "error": queries.format_error(site.error) if site.error else "",
        }
        for site in listed
    ]
    can_decide = rules.can_manage(territory, request.user)
    can_ask = can_decide and any(site.is_on for site in listed)
    return {"place": territory, "rows": rows, "neighbours": neighbours, "can_decide": can_decide, "can_ask": can_ask}


def _find_duty_line(town: Territory) -> str:
    return map_duty_lines([town.pk]).get(town.pk) or find_help_phone(town)


def _build_row(request: ResourceRequest, find_phone: Callable[[Territory], str]) -> dict[str, Any]:
    stuck = next((step for step in request.steps.all() if step.next_at), None)
    party = request.party
    return {
        "request": request,
        "title": queries.describe(request),
        "phone": party.phone if isinstance(party, NeighbourSite) else find_phone(party),
        "is_undelivered": stuck is not None,
        "is_unassigned": queries.is_unassigned(request),
        "error": queries.format_error(stuck.error) if stuck and stuck.error else "",
        "kinds": queries.list_next_kinds(request),
    }


@room_view("GET", "POST")
def create_request(request: HttpRequest, ctx: RoomContext) -> HttpResponseBase:
    """Ask the owner of `?offer=<key>` for equipment or places in a shelter. Without it, ask the group."""
    key = request.GET.get("offer", "")
    rules.check_publish(ctx.room, ctx.user)
    territory = ctx.room.situation.territory
    is_for_places = key.startswith("refuge")
    listed = offers.list_offers(territory, is_played=is_exercise(ctx.room), is_for_places=is_for_places)
    offer = next((each for each in listed if each.key == key), None)
    back_url = reverse("crisis:shelters" if is_for_places else "crisis:resources", args=[ctx.room.pk])
    if key and offer is None:
        messages.error(request, _("This is no longer on offer."))
        return redirect(back_url)

    def save(data: dict[str, Any]) -> None:
        draft = loans.RequestDraft(**data, record=offer.record if offer else None)
        _flash_asked(request, loans.ask(room=ctx.room, user=ctx.user, draft=draft))

    return form_pages.form_page(
        request,
        forms.RequestForm if offer else forms.GroupRequestForm,
        form_options={"initial": {"variety": request.GET.get("variety")}},
        save=save,
        next_url=reverse("crisis:room_neighbour_sites", args=[ctx.room.pk]),
        template="crisis/neighbour_sites/ask.html",
        offer=offer,
        cancel_url=back_url,
        **build_page_context(ctx),
    )


def _flash_asked(request: HttpRequest, asked: loans.Asked) -> None:
    lender = {"place": asked.request.territory.name}
    if not asked.is_notified:
        messages.warning(request, _("The request is saved, but we cannot notify %(place)s: phone them.") % lender)
    elif asked.request.state == RequestStepKind.ASKED:
        messages.success(request, _("The request awaits the answer of %(place)s.") % lender)
    else:
        messages.success(request, _("“%(name)s” is updated.") % {"name": asked.request.name})


@staff_view("GET", "POST")
def assign_request(request: HttpRequest, slug: str, number: int) -> HttpResponseBase:
    """Choose whose equipment or shelter answers a request that a commune made to its group."""
    group, user = get_managed_territory(request, slug)
    found = queries.select_requests(group, None).filter(pk=number).first()
    if found is None and request.method != "POST" and restores.get_lost_period():
        raise Http404  # its page says what the restore lost
    if found is None or found.partner is None or not queries.is_unassigned(found):
        messages.warning(request, _("This request has changed meanwhile: check its steps."))
        return redirect("crisis:neighbour_sites", slug)
    pool = offers.rank(offers.list_pool(group, is_played=found.is_exercise), found.partner)
    listed = [each for each in pool if (each.variety == PLACES) == found.is_for_places]
    if request.method != "POST":
        listed.sort(key=lambda each: each.variety != found.variety)
        context = {"place": group, "asked": found, "title": queries.describe(found), "offers": listed}
        return render(request, "crisis/neighbour_sites/assign.html", context)
    offer = next((each for each in listed if each.key == request.POST.get("offer")), None)

    def assign() -> None:
        if offer is None:
            raise NotAllowedError(_("This is no longer on offer."))
        _flash_asked(request, loans.assign(request=found, user=user, record=offer.record))

    return redirect(queries.build_url(found) if form_pages.run_with_message(request, "", assign) else request.path)


@staff_view("GET", "POST")
def edit_site(request: HttpRequest, slug: str, number: int | None = None) -> HttpResponseBase:
    """Add or edit a neighbouring site. Also show the URL and key that the other site needs."""
    territory, user = get_managed_territory(request, slug)
    own = NeighbourSite.objects.filter(territory=territory)
    site = NeighbourSite(territory=territory) if number is None else get_object_or_404(own, pk=number)
    initial = {name: getattr(site, name) for name in forms.SiteForm.base_fields}

    def save(data: dict[str, Any]) -> None:
        for name, value in data.items():
            setattr(site, name, value)
        sites.save_site(site=site, user=user)

    return form_pages.form_page(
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
    except ValueError, AttributeError, RecursionError:
        return HttpResponse(status=HTTPStatus.BAD_REQUEST)
    if not form.is_valid():
        return HttpResponse(status=HTTPStatus.BAD_REQUEST)
    message = requests.Message(**form.cleaned_data)
    try:
        requests.receive_step(neighbour=site, message=message)
    except NotAllowedError as error:
        return HttpResponse(str(error), "text/plain", HTTPStatus.CONFLICT)
    return HttpResponse(message.receipt, "text/plain")
