"""Staff's pages about teams: list them, give them streets, print their sheets, and send one to a case."""

from collections.abc import Mapping
from typing import Any

from django.contrib import messages
from django.http import HttpRequest, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.during.cases import queries
from boucle.during.cases.enums import StatusSource
from boucle.during.cases.forms import bind_outcomes
from boucle.during.cases.models import Case
from boucle.during.crisis.models import TeamMember
from boucle.during.crisis.orders import addresses, destinations
from boucle.during.crisis.people import doors, maps
from boucle.during.crisis.people.actions import access, teams
from boucle.during.crisis.people.forms.cases import TeamForm
from boucle.during.crisis.shelters.queries import list_available
from boucle.during.crisis.signals import queries as signals_queries
from boucle.during.crisis.signals.actions import outcomes
from boucle.during.crisis.teams import rosters
from boucle.during.crisis.teams import views as teams_views
from boucle.during.crisis.teams.actions import members
from boucle.during.crisis.teams.actions import teams as teams_actions
from boucle.during.crisis.teams.forms import LinkForm, SendTeamForm, TeamsCommandForm
from boucle.during.crisis.views import (
    RoomContext,
    build_page_context,
    build_room_renderer,
    render_room,
    room_view,
)
from boucle.during.mutual_aid.models import Need
from boucle.during.mutual_aid.policy.queries import find_help_phone
from boucle.foundation.accounts.models import User
from boucle.foundation.core import form_pages, params
from boucle.foundation.core.shortcuts import build_shared_url, or_404
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.tasks.models import Task


@room_view("GET", "POST")
def team_list(request: HttpRequest, ctx: RoomContext) -> HttpResponseBase:
    """List the teams with their members, streets and tasks. A POST gives streets, or manages who may join."""
    room = ctx.room
    territory = ctx.room.situation.territory
    if _run_command(request, ctx):
        return redirect("crisis:field_staff", ctx.room.pk)
    streets = doors.list_streets(room.situation)
    form = TeamForm(request.POST if "name" in request.POST else None, streets=[each["street"] for each in streets])
    link_form = LinkForm(
        request.POST if "phone" in request.POST else None,
        country=territory.country,
        initial={"phone": room.field_phone or find_help_phone(territory) or ctx.user.phone},
    )

    def give_streets(data: dict[str, Any]) -> None:
        team = teams_actions.assign_streets(room=room, user=ctx.user, **data)
        messages.success(request, _("Streets given."))
        teams_views.flash_team_reach(request, team)

    def open_link(data: dict[str, Any]) -> None:
        members.open_link(room=room, user=ctx.user, phone=data["phone"])

    return form_pages.form_page(
        request,
        form if form.is_bound else link_form,
        save=give_streets if form.is_bound else open_link,
        next_url=reverse("crisis:field_staff", args=[ctx.room.pk]),
        template="crisis/team/teams.html",
        renderer=build_room_renderer(ctx),
        get_context=lambda: _build_list_context(request, ctx, streets) | {"form": form, "link_form": link_form},
    )


@room_view("GET", "POST")
def team_sheet(request: HttpRequest, ctx: RoomContext, pk: int) -> HttpResponseBase:
    """Show a team's link, members, tasks and doors, to print. A POST disables or replaces the link."""
    situation = ctx.room.situation
    found = get_object_or_404(situation.teams, pk=pk)
    team = found.merged_into or found
    if request.method == "POST" and TeamsCommandForm.parse(request)["replace"]:
        teams_actions.replace_link(team=team, user=ctx.user)
        teams_views.flash_team_reach(request, team)
        return redirect(request.path)
    if request.method == "POST":
        teams_actions.dismiss_team(team=team, user=ctx.user)
        return redirect("crisis:field_staff", ctx.room.pk)
    roster = or_404(rosters.find_roster(team))
    lifecycle_actions.log_contact_access(
        contacts=[line.member.contact for line in roster.lines], reader=ctx.user, is_live=True
    )
    waiting = doors.list_to_visit(situation, team.streets)
    doors.add_hints(situation, waiting)
    cases = [case for door in waiting for case in door.cases]
    access.log_access(situation=situation, cases=cases, user=ctx.user)
    context = {
        "team": team,
        "roster": roster,
        "link": build_shared_url(request, team.path) if team.path else "",
        "doors": waiting,
        "marks": waiting[0].usual_marks if waiting else [],
        "is_evacuating": any(case.is_evacuating for case in cases),
        "shelters": list_available(ctx.room),
        "directions": destinations.list_directions_of(cases),
    }
    return render_room(request, ctx, "crisis/team/sheet.html", context)


