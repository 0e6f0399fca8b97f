"""A team's page, behind its private link: its emergencies, its tasks and its doors."""

from typing import Any
from urllib.parse import urlencode

from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import redirect, render
from django.urls import reverse
from django.views.decorators.cache import never_cache
from django.views.decorators.csrf import csrf_exempt
from django.views.decorators.gzip import gzip_page
from django.views.decorators.http import require_http_methods

from boucle.during.cases import queries
from boucle.during.cases.enums import StatusSource
from boucle.during.cases.models import Case
from boucle.during.crisis.forms import SeenField
from boucle.during.crisis.models import Team
from boucle.during.crisis.orders import destinations
from boucle.during.crisis.people import display, doors
from boucle.during.crisis.people.actions import access, marks
from boucle.during.crisis.people.forms.cases import DoorForm
from boucle.during.crisis.shelters.queries import list_available
from boucle.during.crisis.teams import queries as teams_queries
from boucle.during.crisis.teams.views import find_linked_team, render_closed
from boucle.foundation.core import clock, form_pages, page_cache
from boucle.foundation.core.params import get_post_int
from boucle.foundation.tasks.views import answer_task

FORM_METHODS = ["GET", "HEAD", "POST"]
MAX_ENDED_TASKS = 5


@csrf_exempt  # the secret URL authenticates the user, whose browser may not keep cookies
@never_cache
@gzip_page
@require_http_methods(FORM_METHODS)
def team_page(request: HttpRequest, pk: int, key: str) -> HttpResponseBase:
    """Show a team its emergencies, its tasks and the doors of one street. A POST answers a task.

    Each street is saved on the phone, for when the network fails. A closed crisis leaves only open tasks and the
    damage survey.
    """
    team = find_linked_team(request, pk, key)
    if team is None:
        return render_closed(request)
    tasks = teams_queries.select_team_tasks(team)
    if request.method == "POST":
        return answer_task(request, tasks, None)
    open_tasks = list(tasks.open())
    survey = teams_queries.find_survey(team, request.GET.get("street", ""))
    if team.situation.is_closed and not open_tasks and not survey:
        return render_closed(request)
    context = {
        "survey": survey,
        "offline_urls": survey.get("offline_urls", ""),
        "rescues": [task for task in open_tasks if task.is_rescue],
        "tasks": [task for task in open_tasks if not task.is_rescue],
        "ended": list(tasks.exclude(ended_at=None).order_by("-ended_at")[:MAX_ENDED_TASKS]),
        "contacts": teams_queries.select_contacts(team),
        "now": clock.now(),
    }
    if team.streets and not team.situation.is_closed:
        context |= _build_doors_context(request, team)
    return _render(request, "crisis/team/page.html", team, context)


@csrf_exempt  # as above
@never_cache
@require_http_methods(FORM_METHODS)
def door_detail(request: HttpRequest, pk: int, key: str, door: int) -> HttpResponseBase:
    """Mark a door, with a note if needed. A mark is accepted even if the street has since gone to another team."""
    team = find_linked_team(request, pk, key)
    if team is None or team.situation.is_closed:
        return render_closed(request)
    case = next(iter(queries.list_in_street(team.situation_id, pk=door, at=clock.now())), None)
    if case is None:
        raise Http404
    found = _build_door(team, case)
    back = f"{team.path}?{urlencode({'street': case.street})}#door-{case.pk}"
    questions = marks.select_questions(found, team.name)
    if "answer" in request.POST:
        is_danger = request.POST["answer"] == "danger"
        marks.answer_question(door=found, team=team.name, note_id=get_post_int(request, "other"), is_danger=is_danger)
        return redirect(back)
    form = DoorForm(form_pages.get_post_data(request))

    def show() -> HttpResponse:
        if case.street not in team.streets:
            return _leave_door(form, back)
        access.log_access(situation=team.situation, cases=found.cases, user=None, team=team.name)
        found.doubted_ids = doors.find_doubted_ids(team.situation_id)
        context = {"form": form, "door": found, "row": found.row, "case": case, "back": back}
        context |= {"usual": found.usual_marks, "rare": found.rare_marks, "notes": list(questions)}
        return _render(request, "crisis/people/door.html", team, context, form_pages.get_form_status(form))

    def find_next_url(marked: doors.Door) -> str:
        is_asked = form.cleaned_data["note"] and marks.select_questions(marked, team.name).exists()
        return reverse("crisis:door", args=[pk, key, marked.row.case.pk]) if is_asked else back

    return form_pages.form_page(
        request, form, save=lambda _data: _mark(request, form, team, found), next_url=find_next_url, render_form=show
    )


def _mark(request: HttpRequest, form: DoorForm, team: Team, door: doors.Door) -> doors.Door:
    """Save the form, and return the door that it was about."""
    report = form.build_report(source=StatusSource.DOOR, team=team.name)
    if door.is_street and form.is_about_household:
        street = door.row.case
        key = form.cleaned_data["form_key"]
        draft = form.build_draft(street)
        met = marks.add_household(situation=team.situation, street=street, draft=draft, report=report, form_key=key)
        return doors.Door(display.Row(met))
    seen = {each.pk: SeenField().clean(request.POST.get(f"seen_at_{each.pk}")) for each in door.residents}
    marks.mark_door(door=door, report=report, seen=seen, household_id=get_post_int(request, "household"))
    return door


def _build_doors_context(request: HttpRequest, team: Team) -> dict[str, Any]:
    streets = doors.list_streets(team.situation, team.streets)
    if not streets:
        return {}
    streets.sort(key=lambda each: (not each["grave"], not each["remaining"], team.streets.index(each["street"])))
    street = next((each for each in streets if each["street"] == request.GET.get("street")), streets[0])
    cases = list(queries.select_doors(team.situation, [street["street"]]))
    emergencies = doors.list_emergencies(team.situation, team.streets)
    shown = {*cases, *(case for door in emergencies for case in door.cases)}
    access.log_access(situation=team.situation, cases=shown, user=None, team=team.name)
    above = {door.row.case for door in emergencies}
    others = [door for door in doors.list_doors(cases) if door.row.case not in above]
    doors.add_hints(team.situation, [*emergencies, *others])
    for each in streets:
        each["url"] = f"{request.path}?{urlencode({'street': each['street']})}"
        each["is_current"] = each is street
    return {
        "emergencies": emergencies,
        "streets": sorted(streets, key=lambda each: each["street"]),
        "street": street,
        "remaining": sum(each["remaining"] for each in streets),
        "offline_urls": " ".join(each["url"] for each in streets),
        "doors": others,
        "is_evacuating": any(case.is_evacuating for case in cases),
        "directions": destinations.list_directions_of(cases),
    }


def _build_door(team: Team, case: Case) -> doors.Door:
    others = queries.list_at_number(team.situation_id, street=case.street, number=case.number, at=clock.now())
    found = (each for each in doors.list_doors(others) if each.row.case == case and not each.is_unlisted)
    return next(found, doors.Door(display.Row(case)))


def _render(
    request: HttpRequest, template: str, team: Team, context: dict[str, Any], status: int = 200
) -> HttpResponse:
    shared = {"team": team, "room": team.situation.room, "shelters": list_available(team.situation.room)}
    return page_cache.mark_private(render(request, template, shared | context, status=status))


def _leave_door(form: DoorForm, back: str) -> HttpResponse:
    """Another team's door is not shown. After a refused mark, a redirect would say that it was saved."""
    if form.is_bound:
        form_pages.clean_or_refuse(form)
    return redirect(back)
