"""Facilitator's pages to import a consultation's themes and to propose a card as a plan change."""

from functools import partial

from django.http import HttpResponseBase
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.before.plans.notes.views import proposal
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import form_pages
from boucle.foundation.core.fields import ListField
from boucle.foundation.core.forms import ButtonForm
from boucle.together.workshops.lineage import actions, queries
from boucle.together.workshops.models import Card
from boucle.together.workshops.steps import access


class ThemesForm(ButtonForm):
    themes = ListField()


@member_view("GET", "POST")
def import_themes(request: MemberRequest, reference: str, number: int) -> HttpResponseBase:
    """Turn a consultation's themes and quotes into cards of a step."""
    workshop, user = access.get_facilitated_or_404(request, reference)
    step = get_object_or_404(workshop.steps, number=number)
    if request.method == "POST" and form_pages.run_with_message(
        request,
        _("The themes are on the board."),
        lambda: actions.import_themes(step=step, user=user, keys=ThemesForm.parse(request)["themes"]),
    ):
        return redirect(access.build_dashboard_url(workshop, number))
    return render(
        request,
        "workshops/lineage/themes.html",
        {"workshop": workshop, "step": step, "themes": queries.list_themes(workshop, user)},
    )


@member_view("GET", "POST")
def propose_plan_change(request: MemberRequest, reference: str, number: int) -> HttpResponseBase:
    """Propose a card as a change to the plan section named by `?section=`."""
    workshop, user = access.get_facilitated_or_404(request, reference)
    card = get_object_or_404(Card, step__workshop=workshop, pk=number, is_aside=False)
    return proposal.proposal_page(
        request,
        source=workshop.contribution,
        addition=card.text,
        reason=card.full_text,
        back_url=reverse("workshops:card", args=[reference, card.pk]),
        on_created=partial(actions.link_proposal, card=card, user=user),
    )
