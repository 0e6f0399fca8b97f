"""The pages of tasks, of joining a team and of equipment."""

from typing import Any

from django.contrib import messages
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.crypto import constant_time_compare
from django.utils.translation import gettext as _
from django.utils.translation import ngettext
from django.views.decorators.cache import never_cache
from django.views.decorators.csrf import csrf_exempt
from django.views.decorators.http import require_http_methods

from boucle.before.plans.activation.views.activations import render_board
from boucle.during.crisis.models import Room, Team, TeamMember
from boucle.during.crisis.teams import queries
from boucle.during.crisis.teams import stocks as teams_stocks
from boucle.during.crisis.teams.actions import members, resources, tasks
from boucle.during.crisis.teams.forms import CommitmentForm, JoinForm, MemberForm, ResourceForm, TaskForm
from boucle.during.crisis.teams.stocks import Stock
from boucle.during.crisis.views import RoomContext, build_room_renderer, room_view
from boucle.foundation.core import form_pages, page_cache, tokens
from boucle.foundation.core.params import get_post_int, parse_int
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.messages.actions.notifier import list_mobiles
from boucle.foundation.situations.views import layout
from boucle.foundation.sms import queries as sms_queries
from boucle.foundation.tasks import queries as tasks_queries
from boucle.foundation.tasks.models import Task
from boucle.foundation.territories.models import Territory

COOKIE = "field_member"


def flash_task_reach(request: HttpRequest, task: Task) -> None:
    _flash_reach(request, task.role, list(Contact.objects.filter(entrusted__task=task)), task.territory)


def flash_team_reach(request: HttpRequest, team: Team) -> None:
    _flash_reach(request, team.name, list(queries.select_contacts(team)), team.situation.territory)


def _flash_reach(request: HttpRequest, name: str, contacts: list[Contact], territory: Territory) -> None:
    has_gateway = sms_queries.has_gateway()
    count = sum(bool(each.email or (has_gateway and list_mobiles(each.phone, territory))) for each in contacts)
    if not count:
        text = _("%(team)s: nobody could be texted. Call them, or hand them their link from the page “Teams”.")
        messages.warning(request, text % {"team": name})
        return
    text = ngettext(
        "%(team)s: a message is queued for %(count)d person.",
        "%(team)s: a message is queued for %(count)d people.",
        count,
    )
    messages.info(request, text % {"team": name, "count": count})


@csrf_exempt  # the secret URL authenticates the user, whose browser may not keep cookies
@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def join_any_team(request: HttpRequest, number: int, key: str) -> HttpResponseBase:
    """Join a team without an account. A phone that has already joined goes straight to its team's page."""
    room = Room.objects.select_related("situation__territory").filter(pk=number).first() if number < 2**63 else None
    if room is None or room.situation.is_closed or not constant_time_compare(room.join_key, key):
        return render_closed(request)
    layout.set_page_context(request, room.situation.territory, room.situation)
    return _join(request, room, None)


@csrf_exempt  # as above
@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def join_team(request: HttpRequest, pk: int, key: str) -> HttpResponseBase:
    """Join the team whose link this is, in order to get its SMS."""
    team = find_linked_team(request, pk, key)
    if team is None or team.situation.is_closed:
        return render_closed(request)
    return _join(request, team.situation.room, team)


def find_linked_team(request: HttpRequest, pk: int, key: str) -> Team | None:
    """Return the team of a private link, and lay the page out for its crisis."""
    team = queries.find_team_with_link(pk)
    if team is None or not constant_time_compare(team.link_key, key):
        return None
    layout.set_page_context(request, team.situation.territory, team.situation)
    return queries.find_team_with_link(team.merged_into_id) if team.merged_into_id else team


def render_closed(request: HttpRequest) -> HttpResponseBase:
    return page_cache.mark_private(render(request, "crisis/team/join_closed.html", status=404))


def _join(request: HttpRequest, room: Room, team: Team | None) -> HttpResponseBase:
    known = tasks_queries.find_contact_by_token(request.COOKIES.get(COOKIE, ""))
    if known is not None and room.situation.teams.filter(members__contact=known).exists():
        return redirect(tasks_queries.build_contact_path(known))
    chosen: dict[str, Any] = {"role": team.name} if team else {}
    response = form_pages.form_page(
        request,
        MemberForm if team else JoinForm,
        form_options={"country": room.situation.territory.country},
        save=lambda data: members.join(room=room, **data, **chosen),
        next_url=lambda member: _redirect_to_team(request, member),
        template="crisis/team/join.html",
        team=team,
        roles=[] if team else queries.list_roles(room),
    )
    return page_cache.mark_private(response)


def _redirect_to_team(request: HttpRequest, member: TeamMember) -> HttpResponse:
    response = redirect(tasks_queries.build_contact_path(member.contact))
    tokens.set_device_cookie(response, COOKIE, tasks_queries.SIGNER.sign(member.contact_id), path=request.path)
    return response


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


@room_view("GET", "POST")
def task_board(request: HttpRequest, ctx: RoomContext) -> HttpResponseBase:
    """Show a crisis's tasks and roll call, or add a task. `?again=<id>` prefills the form from a declined task."""
    situation = ctx.room.situation
    again = parse_int(request.GET.get("again"), 0)
    refused = situation.tasks.filter(pk=again, is_refused=True).values("title", "place").first() if again else None
    form = TaskForm(form_pages.get_post_data(request), initial=dict(refused or {}))

    def add(_data: dict[str, Any]) -> None:
        task = tasks.add_task(room=ctx.room, user=ctx.user, draft=form.build_draft(situation.territory), role=ctx.role)
        messages.success(request, _("Task assigned: %(title)s") % {"title": task.title})
        flash_task_reach(request, task)

    return form_pages.form_page(
        request,
        form,
        save=add,
        next_url=reverse("crisis:tasks", args=[ctx.room.pk]),
        render_form=lambda: render_board(
            request, situation, getattr(situation, "activation", None), is_staff=True, task_form=form
        ),
    )
