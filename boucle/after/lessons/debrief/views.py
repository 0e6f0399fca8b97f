"""Views to write and publish a crisis's debrief, create lessons from it, and download the after-action report."""

from functools import partial
from typing import Any

from django.http import HttpRequest, HttpResponseBase
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.after.lessons.debrief import actions, emergencies, people, queries, report, shortfalls
from boucle.before.plans.activation.actions import debriefs
from boucle.before.plans.activation.forms import DebriefForm
from boucle.before.plans.activation.views.activations import build_debrief_context
from boucle.before.plans.models import Activation, Debrief
from boucle.during.cases.models import Case
from boucle.during.crisis.models import SituationReport
from boucle.during.crisis.people.actions import access
from boucle.during.crisis.reports import privacy
from boucle.during.crisis.signals import privacy as signals_privacy
from boucle.during.crisis.views import RoomContext, build_room_renderer, render_room, room_view
from boucle.during.crisis.workspace.debrief import build_delay_context
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.core import form_pages
from boucle.foundation.core.fields import FlagField, LineField, TextField
from boucle.foundation.core.forms import ButtonForm
from boucle.foundation.core.shortcuts import or_404
from boucle.foundation.documents.responses import send_document
from boucle.foundation.situations.models import Situation

MAX_SHORTFALLS = 6
MAX_PEOPLE = 10  # rows of each table, until all are asked for


class PublicationForm(ButtonForm):
    withdraw = FlagField()
    seen = LineField()


class ProposalForm(ButtonForm):
    proposal = TextField()
    to_plan = FlagField()


@room_view("GET", "POST")
def debrief_detail(request: HttpRequest, ctx: RoomContext) -> HttpResponseBase:
    """Show or save a crisis's debrief, with its statistics, its lessons and its after-action report."""
    situation = ctx.room.situation
    debrief = queries.find_debrief(ctx.room.situation)
    activation = Activation.objects.filter(situation=situation).select_related("scenario__plan", "situation").first()
    missed = shortfalls.list_shortfalls(ctx.room)
    initial = _build_initial(situation, missed)
    form = DebriefForm(form_pages.get_post_data(request), debrief=debrief, initial=initial)
    if request.method == "POST":
        accounts_rules.check_coordinate(ctx.user, situation.territory_id)
    return form_pages.form_page(
        request,
        form,
        save=lambda data: actions.save_debrief(situation=situation, user=ctx.user, **data),
        success=_("Debrief saved."),
        next_url=reverse("crisis:debrief", args=[ctx.room.pk]),
        template="lessons/debrief/debrief.html",
        renderer=build_room_renderer(ctx),
        get_context=lambda: {
            **(build_debrief_context(activation, is_staff=True) if activation else {}),
            **_build_people_context(request, ctx),
            **build_delay_context(ctx.room),
            **_build_lesson_context(situation, debrief),
            "shortfalls": missed if "all" in request.GET else missed[:MAX_SHORTFALLS],
            "shortfall_count": len(missed),
            "reports": SituationReport.objects.filter(room=ctx.room).exclude(signed_at=None).order_by("number"),
            "can_debrief": accounts_rules.can_coordinate(ctx.user, situation.territory_id),
            "open_count": situation.tasks.open().count(),
        },
    )


def _build_people_context(request: HttpRequest, ctx: RoomContext) -> dict[str, Any]:
    """Names and residents' words are added only for those who may read the list of people."""
    limit = None if "all" in request.GET else MAX_PEOPLE
    urgent = emergencies.list_emergencies(ctx.room)
    unreached = people.list_unreached(ctx.room)
    shows_names = not ctx.user.is_observer and not getattr(request, "is_read_only", False)
    if shows_names:
        shown = [each.case for each in urgent[:limit] if each.case] + [each.case for each in unreached[:limit]]
        access.log_access(situation=ctx.room.situation, cases=shown, user=ctx.user)

    def describe(case: Case | None, words: str = "") -> str:
        return (words or people.format_name(case)) if shows_names else ""

    return {
        "emergencies": [(each, describe(each.case, each.words), people.format_steps(each)) for each in urgent[:limit]],
        "emergency_count": len(urgent),
        "unreached": [(each, describe(each.case)) for each in unreached[:limit]],
        "unreached_count": len(unreached),
        "streets": people.list_streets(ctx.room),
        "links_to_cases": shows_names,
    }


def _build_initial(situation: Situation, missed: list[shortfalls.Shortfall]) -> dict[str, str]:
    """Prefill the debrief with the plan's tasks that went worst.

    The crisis log and the situation reports are never used, because a debrief may be published.
    """
    planned = queries.list_planned_lines(situation)
    lines = (f"- {each.title} ({each.role})" for each in missed if each.is_from_plan)
    return {"expected": "\n".join([line for line in lines if line in planned][:MAX_SHORTFALLS])}


@room_view("GET", "POST")
def publish_debrief(request: HttpRequest, ctx: RoomContext) -> HttpResponseBase:
    """Preview the public debrief, then publish or withdraw it."""
    accounts_rules.check_coordinate(ctx.user, ctx.room.situation.territory_id)
    debrief = or_404(queries.find_debrief(ctx.room.situation))
    data = PublicationForm.parse(request)
    if data["withdraw"]:
        debriefs.set_debrief_public(activation=debrief.activation, user=ctx.user, is_open=False)
        return redirect("crisis:debrief", ctx.room.pk)
    if request.method == "POST":
        form_pages.run_with_message(
            request,
            _("The debrief is public."),
            lambda: actions.publish_debrief(room=ctx.room, user=ctx.user, seen=data["seen"]),
        )
        return redirect(request.path)
    answers = queries.join_answers(debrief)
    details = [*privacy.find_listed_names(ctx.room, answers), *signals_privacy.find_private_details(answers)]
    context = {
        **build_debrief_context(debrief.activation, is_staff=False),
        "seen": debriefs.get_debrief_version(debrief),
        "copied": queries.list_confidential_lines(ctx.room, debrief),
        "private_details": list(dict.fromkeys(details)),
    }
    return render_room(request, ctx, "lessons/debrief/publish.html", context)


def _build_lesson_context(situation: Situation, debrief: Debrief | None) -> dict[str, Any]:
    lessons = list(queries.select_lessons(situation))
    used = {lesson.contribution.form_key for lesson in lessons}
    proposals = queries.list_proposals(debrief) if debrief else []
    return {"lessons": lessons, "proposals": [each for each in proposals if each.key not in used]}


@room_view("POST")
def create_lesson(request: HttpRequest, ctx: RoomContext) -> HttpResponseBase:
    """Turn one line of a debrief into a lesson, and with `to_plan` go on to change the plan."""
    data = ProposalForm.parse(request)
    create = partial(actions.create_lesson, situation=ctx.room.situation, user=ctx.user, key=data["proposal"])
    saved = form_pages.run_with_message(request, "" if data["to_plan"] else _("Your changes are saved."), create)
    if saved and data["to_plan"]:
        return redirect("lessons:plan", saved.result.contribution.reference)
    return redirect(reverse("crisis:debrief", args=[ctx.room.pk], fragment="lessons"))


@room_view("GET")
def download_report(request: HttpRequest, ctx: RoomContext, extension: str) -> HttpResponseBase:
    """Download a crisis's after-action report as PDF, docx or ODT."""
    room = ctx.room
    return send_document(report.build_report(room), room.situation.slug, extension)
