"""Edit the decision rule through form fields or as JSON."""

import json
from collections.abc import Mapping
from typing import Any

from django import forms
from django.core.exceptions import ValidationError
from django.http import HttpResponseBase
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, pgettext_lazy

from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import form_pages
from boucle.together.consultations.enums import BallotType, Method
from boucle.together.consultations.models import Consultation
from boucle.together.consultations.setup import actions, rule_text
from boucle.together.consultations.views.facilitate import layout

Rule = dict[str, Any]
QUANTILE_CHOICES = (
    ("linear", gettext_lazy("between two answers, in proportion (spreadsheets, R type 7)")),
    ("inverted_cdf", gettext_lazy("the nearest rank: always an answer that somebody gave (R type 1)")),
    ("median_unbiased", gettext_lazy("nearly without bias whatever the distribution (R type 8)")),
)
MAX_BUDGET = 10**12


class RuleForm(forms.Form):
    """Base form for a decision rule. Rule keys that have no form field are kept unchanged."""

    def __init__(self, *args: Any, rule: Mapping[str, Any], **options: Any) -> None:
        self.current_rule = dict(rule)
        super().__init__(*args, **{**options, "initial": self.get_initial(self.current_rule)})

    def get_initial(self, rule: Rule) -> dict[str, Any]:
        return {name: rule.get(name) for name in self.base_fields}

    def build_rule(self) -> Rule:
        """Merge the form's values into the current rule. The action that saves the result validates it."""
        values = {name: value for name, value in self.cleaned_data.items() if value not in (None, "")}
        others = {name: value for name, value in self.current_rule.items() if name not in self.fields}
        return {**others, **values}


class DelphiForm(RuleForm):
    low = forms.IntegerField(label=gettext_lazy("Scale from"), min_value=-100, max_value=100)
    high = forms.IntegerField(label=pgettext_lazy("scale", "to"), min_value=-100, max_value=100)
    agreement = forms.FloatField(
        label=gettext_lazy("Agreement: median of at least"),
        required=False,
        widget=forms.NumberInput(attrs={"step": "any"}),
    )
    disagreement = forms.FloatField(
        label=gettext_lazy("Rejection: median of at most"),
        required=False,
        widget=forms.NumberInput(attrs={"step": "any"}),
    )
    iqr = forms.FloatField(
        label=gettext_lazy("The middle half of the answers spans at most"),
        help_text=gettext_lazy("In scale points: 3 on a scale from 1 to 9. Above this, the group is split."),
        min_value=0,
        widget=forms.NumberInput(attrs={"step": "any"}),
    )
    quantile = forms.ChoiceField(
        label=gettext_lazy("Method for calculating medians and quartiles"),
        help_text=gettext_lazy("It changes one verdict in fifteen: it is chosen before, and published."),
        choices=QUANTILE_CHOICES,
    )
    minimum_answers = forms.IntegerField(
        label=gettext_lazy("Minimum answers for a verdict"), min_value=2, max_value=10_000
    )
    stability = forms.IntegerField(
        label=gettext_lazy("Stability threshold: largest shift in the spread of scores, as a percentage"),
        min_value=1,
        max_value=100,
    )
    rounds = forms.IntegerField(label=gettext_lazy("Maximum number of rounds"), min_value=1, max_value=10)
    when_stable = forms.BooleanField(label=gettext_lazy("Stop earlier when every item is stable"), required=False)

    def get_initial(self, rule: Rule) -> dict[str, Any]:
        low, high = rule.get("scale", (1, 9))
        stop = rule.get("stop", {})
        share = rule.get("stability", {}).get("histogram_below", 0.15)
        return {
            "low": low,
            "high": high,
            "agreement": rule.get("agreement", {}).get("median_at_least"),
            "disagreement": rule.get("disagreement", {}).get("median_at_most"),
            "iqr": rule.get("consensus", {}).get("iqr_at_most"),
            "quantile": rule.get("quantile", "linear"),
            "minimum_answers": rule.get("minimum_answers", 5),
            "stability": round(share * 100),
            "rounds": stop.get("rounds_at_most", 3),
            "when_stable": bool(stop.get("when_stable")),
        }

    def clean(self) -> Rule:
        data = super().clean() or self.cleaned_data
        low, high = data.get("low"), data.get("high")
        if low is None or high is None:
            return data
        if low >= high:
            self.add_error("high", _("The end of the scale must be higher than its start."))
        for name in ("agreement", "disagreement"):
            if data.get(name) is not None and not low <= data[name] <= high:
                self.add_error(name, _("This value is outside the scale."))
        if None not in (data.get("agreement"), data.get("disagreement")) and data["disagreement"] >= data["agreement"]:
            self.add_error("disagreement", _("The rejection threshold must be below the agreement threshold."))
        return data

    def build_rule(self) -> Rule:
        data = self.cleaned_data
        stop: Rule = {"rounds_at_most": data["rounds"]} | ({"when_stable": True} if data["when_stable"] else {})
        result = {
            **self.current_rule,
            "scale": [data["low"], data["high"]],
            "quantile": data["quantile"],
            "consensus": {**self.current_rule.get("consensus", {}), "iqr_at_most": _to_int_if_whole(data["iqr"])},
            "stability": {**self.current_rule.get("stability", {}), "histogram_below": data["stability"] / 100},
            "minimum_answers": data["minimum_answers"],
            "stop": stop,
        }
        for name, key in (("agreement", "median_at_least"), ("disagreement", "median_at_most")):
            result.pop(name, None)
            if data[name] is not None:
                result[name] = {key: _to_int_if_whole(data[name])}
        return result


