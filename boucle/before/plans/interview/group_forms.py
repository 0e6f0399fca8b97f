"""The steps of the questionnaire that drafts a group's intermunicipal plan (PICS)."""

from typing import Any

from django import forms
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.before.plans.entries import pooled
from boucle.before.plans.enums import Hazard
from boucle.before.plans.interview import forms as commune_forms
from boucle.before.plans.interview import model_text
from boucle.before.plans.interview.forms import StepForm
from boucle.before.town.records.numbers import is_duty_line
from boucle.foundation.core.fields import TextField, textarea
from boucle.foundation.territories.models import Territory

USUAL_HAZARDS = (Hazard.STORM, Hazard.SHEDDING)


def _build_text(label: str, hint: str) -> TextField:
    return TextField(label=label, help_text=hint, max_length=3000, required=False, widget=textarea(3))


class RisksForm(commune_forms.RisksForm):
    title = gettext_lazy("Shared risks")
    lede = gettext_lazy("The communes’ risks are read from their records. Each one that you tick gets a scenario.")

    def build_hazards(self, described: list[str]) -> forms.MultipleChoiceField:
        field = super().build_hazards(described)
        model = model_text.load("hazards")
        choices: Any = field.choices  # always (value, label) pairs
        field.choices = [(code, label) for code, label in choices if "tasks" in model[code]]
        field.initial = [*USUAL_HAZARDS, *described, *pooled.list_hazards(self.territory)]
        field.help_text = _("Storms, power cuts and the risks that the communes have recorded are ticked.")
        return field

    def build_local(self) -> forms.Field:
        return _build_text(_("Events that have struck several communes at once"), _("Dates and areas. Name nobody."))


class RolesForm(commune_forms.RolesForm):
    hints = commune_forms.RolesForm.hints | {
        "director": gettext_lazy("Activates the plan and decides on the authority’s resources."),
        "liaison": gettext_lazy("Gathers the mayors’ news and needs."),
        "logistics": gettext_lazy("Answers requests and follows loans."),
        "continuity": gettext_lazy("Keeps the authority’s own services running."),
        "deputy": gettext_lazy("Is called when the president does not answer."),
    }


class PlacesForm(commune_forms.PlacesForm):
    title = gettext_lazy("Coordination post and buildings")
    lede = gettext_lazy("Enter only the authority’s own buildings. The communes offer theirs from their records.")


class EquipmentForm(commune_forms.EquipmentForm):
    title = gettext_lazy("The authority’s own resources")
    lede = gettext_lazy("What the communes pool is read from their records.")
    stock_legend = gettext_lazy("Quantities")


class SupportForm(StepForm):
    title = gettext_lazy("Support and continuity")
    lede = gettext_lazy("The communes will read these answers.")

    def __init__(self, data: Any, **options: Any) -> None:
        super().__init__(data, **options)
        fields: dict[str, forms.Field] = {
            "support": _build_text(_("Other rules for support"), _("Agreements, costs, insurance.")),
            "competences": forms.MultipleChoiceField(
                label=_("Services that must keep running"),
                choices=[(key, each["service"]) for key, each in self.country["competences"].items()],
                widget=forms.CheckboxSelectMultiple,
                error_messages={"required": _("Tick at least one service.")},
            ),
            "tools": _build_text(_("Other tools for the communes"), _("Gauges, automatic calls, radios, training.")),
            "has_reserve": forms.BooleanField(label=_("There is an intermunicipal reserve"), required=False),
        }
        self.fields |= fields
        recorded = next(filter(is_duty_line, self.imported.directory), None)
        duty = self.build_service_row("duty", self.country["terms"]["duty"], recorded)
        duty.hint = _("A duty line, not a private number.")
        duty.is_required = True
        self.lists[_("Number that mayors call for support")] = [duty]


class ContactsForm(commune_forms.ContactsForm):
    title = gettext_lazy("Useful numbers and the authority’s sites")


STEPS: dict[str, type[StepForm]] = {
    "risks": RisksForm,
    "roles": RolesForm,
    "places": PlacesForm,
    "equipment": EquipmentForm,
    "support": SupportForm,
    "contacts": ContactsForm,
}


def get_steps(territory: Territory, *, is_update: bool) -> dict[str, type[StepForm]]:
    """The answers about support become text, which an update leaves as it is."""
    if not model_text.writes_pics(territory):
        return commune_forms.STEPS
    return {name: form for name, form in STEPS.items() if name != "support" or not is_update}
