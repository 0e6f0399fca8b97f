"""Forms to create, analyse, decide and act on a lesson."""

from collections.abc import Sequence
from typing import Any

from django import forms
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.after.lessons.enums import Degree, Loop
from boucle.after.lessons.forms.fields import EventChoiceForm, build_event_field
from boucle.after.lessons.models import Decision, Review
from boucle.foundation.accounts.models import User
from boucle.foundation.core.fields import DateField, LineField, TextField, textarea
from boucle.foundation.core.forms import ModelForm
from boucle.foundation.situations.models import Theme


class NewLessonForm(EventChoiceForm):
    title = LineField(
        label=gettext_lazy("In one sentence"),
        help_text=gettext_lazy("What surprised: “The tank holds three hours”: it held one."),
        max_length=120,
        error_messages={"required": gettext_lazy("Say it in one sentence.")},
    )
    raw = TextField(
        label=gettext_lazy("As it was said or noted"),
        help_text=gettext_lazy("Raw words, for the staff. What everybody reads is written at the next step."),
        max_length=8000,
        widget=textarea(6),
        error_messages={"required": gettext_lazy("Say in a few words what was seen.")},
    )
    event = build_event_field(gettext_lazy("From which event"))
    is_positive = forms.BooleanField(label=gettext_lazy("It went well: worth doing again"), required=False)
    key = forms.UUIDField(widget=forms.HiddenInput, required=False)


class AnalyseForm(forms.Form):
    title = LineField(label=gettext_lazy("In one sentence"), max_length=120)
    text = TextField(
        label=gettext_lazy("What everybody reads first"),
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
        error_messages={"required": gettext_lazy("Say what happened: the rest comes from there.")},
    )
    why = TextField(
        label=gettext_lazy("Why"),
        help_text=gettext_lazy("A cause that can be changed, not a culprit."),
        max_length=4000,
        required=False,
        widget=textarea(3),
    )
    next = TextField(label=gettext_lazy("From now on"), max_length=4000, required=False, widget=textarea(3))
    novelty = forms.TypedChoiceField(
        label=gettext_lazy("New"),
        choices=[(0, gettext_lazy("not said")), *Degree.choices],
        coerce=int,
        help_text=gettext_lazy("How new it was for those who had to act."),
    )
    severity = forms.TypedChoiceField(
        label=gettext_lazy("Serious"),
        choices=[(0, gettext_lazy("not said")), *Degree.choices],
        coerce=int,
        help_text=gettext_lazy("What it did, or could have done. With novelty it gives the level of the debrief."),
    )
    loop = forms.ChoiceField(
        label=gettext_lazy("What it questions"),
        choices=[("", gettext_lazy("not said")), *Loop.choices],
        required=False,
    )
    theme = forms.ModelChoiceField(
        label=gettext_lazy("Theme"),
        help_text=gettext_lazy("Lessons of the same theme are looked for elsewhere."),
        queryset=Theme.objects.all(),
        to_field_name="slug",
        required=False,
        empty_label=gettext_lazy("not said"),
    )
    is_positive = forms.BooleanField(label=gettext_lazy("It went well: worth doing again"), required=False)
    reason = LineField(
        label=gettext_lazy("Why its text changes"),
        help_text=gettext_lazy("Everybody reads it, beside the text as it was."),
        max_length=300,
        error_messages={
            "required": gettext_lazy("This lesson has ended: say why its text changes. Everybody reads the reason.")
        },
    )

    def __init__(self, *args: Any, has_ended: bool, **options: Any) -> None:
        super().__init__(*args, **options)
        if not has_ended:
            del self.fields["reason"]


class LinkSourceForm(forms.Form):
    reference = LineField(
        label=gettext_lazy("Reference of the testimony or of the earlier lesson"),
        help_text=gettext_lazy("Eight characters, at the top of its page."),
        max_length=12,
        required=False,
    )
    review = forms.ModelChoiceField(
        label=gettext_lazy("Review that raised it"),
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
            self.add_error("reference", _("Give a reference, or choose a review."))
        return data


class ReopenForm(forms.Form):
    why = TextField(
        label=gettext_lazy("Why it is taken up again"),
        max_length=1000,
        widget=textarea(3),
        error_messages={"required": gettext_lazy("Say why it is taken up again.")},
    )


class PublishErrorForm(forms.Form):
    error_words = TextField(
        label=gettext_lazy("What the register says"),
        help_text=gettext_lazy("What happened, what you understood, what you changed. No culprit, no excuse."),
        max_length=4000,
        widget=textarea(7),
        error_messages={
            "required": gettext_lazy("An error that is published says what happened and what was understood.")
        },
    )


class RecommendForm(forms.Form):
    text = TextField(
        label=gettext_lazy("What should be done"),
        max_length=2000,
        widget=textarea(4),
        error_messages={"required": gettext_lazy("Say what is recommended.")},
    )


class DecideForm(ModelForm):
    on = DateField(label=gettext_lazy("Decided on"), required=False)

    class Meta(ModelForm.Meta):
        model = Decision
        fields = ("verdict", "body", "on", "words", "reason")
        labels = {
            "verdict": gettext_lazy("The decision"),
            "body": gettext_lazy("Who decides"),
            "words": gettext_lazy("What is decided"),
            "reason": gettext_lazy("Why"),
        }
        help_texts = {
            "body": gettext_lazy("A council, a service: nobody’s name."),
            "words": gettext_lazy("Where it is not what was recommended."),
            "reason": gettext_lazy("Everybody reads it: cost, delay, another way, a risk that is accepted."),
        }
        widgets = {"verdict": forms.RadioSelect, "words": textarea(3), "reason": textarea(3)}
        error_messages = {
            "verdict": {"required": gettext_lazy("Say what is decided: accepted, amended or refused.")},
            "body": {"required": gettext_lazy("Say who decides: a council, a service, a function.")},
            "reason": {"required": gettext_lazy("Say why: a decision without its reason is not published.")},
        }


class TaskForm(forms.Form):
    title = LineField(
        label=gettext_lazy("What is to be done"),
        max_length=160,
        error_messages={"required": gettext_lazy("Say in a few words what is to be done.")},
    )
    role = LineField(label=gettext_lazy("Which service or role does it"), max_length=60, required=False)
    owner = forms.ModelChoiceField(
        label=gettext_lazy("Who in it"), queryset=User.objects.none(), required=False, empty_label="—"
    )
    email = forms.EmailField(
        label=gettext_lazy("Email of the service"),
        help_text=gettext_lazy(
            "It receives the action, with a link to say that it is done: no account is needed. Never shown."
            " Empty: the address that the emergency plan knows, if there is one."
        ),
        required=False,
    )
    due = DateField(
        label=gettext_lazy("By when"),
        error_messages={"required": gettext_lazy("Say by when: an action without a date waits for ever.")},
    )
    means = LineField(
        label=gettext_lazy("Means that it takes"),
        help_text=gettext_lazy("Money, people, equipment."),
        max_length=300,
        required=False,
    )
    key = forms.UUIDField(widget=forms.HiddenInput, required=False)

    def __init__(self, *args: Any, people: Any, **options: Any) -> None:
        super().__init__(*args, **options)
        field = self.fields["owner"]
        assert isinstance(field, forms.ModelChoiceField)
        field.queryset = people

    def clean(self) -> dict[str, Any]:
        data: dict[str, Any] = super().clean() or self.cleaned_data
        if not data.get("role") and data.get("owner") is None:
            self.add_error("role", _("Say who does it: a service or a role, and if you can a person."))
        return data
