"""The form and view for a ballot of options: one choice, or a checkbox, a number or a rank per option."""

from collections.abc import Iterator
from typing import Any, NamedTuple

from django import forms
from django.core.exceptions import NON_FIELD_ERRORS
from django.http import HttpRequest, HttpResponseBase
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from boucle.foundation.core import form_pages, formatting
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.together.consultations import queries
from boucle.together.consultations.ballots import queries as ballots_queries
from boucle.together.consultations.ballots import validators
from boucle.together.consultations.ballots.actions import answers
from boucle.together.consultations.ballots.views import base
from boucle.together.consultations.enums import BallotType, Method
from boucle.together.consultations.models import Consultation, Item, ItemImage, Participant
from boucle.together.consultations.views import layout

SINGLE_CHOICE = "one"  # a plain vote
CHECKBOX_TYPES = (BallotType.APPROVAL, BallotType.KNAPSACK)


class BallotRow(NamedTuple):
    item: Item
    field: forms.BoundField | None  # None for a single choice
    is_chosen: bool
    cost: str  # formatted, or empty


class BallotForm(forms.Form):
    def __init__(self, data: Any, *, progress: ballots_queries.BallotProgress, consultation: Consultation) -> None:
        super().__init__(data)
        self.progress = progress
        self.rule = consultation.rule
        self.kind = (
            SINGLE_CHOICE if consultation.method == Method.VOTE else str(self.rule.get("ballot", BallotType.DOTS))
        )
        self.points, self.per_item = self.rule.get("points"), self.rule.get("per_item")
        self.budget = self.rule.get("budget", 0)
        for line in progress.options:
            answer = line.answer.value if line.answer is not None else None
            if self.kind != SINGLE_CHOICE:
                self.fields[_get_field_name(line.item)] = self.build_option_field(line.item, answer)
        if self.kind == SINGLE_CHOICE:
            self.fields["one"] = self.build_single_choice_field()

    @property
    def uses_checkboxes(self) -> bool:
        return self.kind in CHECKBOX_TYPES or (self.kind != BallotType.RANKING and self.per_item == 1)

    def build_option_field(self, item: Item, answer: Any) -> forms.Field:
        if self.uses_checkboxes:
            return forms.BooleanField(label=item.text, required=False, initial=bool(answer))
        if self.kind == BallotType.RANKING:
            limit = min(self.points or len(self.progress.options), len(self.progress.options))
            ranks = [("", "–"), *((str(rank), str(rank)) for rank in range(1, limit + 1))]
            return forms.ChoiceField(label=item.text, choices=ranks, required=False, initial=str(answer or ""))
        limit = min(bound_value for bound_value in (self.per_item, self.points, 1000) if bound_value)
        box = forms.NumberInput(attrs={"min": 0, "max": limit, "inputmode": "numeric"})
        return forms.CharField(label=item.text, required=False, widget=box, initial=answer or 0)

    def build_single_choice_field(self) -> forms.Field:
        chosen = next(
            (str(line.item.number) for line in self.progress.options if line.answer and line.answer.value), ""
        )
        choices = [(str(line.item.number), line.item.text) for line in self.progress.options]
        missing = {"required": _("Choose one."), "invalid_choice": _("Select from the answers listed.")}
        return forms.ChoiceField(
            choices=choices, widget=forms.RadioSelect, initial=chosen, label=_("Your vote"), error_messages=missing
        )

    def clean(self) -> dict[str, Any]:
        entered: dict[str, Any] = super().clean() or self.cleaned_data
        for line in self.progress.options:
            field = _get_field_name(line.item)
            if field in entered and not isinstance(entered[field], bool):
                self.validate_option(line.item, field, entered)
        return entered

    def validate_option(self, item: Item, field: str, entered: dict[str, Any]) -> None:
        try:
            entered[field] = validators.clean_value(item, entered[field])
        except NotAllowedError as error:
            self.add_error(field, str(error))

    def get_values(self) -> dict[Item, Any]:
        if self.kind == SINGLE_CHOICE:
            chosen = self.cleaned_data["one"]
            return {line.item: 1 for line in self.progress.options if str(line.item.number) == chosen}
        return {
            line.item: int(self.cleaned_data.get(_get_field_name(line.item)) or 0) for line in self.progress.options
        }

    def rows(self) -> Iterator[BallotRow]:
        chosen = str(self["one"].value() or "") if self.kind == SINGLE_CHOICE else ""
        for line in self.progress.options:
            bound = None if self.kind == SINGLE_CHOICE else self[_get_field_name(line.item)]
            yield BallotRow(line.item, bound, chosen == str(line.item.number), formatting.format_euros(line.item.cost))

    def amount_used(self) -> int:
        """Return the number of dots or ticks entered, or their total cost. This works even if the form is invalid."""
        values = [(row.item, _parse_points(row.field.value())) for row in self.rows() if row.field is not None]
        if self.kind == BallotType.KNAPSACK:
            return sum(item.cost or 0 for item, value in values if value)
        if self.kind == BallotType.RANKING:
            return sum(bool(value) for _item, value in values)
        return sum(value for _item, value in values)

    @property
    def limit(self) -> int | None:
        limit: int | None = self.budget if self.kind == BallotType.KNAPSACK else self.points
        return limit

    @property
    def left(self) -> int | None:
        return None if self.limit is None else self.limit - self.amount_used()

    def limit_display(self) -> str:
        return self.format_amount(self.limit or 0)

    def remaining_display(self) -> str:
        return self.format_amount(self.left or 0)

    def excess_display(self) -> str:
        return self.format_amount(-(self.left or 0))

    def format_amount(self, amount: int) -> str:
        return formatting.format_euros(amount) if self.kind == BallotType.KNAPSACK else str(amount)

    def has_field_errors(self) -> bool:
        return any(field != NON_FIELD_ERRORS for field in self.errors)


def _get_field_name(item: Item) -> str:
    return f"option_{item.number}"


def _parse_points(entered: Any) -> int:
    if isinstance(entered, bool):
        return int(entered)
    if entered == "on":
        return 1
    text = str(entered or "").strip()
    return int(text) if text.isdecimal() else 0


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
@base.participant_required
def fill_ballot(request: HttpRequest, participant: Participant, code: str) -> HttpResponseBase:
    """Save a participant's ballot as a draft or submit it, depending on the button pressed."""
    try:
        round_ = validators.require_open_round(queries.find_open_round(participant.consultation))
    except NotAllowedError as error:
        return base.render_overview(request, participant, code, message=str(error), status=409)
    progress = ballots_queries.load_progress(participant, round_)
    if not progress.options:
        return base.render_overview(request, participant, code, message=str(base.NOT_ASKED_ERROR), status=404)
    form = BallotForm(form_pages.get_post_data(request), progress=progress, consultation=participant.consultation)

    def save(_data: dict[str, Any]) -> None:
        answers.save_option_answers(participant=participant, values=form.get_values())
        if "send" in request.POST:
            answers.submit_ballot(participant=participant, code=code)

    def get_context() -> dict[str, Any]:
        consultation = layout.set_page_context(request, participant.consultation)
        context: dict[str, Any] = {"row": consultation, "code": code, "progress": progress, "round": round_}
        if consultation.method == Method.BUDGET:
            images = ItemImage.objects.filter(item__consultation=consultation)
            context["illustrated"] = set(images.values_list("item", flat=True))
            context["has_places"] = any("point" in line.item.settings for line in progress.options)
        return context

    return form_pages.form_page(
        request,
        form,
        save=save,
        next_url=reverse("consultations:take_part", args=[code]),
        template="consultations/participate/ballot.html",
        get_context=get_context,
    )
