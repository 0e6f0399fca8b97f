"""One form per type of record, used both by pages and to validate imported rows."""

from typing import Any

from django import forms
from django.db.models import Q
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.before.town.enums import NEVER_OPEN_STAKES, Content, Ownership, StakeType
from boucle.before.town.models import Equipment, Refuge, Reserve, Risk, Role, Site
from boucle.before.town.records import on_call, types
from boucle.before.town.records.base_form import EntryForm
from boucle.before.town.risks import queries as risks_queries
from boucle.foundation.core.fields import PhoneField
from boucle.foundation.core.text import clean_line, truncate
from boucle.foundation.files.cells import scalars
from boucle.foundation.territories.models import Territory

MAX_INSTRUCTIONS = 8
SHEET_FIELDS = ("instructions", "likelihood", "gravity", "thresholds")


class PersonForm(EntryForm):
    required_errors = {
        "function": gettext_lazy("Enter the function: “chief executive”, “water services duty officer”.")
    }
    help_texts = {
        "function": gettext_lazy("The function, not the name: people change, functions stay."),
        "rank": gettext_lazy(
            "Rank 1 is called first. If the rank is taken, its holder moves down one. Empty: not in the call order."
        ),
        "public_phone": gettext_lazy("A switchboard or a duty number. A private number goes below."),
        "on_call": gettext_lazy(
            "One on each line: 04/01/2027 18:00 - 11/01/2027 08:00, or every week: Friday 18:00 - Monday 08:00. "
            "Empty: always on call."
        ),
    }
    rows = {"on_call": 2}

    public_phone = PhoneField(required=False, allows_short=True)

    class Meta:
        model = Role
        fields = types.BY_CONTENT[Content.DIRECTORY].form_fields

    def customize_fields(self) -> None:
        field = self.fields["stands_in_for"]
        assert isinstance(field, forms.ModelChoiceField)
        field.queryset = Role.objects.filter(
            Q(pk__in=self.entry_set.select()) | Q(pk=self.instance.stands_in_for_id)
        ).exclude(pk=self.instance.pk)
        field.empty_label = _("Nobody")

    def clean_rank(self) -> int | None:
        rank: int | None = self.cleaned_data["rank"]
        if rank == 0:
            raise forms.ValidationError(_("The call order starts at 1."))
        return rank

    def clean_on_call(self) -> str:
        periods: str = self.cleaned_data["on_call"]
        try:
            on_call.parse_periods(periods)
        except ValueError as error:
            message = _("“%(line)s” is not a period. Write 04/01/2027 - 11/01/2027, or Friday 18:00 - Monday 08:00.")
            raise forms.ValidationError(message % {"line": truncate(error.args[0])}) from error
        return periods

    def clean_stands_in_for(self) -> Role | None:
        chosen: Role | None = self.cleaned_data["stands_in_for"]
        current = chosen
        seen: set[Any] = set()
        while current is not None and current.pk not in seen:
            seen.add(current.pk)
            if current.pk == self.instance.pk:
                message = _("%(name)s already stands in for this line: choose somebody else.")
                raise forms.ValidationError(message % {"name": chosen})
            current = current.stands_in_for
        return chosen


class ReserveForm(EntryForm):
    required_errors = {"name": gettext_lazy("Enter the group name.")}
    rows = {"skills": 2}

    class Meta:
        model = Reserve
        fields = types.BY_CONTENT[Content.RESERVE].form_fields


class RiskForm(EntryForm):
    required_errors = {"label": gettext_lazy("Enter the risk.")}
    help_texts = {
        "label": gettext_lazy("For example: “the stream overflows into rue du Thier”."),
        "code": gettext_lazy("In France the GASPAR code; leave it empty if you do not know it."),
        "territory": gettext_lazy("Leave it empty for all of them."),
        "instructions": gettext_lazy(
            "One on each line. Residents read them on the home page, in the leaflet and in a crisis. The plan’s "
            "prepared alert is rewritten from them."
        ),
        "thresholds": gettext_lazy("One on each line: “2.10 m at the bridge: close the quay”. Crisis team only."),
    }
    rows = {"consequence": 3, "instructions": 5, "thresholds": 3}

    class Meta:
        model = Risk
        fields = types.BY_CONTENT[Content.RISKS].form_fields

    def customize_fields(self) -> None:
        field = self.fields["territory"]
        assert isinstance(field, forms.ModelChoiceField)
        field.queryset = self.entry_set.select_communes() | Territory.objects.filter(pk=self.instance.territory_id)
        field.empty_label = _("All of them")
        if self.instance.pk and not self.instance.instructions:
            self.initial["instructions"] = risks_queries.format_model(self.instance.hazard)

    def clean_instructions(self) -> str:
        """The model's text is stored as none, so that it is still translated."""
        lines = _list_lines(self.cleaned_data["instructions"])
        if len(lines) > MAX_INSTRUCTIONS:
            raise forms.ValidationError(_("Enter eight instructions at most."))
        model = _list_lines(risks_queries.format_model(self.instance.hazard))
        return "" if lines == model else "\n".join(lines)

    def clean_thresholds(self) -> str:
        return "\n".join(_list_lines(self.cleaned_data["thresholds"]))

    def get_entry_values(self) -> dict[str, Any]:
        """A form or a file that lacks a field leaves it as it is."""
        unsent = {name for name in SHEET_FIELDS if self.add_prefix(name) not in self.data}
        return {name: value for name, value in super().get_entry_values().items() if name not in unsent}


