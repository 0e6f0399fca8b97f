"""The two released URLs that also started a crisis. They lead to the one page, and still accept what they posted."""

from typing import Any

from django.http import HttpResponseBase
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.before.plans.activation import forms as activation_forms
from boucle.before.plans.activation.views import activations
from boucle.commons.moderation import forms as moderation_forms
from boucle.commons.moderation.views import situation_context
from boucle.during.crisis.workspace.actions.start import CrisisDraft, start_crisis, start_scenario
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import form_pages
from boucle.foundation.situations import queries as situations_queries
from boucle.foundation.situations.models import Situation


@member_view("GET", "POST")
def start_from_template(request: MemberRequest, slug: str) -> HttpResponseBase:
    """Lead to the page that starts a crisis. POST starts one with the given texts."""
    territory, user = situation_context.require_coordinator(request, slug)
    wanted = request.GET.get("template", "")
    if request.method != "POST":
        return redirect(reverse("crisis:start", args=[slug], query={"event": wanted} if wanted else None))
    form = moderation_forms.ActivateForm(request.POST)

    def save(data: dict[str, Any]) -> Situation:
        draft = CrisisDraft(
            data["name"],
            data["nature"],
            data["form_key"],
            template=situations_queries.find_template(wanted),
            guests=data["guests"],
            fields=form.get_situation_fields(),
        )
        return start_crisis(territory=territory, user=user, draft=draft, checks_same=False)

    return form_pages.form_page(
        request,
        form,
        save=save,
        next_url=lambda situation: reverse("moderation:situation", args=[slug, situation.slug]),
        title=_("Start a crisis"),
    )


@member_view("GET", "POST")
def start_from_scenario(request: MemberRequest, slug: str, number: int) -> HttpResponseBase:
    """Lead to the page that starts a crisis, with this scenario chosen. POST starts it."""
    plan = activations.get_staff_plan(request, slug, must_manage=True)
    scenario = activations.get_scenario_or_404(plan, number)
    if request.method != "POST":
        return redirect(reverse("crisis:start", args=[plan.territory.slug], query={"event": f"scenario-{number}"}))
    return form_pages.form_page(
        request,
        activation_forms.ActivateForm(request.POST),
        save=lambda data: start_scenario(scenario=scenario, user=request.user, **data),
        next_url=lambda activation: reverse("plans:board", args=[activation.pk]),
        title=_("Start a crisis"),
    )
