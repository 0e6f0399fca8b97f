"""The list of shelters, and a shelter's settings."""

from collections.abc import Callable
from typing import Any

from django.contrib import messages
from django.http import HttpRequest, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.before.plans.entries import presets
from boucle.before.town.models import Refuge
from boucle.during.crisis import rules
from boucle.during.crisis.models import Shelter
from boucle.during.crisis.queries import is_exercise
from boucle.during.crisis.shelters import queries
from boucle.during.crisis.shelters import rules as shelters_rules
from boucle.during.crisis.shelters.actions import opening, register
from boucle.during.crisis.shelters.exposure import HazardAreas
from boucle.during.crisis.shelters.forms import EditShelterForm, SearchForm, ShelterForm
from boucle.during.crisis.shelters.registry import find_shelter
from boucle.during.crisis.shelters.views.register import get_hosted_shelter
from boucle.during.crisis.views import (
    RoomContext,
    build_page_context,
    build_room_renderer,
    room_view,
    staff_view,
)
from boucle.foundation.accounts.models import User
from boucle.foundation.core import form_keys, form_pages
from boucle.foundation.core.params import get_post_int
from boucle.foundation.core.shortcuts import build_shared_url, or_404

MAX_RESULTS = 50
MAX_ACCESSES = 50


@room_view("GET", "POST")
def shelter_list(request: HttpRequest, ctx: RoomContext) -> HttpResponseBase:
    """List the shelters, open one, or search their registers. A search is a POST, so that no name is in a URL."""
    room = ctx.room
    territory = room.situation.territory
    post = request.POST
    if "refuge" in post:
        refuges = presets.select_usable_entries(Refuge, territory)
        refuge = get_object_or_404(refuges, pk=get_post_int(request, "refuge"))
        form_pages.run_with_message(
            request, "", lambda: _flash_opening(request, *opening.open_refuge(room=room, user=ctx.user, refuge=refuge))
        )
        return redirect("crisis:board" if "overview" in post else "crisis:shelters", ctx.room.pk)
    form = ShelterForm(post if "name" in post else None, territory=territory, country=territory.country)

    def open_from_form(data: dict[str, Any]) -> None:
        draft = form.build_draft()
        key = form_keys.derive(data["form_key"], room.pk)
        _flash_opening(request, *opening.open_shelter(room=room, user=ctx.user, draft=draft, form_key=key))

    return form_pages.form_page(
        request,
        form,
        save=open_from_form,
        next_url=reverse("crisis:shelters", args=[ctx.room.pk]),
        template="crisis/shelters/list.html",
        renderer=build_room_renderer(ctx),
        get_context=lambda: _describe_shelters(request, ctx),
    )


def _describe_shelters(request: HttpRequest, ctx: RoomContext) -> dict[str, Any]:
    room = ctx.room
    post = request.POST
    rows = queries.with_orders(queries.select_shelters(room)).select_related("refuge__town")
    hazards = HazardAreas(room)
    shelters = sorted(hazards.sort(rows), key=lambda each: (each.closed_at is not None, each.is_under_order))
    readable = [each for each in shelters if each.room_id == room.pk or rules.can_enter(each.room, ctx.user)]
    return {
        "shelters": shelters,
        "warnings": {each: hazards.warn(each) for each in shelters},
        "readable": readable,
        "editable": [each for each in readable if each.room_id == room.pk or rules.can_operate(each.room, ctx.user)],
        **_search(SearchForm(post if "query" in post else None), readable, ctx),
    }


def _flash_opening(request: HttpRequest, shelter: Shelter, is_new: bool) -> None:
    if queries.load_orders(shelter).is_under_order:
        messages.warning(request, _("“%(name)s” is inside an order’s area, so it is not published.") % vars(shelter))
        return
    if not is_new:
        text = _("“%(name)s” was already open.")
    elif is_exercise(shelter.room):
        text = _("“%(name)s” is open for the exercise. Nothing is published.")
    else:
        text = _("“%(name)s” is open and published. The next alert will mention it.")
    messages.success(request, text % {"name": shelter.name})


