"""The questions and the result of a plan's power cut test."""

from django.http import HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.before.dominos import rules
from boucle.before.dominos.inventory import queries as inventory_queries
from boucle.before.dominos.power_cut import actions, chart, forms, queries
from boucle.before.plans import queries as plans_queries
from boucle.before.plans import rules as plans_rules
from boucle.before.plans import views as plans_views
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import form_pages
from boucle.foundation.core.shortcuts import or_404
from boucle.foundation.situations.views import layout


@member_view("GET", "POST")
def answer_questions(request: MemberRequest, slug: str) -> HttpResponse:
    """Ask the questions that test a power cut on the town's sites."""
    plan, user = plans_views.get_managed_plan(request, slug)
    test = queries.find_power_cut(plan)
    return form_pages.form_page(
        request,
        forms.QuestionsForm,
        form_options={"plan": plan, "initial": test.answers if test else {}},
        save=lambda data: actions.save_answers(plan=plan, user=user, answers=data),
        next_url=reverse("dominos:power_cut", args=[slug]),
        template="dominos/power_cut/questions.html",
        title=_("Test a power cut"),
        lede=_("Five questions. Where you do not know, we assume a figure and mark it."),
        submit_label=_("Save"),
        cancel_url=reverse("plans:plan", args=[slug]),
    )


@member_view("GET", "POST")
def power_cut_result(request: MemberRequest, slug: str) -> HttpResponse:
    """Show what a power cut stops among the town's sites, and turn the gaps into tasks and a section."""
    plan = or_404(plans_queries.find_plan(slug))
    user = request.user
    plans_rules.check_staff(plan, user)
    layout.set_page_territory(request, plan.territory)
    test = queries.find_power_cut(plan)
    if test is None:
        return redirect("dominos:power_cut_questions", slug)
    if request.method == "POST":
        plans_rules.check_manage(plan, user)
        replaces = forms.AddToPlanForm.parse(request).get("replaces")
        form_pages.run_with_message(
            request, _("Your changes are saved."), lambda: actions.add_to_plan(test=test, user=user, replaces=replaces)
        )
        return redirect("dominos:power_cut", slug)
    result = queries.compute_result(test)
    tasks = queries.list_tasks(test)
    inventories = inventory_queries.list_inventories(plan.territory, drafts=True)
    context = {
        "plan": plan,
        "test": test,
        "can_manage": plans_rules.can_manage(plan, user),
        "inventories": [each for each in inventories if rules.can_read(each, user)],
        "result": result,
        "bars": chart.list_bars(result),
        "ticks": chart.list_ticks(),
        "gaps": [(title, tasks.get(gap)) for gap, title in result.gaps.items()],
        "lacks_tasks": bool(result.gaps.keys() - tasks.keys()),
        "state": queries.get_section_state(test),
    }
    return render(request, "dominos/power_cut/result.html", context)
