"""Forms to create, analyse, decide and act on a lesson."""

from collections.abc import Sequence
from typing import Any

from django import forms
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.after.lessons.enums import Degree, Loop
from boucle.after.lessons.forms import EventChoiceForm, build_event_field
from boucle.after.lessons.models import Decision, Review
from boucle.foundation.accounts.models import User
from boucle.foundation.core.fields import DateField, LineField, TextField, textarea
from boucle.foundation.core.form_keys import FormKeyField
from boucle.foundation.core.forms import ModelForm
from boucle.foundation.situations.models import Theme


class NewLessonForm(EventChoiceForm):
    title = LineField(
        label=gettext_lazy("In one sentence"),
        help_text=gettext_lazy("For example: “The tank lasted one hour instead of three”."),
        max_length=120,
        error_messages={"required": gettext_lazy("Summarise it in one sentence.")},
    )
    raw = TextField(
        label=gettext_lazy("Statement as recorded"),
        help_text=gettext_lazy("Unedited statement, for staff only. You write the public text at the next step."),
        max_length=8000,
        widget=textarea(6),
        error_messages={"required": gettext_lazy("Briefly describe the observation.")},
    )
    event = build_event_field(gettext_lazy("Related event"))
    is_positive = forms.BooleanField(label=gettext_lazy("Good practice to keep"), required=False)
    key = FormKeyField()


class AnalyseForm(forms.Form):
    title = LineField(label=gettext_lazy("In one sentence"), max_length=120)
    text = TextField(
        label=gettext_lazy("Public summary"),
        help_text=gettext_lazy("Two sentences: what was learnt, what it changed or may change."),
        max_length=2000,
        required=False,
        widget=textarea(3),
    )
    expected = TextField(label=gettext_lazy("What was expected"), max_length=4000, required=False, widget=textarea(3))
    happened = TextField(
        label=gettext_lazy("What happened"),
        max_length=4000,
        widget=textarea(3),
        error_messages={"required": gettext_lazy("Describe what happened first.")},
    )
    why = TextField(
        label=gettext_lazy("Why"),
        help_text=gettext_lazy("Give a cause that can be acted on, without blaming anyone."),
        max_length=4000,
        required=False,
        widget=textarea(3),
    )
    next = TextField(label=gettext_lazy("From now on"), max_length=4000, required=False, widget=textarea(3))
    novelty = forms.TypedChoiceField(
        label=gettext_lazy("Level of novelty"),
        choices=[(0, gettext_lazy("not specified")), *Degree.choices],
        coerce=int,
        help_text=gettext_lazy("How new it was for those who had to act."),
    )
    severity = forms.TypedChoiceField(
        label=gettext_lazy("Level of severity"),
        choices=[(0, gettext_lazy("not specified")), *Degree.choices],
        coerce=int,
        help_text=gettext_lazy("Actual or possible consequences. Together with novelty, they set the debrief level."),
    )
    loop = forms.ChoiceField(
        label=gettext_lazy("Scope of the lesson"),
        choices=[("", gettext_lazy("not specified")), *Loop.choices],
        required=False,
    )
    theme = forms.ModelChoiceField(
        label=gettext_lazy("Theme"),
        help_text=gettext_lazy("Used to find lessons on the same theme elsewhere."),
        queryset=Theme.objects.all(),
        to_field_name="slug",
        required=False,
        empty_label=gettext_lazy("not specified"),
    )
    is_positive = forms.BooleanField(label=gettext_lazy("Good practice to keep"), required=False)
    reason = LineField(
        label=gettext_lazy("Reason for the change"),
        help_text=gettext_lazy("This reason is published next to the previous text."),
        max_length=300,
        error_messages={
            "required": gettext_lazy("This lesson is closed: enter the reason for the change. It will be public.")
        },
    )

    def __init__(self, *args: Any, is_closed: bool, **options: Any) -> None:
        super().__init__(*args, **options)
        if not is_closed:
            del self.fields["reason"]


