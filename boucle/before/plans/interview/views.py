"""The pages of the interview, a questionnaire that drafts a plan."""

from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponseBase
from django.shortcuts import redirect
from django.utils.translation import gettext as _

from boucle.before.plans import views
from boucle.before.plans.interview import actions, model_text, queries
from boucle.before.plans.interview.forms import StepForm
from boucle.before.plans.interview.group_forms import get_steps
from boucle.before.plans.interview.imported import ImportedPlan
from boucle.foundation.accounts.views import current_user
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.lifecycle.views import form_actions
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
    if step not in steps:
        raise Http404
    form = steps[step](form_actions.get_post_data(request), territory=place, answers=answers, step=step)
    if "plan" in request.GET:
        form.initial = {**form.initial, "plan": request.GET["plan"]}
    if form.is_valid():
        user = request.user
        is_paused = "pause" in request.POST
        actions.save_step(territory=place, user=user, step=step, data=form.cleaned_data, is_paused=is_paused)
        if is_paused:
            messages.success(request, _("Your answers are saved. You can resume from this page."))
            return redirect("plans:new", place.slug)
        if step == names[-1]:
            return _create_plan_and_redirect(request, place)
        return redirect(f"{request.path}?step={names[names.index(step) + 1]}")
    context = {
        "place": place,
        "form": form,
        "step": step,
        "is_update": form.imported.is_drafted,
        "number": names.index(step) + 1,
        "steps": [(name, each.title, name in answers) for name, each in steps.items()],
    }
    return views.render_plan_page(
        request, "plans/work/interview.html", context, status=form_actions.get_form_status(form)
    )


def _get_steps(place: Territory, answers: queries.Answers) -> dict[str, type[StepForm]]:
    return get_steps(place, is_update=model_text.writes_pics(place) and ImportedPlan(place, answers).is_drafted)


def _find_unanswered_step(place: Territory, answers: queries.Answers) -> str:
    """Return the first step that is missing or no longer valid, for example because a role's holder has left."""
    for step, form_class in _get_steps(place, answers).items():
        if step not in answers or not form_class(answers[step], territory=place, answers=answers, step=step).is_valid():
            return step
    return ""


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
    if "leaflet" in model_text.load_model(place):
        messages.info(request, _("A draft DICRIM, to complete and publish, is also in your list of plans."))
    return redirect("plans:plan", plan.slug)


@member_view("POST")
def add_official_risks(request: MemberRequest, slug: str) -> HttpResponseBase:
    """Add the national register's new risks to the town and its plans."""
    place = views.get_coordinated_territory(request, slug)
    if place.country not in model_text.COUNTRIES:
        raise Http404
    done = _("The official risks are added. Review their text in the plan.")
    form_actions.run_with_message(request, done, lambda: actions.add_official_risks(territory=place, user=request.user))
    return redirect("town:overview", place.slug)
