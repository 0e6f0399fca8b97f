"""Staff pages of a participatory budget."""

from django.core.paginator import Paginator
from django.http import HttpResponseBase
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core.form_pages import form_page
from boucle.foundation.core.shortcuts import or_404
from boucle.together.consultations.enums import Method
from boucle.together.consultations.ideas import actions, forms, queries
from boucle.together.consultations.views.facilitate import layout

PAGE_SIZE = 50


@member_view("GET", "POST")
def open_call(request: MemberRequest, slug: str) -> HttpResponseBase:
    """Start a participatory budget with a call for ideas."""
    territory, user = layout.get_coordinated_territory(request, slug)
    return form_page(
        request,
        forms.CallForm,
        title=_("Start a participatory budget"),
        submit_label=_("Publish the call for ideas"),
        guards_enter=True,
        save=lambda data: actions.open_call(territory=territory, user=user, **data),
        success=_("The call for ideas is published."),
        next_url=lambda budget: layout.redirect_to_route("assessments", budget),
    )


@member_view("GET")
def assessment_list(request: MemberRequest, reference: str) -> HttpResponseBase:
    """List a participatory budget's ideas, starting with those that await an answer."""
    budget, _user = layout.get_facilitated_or_404(request, reference, Method.BUDGET)
    or_404(budget.ideas_until)
    waiting = queries.select_waiting(budget)
    ideas = waiting | queries.select_published().filter(consultation=budget)
    ordered = sorted(ideas, key=lambda idea: idea.is_assessed or idea.kept_idea is not None)
    context = {
        "ideas": Paginator(ordered, PAGE_SIZE).get_page(request.GET.get("page")),
        "is_ready": not waiting.exists() and budget.items.exists(),
    }
    return layout.render_page(request, budget, "ideas/assessments", context)


@member_view("GET", "POST")
def edit_deadline(request: MemberRequest, reference: str) -> HttpResponseBase:
    """Extend or end a call for ideas."""
    budget, user = layout.get_facilitated_or_404(request, reference, Method.BUDGET)
    back = reverse("consultations:assessments", args=[reference])
    return form_page(
        request,
        forms.DeadlineForm,
        form_options={"initial": {"ideas_until": or_404(budget.ideas_until)}},
        title=_("Change the end date"),
        save=lambda data: actions.set_deadline(consultation=budget, user=user, **data),
        success=_("Your changes are saved."),
        next_url=back,
        cancel_url=back,
    )


@member_view("GET", "POST")
def assess_idea(request: MemberRequest, reference: str, number: int) -> HttpResponseBase:
    """Record an idea's feasibility and cost."""
    budget, user = layout.get_facilitated_or_404(request, reference, Method.BUDGET)
    idea = get_object_or_404(queries.select_published(), consultation=budget, pk=number)
    back = reverse("consultations:assessments", args=[reference])
    if idea.project:
        feasibility = "yes"
    elif idea.is_infeasible:
        feasibility = "no"
    else:
        feasibility = ""
    initial = {
        "is_feasible": feasibility,
        "cost": idea.project.cost if idea.project else None,
        "assessment": idea.assessment,
    }
    return form_page(
        request,
        forms.AssessmentForm,
        form_options={"initial": initial},
        template="consultations/ideas/assess.html",
        title=str(idea),
        lede=idea.contribution.address,
        idea=idea,
        guards_enter=True,
        save=lambda data: actions.assess_idea(idea=idea, user=user, **data),
        success=_("Your changes are saved."),
        next_url=back,
        cancel_url=back,
    )


@member_view("GET", "POST")
def merge_idea(request: MemberRequest, reference: str, number: int) -> HttpResponseBase:
    """Merge a duplicate idea into another."""
    budget, user = layout.get_facilitated_or_404(request, reference, Method.BUDGET)
    idea = get_object_or_404(queries.select_published(), consultation=budget, pk=number)
    return form_page(
        request,
        forms.MergeForm,
        form_options={"idea": idea},
        title=_("Merge with another idea"),
        lede=str(idea),
        submit_label=_("Merge the ideas"),
        save=lambda data: actions.merge_idea(idea=idea, user=user, **data),
        success=_("The ideas are merged."),
        next_url=reverse("consultations:assessments", args=[reference]),
        cancel_url=reverse("consultations:assess", args=[reference, number]),
    )


@member_view("GET")
def winner_list(request: MemberRequest, reference: str) -> HttpResponseBase:
    """List the winning projects, to report on their progress."""
    budget, _user = layout.get_facilitated_or_404(request, reference, Method.BUDGET)
    return layout.render_page(request, budget, "ideas/works", {"winners": queries.select_winners(budget)})


@member_view("GET", "POST")
def report_progress(request: MemberRequest, reference: str, number: int) -> HttpResponseBase:
    """Publish a winning project's stage and spending."""
    budget, user = layout.get_facilitated_or_404(request, reference, Method.BUDGET)
    project = get_object_or_404(queries.select_winners(budget), number=number)
    back = reverse("consultations:works", args=[reference])
    return form_page(
        request,
        forms.ProgressForm,
        form_options={"initial": project.updates.values("stage", "spent").first()},
        title=project.text,
        submit_label=_("Publish"),
        guards_enter=True,
        save=lambda data: actions.report_progress(project=project, user=user, **data),
        success=_("Your changes are saved."),
        next_url=back,
        cancel_url=back,
    )