def _to_int_if_whole(number: float) -> float:
    return int(number) if number == int(number) else number


class OpinionsForm(RuleForm):
    minimum_votes = forms.IntegerField(
        label=gettext_lazy("Statements to answer to be placed on the map"), min_value=1, max_value=100
    )
    minimum_group = forms.IntegerField(
        label=gettext_lazy("Smallest opinion group"),
        help_text=gettext_lazy("“No clear groups” is a possible result."),
        min_value=2,
        max_value=1000,
    )
    resamples = forms.IntegerField(
        label=gettext_lazy("Number of draws to test the map’s stability"), min_value=0, max_value=1000
    )


class BudgetForm(RuleForm):
    ballot = forms.ChoiceField(label=gettext_lazy("Voting method"), choices=BallotType.choices)
    points = forms.IntegerField(
        label=gettext_lazy("Dots or points per person"), min_value=1, max_value=1000, required=False
    )
    per_item = forms.IntegerField(label=gettext_lazy("Maximum per line"), min_value=1, max_value=1000, required=False)
    allocation = forms.ChoiceField(
        label=gettext_lazy("Counting method"),
        choices=[
            ("most-votes", gettext_lazy("those with the most votes")),
            ("greedy", gettext_lazy("by votes, within a budget; what no longer fits is skipped")),
            ("greedy-no-skip", gettext_lazy("by votes, within a budget; the first that no longer fits ends the list")),
            ("equal-shares", gettext_lazy("equal shares: each voter has the same part of the budget")),
        ],
    )
    winners = forms.IntegerField(
        label=gettext_lazy("Number of options selected"),
        help_text=gettext_lazy("For “the most votes”."),
        min_value=1,
        max_value=1000,
        required=False,
    )
    budget = forms.IntegerField(
        label=gettext_lazy("Budget, in euros"),
        help_text=gettext_lazy("For the other methods, and for a basket."),
        min_value=1,
        max_value=MAX_BUDGET,
        required=False,
    )
    minimum_votes = forms.IntegerField(
        label=gettext_lazy("Minimum votes to be selected"), min_value=0, max_value=10**9, required=False
    )

    def clean(self) -> Rule:
        data = super().clean() or self.cleaned_data
        most_votes = data.get("allocation") == "most-votes"
        if most_votes and not data.get("winners") and "winners" not in self.errors:
            self.add_error("winners", _("Enter the number of options selected."))
        needs_budget = not most_votes or data.get("ballot") == BallotType.KNAPSACK
        if needs_budget and not data.get("budget") and "budget" not in self.errors:
            self.add_error("budget", _("Enter the budget."))
        if data.get("ballot") in (BallotType.DOTS, BallotType.CUMULATIVE) and not data.get("points"):
            self.add_error("points", _("Enter the number each person has."))
        return data


