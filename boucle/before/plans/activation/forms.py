"""Forms for scenarios, injects, activations and debriefs."""

from typing import Any

from django import forms
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.before.plans.activation import queries
from boucle.before.plans.activation.actions.debriefs import DEBRIEF_TEXT_FIELDS, get_debrief_version
from boucle.before.plans.enums import DebriefFormat, Hazard
from boucle.before.plans.models import Debrief, Inject, Measure, Plan, Scenario, Section
from boucle.foundation.core import clock
from boucle.foundation.core.countries.widgets import HazardSelect
from boucle.foundation.core.fields import DateField, DateTimeField, textarea
from boucle.foundation.core.form_keys import FormKeyField
from boucle.foundation.core.forms import ModelForm
from boucle.foundation.situations.enums import Nature
from boucle.foundation.situations.models import Template

MAX_PEOPLE = 5000
NATURE_CHOICES = {
    Nature.EXERCISE: gettext_lazy("Exercise: flagged on every page, excluded from public lists and open data"),
    Nature.REAL: gettext_lazy("Real crisis: announced immediately on the public site"),
    Nature.PLANNED: gettext_lazy("Planned event: announced in advance on the public site"),
}
MAX_EXERCISE_MINUTES = 14 * 24 * 60


class ActivateForm(forms.Form):
    """The fields that a scenario's released page posted. The page that starts a crisis has replaced it."""

    nature = forms.TypedChoiceField(
        coerce=Nature,
        label=gettext_lazy("Type"),
        choices=[(choice.value, NATURE_CHOICES[choice]) for choice in NATURE_CHOICES],
        widget=forms.RadioSelect,
    )
    name = forms.CharField(
        label=gettext_lazy("Name of the situation"),
        help_text=gettext_lazy("For example: “Power cut of 19 January”."),
        max_length=120,
    )
    starts_at = DateTimeField(
        label=gettext_lazy("Beginning"),
        help_text=gettext_lazy("Empty: now. Deadlines in minutes count from this time."),
        required=False,
    )
    end_review_on = DateField(
        label=gettext_lazy("End review"),
        help_text=gettext_lazy("The day on which you decide whether it goes on. You will be reminded."),
    )
    plays_alone = forms.BooleanField(label=gettext_lazy("In an exercise, play injects automatically"), required=False)
    form_key = FormKeyField()

    def clean_end_review_on(self) -> Any:
        day = self.cleaned_data["end_review_on"]
        if day < clock.today():
            raise forms.ValidationError(_("The end review is in the past: choose today or a later day."))
        return day


class TaskIdsField(forms.TypedMultipleChoiceField):
    """Multiple-choice field that accepts any task id, because a listed task may be completed before submission."""

    def valid_value(self, value: Any) -> bool:
        return str(value).isdecimal()


class EndActivationForm(forms.Form):
    dropped = TaskIdsField(coerce=int, required=False)
    reason = forms.CharField(max_length=500, required=False)


def _build_textarea_field(label: Any, help_text: Any, *, required: bool = False) -> forms.CharField:
    widget = textarea(6)
    return forms.CharField(label=label, help_text=help_text, max_length=4000, required=required, widget=widget)


class DebriefForm(forms.Form):
    format = forms.ChoiceField(label=gettext_lazy("Format"), choices=DebriefFormat.choices)
    held_on = DateField(label=gettext_lazy("Held on"))
    people = forms.IntegerField(
        label=gettext_lazy("Number of participants"),
        help_text=gettext_lazy("Enter a number: no names are recorded."),
        min_value=0,
        max_value=MAX_PEOPLE,
    )
    expected = _build_textarea_field(
        gettext_lazy("What was expected to happen?"),
        gettext_lazy("What the plan said, what each role was to do."),
        required=True,
    )
    happened = _build_textarea_field(
        gettext_lazy("What happened?"),
        gettext_lazy("Facts and times, no names. The figures are alongside."),
        required=True,
    )
    why = _build_textarea_field(
        gettext_lazy("What explains the gaps?"), gettext_lazy("What helped, what stood in the way, and its causes.")
    )
    next = _build_textarea_field(
        gettext_lazy("What should be improved?"),
        gettext_lazy("One proposal on each line: each can become a lesson, followed until the plan changes."),
    )
    seen = forms.CharField(required=False, widget=forms.HiddenInput)

    def __init__(self, *args: Any, debrief: Debrief | None, **options: Any) -> None:
        names = ("format", "held_on", "people", *DEBRIEF_TEXT_FIELDS)
        initial = (
            {name: getattr(debrief, name) for name in names}
            if debrief
            else {"held_on": clock.today(), "people": 0, **options.get("initial", {})}
        )
        options["initial"] = {**initial, "seen": get_debrief_version(debrief)}
        super().__init__(*args, **options)
        self.fields["expected"].error_messages["required"] = _("Describe what was expected.")
        self.fields["happened"].error_messages["required"] = _("Describe what happened.")


