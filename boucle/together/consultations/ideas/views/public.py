"""Residents' pages of a participatory budget, and an author's private pages."""

from typing import Any

from django.core.paginator import Paginator
from django.http import HttpRequest, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_safe

from boucle.foundation.core import form_pages
from boucle.foundation.guard import rules as guard_rules
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import queries as lifecycle_queries
from boucle.foundation.lifecycle.enums import Verb
from boucle.foundation.lifecycle.rules import Principal
from boucle.foundation.lifecycle.views.contribution_pages import ContributionPages
from boucle.together.consultations.ideas import actions, forms, queries
from boucle.together.consultations.models import Idea
from boucle.together.consultations.views import layout

PAGE_SIZE = 30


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
