"""Door to door: give streets to teams, print their sheets, and mark doors through a team's secret link."""

from typing import Any
from urllib.parse import urlencode

from django.contrib import messages
from django.http import HttpRequest, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils.crypto import constant_time_compare
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.csrf import csrf_exempt
from django.views.decorators.gzip import gzip_page
from django.views.decorators.http import require_http_methods, require_safe

from boucle.during.cases import queries
from boucle.during.cases.enums import StatusSource
from boucle.during.cases.models import Case
from boucle.during.crisis.forms import SeenField
from boucle.during.crisis.models import DoorTeam
from boucle.during.crisis.people import addresses, display, maps
from boucle.during.crisis.people.actions import access, marks, orders
from boucle.during.crisis.people.doors import Door, list_doors
from boucle.during.crisis.people.forms import StatusForm, TeamForm
from boucle.during.crisis.shelters.queries import list_available
from boucle.during.crisis.views import get_room_context, render_room, room_view
from boucle.foundation.core import page_cache
from boucle.foundation.lifecycle.views import form_actions
from boucle.foundation.situations.views import layout

FORM_METHODS = ["GET", "HEAD", "POST"]
USUAL_MARKS, OTHER_MARKS = ("left", "warned", display.UNANSWERED), ("transport", "refuses", "help")


@require_http_methods(FORM_METHODS)
@room_view
def street_list(request: HttpRequest, number: int) -> HttpResponseBase:
    """Show what is left to do in each street of an evacuation, and give streets to a team."""
    ctx = get_room_context(request, number)
    situation = ctx.room.situation
    streets = queries.list_streets(situation)
    form = TeamForm(form_actions.get_post_data(request), streets=[each["street"] for each in streets])
    if form_actions.run_form_action(
        form, lambda: orders.assign_streets(room=ctx.room, user=ctx.user, **form.cleaned_data)
    ):
        messages.success(request, _("Streets given. Open the team’s sheet to hand out its link."))
        return redirect(request.path)
    teams = list(situation.door_teams.exclude(link_key=""))
    owners = {street: team.name for team in teams for street in team.streets}
    streets = [each | {"team": owners.get(each["street"], "")} for each in streets]
    context = {
        "form": form,
        "streets": streets,
        "teams": [(team, sum(each["remaining"] for each in streets if each["team"] == team.name)) for team in teams],
        "maps": list(filter(None, map(maps.build_door_map, addresses.select_evacuated_zones(situation)))),
    }
    return render_room(request, ctx, "crisis/people/streets.html", context, status=form_actions.get_form_status(form))


@require_http_methods(FORM_METHODS)
@room_view
def team_sheet(request: HttpRequest, number: int, pk: int) -> HttpResponseBase:
    """Show a team's link and its doors, to print. A POST disables the link."""
    ctx = get_room_context(request, number)
    situation = ctx.room.situation
    team = get_object_or_404(situation.door_teams.exclude(link_key=""), pk=pk)
    if request.method == "POST":
        orders.dismiss_team(team=team)
        return redirect("crisis:door_streets", number)
    doors = [door for door in list_doors(list(queries.select_doors(situation, team.streets))) if door.is_open]
    access.log_access(situation=situation, cases=[door.row.case for door in doors], user=ctx.user)
    context = {
        "team": team,
        "link": request.build_absolute_uri(reverse("crisis:doors", args=[team.pk, team.link_key])),
        "doors": doors,
        "shelters": list_available(ctx.room),
    }
    return render_room(request, ctx, "crisis/people/sheet.html", context)


@require_safe
@never_cache
@gzip_page
def door_list(request: HttpRequest, pk: int, key: str) -> HttpResponseBase:
    """List a team's doors, one street at a time. Each street is saved on the phone, for when the network fails."""
    team = _find_team(request, pk, key)
    if team is None:
        return _render_closed(request)
    streets = queries.list_streets(team.situation, team.streets)
    street = next((each for each in streets if each["street"] == request.GET.get("street")), next(iter(streets), None))
    doors = list(queries.select_doors(team.situation, [street["street"]])) if street else []
    access.log_access(situation=team.situation, cases=doors, user=None, team=team.name)
    for each in streets:
        each["url"] = f"{request.path}?{urlencode({'street': each['street']})}"
        each["is_current"] = each is street
    context = {
        "streets": sorted(streets, key=lambda each: each["street"]),
        "street": street,
        "offline_urls": " ".join(each["url"] for each in streets),
        "doors": list_doors(doors),
    }
    return _render(request, "crisis/people/doors.html", team, context)


@csrf_exempt  # the secret URL authenticates the user, whose browser may not keep cookies
@never_cache
@require_http_methods(FORM_METHODS)
def door_detail(request: HttpRequest, pk: int, key: str, door: int) -> HttpResponseBase:
    """Mark a door, with a note if needed. A mark is accepted even if the street has since gone to another team."""
    team = _find_team(request, pk, key)
    if team is None:
        return _render_closed(request)
    case = get_object_or_404(queries.select_all(team.situation).exclude(street=""), pk=door)
    found = _build_door(team, case)
    form = StatusForm(form_actions.get_post_data(request))
    back = reverse("crisis:doors", args=[pk, key])
    back += f"?{urlencode({'street': case.street})}#door-{case.pk}"
    if form.is_valid():
        seen = {each.pk: SeenField().clean(request.POST.get(f"seen_at_{each.pk}")) for each in found.residents}
        marks.mark_door(door=found, report=form.build_report(source=StatusSource.DOOR, team=team.name), seen=seen)
        return redirect(back)
    if case.street not in team.streets:
        return redirect(back)
    access.log_access(situation=team.situation, cases=[case], user=None, team=team.name)
    context = {"form": form, "door": found, "row": found.row, "case": case, "back": back}
    return _render(request, "crisis/people/door.html", team, context, form_actions.get_form_status(form))


def _build_door(team: DoorTeam, case: Case) -> Door:
    others = queries.select_doors(team.situation, [case.street]).filter(number=case.number)
    return next((each for each in list_doors(list(others)) if each.row.case == case), Door(display.Row(case)))


def _find_team(request: HttpRequest, pk: int, key: str) -> DoorTeam | None:
    teams = DoorTeam.objects.filter(situation__closed_at=None).exclude(link_key="")
    team = teams.select_related("situation__territory", "situation__room").filter(pk=pk).first()
    if team is None or not constant_time_compare(team.link_key, key):
        return None
    layout.set_page_context(request, team.situation.territory, team.situation)
    return team


def _render(
    request: HttpRequest, template: str, team: DoorTeam, context: dict[str, Any], status: int = 200
) -> HttpResponseBase:
    labels = {each: display.get_label(each, "") for each in (*USUAL_MARKS, *OTHER_MARKS)} | {"left": _("Cleared")}
    shared = {
        "team": team,
        "room": team.situation.room,
        "shelters": list_available(team.situation.room),
        "usual": [(each, labels[each]) for each in USUAL_MARKS],
        "rare": [(each, labels[each]) for each in OTHER_MARKS],
    }
    return page_cache.mark_private(render(request, template, shared | context, status=status))


def _render_closed(request: HttpRequest) -> HttpResponseBase:
    return page_cache.mark_private(render(request, "crisis/team/join_closed.html", status=404))
