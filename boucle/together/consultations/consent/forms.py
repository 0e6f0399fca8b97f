"""One form per action in a consent process."""

from collections.abc import Iterable
from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from boucle.foundation.core.fields import textarea
from boucle.together.consultations.enums import AGREE, DISAGREE, PASS, ObjectionOutcome
from boucle.together.consultations.models import Objection


class QuestionForm(forms.Form):
    text = forms.CharField(
        label=_("Your question"),
        help_text=_("To understand, not yet to judge."),
        max_length=1000,
        widget=textarea(3),
        error_messages={"required": _("Enter your question.")},
    )


class ReactionForm(forms.Form):
    text = forms.CharField(
        label=_("Your reaction"),
        help_text=_("What you like and what worries you. It will be heard, but not answered."),
        max_length=1000,
        widget=textarea(3),
        error_messages={"required": _("Enter your reaction.")},
    )


class ObjectionForm(forms.Form):
    reason = forms.CharField(
        label=_("What harm would the proposal do, as it stands?"),
        help_text=_("A preference is not an objection; harm to people, the work or a commitment is."),
        max_length=1000,
        widget=textarea(4),
        error_messages={"required": _("Say what harm the proposal would do: without a reason, nobody can lift it.")},
    )
    amendment = forms.CharField(
        label=_("What would make it acceptable?"), required=False, max_length=2000, widget=textarea(3)
    )


class LiftForm(forms.Form):
    objection = forms.IntegerField(widget=forms.HiddenInput)
    resolution = forms.CharField(
        label=_("What resolves your objection?"),
        max_length=1000,
        widget=textarea(2),
        error_messages={"required": _("Say in one sentence how the objection was resolved.")},
    )


class FinalVoteForm(forms.Form):
    value = forms.TypedChoiceField(
        label=_("This text, as it stands now:"),
        coerce=int,
        choices=[
            (AGREE, _("I say yes")),
            (PASS, _("I can live with it: I do not say no")),
            (DISAGREE, _("I say no")),
        ],
        widget=forms.RadioSelect,
        error_messages={"required": _("Choose one of the three answers.")},
    )


class ProposalForm(forms.Form):
    text = forms.CharField(
        label=_("The proposal"),
        help_text=_("One decision, in a few lines that can be said aloud: who does what, from when, until when."),
        max_length=8000,
        widget=textarea(8),
        error_messages={"required": _("Enter the proposal.")},
    )


class NextStepForm(forms.Form):
    despite_silence = forms.BooleanField(required=False)


class ReplyForm(forms.Form):
    text = forms.CharField(
        label=_("Your answer"),
        max_length=2000,
        widget=textarea(3),
        error_messages={"required": _("Enter the answer.")},
    )


class SettleForm(forms.Form):
    fate = forms.ChoiceField(
        label=_("Outcome"),
        choices=[(outcome.value, outcome.label) for outcome in (ObjectionOutcome.LIFTED, ObjectionOutcome.UPHELD)],
        widget=forms.RadioSelect,
        error_messages={"required": _("Select the outcome of the objection.")},
    )
    resolution = forms.CharField(
        label=_("In one sentence"),
        max_length=1000,
        widget=textarea(2),
        error_messages={"required": _("Say in one sentence how the objection was resolved.")},
    )


class AmendForm(forms.Form):
    text = forms.CharField(
        label=_("The new text"),
        max_length=8000,
        widget=textarea(8),
        error_messages={"required": _("Enter the proposal.")},
    )
    note = forms.CharField(
        label=_("Summary of changes"),
        max_length=300,
        error_messages={"required": _("Summarise the changes.")},
    )

    def __init__(self, *args: Any, open_objections: Iterable[tuple[Objection, str]] = (), **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.objection_ids = {f"objection-{objection.pk}": objection.pk for objection, _label in open_objections}
        for objection, label in open_objections:
            self.fields[f"objection-{objection.pk}"] = forms.CharField(
                label=label,
                help_text=_("How the new text addresses this objection; leave blank if it does not: %(reason)s")
                % {"reason": objection.reason},
                required=False,
                max_length=1000,
            )

    def get_integrations(self) -> dict[int, str]:
        data = self.cleaned_data
        return {pk: data[name] for name, pk in self.objection_ids.items() if data.get(name)}
