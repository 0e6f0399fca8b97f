"""The forms of the commune's own work: the event, its requests and deadlines, the survey and costs."""

import re
from datetime import date, datetime
from decimal import Decimal
from typing import Any

from django import forms
from django.db.models import QuerySet
from django.utils import timezone
from django.utils.translation import gettext_lazy as _

from boucle.after.recovery.enums import CostKind, Damage, Decision, Phenomenon
from boucle.foundation.core import attachments, clock
from boucle.foundation.core.fields import DateField, DateTimeField, LineField, TextField, textarea
from boucle.foundation.core.form_keys import FormKeyField
from boucle.foundation.core.forms import ButtonForm
from boucle.foundation.territories.models import Territory

MAX_PLACES = 200  # typed at once
MIN_YEAR = 2000
CURRENCY = re.compile(r"^€|(€|euros?|eur)?(h\.?t\.?|htva)?$", re.IGNORECASE)  # not TTC: amounts are before tax
HOURS = re.compile(r"([\d.,]+)(?:h|heures?|:)(?:([0-5]\d)(?:min|mn)?)?", re.IGNORECASE)
GROUPED_THOUSANDS = re.compile(r"[1-9]\d{0,2}(\.\d{3})+")  # "2.400", as Belgians write it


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
        widget=forms.CheckboxSelectMultiple,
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
