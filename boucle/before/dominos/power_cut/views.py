"""The questions and the result of a plan's power cut test."""

from django.contrib import messages
from django.http import HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.before.dominos.power_cut import actions, forms, queries
from boucle.before.plans import views as plans_views
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.lifecycle.views import form_actions


@member_view("GET", "POST")
def answer_questions(request: MemberRequest, slug: str) -> HttpResponse:
    """Ask the six questions that test a power cut on a plan's sites."""
    plan, user = plans_views.get_managed_plan(request, slug)
    test = queries.find_power_cut(plan)

    def show_result(overruled: list[str]) -> str:
        if overruled:
            message = _("Corrections made in the inventory are kept instead of your answers for: %(names)s.")
            messages.warning(request, message % {"names": ", ".join(overruled)})
        return reverse("dominos:power_cut", args=[slug])

    return form_actions.form_page(
        request,
        forms.QuestionsForm,
        form_options={"plan": plan, "initial": test.answers if test else {}},
        save=lambda data: actions.save_answers(plan=plan, user=user, answers=data),
        next_url=show_result,
        template="dominos/power_cut/questions.html",
        title=_("Test a power cut"),
        lede=_("Six questions. Where you do not know, we assume a figure and mark it."),
        submit_label=_("See what stops"),
        cancel_url=reverse("plans:plan", args=[slug]),
    )


@member_view("GET", "POST")
def power_cut_result(request: MemberRequest, slug: str) -> HttpResponse:
    """Show what a power cut stops among a plan's sites, and turn the gaps into tasks and a section."""
    plan, user = plans_views.get_managed_plan(request, slug)
    test = queries.find_power_cut(plan)
    if test is None or test.schedule is None or not test.schedule.cuts.exists():
        return redirect("dominos:power_cut_questions", slug)
    if request.method == "POST":
        replaces = forms.AddToPlanForm.parse(request).get("replaces")
        form_actions.run_with_message(
            request, _("Your changes are saved."), lambda: actions.add_to_plan(test=test, user=user, replaces=replaces)
        )
        return redirect("dominos:power_cut", slug)
    result = queries.compute_result(test)
    tasks = queries.list_tasks(test)
    context = {
        "plan": plan,
        "test": test,
        "result": result,
        "gaps": [(title, tasks.get(gap)) for gap, title in result.gaps.items()],
        "lacks_tasks": bool(result.gaps.keys() - tasks.keys()),
        "state": queries.get_section_state(test),
    }
    return render(request, "dominos/power_cut/result.html", context)
