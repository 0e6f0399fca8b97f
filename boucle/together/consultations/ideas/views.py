"""The pages of a participatory budget's ideas, for residents and for staff."""

from typing import Any

from django.core.paginator import Paginator
from django.http import HttpRequest, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_safe

from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import form_pages
from boucle.foundation.core.form_pages import form_page
from boucle.foundation.core.shortcuts import or_404
from boucle.foundation.guard import rules as guard_rules
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import queries as lifecycle_queries
from boucle.foundation.lifecycle.enums import Verb
from boucle.foundation.lifecycle.rules import Principal
from boucle.foundation.lifecycle.views.contribution_pages import ContributionPages
from boucle.together.consultations.enums import Method
from boucle.together.consultations.ideas import actions, forms, queries
from boucle.together.consultations.models import Idea
from boucle.together.consultations.views import layout
from boucle.together.consultations.views.facilitate import layout as facilitate_layout

PAGE_SIZE = 30

STAFF_PAGE_SIZE = 50


class IdeaPages(ContributionPages):
    app_name = "consultations"
    templates = {"propose": "consultations/ideas/propose.html", "follow": "consultations/ideas/follow.html"}
    my_label = gettext_lazy("my idea")
    your_label = gettext_lazy("your idea")
    receipt_title = gettext_lazy("Thank you, we have received your idea")
    what_follows = gettext_lazy("After review, it is published and costed. If it is feasible, it is put to the vote.")
    verbs = (Verb.REVISE, Verb.WITHDRAW, Verb.RESTORE)

    def find(self, request: HttpRequest, secret: str) -> Idea | None:
        contribution = lifecycle_queries.find_by_secret(secret)
        idea = queries.select_ideas().filter(pk=contribution.pk).first() if contribution else None
        if idea is not None:
            layout.set_page_context(request, idea.consultation)
        return idea

    def get_extra_context(self, own: Idea) -> dict[str, Any]:
        return {"idea": own, "budget": own.consultation}

    def build_form(self, request: HttpRequest, own: Idea) -> forms.ReviseIdeaForm:
        content = lifecycle_queries.get_latest_content(own.contribution)
        initial = {**content, "seen": lifecycle_queries.get_version(own.contribution)}
        return forms.ReviseIdeaForm(form_pages.get_post_data(request), initial=initial)

    def save_form(self, own: Idea, form: forms.ReviseIdeaForm, by: Principal) -> None:
        data = form.cleaned_data
        lifecycle_actions.revise(
            contribution=own.contribution, content=form.get_content(), by=by, note=data["note"], seen=data["seen"]
        )


PAGES = IdeaPages()


@require_safe
def idea_list(request: HttpRequest, reference: str) -> HttpResponseBase:
    """Show a participatory budget's stage, winning projects and ideas."""
    budget = get_object_or_404(queries.select_budgets(), contribution__reference=reference)
    ideas = queries.select_published().filter(consultation=budget).exclude(project__outcome__is_kept=True)
    context = {
        "row": layout.set_page_context(request, budget),
        "ideas": Paginator(ideas, PAGE_SIZE).get_page(request.GET.get("page")),
        "winners": queries.select_winners(budget),
        "step": queries.get_step(budget),
    }
    return render(request, "consultations/ideas/list.html", context)


@require_safe
def idea_detail(request: HttpRequest, reference: str) -> HttpResponseBase:
    """Show an idea, its assessment and what became of it."""
    idea = get_object_or_404(queries.select_published(), contribution__reference=reference)
    layout.set_page_context(request, idea.consultation)
    return render(request, "consultations/ideas/idea.html", PAGES.get_extra_context(idea))


@require_safe
def winner_detail(request: HttpRequest, reference: str, number: int) -> HttpResponseBase:
    """Show a winning project's progress."""
    budget = layout.set_page_context(request, layout.get_public_or_404(reference))
    project = get_object_or_404(queries.select_winners(budget), number=number)
    return render(request, "consultations/ideas/winner.html", {"budget": budget, "project": project})


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def submit_idea(request: HttpRequest, reference: str) -> HttpResponseBase:
    """Propose an idea for a participatory budget."""
    budget = get_object_or_404(queries.select_budgets(), contribution__reference=reference)
    back = reverse("consultations:ideas", args=[reference])
    if request.method != "POST" and not budget.accepts_ideas:
        return redirect(back)
    layout.set_page_context(request, budget)
    form = forms.SubmitIdeaForm(form_pages.get_post_data(request), visitor=guard_rules.get_visitor(request))
    return PAGES.handle_proposal(
        request,
        form,
        lambda: actions.submit_idea(
            consultation=budget, email=form.cleaned_data["email"], key=form.cleaned_data["key"], **form.get_content()
        ),
        {"title": _("Propose an idea"), "back": back, "back_label": str(budget), "budget": budget},
    )


@member_view("GET", "POST")
def open_call(request: MemberRequest, slug: str) -> HttpResponseBase:
    """Start a participatory budget with a call for ideas."""
    territory, user = facilitate_layout.get_coordinated_territory(request, slug)
    return form_page(
        request,
        forms.CallForm,
        title=_("Start a participatory budget"),
        submit_label=_("Publish the call for ideas"),
        guards_enter=True,
        save=lambda data: actions.open_call(territory=territory, user=user, **data),
        success=_("The call for ideas is published."),
        next_url=lambda budget: facilitate_layout.redirect_to_route("assessments", budget),
    )


@member_view("GET")
def assessment_list(request: MemberRequest, reference: str) -> HttpResponseBase:
    """List a participatory budget's ideas, starting with those that await an answer."""
    budget, _user = facilitate_layout.get_facilitated_or_404(request, reference, Method.BUDGET)
    or_404(budget.ideas_until)
    waiting = queries.select_waiting(budget)
    ideas = waiting | queries.select_published().filter(consultation=budget)
    ordered = sorted(ideas, key=lambda idea: idea.is_assessed or idea.kept_idea is not None)
    context = {
        "ideas": Paginator(ordered, STAFF_PAGE_SIZE).get_page(request.GET.get("page")),
        "is_ready": not waiting.exists() and budget.items.exists(),
    }
    return facilitate_layout.render_page(request, budget, "ideas/assessments", context)


@member_view("GET", "POST")
def edit_deadline(request: MemberRequest, reference: str) -> HttpResponseBase:
    """Extend or end a call for ideas."""
    budget, user = facilitate_layout.get_facilitated_or_404(request, reference, Method.BUDGET)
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
    budget, user = facilitate_layout.get_facilitated_or_404(request, reference, Method.BUDGET)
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
    budget, user = facilitate_layout.get_facilitated_or_404(request, reference, Method.BUDGET)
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
    budget, _user = facilitate_layout.get_facilitated_or_404(request, reference, Method.BUDGET)
    return facilitate_layout.render_page(request, budget, "ideas/works", {"winners": queries.select_winners(budget)})


@member_view("GET", "POST")
def report_progress(request: MemberRequest, reference: str, number: int) -> HttpResponseBase:
    """Publish a winning project's stage and spending."""
    budget, user = facilitate_layout.get_facilitated_or_404(request, reference, Method.BUDGET)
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
