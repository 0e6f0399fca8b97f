"""The page of a room's resources."""

from typing import Any

from django.contrib import messages
from django.http import HttpRequest, HttpResponseBase
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.during.crisis.teams import stocks as teams_stocks
from boucle.during.crisis.teams.actions import resources
from boucle.during.crisis.teams.forms import CommitmentForm, ResourceForm
from boucle.during.crisis.teams.stocks import Stock
from boucle.during.crisis.views import RoomContext, build_room_renderer, room_view
from boucle.foundation.core import form_pages
from boucle.foundation.core.params import get_post_int


@room_view("GET", "POST")
def resource_list(request: HttpRequest, ctx: RoomContext) -> HttpResponseBase:
    """List, add, commit and release equipment and teams. `?resource=<key>` shows the form to commit a resource."""
    room = ctx.room
    post = request.POST
    stocks = teams_stocks.list_stocks(ctx.room)
    if "release" in post or "broken" in post:
        _release(request, ctx, stocks)
        return redirect("crisis:resources", ctx.room.pk)
    if "repaired" in post:
        _repair(request, ctx, stocks)
        return redirect("crisis:resources", ctx.room.pk)
    chosen = next((each for each in stocks if each.key == request.GET.get("resource")), None)
    if "resource" in request.GET and chosen is None:
        messages.error(request, _("This resource is no longer listed."))
        return redirect("crisis:resources", ctx.room.pk)
    adding = ResourceForm(post if "name" in post else None, auto_id="new_%s")
    initial = {"quantity": chosen.available or 1} if chosen and chosen.is_team else {}
    form = CommitmentForm(post if chosen and post and not adding.is_bound else None, room=room, initial=initial)

    def save(data: dict[str, Any]) -> None:
        if chosen and form.is_bound:
            _commit(request, ctx, chosen, form)
        else:
            resources.add_resource(room=room, user=ctx.user, **data)

    return form_pages.form_page(
        request,
        adding if adding.is_bound else form,
        save=save,
        next_url=reverse("crisis:resources", args=[ctx.room.pk]),
        template="crisis/resources/list.html",
        renderer=build_room_renderer(ctx),
        get_context=lambda: {"form": form, "adding": adding, "chosen": chosen, **_build_stock_context(ctx, stocks)},
    )


def _build_stock_context(ctx: RoomContext, stocks: list[Stock]) -> dict[str, Any]:
    rows = [_build_row(each, ctx) for each in stocks]
    return {
        "idle": teams_stocks.select_idle_commitments(ctx.room.pk),
        "groups": [
            (title, listed)
            for title, is_team in ((_("Equipment and vehicles"), False), (_("Teams and volunteers"), True))
            if (listed := [row for row in rows if row["stock"].is_team == is_team])
        ],
    }


def _build_row(stock: Stock, ctx: RoomContext) -> dict[str, Any]:
    uses = [
        (each, teams_stocks.describe(each, ctx.room), resources.can_release(each, ctx.room, ctx.user))
        for each in stock.commitments
    ]
    return {"stock": stock, "uses": uses, "loans": [teams_stocks.describe_loan(each) for each in stock.loans]}


def _commit(request: HttpRequest, ctx: RoomContext, stock: Stock, form: CommitmentForm) -> None:
    draft = resources.CommitmentDraft(**form.cleaned_data, is_out_of_service="out_of_service" in request.POST)
    repeated = resources.commit(room=ctx.room, user=ctx.user, stock=stock, draft=draft)
    messages.success(request, _("“%(name)s” is updated.") % {"name": stock.source.name})
    if repeated:
        earlier = " ; ".join(teams_stocks.describe(each, ctx.room) for each in repeated)
        messages.warning(
            request, _("Check that it is not counted twice. Already recorded: %(uses)s.") % {"uses": earlier}
        )


def _release(request: HttpRequest, ctx: RoomContext, stocks: list[Stock]) -> None:
    is_broken = "broken" in request.POST
    pk = get_post_int(request, "broken" if is_broken else "release")
    if found := next((each for stock in stocks for each in stock.commitments if each.pk == pk), None):
        form_pages.run_with_message(
            request,
            _("“%(name)s” is updated.") % {"name": found.resource.name},
            lambda: resources.release(room=ctx.room, user=ctx.user, commitment=found, is_broken=is_broken),
        )
    else:
        messages.warning(request, _("This resource was already released."))


def _repair(request: HttpRequest, ctx: RoomContext, stocks: list[Stock]) -> None:
    if stock := next((each for each in stocks if each.key == request.POST["repaired"]), None):
        updated = _("“%(name)s” is updated.") % {"name": stock.source.name}
        form_pages.run_with_message(
            request, updated, lambda: resources.repair(room=ctx.room, user=ctx.user, stock=stock)
        )
    else:
        messages.error(request, _("This resource is no longer listed."))
