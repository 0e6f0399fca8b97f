"""Forms to record a change and to verify it."""

from collections.abc import Sequence
from datetime import date
from typing import Any

from django import forms
from django.utils import timezone
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.after.lessons.enums import Method, Target
from boucle.after.lessons.forms import EventChoiceForm, build_event_field, validate_not_future
from boucle.foundation.core.fields import DateField, LineField, TextField, textarea
from boucle.foundation.lifecycle.models import Contribution, Revision

Versions = Sequence[tuple[Contribution, Sequence[Revision]]]


class ChangeForm(forms.Form):
    """Record a change made because of a lesson.

    `versions` lists the plan sections with their revisions; revisions older than `since` are not offered. The value of
    a `section` choice is "<reference>:<revision before>:<revision after>".
    """

    target = forms.ChoiceField(
        label=gettext_lazy("What changed"),
        choices=[
            (each.value, each.label) for each in Target if each not in (Target.TASK, Target.RECORD)
        ],  # these need a proposal
        widget=forms.RadioSelect,
        error_messages={"required": gettext_lazy("Enter what changed.")},
    )
    section = forms.ChoiceField(
        label=gettext_lazy("Section and versions"),
        help_text=gettext_lazy("The difference is shown on the lesson page."),
        required=False,
    )
    words = LineField(
        label=gettext_lazy("Description of a change outside the plan text"), max_length=500, required=False
    )
    evidence = TextField(
        label=gettext_lazy("Supporting evidence"),
        help_text=gettext_lazy("A report, an invoice, an attendance sheet, a link. No names."),
        max_length=1000,
        required=False,
        widget=textarea(2),
    )
    on = DateField(label=gettext_lazy("Date of change"), required=False)

    def __init__(self, *args: Any, versions: Versions, since: date, **options: Any) -> None:
        super().__init__(*args, **options)
        self.sections = {contribution.reference: contribution for contribution, _found in versions}
        field = self.fields["section"]
        assert isinstance(field, forms.ChoiceField)
        field.choices = [("", "—"), *_list_revision_choices(versions, since)]

    def clean(self) -> dict[str, Any]:
        """Return the arguments of `record_change`: a section and two revisions, or else a description."""
        data: dict[str, Any] = super().clean() or self.cleaned_data
        choice = data.pop("section", "")
        if data.get("target") != Target.SECTION:
            return data
        if not choice:
            self.add_error("section", _("Select the section and its versions before and after."))
            return data
        reference, before, after = choice.split(":")
        return {**data, "words": "", "section": self.sections[reference], "revisions": (int(before), int(after))}


def _list_revision_choices(versions: Versions, since: date) -> list[tuple[str, str]]:
    """Return a (value, label) choice for each revision made on or after `since`, newest first."""
    choices = [
        (
            after.created_at,
            f"{contribution.reference}:{before}:{after.number}",
            _format_revision_choice(contribution, before, after.number),
        )
        for contribution, revisions in versions
        for before, after in zip([*(revision.number for revision in revisions[1:]), 0], revisions, strict=True)
        if timezone.localdate(after.created_at) >= since
    ]
    return [(value, label) for _at, value, label in sorted(choices, reverse=True)]


def _format_revision_choice(contribution: Contribution, before: int, after: int) -> str:
    if not before:
        return _("%(title)s: a new section") % {"title": contribution.title}
    values = {"title": contribution.title, "before": before, "after": after}
    return _("%(title)s: from revision %(before)s to %(after)s") % values


class CheckForm(EventChoiceForm):
    method = forms.ChoiceField(
        label=gettext_lazy("Verification method"),
        choices=Method.choices,
        widget=forms.RadioSelect,
        error_messages={"required": gettext_lazy("Select the verification method.")},
    )
    holds = forms.TypedChoiceField(
        coerce=lambda value: value == "yes",
        label=gettext_lazy("Is the change effective?"),
        choices=[
            ("yes", gettext_lazy("Yes: close the lesson with this evidence")),
            ("no", gettext_lazy("No: reopen its actions")),
        ],
        widget=forms.RadioSelect,
        error_messages={"required": gettext_lazy("Select whether the change is effective.")},
    )
    evidence = TextField(
        label=gettext_lazy("Proof"),
        help_text=gettext_lazy("The findings or measurements, and the document that records them."),
        max_length=1000,
        widget=textarea(3),
        error_messages={"required": gettext_lazy("Enter the evidence: it is required to close a lesson.")},
    )
    event = build_event_field(gettext_lazy("Related event"))
    measure = LineField(
        label=gettext_lazy("Indicator"),
        help_text=gettext_lazy("What is measured, with its unit: “minutes without water”."),
        max_length=120,
        required=False,
    )
    before = forms.FloatField(label=gettext_lazy("Before"), required=False)
    after = forms.FloatField(label=gettext_lazy("After"), required=False)
    on = DateField(label=gettext_lazy("Checked on"), required=False, validators=[validate_not_future])
