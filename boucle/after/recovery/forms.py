"""The forms of a recovery: the victims' files, and the commune's requests and costs."""

import re
from datetime import date, datetime
from decimal import Decimal
from typing import Any

from django import forms
from django.db.models import QuerySet
from django.utils import timezone
from django.utils.translation import gettext_lazy as _

from boucle.after.recovery.enums import CostKind, Damage, Decision, Lodging, Need, Phenomenon, Tenure
from boucle.after.recovery.models import Recovery
from boucle.after.recovery.queries import files, recoveries
from boucle.foundation.core import attachments, clock, phones
from boucle.foundation.core.countries.widgets import HazardCheckboxes
from boucle.foundation.core.fields import (
    DateField,
    DateTimeField,
    EmailField,
    IdField,
    LineField,
    PhoneField,
    TextField,
    textarea,
)
from boucle.foundation.core.form_keys import FormKeyField
from boucle.foundation.core.forms import ButtonForm
from boucle.foundation.danger import detector
from boucle.foundation.guard.forms import GuardedForm, HelpRequestForm
from boucle.foundation.territories.addresses.fields import AddressField, AddressMixin
from boucle.foundation.territories.models import Territory

UNKNOWN = [("", _("Not known"))]
NOT_STORED = (*GuardedForm.base_fields, "seen", "note")

MAX_PLACES = 200  # typed at once
MIN_YEAR = 2000
CURRENCY = re.compile(r"^€|(€|euros?|eur)?(h\.?t\.?|htva)?$", re.IGNORECASE)  # not TTC: amounts are before tax
HOURS = re.compile(r"([\d.,]+)(?:h|heures?|:)(?:([0-5]\d)(?:min|mn)?)?", re.IGNORECASE)
GROUPED_THOUSANDS = re.compile(r"[1-9]\d{0,2}(\.\d{3})+")  # "2.400", as Belgians write it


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


def _validate_past(value: date | datetime) -> None:
    if value.year < MIN_YEAR:
        raise forms.ValidationError(_("Check the year of this date."))
    day = value.date() if isinstance(value, datetime) else value
    if day > clock.today():
        raise forms.ValidationError(_("This date cannot be in the future."))


class PeriodForm(forms.Form):
    starts_at = DateTimeField(
        label=_("Start of the event"),
        help_text=_("Legal deadlines run from this date."),
        is_past=True,
        validators=[_validate_past],
    )
    ends_at = DateTimeField(label=_("End of the event"), is_past=True, validators=[_validate_past])

    def clean_ends_at(self) -> datetime:
        end: datetime = self.cleaned_data["ends_at"]
        if end < self.cleaned_data.get("starts_at", end):
            raise forms.ValidationError(_("The event cannot end before it starts."))
        return end


class RecoveryForm(PeriodForm):
    phenomena = forms.MultipleChoiceField(
        label=_("What caused the damage"),
        help_text=_("Each phenomenon has its own request for recognition."),
        choices=[*Phenomenon.choices, ("none", _("None of these phenomena"))],
        widget=HazardCheckboxes,
    )
    help_desk = TextField(
        label=_("Where victims are received"),
        help_text=_("Place, hours and phone. Shown to the public."),
        max_length=600,
        required=False,
        widget=textarea(2),
    )

    def clean_phenomena(self) -> list[str]:
        return [each for each in self.cleaned_data["phenomena"] if each in Phenomenon.values]


class StartForm(RecoveryForm):
    def __init__(self, *args: Any, communes: QuerySet[Territory], **options: Any) -> None:
        super().__init__(*args, **options)
        self.fields["commune"] = forms.ModelChoiceField(communes, label=_("Commune"))
        self.order_fields(["commune"])
        if len(communes) == 1:
            self.fields["commune"].widget = forms.HiddenInput()
            self.initial["commune"] = communes[0]


class RequestForm(PeriodForm):
    prevention = TextField(label=_("Prevention measures"), max_length=2000, required=False, widget=textarea(3))
    sent_on = DateField(label=_("Date on which you sent the request"), required=False, validators=[_validate_past])