def _list_lines(typed: str) -> list[str]:
    return list(filter(None, (clean_line(each).lstrip("-•* ") for each in typed.splitlines())))


class StakeForm(EntryForm):
    required_errors = {"name": gettext_lazy("Enter a name."), "variety": gettext_lazy("Select a type.")}
    help_texts = {
        "name": gettext_lazy(
            "For vulnerable people, do not enter names here: “three homes with a device, rue du Thier”. Enter their "
            "contact details below."
        ),
        "need": gettext_lazy("Power, water, transport, somebody at the door, and within how long."),
    }
    rows = {"need": 3}

    class Meta:
        model = Site
        fields = types.BY_CONTENT[Content.STAKES].form_fields

    def clean(self) -> dict[str, Any]:
        data: dict[str, Any] = super().clean() or self.cleaned_data
        site_type = data.get("variety")
        if data.get("is_open") and site_type in NEVER_OPEN_STAKES:
            message = _("“%(kind)s” is never public: the law forbids it. Untick the box.")
            self.add_error("is_open", message % {"kind": StakeType(site_type).label})
        return data


class MeansForm(EntryForm):
    required_errors = {
        "name": gettext_lazy("Enter a description of the resource: “15 kVA generator on a trailer”."),
        "variety": gettext_lazy("Select a type."),
    }
    help_texts = {
        "quantity": gettext_lazy("Empty: not known."),
        "ownership": gettext_lazy("Your group of communes sees what is pooled, without its contact."),
    }

    class Meta:
        model = Equipment
        fields = types.BY_CONTENT[Content.MEANS].form_fields

    def customize_fields(self) -> None:
        quantity = self.fields["quantity"]
        assert isinstance(quantity, forms.IntegerField)
        quantity.widget.attrs["min"] = 1

    def clean_quantity(self) -> int | None:
        quantity: int | None = self.cleaned_data["quantity"]
        if quantity == 0:
            raise forms.ValidationError(_("The quantity must be at least 1."))
        return quantity

    def clean(self) -> dict[str, Any]:
        data: dict[str, Any] = super().clean() or self.cleaned_data
        if data.get("is_open") and data.get("ownership") == Ownership.PRIVATE:
            self.add_error("is_open", _("Private resources are never shown to the public: untick the box."))
        return data


class WrittenCheckbox(forms.CheckboxInput):
    """Also takes the “yes” or “no” of an imported cell."""

    def value_from_datadict(self, data: Any, files: Any, name: str) -> bool:
        return (
            bool(super().value_from_datadict(data, files, name)) and scalars.parse_boolean(str(data[name])) is not False
        )


class RefugeForm(EntryForm):
    required_errors = {"name": gettext_lazy("Enter the name of the place.")}
    help_texts = {
        "hours_without_power": gettext_lazy("With its own generator or stove; 0 if it depends on the grid."),
        "access": gettext_lazy("Residents may read this: give no door code."),
        "is_offered": gettext_lazy("Your group of communes sees its name, address and capacity, never its keyholder."),
    }
    rows = {"access": 2}

    class Meta:
        model = Refuge
        fields = types.BY_CONTENT[Content.REFUGES].form_fields
        widgets = {"is_offered": WrittenCheckbox}

    def clean_hours_without_power(self) -> float | None:
        hours: float | None = self.cleaned_data["hours_without_power"]
        if hours is not None and not 0 <= hours <= 24 * 60:
            raise forms.ValidationError(_("Hours go from 0 to 1440, which is sixty days."))
        return hours
