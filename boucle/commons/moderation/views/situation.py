"""Coordinator views to edit situations."""

from typing import Any

from django.contrib import messages
from django.http import HttpRequest, HttpResponse, HttpResponseRedirect
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.commons.moderation.actions import situation as moderation_situation
from boucle.commons.moderation.forms import (
    EndReviewForm,
    PhaseForm,
    TextsForm,
    TranslatedTextsForm,
    build_initial_texts,
)
from boucle.commons.moderation.views import situation_context
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import clock, form_pages
from boucle.foundation.guard.forms import copy_with_value
from boucle.foundation.situations import rules
from boucle.foundation.situations.enums import Phase
from boucle.foundation.situations.models import Situation


@member_view("GET")
def situation_list(request: MemberRequest, slug: str) -> HttpResponse:
    """Lead from this released URL to the list of crises and exercises."""
    situation_context.require_coordinator(request, slug)
    return redirect("crisis:rooms")


@member_view("GET", "POST")
def edit_situation(request: MemberRequest, slug: str, name: str) -> HttpResponse:
    """Edit a situation's texts and deadlines."""
    territory, user = situation_context.require_coordinator(request, slug)
    situation = situation_context.get_own_situation_or_404(territory, name)
    if situation.is_closed:
        return redirect("moderation:situation_public", territory.slug, situation.slug)
    form = TranslatedTextsForm(
        form_pages.get_post_data(request),
        situation=situation,
        initial=build_initial_texts(situation) | {"seen": rules.get_version(situation)},
    )

    def save(data: dict[str, Any]) -> None:
        # After a conflict, the form may be sent again.
        form.data = copy_with_value(form.data, "seen", rules.get_version(situation))
        moderation_situation.update_texts(
            situation=situation, by=user, seen=data["seen"], **form.get_situation_fields()
        )

    return form_pages.form_page(
        request,
        form,
        save=save,
        success=_("Texts saved. They now appear on the public pages."),
        next_url=reverse("moderation:situation", args=[territory.slug, situation.slug]),
        render_form=lambda: _render_edit_page(request, situation, form),
    )


def _render_edit_page(request: HttpRequest, situation: Situation, form: TextsForm) -> HttpResponse:
    context = {
        **situation_context.set_situation_context(request, situation),
        "form": form,
        "phases": PhaseForm(initial={"phase": situation.phase}),
        "end_review": EndReviewForm(initial={"day": situation.end_review_on}),
        "is_due": situation.end_review_on <= clock.today(),
    }
    return render(request, "moderation/situation.html", context, status=422 if form.is_bound else 200)


@member_view("POST")
def change_phase(request: MemberRequest, slug: str, name: str) -> HttpResponseRedirect:
    """Change a situation's phase."""
    territory, user = situation_context.require_coordinator(request, slug)
    situation = situation_context.get_own_situation_or_404(territory, name)
    form = PhaseForm(request.POST)
    if form.is_valid():
        form_pages.run_with_message(
            request,
            _("Done."),
            lambda: moderation_situation.change_phase(
                situation=situation, by=user, phase=Phase(form.cleaned_data["phase"])
            ),
        )
    else:
        messages.error(request, _("Choose one of the three phases: before, during, after."))
    return redirect("moderation:situation", territory.slug, situation.slug)


@member_view("POST")
def postpone_end_review(request: MemberRequest, slug: str, name: str) -> HttpResponseRedirect:
    """Postpone the date on which coordinators are asked whether the situation should end."""
    territory, user = situation_context.require_coordinator(request, slug)
    situation = situation_context.get_own_situation_or_404(territory, name)
    form = EndReviewForm(request.POST)
    if form.is_valid():
        day = form.cleaned_data["day"]
        form_pages.run_with_message(
            request, _("Done."), lambda: moderation_situation.postpone_end_review(situation=situation, by=user, day=day)
        )
    else:
        messages.error(request, _("Enter the end review date, for example 31/01/2027."))
    return redirect("moderation:situation", territory.slug, situation.slug)
