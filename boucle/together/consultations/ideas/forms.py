"""Forms of a participatory budget: the call, an idea, its assessment and a project's progress."""

from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from boucle.foundation.core.fields import DateField, EmailField, LineField, TextField, textarea
from boucle.foundation.core.form_keys import FormKeyField
from boucle.foundation.core.languages import name_licence_lazy
from boucle.foundation.guard.forms import GuardedForm
from boucle.foundation.lifecycle.forms import RevisionForm
from boucle.together.consultations.enums import Access, ProjectStage
from boucle.together.consultations.ideas import queries
from boucle.together.consultations.models import Idea

MAX_EUROS = 10**9


class EurosField(forms.IntegerField):
    """Accepts "12 000 €". Refuses "12.000", which Django would read as twelve."""

    widget = forms.TextInput(attrs={"inputmode": "numeric"})

    def __init__(self, **options: Any) -> None:
        super().__init__(max_value=MAX_EUROS, **options)

    def to_python(self, value: Any) -> int | None:
        digits = "".join(str(value or "").replace("€", "").split())
        if digits and not digits.isdecimal():
            raise forms.ValidationError(_("Enter whole euros, such as 12 000."))
        return super().to_python(digits)


class DeadlineForm(forms.Form):
    ideas_until = DateField(label=_("Deadline for ideas"))


class CallForm(DeadlineForm):
    title = LineField(label=_("Title"), max_length=120)
    text = TextField(label=_("Which projects are eligible"), max_length=4000, widget=textarea(5))
    budget = EurosField(label=_("Total budget, in euros"), min_value=1)
    access = forms.ChoiceField(
        label=_("Who will vote"),
        choices=[
            (Access.MAIL, _("Everybody who has an email address: a code by email, one answer for each address")),
            (Access.PUBLIC, _("Anyone who visits the page: one answer per device, which is easy to bypass")),
            (Access.PANEL, _("People I invite, each by private link or letter")),
        ],
        initial=Access.MAIL,
        widget=forms.RadioSelect,
    )
    form_key = FormKeyField()

    field_order = ["title", "text", "budget"]


class IdeaForm(forms.Form):
    title = LineField(label=_("Your idea, in a few words"), max_length=120)
    text = TextField(label=_("What would it change, and for whom?"), max_length=2000, widget=textarea(5))
    address = LineField(label=_("Location of the project"), max_length=200, required=False)

    def get_content(self) -> dict[str, Any]:
        return {name: self.cleaned_data[name] for name in IdeaForm.base_fields}


class SubmitIdeaForm(GuardedForm, IdeaForm):
    email = EmailField(
        label=_("Email, kept private"), help_text=_("To follow your idea. Never shown."), max_length=254, required=False
    )
    consent = forms.BooleanField(
        label=name_licence_lazy(
            _("I agree to my idea being published under the licence %(licence)s. Once on the ballot, it stays there.")
        ),
        error_messages={"required": _("Tick this box: nothing is sent without your consent.")},
    )


class ReviseIdeaForm(RevisionForm, IdeaForm):
    pass


class AssessmentForm(forms.Form):
    is_feasible = forms.TypedChoiceField(
        label=_("Feasibility"),
        choices=[("yes", _("Feasible")), ("no", _("Not feasible"))],
        coerce=lambda value: value == "yes",
        widget=forms.RadioSelect,
    )
    cost = EurosField(label=_("Cost, in euros"), help_text=_("Required if it is feasible."), required=False)
    assessment = TextField(
        label=_("Technical assessment"), help_text=_("Published with the idea."), max_length=2000, widget=textarea(4)
    )


class MergeForm(forms.Form):
    def __init__(self, *, idea: Idea, **options: Any) -> None:
        super().__init__(**options)
        targets = {str(each.pk): each for each in queries.select_merge_targets(idea)}
        # Duplicates often have the same title.
        choices = [
            (key, f"{each} · {queries.get_status(each).label} · {each.contribution.reference}")
            for key, each in targets.items()
        ]
        self.fields["into"] = forms.TypedChoiceField(
            label=_("Idea to keep"),
            help_text=_("Only this one can go to the vote. Authors who left an email address are told."),
            choices=[("", "–"), *choices],
            coerce=targets.get,
        )


class ProgressForm(forms.Form):
    stage = forms.ChoiceField(label=_("Project status"), choices=ProjectStage.choices, widget=forms.RadioSelect)
    text = TextField(label=_("News for residents"), max_length=1000, widget=textarea(3))
    spent = EurosField(label=_("Spent to date, in euros"), required=False)
