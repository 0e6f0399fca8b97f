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
from boucle.together.workshops.models import Lab


class LabForm(forms.Form):
    purpose = TextField(
        label=_("What the panel is for, and the time it takes"),
        help_text=_("Shown on its public page."),
        max_length=2000,
        widget=textarea(5),
    )
    is_recruiting = forms.BooleanField(label=_("Anybody may join online"), initial=True, required=False)


class PersonForm(forms.Form):
    name = LineField(label=_("First name and surname"), max_length=80)
    group = forms.ChoiceField(label=_("Panel group"), choices=LabGroup.choices, widget=forms.RadioSelect)
    role = LineField(label=_("Neighbourhood or occupation"), max_length=80, required=False)

    def get_person(self) -> dict[str, Any]:
        data = self.cleaned_data
        details = ContactDetails(name=data["name"], email=data["email"], phone=data.get("phone", ""))
        return {"details": details, "group": data["group"], "role": data["role"]}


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
