"""Decision form and page."""

import calendar
from collections.abc import Iterable
from datetime import date
from typing import Any

from django import forms
from django.core.exceptions import ValidationError
from django.http import HttpResponseBase
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.before.plans.notes import rules as notes_rules
from boucle.before.plans.notes.views import proposal
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import clock, form_pages
from boucle.foundation.core.fields import DateField, textarea
from boucle.foundation.core.formatting import format_euros
from boucle.foundation.core.shortcuts import or_404
from boucle.together.consultations.budget import presentation, results
from boucle.together.consultations.budget import queries as budget_queries
from boucle.together.consultations.decisions import actions, queries
from boucle.together.consultations.decisions.actions import ItemOutcome
from boucle.together.consultations.models import Consultation, Decision, Item
from boucle.together.consultations.views.facilitate import layout

OUTCOME_CHOICES = (("yes", gettext_lazy("selected")), ("no", gettext_lazy("not selected")))


class DecisionForm(forms.Form):
    text = forms.CharField(
        label=gettext_lazy("Decisions taken"),
        help_text=gettext_lazy("Who does what, from when. Plain words: it is published as it is."),
        max_length=8000,
        widget=textarea(8),
    )
    review_on = DateField(label=gettext_lazy("To be reviewed on"))
    others = forms.CharField(
        label=gettext_lazy("Reason for rejecting the other options"),
        help_text=gettext_lazy("Used for each unselected line that has no reason of its own."),
        max_length=1000,
        required=False,
    )

    def __init__(self, *args: Any, items: Iterable[Item], budget: int | None = None, **options: Any) -> None:
        super().__init__(*args, **options)
        self.items = list(items)
        self.budget = budget
        self.fields["text"].error_messages["required"] = _("Enter the decision.")
        for item in self.items:
            outcome_field = forms.ChoiceField(label=item.text, choices=OUTCOME_CHOICES, widget=forms.RadioSelect)
            outcome_field.error_messages["required"] = _("Specify whether it is selected.")
            self.fields[f"kept_{item.number}"] = outcome_field
            self.fields[f"reason_{item.number}"] = forms.CharField(
                label=_("Why"), max_length=1000, required=False, widget=forms.TextInput()
            )
        if not self.items:
            del self.fields["others"]

    def lines(self) -> list[tuple[Item, forms.BoundField, forms.BoundField]]:
        return [(item, self[f"kept_{item.number}"], self[f"reason_{item.number}"]) for item in self.items]

    def clean_review_on(self) -> Any:
        day = self.cleaned_data["review_on"]
        if day <= clock.today():
            raise ValidationError(_("The review date must be in the future."))
        return day

    def clean(self) -> dict[str, Any]:
        data = super().clean() or self.cleaned_data
        for item in self.items:
            if f"kept_{item.number}" in data and not self.reason(item):
                self.add_error(
                    f"reason_{item.number}", _("Enter a reason, both for what is selected and for what is not.")
                )
            elif self.keeps_opposite_reason(item):
                self.add_error(f"reason_{item.number}", _("This differs from the vote: give your own reason."))
        cost = sum(item.cost or 0 for item in self.items if data.get(f"kept_{item.number}") == "yes")
        if self.budget is not None and cost > self.budget:
            amounts = {"cost": format_euros(cost), "budget": format_euros(self.budget)}
            label = _("I confirm %(cost)s of projects, for a budget of %(budget)s") % amounts
            self.fields["overspends"] = forms.BooleanField(label=label)
            if not self.data.get("overspends"):
                self.add_error("overspends", _("The selected projects exceed the budget."))
        return data

    def keeps_opposite_reason(self, item: Item) -> bool:
        """Return whether the outcome was changed, but not the reason that the count gave for it."""
        prefilled = self.initial.get(f"reason_{item.number}")
        return f"kept_{item.number}" in self.changed_data and self.reason(item) == prefilled

    def reason(self, item: Item) -> str:
        item_reason = str(self.cleaned_data.get(f"reason_{item.number}") or "").strip()
        is_kept = self.cleaned_data.get(f"kept_{item.number}") == "yes"
        return item_reason or ("" if is_kept else str(self.cleaned_data.get("others") or "").strip())

    def build_outcomes(self) -> dict[Item, ItemOutcome]:
        data = self.cleaned_data
        return {item: ItemOutcome(data[f"kept_{item.number}"] == "yes", self.reason(item)) for item in self.items}


DEFAULT_REVIEW_MONTHS = 12


@member_view("GET", "POST")
def decision_page(request: MemberRequest, reference: str) -> HttpResponseBase:
    """Show the decision form once the consultation is closed, or the published decision."""
    consultation, user = layout.get_facilitated_or_404(request, reference)
    context: dict[str, Any] = {
        "decision": queries.find_decision(consultation),
        "outcomes": queries.list_outcomes(consultation),
        "proposals": notes_rules.list_visible_proposals(consultation.contribution, user),
    }
    if context["decision"] is not None or not consultation.is_over:
        return layout.render_page(
            request, consultation, "facilitate/decision", context, status=409 if request.method == "POST" else 200
        )
    form = DecisionForm(
        form_pages.get_post_data(request),
        items=queries.list_decidable_items(consultation),
        initial=_build_initial(consultation),
        budget=results.compute_budget(consultation).budget if budget_queries.needs_cost(consultation) else None,
    )
    return layout.form_page(
        request,
        consultation,
        "facilitate/decision",
        form,
        save=lambda data: _publish_from_form(consultation, user, form),
        next_route="facilitate",
        success=_("The decision is published. Emails are queued for those who left an address."),
        **context,
    )


@member_view("GET", "POST")
def propose_plan_change(request: MemberRequest, reference: str) -> HttpResponseBase:
    """Propose a consultation's decision as a change to a plan section."""
    consultation, _user = layout.get_facilitated_or_404(request, reference)
    return proposal.proposal_page(
        request,
        source=consultation.contribution,
        addition=or_404(queries.find_decision(consultation)).text,
        reason=consultation.contribution.title,
        back_url=reverse("consultations:decision", args=[reference]),
    )


def _publish_from_form(consultation: Consultation, user: Any, form: DecisionForm) -> Decision:
    data = form.cleaned_data
    return actions.publish_decision(
        consultation=consultation,
        user=user,
        text=data["text"],
        review_on=data["review_on"],
        outcomes=form.build_outcomes(),
    )


def _build_initial(consultation: Consultation) -> dict[str, Any]:
    months = int(consultation.rule.get("review_months", DEFAULT_REVIEW_MONTHS))
    initial: dict[str, Any] = {"review_on": add_months(clock.today(), months)}
    verdicts = {"agreed": "yes", "rejected": "no"}
    for item in queries.list_decidable_items(consultation):
        if item.verdict in verdicts:
            initial[f"kept_{item.number}"] = verdicts[item.verdict]
    return initial | (_build_budget_initial(consultation) if budget_queries.needs_cost(consultation) else {})


def _build_budget_initial(consultation: Consultation) -> dict[str, str]:
    """Start from the count, except for ties, and unless so few voted that it is hidden."""
    count = results.compute_budget(consultation)
    initial = {}
    for line in count.lines:
        if count.voters >= consultation.minimum_cell and not line.is_tied:
            initial[f"kept_{line.item.number}"] = "yes" if line.is_winner else "no"
            initial[f"reason_{line.item.number}"] = presentation.build_option_row(count, line, has_both=False).why
    return initial


def add_months(day: date, months: int) -> date:
    year, month = divmod(day.year * 12 + day.month - 1 + months, 12)
    return date(year, month + 1, min(day.day, calendar.monthrange(year, month + 1)[1]))