class ScenarioForm(forms.Form):
    name = forms.CharField(
        label=gettext_lazy("Name of the scenario"),
        help_text=gettext_lazy("What happens, and where: “Power cut on a winter evening, Thier district”."),
        max_length=120,
    )
    hazard = forms.ChoiceField(
        label=gettext_lazy("Hazard"),
        choices=[("", gettext_lazy("All hazards")), *Hazard.choices],
        required=False,
        widget=HazardSelect,
    )
    introduction = forms.CharField(
        label=gettext_lazy("Expected sequence of events"),
        help_text=gettext_lazy("Crisis team only: not visible to the public."),
        max_length=4000,
        required=False,
        widget=textarea(5),
    )
    template = forms.ModelChoiceField(
        label=gettext_lazy("Public message on activation"),
        help_text=gettext_lazy("The template of the situation: its themes, its instructions, its delays."),
        queryset=Template.objects.order_by("slug"),
        required=False,
        empty_label=gettext_lazy("No template: the texts will be written later"),
    )
    measures = forms.ModelMultipleChoiceField(
        label=gettext_lazy("Tasks"),
        queryset=Measure.objects.none(),
        required=False,
        widget=forms.CheckboxSelectMultiple,
    )
    seen = forms.IntegerField(required=False, widget=forms.HiddenInput)
    form_key = FormKeyField()

    def __init__(self, *args: Any, plan: Plan, **options: Any) -> None:
        super().__init__(*args, **options)
        self.offered = queries.list_measure_choices(plan)
        field = self.fields["measures"]
        assert isinstance(field, forms.ModelMultipleChoiceField)
        field.queryset = Measure.objects.filter(queries.ACTIVE_MEASURES, section__plan=plan)
        self.fields["name"].error_messages["required"] = _("Enter the scenario name: the event and its location.")

    def sections(self) -> list[tuple[Section, list[tuple[Measure, bool]]]]:
        selected = {str(getattr(each, "pk", each)) for each in self["measures"].value() or []}
        return [
            (section, [(measure, str(measure.pk) in selected) for measure in rows]) for section, rows in self.offered
        ]

    def get_scenario_fields(self) -> dict[str, Any]:
        return {name: self.cleaned_data[name] for name in ("name", "hazard", "introduction", "template", "measures")}


def get_scenario_initial(scenario: Scenario | None) -> dict[str, Any]:
    if scenario is None:
        return {}
    names = ("name", "hazard", "introduction", "template")
    measure_ids = list(scenario.measures.values_list("pk", flat=True))
    return {name: getattr(scenario, name) for name in names} | {"measures": measure_ids, "seen": scenario.version}


class InjectForm(ModelForm):
    minutes = forms.IntegerField(
        label=gettext_lazy("Minute"),
        help_text=gettext_lazy("In minutes from the start of the exercise."),
        min_value=0,
        max_value=MAX_EXERCISE_MINUTES,
    )
    form_key = FormKeyField()

    class Meta(ModelForm.Meta):
        model = Inject
        fields = ("minutes", "title", "text", "role", "expected")
        labels = {
            "title": gettext_lazy("Event"),
            "text": gettext_lazy("More about it"),
            "role": gettext_lazy("Role concerned"),
            "expected": gettext_lazy("Expected response"),
        }
        help_texts = {
            "title": gettext_lazy("As the players will hear it: “The care home calls: no heating since noon”."),
            "role": gettext_lazy("Same wording as in the tasks. Empty: all roles."),
            "expected": gettext_lazy("Exercise facilitator only: not visible to players."),
        }
        widgets = {"text": textarea(4)}

    def get_inject_fields(self) -> dict[str, Any]:
        return {name: self.cleaned_data[name] for name in ("minutes", "title", "text", "role", "expected")}