class DecisionForm(forms.Form):
    decision = forms.ChoiceField(label=_("Decision"), choices=Decision.choices, widget=forms.RadioSelect)
    published_on = DateField(
        label=_("Date of publication"),
        help_text=_("In the official journal, not the date of signature."),
        validators=[_validate_past],
    )
    reference = LineField(label=_("Reference of the order"), max_length=120, required=False)

    def __init__(self, *args: Any, starts_at: datetime, **options: Any) -> None:
        super().__init__(*args, **options)
        self.starts_on = timezone.localdate(starts_at)

    def clean_published_on(self) -> date:
        day: date = self.cleaned_data["published_on"]
        if day < self.starts_on:
            raise forms.ValidationError(_("This date is before the event."))
        return day


class DeadlineForm(forms.Form):
    is_done = forms.BooleanField(label=_("Done, or does not apply to us"), required=False)
    due_on = DateField(label=_("Corrected date"), required=False)
    source = LineField(label=_("Source of this date"), max_length=200, required=False)

    def __init__(self, *args: Any, is_for_residents: bool, **options: Any) -> None:
        super().__init__(*args, **options)
        if is_for_residents:
            del self.fields["is_done"]
            self.fields["due_on"].help_text = _("Every victim is told of a new date.")

    def clean_source(self) -> str:
        source: str = self.cleaned_data["source"]
        if self.cleaned_data.get("due_on") and not source:
            raise forms.ValidationError(_("Enter where this date comes from."))
        return source


class PlacesForm(forms.Form):
    lines = TextField(label=_("Streets or addresses, one per line"), max_length=20_000, widget=textarea(6))

    def clean_lines(self) -> list[str]:
        line = LineField(max_length=200)
        lines = [line.clean(each) for each in self.cleaned_data["lines"].splitlines() if each.strip()]
        if len(lines) > MAX_PLACES:
            raise forms.ValidationError(_("Enter at most %(limit)d lines at a time.") % {"limit": MAX_PLACES})
        return lines


class TeamForm(forms.Form):
    name = LineField(label=_("Team that visits the ticked streets"), max_length=45)

    def __init__(self, *args: Any, streets: list[str], **options: Any) -> None:
        super().__init__(*args, **options)
        self.fields["name"].widget.attrs["list"] = "teams"
        self.fields["streets"] = forms.MultipleChoiceField(label=_("Streets"), choices=[(it, it) for it in streets])


class MarkForm(ButtonForm):
    status = forms.ChoiceField(choices=Damage.choices)
    address = LineField(max_length=150)


class MoneyField(forms.DecimalField):
    """Accepts "1 200,50 €" and "1.200,50" as well as "1200.50", in every language."""

    widget = forms.TextInput(attrs={"inputmode": "decimal"})

    def __init__(self, **options: Any) -> None:
        super().__init__(min_value=0, decimal_places=2, required=False, **options)

    def to_python(self, value: Any) -> Any:
        written = CURRENCY.sub("", "".join(str(value or "").split()))
        if "," in written and "." in written:
            written = written.replace(min(",", ".", key=written.index), "")
        if GROUPED_THOUSANDS.fullmatch(written):
            written = written.replace(".", "")
        return super().to_python(written.replace(",", "."))


class HoursField(MoneyField):
    """Also accepts "7h30"."""

    def to_python(self, value: Any) -> Any:
        found = HOURS.fullmatch("".join(str(value or "").split()))
        if found is None:
            return super().to_python(value)
        return super().to_python(found[1]) + round(Decimal(found[2] or 0) / 60, 2)


class CostForm(forms.Form):
    key = FormKeyField(edits=True)
    kind = forms.ChoiceField(label=_("Type"), choices=CostKind.choices, widget=forms.RadioSelect)
    title = LineField(label=_("What it is for"), max_length=500)
    supplier = LineField(label=_("Supplier or association"), max_length=120, required=False)
    on = DateField(label=_("Date"), initial=clock.today)
    amount = MoneyField(label=_("Amount before tax (€)"), max_digits=12)
    hours = HoursField(label=_("Number of hours"), max_digits=8)
    receipts = forms.FileField(label=_("Add an invoice or a quote"), required=False)

    def clean_hours(self) -> Decimal | None:
        hours: Decimal | None = self.cleaned_data["hours"]
        if hours is None and self.cleaned_data.get("kind") == CostKind.VOLUNTEERS:
            raise forms.ValidationError(_("Enter the number of hours."))
        return hours

    def clean_receipts(self) -> list[attachments.Attachment]:
        upload = self.cleaned_data["receipts"]
        return attachments.clean_uploads([upload] if upload else [])
