"""One answer form per item type; values are validated by `validators.clean_value`."""

from typing import Any

from django import forms
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.together.consultations.ballots import validators
from boucle.together.consultations.ballots.actions.answers import MAX_REASON_LENGTH
from boucle.together.consultations.enums import AGREE, DISAGREE, PASS, ItemType
from boucle.together.consultations.models import Answer, Item

NO_OPINION = "na"
NO_ANSWER_ERROR = gettext_lazy("Answer, or choose “No opinion”.")
CONFLICTING_ANSWER_ERROR = gettext_lazy("You answered and chose “No opinion”: keep one of the two.")


class AnswerForm(forms.Form):
    """Base answer form. `cleaned_data["value"]` is the value for `save_answer`, or None for "no opinion"."""

    fragment = "consultations/participate/open.html"
    error_field = "value"  # the field that shows value errors

    no_opinion = forms.BooleanField(label=gettext_lazy("No opinion"), required=False)
    reason = forms.CharField(
        label=gettext_lazy("Your reason"),
        required=False,
        max_length=MAX_REASON_LENGTH,
        widget=forms.Textarea(attrs={"rows": 4}),
    )
    may_quote = forms.BooleanField(
        label=gettext_lazy("My text may be shown to others, without my name"), required=False
    )

    def __init__(self, data: Any = None, *, item: Item, answer: Answer | None = None) -> None:
        self.item = item
        initial = {"reason": answer.reason, "may_quote": answer.may_quote} if answer is not None else {}
        if answer is not None:
            initial |= self.get_initial(answer.value) if answer.value is not None else {"no_opinion": True}
        super().__init__(data, initial=initial)
        self.configure_fields()

    def configure_fields(self) -> None:
        """Adapt the fields to the item's settings."""

    def get_initial(self, value: Any) -> dict[str, Any]:
        return {"value": value}

    def get_raw_value(self, form_data: dict[str, Any]) -> Any:
        return form_data.get("value")

    def clean(self) -> dict[str, Any]:
        form_data: dict[str, Any] = super().clean() or self.cleaned_data
        if self.errors:
            return form_data
        raw_value = self.get_raw_value(form_data)
        no_opinion = bool(form_data.get("no_opinion"))
        form_data["value"] = None
        is_empty = raw_value in ("", None, [])
        if raw_value == NO_OPINION or (no_opinion and is_empty):
            return form_data
        if no_opinion or is_empty:
            self.add_error(self.error_field, CONFLICTING_ANSWER_ERROR if no_opinion else NO_ANSWER_ERROR)
            return form_data
        try:
            form_data["value"] = validators.clean_value(self.item, raw_value)
        except NotAllowedError as error:
            self.add_error(self.error_field, str(error))
        return form_data


VOTE_CHOICES = (
    (AGREE, gettext_lazy("I agree")),
    (DISAGREE, gettext_lazy("I disagree")),
    (PASS, gettext_lazy("I pass")),
)


class OpenForm(AnswerForm):
    value = forms.CharField(label=gettext_lazy("Your answer"), required=False, widget=forms.Textarea(attrs={"rows": 7}))

    def configure_fields(self) -> None:
        del self.fields["reason"]  # the answer is already free text


class ScaleForm(AnswerForm):
    fragment = "consultations/participate/scale.html"
    value = forms.ChoiceField(required=False, widget=forms.RadioSelect)

    def configure_fields(self) -> None:
        del self.fields["no_opinion"]
        low, high = (int(end) for end in self.item.settings.get("scale", validators.DEFAULT_SCALE))
        self.points = range(low, high + 1)
        field = self.fields["value"]
        assert isinstance(field, forms.ChoiceField)
        field.choices = [*((str(point), str(point)) for point in self.points), (NO_OPINION, _("No opinion"))]
        message = _("Choose a whole number from %(low)s to %(high)s.")
        field.error_messages["invalid_choice"] = message % {"low": low, "high": high}
        if self.initial.get("no_opinion"):
            self.initial["value"] = NO_OPINION
        self.ends = self.item.settings.get("ends") or [_("not at all"), _("completely")]


class EstimateForm(AnswerForm):
    fragment = "consultations/participate/estimate.html"
    error_field = "low"
    low = forms.CharField(label=gettext_lazy("The lowest"), required=False)
    best = forms.CharField(label=gettext_lazy("The most likely"), required=False)
    high = forms.CharField(label=gettext_lazy("The highest"), required=False)

    def configure_fields(self) -> None:
        for name in ("low", "best", "high"):
            self.fields[name].widget.attrs["inputmode"] = "decimal"

    def estimate_fields(self) -> list[forms.BoundField]:
        return [self[name] for name in ("low", "best", "high")]

    def get_initial(self, value: Any) -> dict[str, Any]:
        return dict(value)

    def get_raw_value(self, form_data: dict[str, Any]) -> Any:
        values = {name: form_data[name] for name in ("low", "best", "high") if form_data.get(name)}
        return values or None