class ConsentForm(RuleForm):
    review_months = forms.IntegerField(
        label=gettext_lazy("Months until the decision is reviewed"), min_value=1, max_value=60
    )
    quorum_share = forms.IntegerField(
        label=gettext_lazy("Share of those invited who must answer, in per cent"),
        help_text=gettext_lazy("Silence is not consent: below this share nothing is decided."),
        min_value=1,
        max_value=100,
        required=False,
    )


class VoteForm(RuleForm):
    majority = forms.ChoiceField(
        label=gettext_lazy("Majority"),
        choices=[
            ("simple", gettext_lazy("more for than against")),
            ("absolute", gettext_lazy("more than half of those who say yes or no")),
            ("two-thirds", gettext_lazy("two thirds of those who say yes or no")),
        ],
    )
    quorum_share = forms.IntegerField(
        label=gettext_lazy("Quorum, in per cent of those invited"), min_value=1, max_value=100, required=False
    )


class IndentedJSONField(forms.JSONField):
    def prepare_value(self, value: Any) -> Any:
        return (
            json.dumps(value, indent=2, ensure_ascii=False) if isinstance(value, dict) else super().prepare_value(value)
        )


class RuleJSONForm(forms.Form):
    """A form to edit the rule as raw JSON, including the keys that have no form field."""

    letter = IndentedJSONField(
        label=gettext_lazy("The rule, in JSON"),
        error_messages={"invalid": gettext_lazy("This is not JSON: check its braces, commas and quotation marks.")},
        widget=forms.Textarea(attrs={"rows": 14, "spellcheck": "false"}),
    )

    def clean_letter(self) -> Rule:
        result = self.cleaned_data["letter"]
        if not isinstance(result, dict):
            raise ValidationError(_("The rule is a list of names and values."))
        return result


FORMS_BY_METHOD: dict[Method, type[RuleForm]] = {
    Method.DELPHI: DelphiForm,
    Method.OPINIONS: OpinionsForm,
    Method.BUDGET: BudgetForm,
    Method.CONSENT: ConsentForm,
    Method.VOTE: VoteForm,
}


@member_view("GET", "POST")
def edit_rule(request: MemberRequest, reference: str) -> HttpResponseBase:
    """Show and edit the decision rule."""
    consultation, user = layout.get_facilitated_or_404(request, reference)
    is_json = "letter" in request.POST
    data = form_pages.get_post_data(request)
    form = FORMS_BY_METHOD[Method(consultation.method)](None if is_json else data, rule=consultation.rule)
    json_form = RuleJSONForm(data if is_json else None, initial={"letter": consultation.rule})
    return layout.form_page(
        request,
        consultation,
        "facilitate/rule",
        json_form if is_json else form,
        save=lambda _data: _update_rule_from_form(consultation, user, json_form, form),
        next_route="rule",
        get_context=lambda: {
            "form": form,
            "json_form": json_form,
            "rule_description": rule_text.describe_rule(consultation),
        },
    )


def _update_rule_from_form(consultation: Consultation, user: Any, json_form: RuleJSONForm, form: RuleForm) -> None:
    rule = json_form.cleaned_data["letter"] if json_form.is_bound else form.build_rule()
    actions.update_rule(consultation=consultation, user=user, rule=rule)
