"""The pages of the interview, a questionnaire that drafts a plan."""

from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponseBase
from django.shortcuts import redirect
from django.utils.translation import gettext as _

from boucle.before.plans import views
from boucle.before.plans.interview import actions, model_text, queries, released
from boucle.before.plans.interview import steps as interview_steps
from boucle.before.plans.interview.forms import StepForm
from boucle.before.plans.interview.group_forms import get_steps
from boucle.before.plans.interview.imported import ImportedPlan
from boucle.foundation.accounts.views import current_user
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import form_pages
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.territories.models import Territory


@member_view("GET", "POST")
def answer_interview(request: MemberRequest, slug: str) -> HttpResponseBase:
    """Show and save one step of the plan interview. `?step=` defaults to the step where the user stopped."""
    place = views.get_coordinated_territory(request, slug)
    if place.country not in model_text.COUNTRIES:
        raise Http404
    answers = queries.get_answers(place)
    steps = _get_steps(place, answers)
    names = list(steps)
    paused = answers.get("paused", {}).get("step")
    step = request.GET.get("step") or paused or _find_unanswered_step(place, answers) or names[-1]
    if step == "team":
        return _keep_released_team(request, place)
    if step not in steps:
        raise Http404
    form = _submit(request, place, step, answers) if request.method == "POST" else _open(request, place, step, answers)
    if form.is_saved:
        return _go_on(request, place, names[names.index(step) + 1 :])
    shown = {row.entry.contact for row in form.rows if row.entry and row.entry.contact}
    lifecycle_actions.log_contact_access(contacts=shown, reader=request.user)
    context = {
        "place": place,
        "form": form,
        "step": step,
        "is_update": form.imported.is_drafted,
        "number": names.index(step) + 1,
        "steps": [(name, each.title, name in answers) for name, each in steps.items()],
    }
    return views.render_plan_page(
        request, "plans/work/interview.html", context, status=422 if request.method == "POST" else 200
    )


def _open(request: MemberRequest, place: Territory, step: str, answers: queries.Answers) -> StepForm:
    stored = answers.get(step, {})
    left = {} if queries.SAVED in stored else released.translate(place, step, stored, answers)
    form = interview_steps.build_form(place, request.user, step, left or None, is_partial=bool(left))
    interview_steps.is_valid(form)
    if "plan" in request.GET:
        form.initial = {**form.initial, "plan": request.GET["plan"]}
    return form


def _submit(request: MemberRequest, place: Territory, step: str, answers: queries.Answers) -> StepForm:
    if released.MARKER in request.POST:
        return interview_steps.submit(place, request.user, step, request.POST)
    posted = request.POST.dict() | {name: request.POST.getlist(name) for name in released.LISTS}
    data = released.translate(place, step, posted, answers) | ({"pause": "1"} if "pause" in posted else {})
    return interview_steps.submit(place, request.user, step, data, is_partial=True)


def _keep_released_team(request: MemberRequest, place: Territory) -> HttpResponseBase:
    if request.method == "POST":
        actions.save_step(territory=place, user=request.user, step="team", data=released.select_team(request.POST))
    return redirect(f"{request.path}?step=roles")


def _go_on(request: MemberRequest, place: Territory, later_steps: list[str]) -> HttpResponseBase:
    if "pause" in request.POST:
        messages.success(request, _("Your answers are saved. You can resume from this page."))
        return redirect("plans:new", place.slug)
    if later_steps:
        return redirect(f"{request.path}?step={later_steps[0]}")
    return _create_plan_and_redirect(request, place)


def _get_steps(place: Territory, answers: queries.Answers) -> dict[str, type[StepForm]]:
    return get_steps(place, is_update=model_text.writes_pics(place) and ImportedPlan(place, answers).is_drafted)


def _find_unanswered_step(place: Territory, answers: queries.Answers) -> str:
    return next((step for step in _get_steps(place, answers) if queries.SAVED not in answers.get(step, {})), "")


def _create_plan_and_redirect(request: HttpRequest, place: Territory) -> HttpResponseBase:
    if step := _find_unanswered_step(place, queries.get_answers(place)):
        messages.error(request, _("Complete this step before creating the plan."))
        return redirect(f"{request.path}?step={step}")
    is_update = ImportedPlan(place, queries.get_answers(place)).is_drafted
    try:
        plan = actions.create_plans(territory=place, user=current_user.get_member(request))
    except NotAllowedError as error:
        messages.error(request, str(error))
        return redirect("plans:managed_plans", place.slug)
    if is_update:
        messages.success(request, _("The commune’s records and the plan are updated."))
        return redirect("plans:plan", plan.slug)
    if model_text.writes_pics(place):
        messages.success(request, _("Your draft plan is ready. The communes’ staff can read it, without its contacts."))
    elif plan.is_public:
        messages.success(request, _("The plan is ready to activate and print. Its new sections are drafts."))
    else:
        messages.success(
            request, _("Your draft plan is ready to activate and print. Only the crisis staff can see it.")
        )
    return redirect("plans:adopt", plan.slug)


@member_view("POST")
def add_official_risks(request: MemberRequest, slug: str) -> HttpResponseBase:
    """Add the national register's new risks to the town and its plans."""
    place = views.get_coordinated_territory(request, slug)
    if place.country not in model_text.COUNTRIES:
        raise Http404
    done = _("The official risks are added. Review their text in the plan.")
    form_pages.run_with_message(request, done, lambda: actions.add_official_risks(territory=place, user=request.user))
    return redirect("town:overview", place.slug)