@room_view("GET", "POST")
def send_team(request: HttpRequest, ctx: RoomContext, pk: int) -> HttpResponseBase:
    """Send a team to a person, a household or an address of the list of people."""
    case = or_404(queries.select_roots(queries.select_known(ctx.room.situation).filter(pk=pk)).first())

    def save(data: dict[str, Any]) -> None:
        read_request = _find_read_request(request, case)
        last_read = params.parse_int(request.GET.get("read"), 0)
        task = teams.send_team(
            case=case, room=ctx.room, user=ctx.user, read_request=read_request, last_read=last_read, **data
        )
        teams_views.flash_task_reach(request, task)
        if not (task.detail or case.address):
            messages.warning(request, _("This task has no place. Add one to the signal: the team will be sent it."))

    return form_pages.form_page(
        request,
        SendTeamForm,
        form_options={"initial": {"title": _("Go and help: entry no. %(number)d") % {"number": case.pk}}},
        save=save,
        success=_("Your changes are saved."),
        next_url=reverse("crisis:party", args=[ctx.room.pk, case.pk]),
        template="crisis/people/team.html",
        get_context=lambda: {**build_page_context(ctx), "case": case},
    )


def _run_command(request: HttpRequest, ctx: RoomContext) -> bool:
    """Disable the link for joining, or remove a member. Return whether the request asked for either."""
    command = TeamsCommandForm.parse(request)
    if command["close"]:
        members.close_link(room=ctx.room, user=ctx.user)
    elif member := TeamMember.objects.filter(team__situation=ctx.room.situation, pk=command["remove"]).first():
        members.remove_member(member=member, user=ctx.user)
        messages.success(request, _("Removed. The team’s former link and QR code no longer work."))
        teams_views.flash_team_reach(request, member.team)
    return bool(command["close"] or command["remove"])


def _build_list_context(request: HttpRequest, ctx: RoomContext, streets: list[dict[str, Any]]) -> dict[str, Any]:
    room = ctx.room
    listed = rosters.list_rosters(ctx.room.situation)
    lifecycle_actions.log_contact_access(
        contacts=[line.member.contact for each in listed for line in each.lines], reader=ctx.user, is_live=True
    )
    owners = {street: each.team.name for each in listed for street in each.team.streets}
    remaining = {each["street"]: each["remaining"] for each in streets}
    can_join = room.join_key and not room.situation.is_closed
    return {
        "rosters": [(each, sum(remaining.get(street, 0) for street in each.team.streets)) for each in listed],
        "streets": [each | {"team": owners.get(each["street"], "")} for each in streets],
        "unplaced_count": queries.select_unplaced(room.situation).count(),
        "maps": list(filter(None, map(maps.build_door_map, addresses.select_evacuated_zones(room.situation)))),
        "link": build_shared_url(request, reverse("crisis:join", args=[room.pk, room.join_key])) if can_join else "",
    }


def _find_read_request(request: HttpRequest, case: Case) -> Need | None:
    """Return the request for help whose page led here, unless it has raised a new alarm since."""
    needs = Need.objects.filter(queries.match_group(case, "case__"))
    found = (each for each in needs if each.contribution.reference == request.GET.get("request"))
    return next((each for each in found if str(len(each.danger_text)) == request.GET.get("seen")), None)


def save_task_news(*, task: Task, user: User | None, data: Mapping[str, Any], **kwargs: Any) -> None:
    """Read the fields that the tag `task_outcomes` adds to a task's form. This receives `finish_posted`."""
    author: dict[str, Any] = {"user": user} if user else {"source": StatusSource.DOOR, "team": task.role}
    answers = bind_outcomes(data, signals_queries.select_task_cases(task), prefix=f"task{task.pk}")
    news = {each.case: report for each in answers if (report := each.build_report(**author))}
    outcomes.record_task_news(task=task, news=news)
