"""Facilitator's pages to import a consultation's themes and to propose a card as a plan change."""

from uuid import uuid4

from django import forms
from django.http import HttpResponseBase
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core.fields import ListField, TextField, textarea
from boucle.foundation.core.forms import ButtonForm
from boucle.foundation.core.params import parse_int
from boucle.foundation.lifecycle.views import form_actions
from boucle.together.workshops.lineage import actions, queries
from boucle.together.workshops.models import Card
from boucle.together.workshops.steps import access


class ThemesForm(ButtonForm):
    themes = ListField()


class PlanChangeForm(forms.Form):
    reason = TextField(label=gettext_lazy("Reason for the change"), max_length=2000, widget=textarea(3))
    proposed = TextField(
        label=gettext_lazy("Proposed text of the section"),
        help_text=gettext_lazy("The card was added at the end. Both texts become public once moderated."),
        max_length=8000,
        widget=textarea(14),
    )
    form_key = forms.UUIDField(widget=forms.HiddenInput, required=False, initial=uuid4)


@member_view("GET", "POST")
def import_themes(request: MemberRequest, reference: str, number: int) -> HttpResponseBase:
    """Turn a consultation's themes and quotes into cards of a step."""
    workshop, user = access.get_facilitated_or_404(request, reference)
    step = get_object_or_404(workshop.steps, number=number)
    if request.method == "POST" and form_actions.run_with_message(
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
    sections = queries.list_published_sections(workshop)
    section = sections.filter(pk=parse_int(request.GET.get("section"), 0)).first()
    context = {"workshop": workshop, "card": card, "sections": sections, "section": section}
    if section is None:
        return render(request, "workshops/lineage/proposal.html", context)
    initial = {"reason": card.text, "proposed": f"{section.contribution.text}\n\n{card.text}"}
    return form_actions.form_page(
        request,
        PlanChangeForm,
        form_options={"initial": initial},
        save=lambda data: actions.propose_plan_change(card=card, user=user, section=section, **data),
        success=_("The change is proposed. Participants will see the decision."),
        next_url=reverse("workshops:card", args=[reference, card.pk]),
        template="workshops/lineage/proposal.html",
        get_context=lambda: context,
    )
