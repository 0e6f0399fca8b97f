"""The damage survey: its streets for staff, and its doors behind a team's link."""

from django.conf import settings
from django.core.exceptions import BadRequest
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.csrf import csrf_exempt
from django.views.decorators.http import require_POST

from boucle.after.recovery.actions import survey
from boucle.after.recovery.forms import MarkForm, PlacesForm, TeamForm
from boucle.after.recovery.models import Visit
from boucle.after.recovery.queries import recoveries
from boucle.after.recovery.views import lookups
from boucle.during.crisis.teams.queries import select_teams
from boucle.during.crisis.teams.views import find_linked_team, render_closed
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import params
from boucle.foundation.core.form_pages import form_page


@member_view("GET", "POST")
def street_list(request: MemberRequest, number: int) -> HttpResponse:
    """Show how far the survey is, and give streets to a team or take them back."""
    recovery = lookups.get_recovery(request, number)
    if team_id := params.get_post_int(request, "release"):
        survey.release_team(recovery=recovery, user=request.user, team_id=team_id)
        return redirect(request.path)
    streets = recoveries.list_streets(recovery.visits.all())
    return form_page(
        request,
        TeamForm,
        form_options={"streets": [each["street"] for each in streets]},
        save=lambda data: survey.assign_streets(recovery=recovery, user=request.user, **data),
        success=_("The streets are assigned. Give the team its link."),
        next_url=request.path,
        template="recovery/survey.html",
        recovery=recovery,
        streets=streets,
        teams=recovery.teams.all(),
        known_teams=select_teams(recovery.situation).filter(situation__territory=recovery.territory_id),
        origin=settings.ORIGIN.rstrip("/"),
    )


@member_view("GET", "POST")
def add_places(request: MemberRequest, number: int) -> HttpResponse:
    """Add streets or addresses to the survey."""
    recovery = lookups.get_recovery(request, number)
    back = reverse("recovery:survey", args=[number])
    return form_page(
        request,
        PlacesForm,
        save=lambda data: survey.add_places(recovery=recovery, user=request.user, **data),
        next_url=back,
        cancel_url=back,
        title=_("Add streets"),
    )


@csrf_exempt  # the secret URL authenticates the user, whose browser may not keep cookies
@require_POST
def mark_door(request: HttpRequest, pk: int, key: str, door: int) -> HttpResponseBase:
    """Record what a team saw at a door, or at a missing address beside it."""
    team = find_linked_team(request, pk, key)
    if team is None:
        return render_closed(request)
    # A mark that waited on a phone is accepted even if its street has since gone to another team.
    found = get_object_or_404(Visit, recovery__teams=team, pk=door)
    mark = MarkForm.parse(request)
    if not mark["status"] or ("address" in request.POST and not mark["address"]):
        raise BadRequest
    if mark["address"]:
        survey.mark_new_door(neighbour=found, address=mark["address"], damage=mark["status"], team=team)
    else:
        survey.mark_door(visit=found, damage=mark["status"], team=team)
    return redirect(f"{recoveries.build_street_path(team, found.door.street)}#door-{door}")