class LinkSourceForm(forms.Form):
    reference = LineField(
        label=gettext_lazy("Reference of the testimony or of the earlier lesson"),
        help_text=gettext_lazy("Seven characters, at the top of its page."),
        max_length=12,
        required=False,
    )
    review = forms.ModelChoiceField(
        label=gettext_lazy("Source review"),
        queryset=Review.objects.none(),
        required=False,
        empty_label=gettext_lazy("None of these"),
    )

    def __init__(self, *args: Any, reviews: Sequence[Review], **options: Any) -> None:
        super().__init__(*args, **options)
        field = self.fields["review"]
        assert isinstance(field, forms.ModelChoiceField)
        rows = Review.objects.filter(pk__in=[review.pk for review in reviews]).select_related("territory")
        field.queryset = rows.order_by("-held_on", "-id")
        if not reviews:
            del self.fields["review"]

    def clean(self) -> dict[str, Any]:
        data: dict[str, Any] = super().clean() or self.cleaned_data
        if not data.get("reference") and not data.get("review") and not self.errors:
            self.add_error("reference", _("Enter a reference or select a review."))
        return data


class ReopenForm(forms.Form):
    why = TextField(
        label=gettext_lazy("Reason for reopening"),
        max_length=1000,
        widget=textarea(3),
        error_messages={"required": gettext_lazy("Enter the reason for reopening.")},
    )


class PublishErrorForm(forms.Form):
    error_words = TextField(
        label=gettext_lazy("Register text"),
        help_text=gettext_lazy("State the facts, their causes and the corrections made, without blaming anyone."),
        max_length=4000,
        widget=textarea(7),
        error_messages={"required": gettext_lazy("A published error must say what happened and what was learnt.")},
    )


class RecommendForm(forms.Form):
    text = TextField(
        label=gettext_lazy("What should be done"),
        max_length=2000,
        widget=textarea(4),
        error_messages={"required": gettext_lazy("Enter the recommendation.")},
    )


class DecideForm(ModelForm):
    on = DateField(label=gettext_lazy("Decided on"), required=False)

    class Meta(ModelForm.Meta):
        model = Decision
        fields = ("verdict", "body", "on", "words", "reason")
        labels = {
            "verdict": gettext_lazy("The decision"),
            "body": gettext_lazy("Decision-maker"),
            "words": gettext_lazy("Decisions taken"),
            "reason": gettext_lazy("Why"),
        }
        help_texts = {
            "body": gettext_lazy("A council or a service: no names."),
            "words": gettext_lazy("If different from the recommendation."),
            "reason": gettext_lazy("This reason is public: cost, time, an alternative, an accepted risk."),
        }
        widgets = {"verdict": forms.RadioSelect, "words": textarea(3), "reason": textarea(3)}
        error_messages = {
            "verdict": {"required": gettext_lazy("Select the decision: accepted, amended or refused.")},
            "body": {"required": gettext_lazy("Enter the decision-maker: a council, a service or a job title.")},
            "reason": {"required": gettext_lazy("Enter a reason: a decision cannot be published without one.")},
        }


class TaskForm(forms.Form):
    title = LineField(
        label=gettext_lazy("Measures to take"),
        max_length=160,
        error_messages={"required": gettext_lazy("Enter the action to take.")},
    )
    role = LineField(label=gettext_lazy("Responsible service or role"), max_length=60, required=False)
    owner = forms.ModelChoiceField(
        label=gettext_lazy("Person responsible"), queryset=User.objects.none(), required=False, empty_label="—"
    )
    email = forms.EmailField(
        label=gettext_lazy("Service email"),
        help_text=gettext_lazy(
            "The service receives the action, with a link to mark it as done without an account. Never shown. "
            "Default: the address in the emergency plan, if there is one."
        ),
        required=False,
    )
    due = DateField(
        label=gettext_lazy("Deadline"),
        error_messages={"required": gettext_lazy("Enter a deadline.")},
    )
    means = LineField(
        label=gettext_lazy("Resources needed"),
        help_text=gettext_lazy("Budget, staff, equipment."),
        max_length=300,
        required=False,
    )
    key = FormKeyField()

    def __init__(self, *args: Any, people: Any, **options: Any) -> None:
        super().__init__(*args, **options)
        field = self.fields["owner"]
        assert isinstance(field, forms.ModelChoiceField)
        field.queryset = people

    def clean(self) -> dict[str, Any]:
        data: dict[str, Any] = super().clean() or self.cleaned_data
        if not data.get("role") and data.get("owner") is None:
            self.add_error("role", _("Enter the owner: a service or a role, and a person if possible."))
        return data
