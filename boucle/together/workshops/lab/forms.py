"""Forms of the standing panel."""

from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from boucle.foundation.core.fields import EmailField, LineField, PhoneField, TextField, textarea
from boucle.foundation.guard.forms import GuardedForm
from boucle.foundation.lifecycle import registry
from boucle.foundation.lifecycle.actions import ContactDetails
from boucle.foundation.lifecycle.models import Contribution
from boucle.together.workshops.enums import LabGroup
from boucle.together.workshops.lab import queries
from boucle.together.workshops.meeting import attendance
from boucle.together.workshops.models import Lab


class LabForm(forms.Form):
    purpose = TextField(
        label=_("What the panel is for, and the time it takes"),
        help_text=_("Shown on its public page."),
        max_length=2000,
        widget=textarea(5),
    )
    is_recruiting = forms.BooleanField(label=_("Anybody may join online"), initial=True, required=False)
    wanted = TextField(
        label=_("Profiles to represent"),
        help_text=_("One per line, after the number of people: “4 tenants”. Missing profiles are shown publicly."),
        max_length=2000,
        required=False,
        widget=textarea(5),
    )

    def clean_wanted(self) -> list[tuple[str, int]]:
        wanted = [each for line in self.cleaned_data["wanted"].splitlines() for each in attendance.parse_roles(line)]
        distinct = {attendance.normalize_role(name) for name, _number in wanted}
        if len(wanted) > min(len(distinct), attendance.MAX_ROLES):
            raise forms.ValidationError(
                _("List at most %(count)d profiles, once each.") % {"count": attendance.MAX_ROLES}
            )
        return wanted


class PersonForm(forms.Form):
    name = LineField(label=_("First name and surname"), max_length=80)
    group = forms.ChoiceField(label=_("Panel group"), choices=LabGroup.choices, widget=forms.RadioSelect)
    role = LineField(label=_("Neighbourhood or occupation"), max_length=80, required=False)

    def __init__(self, *args: Any, lab: Lab, **options: Any) -> None:
        super().__init__(*args, **options)
        names = dict.fromkeys([*(name for name, _number in lab.wanted), self.initial.get("profile")])
        if choices := [(name, name) for name in names if name]:
            self.fields["profile"] = forms.ChoiceField(
                label=_("Profile"), choices=[("", _("None of these profiles")), *choices], required=False
            )
            self.order_fields(["name", "group", "role", "profile"])

    def get_person(self) -> dict[str, Any]:
        data = self.cleaned_data
        details = ContactDetails(name=data["name"], email=data["email"], phone=data.get("phone", ""))
        return {"details": details, "group": data["group"], "role": data["role"], "profile": data.get("profile", "")}


class JoinForm(GuardedForm, PersonForm):
    email = EmailField(label=_("Email, kept private"), max_length=254)
    consent = forms.BooleanField(
        label=_("I agree to receive the panel’s invitations. I can leave at any time."),
        error_messages={"required": _("Tick this box: nothing is sent without your consent.")},
    )


class MemberForm(PersonForm):
    email = EmailField(label=_("Email"), max_length=254, required=False)
    phone = PhoneField(label=_("Phone"), required=False)
    consent = forms.BooleanField(label=_("This person agreed to join the panel"))


class ActivityField(forms.ModelChoiceField):  # type: ignore[type-arg]  # generic only in the stubs
    def label_from_instance(self, obj: Contribution) -> str:
        return f"{obj.title} ({registry.get_kind(obj.kind).label})"


class InvitationForm(forms.Form):
    groups = forms.MultipleChoiceField(
        label=_("Groups to invite"),
        choices=LabGroup.choices,
        initial=LabGroup.values,
        widget=forms.CheckboxSelectMultiple,
    )
    places = forms.IntegerField(
        label=_("Places to fill by lot"),
        help_text=_("The draw follows the profiles to represent. Leave empty to invite everybody."),
        min_value=1,
        required=False,
    )

    def __init__(self, *, lab: Lab, **options: Any) -> None:
        super().__init__(**options)
        choices = queries.select_invitable(lab)
        self.fields["contribution"] = ActivityField(
            choices,
            label=_("Consultation or workshop"),
            help_text="" if choices.exists() else _("Create a consultation or a workshop first."),
            widget=forms.RadioSelect,
        )
        self.order_fields(["contribution"])


class OutcomeForm(forms.Form):
    outcome = TextField(
        label=_("What changed as a result"),
        help_text=_("If nothing did, say why."),
        max_length=2000,
        widget=textarea(5),
    )


class SubjectForm(forms.Form):
    text = TextField(
        label=_("Your question, observation or suggestion"),
        help_text=_("Only the coordinators read it. In an emergency, call 112."),
        max_length=2000,
        widget=textarea(5),
    )


class AnswerForm(forms.Form):
    answer = TextField(label=_("Your answer"), max_length=2000, widget=textarea(5))
    public_title = LineField(
        label=_("Public title"),
        help_text=_("With a title, your answer is published. The member’s name and text never are."),
        max_length=120,
        required=False,
    )