class ChoiceForm(AnswerForm):
    fragment = "consultations/participate/choice.html"
    value = forms.MultipleChoiceField(required=False)

    def configure_fields(self) -> None:
        field = self.fields["value"]
        assert isinstance(field, forms.MultipleChoiceField)
        options = self.item.settings.get("options", [])
        field.choices = [(str(index), str(option)) for index, option in enumerate(options)]
        self.max_choices = int(self.item.settings.get("most", 1))
        field.widget = forms.CheckboxSelectMultiple() if self.max_choices > 1 else ListRadioSelect()
        field.widget.choices = field.choices
        field.error_messages["invalid_choice"] = _("Select from the answers listed.")
        if self.max_choices == 1:
            del self.fields["no_opinion"]
            field.choices = field.widget.choices = [*field.choices, (NO_OPINION, _("No opinion"))]
            if self.initial.get("no_opinion"):
                self.initial["value"] = [NO_OPINION]

    def get_initial(self, value: Any) -> dict[str, Any]:
        return {"value": [str(entry) for entry in value]}

    def get_raw_value(self, form_data: dict[str, Any]) -> Any:
        chosen = form_data.get("value")
        return NO_OPINION if chosen == [NO_OPINION] else chosen


class ListRadioSelect(forms.RadioSelect):
    def value_from_datadict(self, data: Any, files: Any, name: str) -> list[str]:
        selected = super().value_from_datadict(data, files, name)
        return [selected] if selected else []

    def format_value(self, value: Any) -> Any:
        return [str(entry) for entry in value or []]


class RankingForm(AnswerForm):
    """Ask for a rank per option, with a select for each. JavaScript replaces the selects with up and down buttons."""

    fragment = "consultations/participate/ranking.html"
    error_field = "rank_0"

    def configure_fields(self) -> None:
        options = self.item.settings.get("options", [])
        ranks = [("", "–"), *((str(rank), str(rank)) for rank in range(1, len(options) + 1))]
        for index, option in enumerate(options):
            self.fields[f"rank_{index}"] = forms.ChoiceField(label=str(option), choices=ranks, required=False)

    def rank_fields(self) -> list[forms.BoundField]:
        return [self[name] for name in self.fields if name.startswith("rank_")]

    def get_initial(self, value: Any) -> dict[str, Any]:
        return {f"rank_{option}": str(rank) for rank, option in enumerate(value, start=1)}

    def get_raw_value(self, form_data: dict[str, Any]) -> Any:
        ranks = {index: str(form_data.get(f"rank_{index}") or "") for index in range(len(self.rank_fields()))}
        if not any(ranks.values()):
            return None
        return sorted(ranks, key=lambda at: int(ranks[at])) if _is_permutation(ranks) else [-1]  # fails validation


def _is_permutation(ranks: dict[int, str]) -> bool:
    return sorted(ranks.values()) == sorted(str(rank) for rank in range(1, len(ranks) + 1))


class PlacementForm(AnswerForm):
    fragment = "consultations/participate/placement.html"
    error_field = "across"
    across = forms.CharField(label=gettext_lazy("Horizontal"), required=False)
    up = forms.CharField(label=gettext_lazy("Vertical"), required=False)

    def configure_fields(self) -> None:
        axes = self.item.settings.get("axes", [])
        for name, ends in zip(("across", "up"), axes, strict=False):
            low, high = ends
            if not (low and high):
                continue
            self.fields[name].label = _("From %(low)s (-100) to %(high)s (100)") % {"low": low, "high": high}
        for name in ("across", "up"):
            self.fields[name].widget = forms.NumberInput(attrs={"min": -100, "max": 100, "step": 1})
        self.ends = [tuple(ends) for ends in axes]

    def point(self) -> list[float] | None:
        """Return the submitted or stored position, for the chart."""
        try:
            return validators.clean_value(self.item, [self["across"].value(), self["up"].value()])  # type: ignore[no-any-return]  # a placement
        except NotAllowedError:
            return None

    def get_initial(self, value: Any) -> dict[str, Any]:
        return {"across": value[0], "up": value[1]}

    def get_raw_value(self, form_data: dict[str, Any]) -> Any:
        values = [str(form_data.get(name) or "") for name in ("across", "up")]
        return values if any(values) else None


class VoteForm(AnswerForm):
    fragment = "consultations/participate/stance.html"
    value = forms.ChoiceField(
        required=False,
        widget=forms.RadioSelect,
        choices=[(str(value), label) for value, label in VOTE_CHOICES],
        error_messages={"invalid_choice": gettext_lazy("Answer agree, disagree or pass.")},
    )

    def configure_fields(self) -> None:
        del self.fields["no_opinion"]
        if self.initial.get("no_opinion"):
            self.initial["value"] = str(PASS)


FORMS_BY_TYPE: dict[ItemType, type[AnswerForm]] = {
    ItemType.OPEN: OpenForm,
    ItemType.SCALE: ScaleForm,
    ItemType.ESTIMATE: EstimateForm,
    ItemType.CHOICE: ChoiceForm,
    ItemType.RANKING: RankingForm,
    ItemType.PLACEMENT: PlacementForm,
    ItemType.STATEMENT: VoteForm,
    ItemType.PROPOSAL: VoteForm,
}


def build_answer_form(item: Item, data: Any = None, answer: Answer | None = None) -> AnswerForm:
    return FORMS_BY_TYPE[ItemType(item.type)](data, item=item, answer=answer)
