"""The forms of a victim's file: the household's own, and those of staff."""

from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from boucle.after.recovery.enums import Damage, Lodging, Need, Tenure
from boucle.after.recovery.models import Recovery
from boucle.after.recovery.queries import files, recoveries
from boucle.foundation.core import clock, phones
from boucle.foundation.core.fields import DateField, EmailField, IdField, LineField, PhoneField, TextField, textarea
from boucle.foundation.core.form_keys import FormKeyField
from boucle.foundation.danger import detector
from boucle.foundation.guard.forms import GuardedForm, HelpRequestForm
from boucle.foundation.territories.addresses.fields import AddressField, AddressMixin
from boucle.foundation.territories.models import Territory

UNKNOWN = [("", _("Not known"))]
NOT_STORED = (*GuardedForm.base_fields, "seen", "note")


class FileForm(forms.Form):
    def __init__(self, *args: Any, recovery: Recovery, **options: Any) -> None:
        super().__init__(*args, **options)
        self.recovery = recovery
        self.phone_country = phones.get_region(recovery.territory.country, recovery.territory.code)
        if "recognition" in self.fields:
            self.adjust("recognition", queryset=recovery.recognitions.all())
            if recovery.recognitions.count() < 2:
                del self.fields["recognition"]

    def adjust(self, name: str, **attributes: Any) -> None:
        for attribute, value in attributes.items():
            setattr(self.fields[name], attribute, value)

    @property
    def values(self) -> dict[str, Any]:
        return {name: value for name, value in self.cleaned_data.items() if name not in NOT_STORED}


class HouseholdFields(AddressMixin, FileForm):
    name = LineField(label=_("First name and surname"), max_length=80)
    street = AddressField(label=_("Address of the damage"), help_text=_("Number, street and flat."))
    phone = PhoneField(label=_("Telephone"), max_length=100, required=False)
    email = EmailField(label=_("Email"), max_length=254, required=False)
    size = forms.IntegerField(label=_("People in the household"), min_value=0, max_value=5000, required=False)
    tenure = forms.ChoiceField(label=_("Occupancy status"), choices=[("", "—"), *Tenure.choices], required=False)
    insurer = LineField(label=_("Insurance company"), max_length=120, required=False)
    recognition: forms.Field = forms.ModelChoiceField(
        None, label=_("Cause of the damage"), empty_label=_("Several, or not known"), required=False
    )
    description = TextField(label=_("What is damaged"), max_length=5000, required=False, widget=textarea(3))

    @property
    def address_territory(self) -> Territory:
        return self.recovery.territory

    def _post_clean(self) -> None:
        self.cleaned_data["location"] = self.read_address("street", self.recovery.territory)


class LodgingFields(FileForm):
    lodging = forms.ChoiceField(
        label=_("Where the household sleeps"), choices=UNKNOWN + Lodging.choices, required=False
    )
    lodging_place = LineField(label=_("Name or address of the lodging"), max_length=200, required=False)
    lodging_until = DateField(label=_("Lodged until"), required=False)


class StateFields(LodgingFields):
    damage = forms.ChoiceField(label=_("Damage to the home"), choices=Damage.choices, widget=forms.RadioSelect)
    needs = forms.MultipleChoiceField(
        label=_("Help needed"), choices=Need.choices, required=False, widget=forms.CheckboxSelectMultiple
    )


class NewFileForm(HouseholdFields, StateFields):
    lodging = forms.ChoiceField(
        label=_("Where the household sleeps"),
        choices=[each for each in Lodging.choices if each[0] != Lodging.RETURNED],
        widget=forms.RadioSelect,
    )

    def __init__(self, *args: Any, **options: Any) -> None:
        super().__init__(*args, **options)
        self.adjust("damage", choices=[each for each in Damage.choices if each[0] != Damage.NONE])


class DeclarationForm(NewFileForm, HelpRequestForm):
    """It takes no photo, so that no upload can fail with it. They are added on the next page."""

    def _post_clean(self) -> None:
        """Nothing is asked of a declaration that waited on a phone, or that may be a call for help."""
        data = self.cleaned_data
        is_urgent = data.get("lodging") == Lodging.NOWHERE or detector.may_be_in_danger(data.get("description", ""))
        self.asks_address = not (is_urgent or clock.backdated_to.get())
        super()._post_clean()


class DeskForm(NewFileForm):
    asks_address = True

    key = FormKeyField()
    case: forms.Field = forms.ModelChoiceField(None, widget=forms.HiddenInput, required=False)

    def __init__(self, *args: Any, **options: Any) -> None:
        super().__init__(*args, **options)
        self.adjust("case", queryset=files.select_listed(self.recovery))


class EditForm(FileForm):
    """It saves only the fields that were edited, so that an old page does not undo what others entered since."""

    def __init__(self, *args: Any, **options: Any) -> None:
        super().__init__(*args, **options)
        for name in self.fields.keys() - NOT_STORED:
            self.adjust(name, show_hidden_initial=True)

    @property
    def values(self) -> dict[str, Any]:
        edited = set(self.changed_data)
        if "street" in edited or self.data.get("spot"):
            edited |= {"street", "location"}
        return {name: value for name, value in super().values.items() if name in edited}

    @property
    def shown_choices(self) -> list[str]:
        """The initial values of radio buttons and checkboxes, which the field component does not render."""
        return [each.as_hidden(only_initial=True) for each in self if each.use_fieldset]


class NewsForm(EditForm, LodgingFields):
    """It starts blank, because the file's lodging may have come from staff or from another declaration."""

    lodging = forms.ChoiceField(
        label=_("Where the household sleeps"), choices=[("", _("No change")), *Lodging.choices], required=False
    )
    note = TextField(label=_("Your message"), max_length=5000, required=False, widget=textarea(3))


class IdentityForm(EditForm, HouseholdFields):
    asks_address = True

    seen = IdField(widget=forms.HiddenInput)


class FollowUpForm(EditForm, StateFields):
    seen = IdField(widget=forms.HiddenInput)
    recognition = HouseholdFields.base_fields["recognition"]
    owner: forms.Field = forms.ModelChoiceField(None, label=_("File followed by"), required=False, empty_label="—")
    next_step = LineField(
        label=_("Upcoming step"), help_text=_("The household sees it."), max_length=200, required=False
    )
    next_on = DateField(label=_("Date of this step"), required=False)
    note = TextField(label=_("Internal note"), max_length=5000, required=False, widget=textarea(2))

    def __init__(self, *args: Any, **options: Any) -> None:
        super().__init__(*args, **options)
        self.adjust("damage", required=bool(self.initial.get("damage")))
        self.adjust("owner", queryset=recoveries.select_staff(self.recovery))


class CloseForm(FileForm):
    seen = IdField(widget=forms.HiddenInput)
    note = LineField(label=_("Reason for closing"), max_length=300)
