"""Forms of the map of actors."""

from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from boucle.foundation.actors.enums import RelationType, Role
from boucle.foundation.actors.models import Stakeholder
from boucle.foundation.core.fields import EmailField, LineField, PhoneField, TextField, textarea
from boucle.foundation.core.forms import ModelForm
from boucle.foundation.territories.models import Territory
from boucle.together.directory.forms import ProfileField


class StakeholderForm(ModelForm):
    role = forms.ChoiceField(label=_("Type of actor"), choices=[("", "—"), *Role.choices])
    phone = PhoneField(label=_("Telephone"), allows_short=True, max_length=100, required=False)
    profile = ProfileField()

    class Meta(ModelForm.Meta):
        model = Stakeholder
        fields = ("name", "role", "is_person", "phone", "before", "during", "after")
        labels = {
            "name": _("Name of the actor"),
            "is_person": _("This is a person, not an organisation"),
            "before": _("Role before the crisis"),
            "during": _("Role during the crisis"),
            "after": _("Role after the crisis"),
        }
        widgets = {phase: textarea(2) for phase in ("before", "during", "after")}

    def __init__(self, *args: Any, has_contact: bool = False, **options: Any) -> None:
        super().__init__(*args, **options)
        if has_contact and not self.instance.phone and "phone" not in self.data:
            del self.fields["phone"]
        if self.instance.has_recorded_consent:
            del self.fields["profile"]
        elif self.instance.is_listed:
            self.fields["profile"].initial = self.instance.profile


class RelationForm(forms.Form):
    relation = forms.ChoiceField(label=_("Type of link"), choices=RelationType.choices)

    def __init__(self, *args: Any, territory: Territory, **options: Any) -> None:
        super().__init__(*args, **options)
        actors = Stakeholder.objects.filter(territory=territory)
        for name, label in (("source", _("Actor")), ("target", _("Other actor"))):
            self.fields[name] = forms.ModelChoiceField(actors, label=label, empty_label="—")
        self.order_fields(["source", "relation", "target"])


class ConsentForm(forms.Form):
    presentation = TextField(label=_("Public presentation"), max_length=2000, widget=textarea(3))
    knows = LineField(label=_("Skills"), max_length=600, required=False)
    email = EmailField(
        label=_("The actor’s email (private)"),
        help_text=_("Receives the link to manage the profile, and requests for introductions."),
        required=False,
    )
    note = LineField(label=_("Who gave consent, when and how"), max_length=200)
    agrees = forms.BooleanField(label=_("The actor agrees to the publication of their name, presentation and skills"))
