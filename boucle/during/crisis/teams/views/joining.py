"""The pages on which a field worker joins a team: through the crisis's link, or through the team's own."""

from typing import Any

from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import redirect, render
from django.utils.crypto import constant_time_compare
from django.views.decorators.cache import never_cache
from django.views.decorators.csrf import csrf_exempt
from django.views.decorators.http import require_http_methods

from boucle.during.crisis.models import Room, Team, TeamMember
from boucle.during.crisis.teams import queries
from boucle.during.crisis.teams.actions import members
from boucle.during.crisis.teams.forms import JoinForm, MemberForm
from boucle.foundation.core import form_pages, page_cache, tokens
from boucle.foundation.situations.views import layout
from boucle.foundation.tasks import queries as tasks_queries

COOKIE = "field_member"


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