def _search(form: SearchForm, shelters: list[Shelter], ctx: RoomContext) -> dict[str, Any]:
    if not form.is_valid():
        return {"search": form}
    matches = queries.search_households(shelters, form.cleaned_data["query"])
    found = list(matches[:MAX_RESULTS])
    register.log_access(households=found, user=ctx.user, is_search=True)
    return {"search": form, "found": found, "found_count": matches.count(), "has_searched": True}


@room_view("GET", "POST")
def shelter_settings(request: HttpRequest, ctx: RoomContext, pk: int) -> HttpResponseBase:
    """Edit, close or reopen a shelter; create or revoke its check-in link; read its access log."""
    shelter = or_404(find_shelter(ctx.room.shelters.all(), pk))
    context = {**build_page_context(ctx), "register_url": reverse("crisis:shelter", args=[ctx.room.pk, shelter.pk])}
    if "overview" in request.POST and (command := _find_command(request, shelter, ctx.user, [])):
        form_pages.run_with_message(request, *command)
        return redirect("crisis:board", ctx.room.pk)
    list_url = reverse("crisis:shelters", args=[ctx.room.pk])
    return _serve_settings(request, shelter, ctx.user, "crisis/shelters/settings.html", context, list_url)


@staff_view("GET", "POST")
def hosted_settings(request: HttpRequest, slug: str, pk: int) -> HttpResponseBase:
    """Edit, share or close a shelter that the town runs for another's crisis."""
    shelter, user = get_hosted_shelter(request, slug, pk)
    register_url = reverse("crisis:hosted_shelter", args=[slug, pk])
    context = {"register_url": register_url, "slug": slug, "is_exercise": is_exercise(shelter.room)}
    return _serve_settings(request, shelter, user, "crisis/shelters/hosted_settings.html", context, register_url)


def _serve_settings(
    request: HttpRequest, shelter: Shelter, user: User, template: str, context: dict[str, Any], next_url: str
) -> HttpResponseBase:
    others = queries.list_alternatives(shelter)
    destinations = [each for each in others if each.room_id == shelter.room_id or rules.can_operate(each.room, user)]
    if command := _find_command(request, shelter, user, destinations):
        form_pages.run_with_message(request, *command)
        return redirect(request.path)
    form = EditShelterForm(form_pages.get_post_data(request), shelter=shelter)

    def save(data: dict[str, Any]) -> None:
        opening.update_shelter(shelter=shelter, user=user, draft=form.build_draft(), point=data["point"])

    def get_context() -> dict[str, Any]:
        can_manage = shelters_rules.can_manage(shelter, user)
        has_link = can_manage and register.has_valid_link(shelter)
        link = has_link and build_shared_url(
            request, reverse("crisis:shelter_link", args=[shelter.pk, shelter.link_key])
        )
        return context | {
            "shelter": shelter,
            "destinations": destinations,
            "can_manage": can_manage,
            "can_edit": shelters_rules.can_edit(shelter, user),
            "link": link,
            "accesses": shelter.accesses.select_related("user")[:MAX_ACCESSES],
        }

    return form_pages.form_page(
        request,
        form,
        save=save,
        success=_("Details updated."),
        next_url=next_url,
        template=template,
        get_context=get_context,
    )


def _find_command(
    request: HttpRequest, shelter: Shelter, user: User, destinations: list[Shelter]
) -> tuple[str, Callable[[], object]] | None:
    """Return the success message and the action for the button that the user pressed."""
    target: dict[str, Any] = {"shelter": shelter, "user": user}
    destination = next((each for each in destinations if each.pk == get_post_int(request, "to")), None)
    departing = get_post_int(request, "departing") or 0
    closed = _("Shelter closed. If an alert names it, update the alert. Unmet needs stay in the open items.")
    commands: dict[str, tuple[str, Callable[[], object]]] = {
        "link": (_("Check-in link created."), lambda: opening.set_check_in_link(**target, is_enabled=True)),
        "unlink": (_("Check-in link disabled."), lambda: opening.set_check_in_link(**target, is_enabled=False)),
        "reopen": (_("Shelter opened."), lambda: opening.reopen_shelter(**target)),
        "departing": (closed, lambda: opening.close_shelter(**target, departing=departing)),
        "to": (closed, lambda: opening.close_shelter(**target, destination=destination)),
    }
    return next((command for name, command in commands.items() if name in request.POST), None)
