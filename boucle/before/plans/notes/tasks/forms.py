"""The form that words a task, for whoever proposes it and for the coordinator who accepts it."""

from dataclasses import asdict, replace
from typing import Any, cast

from django import forms
from django.conf import settings
from django.utils.text import capfirst
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.before.plans.cards import engine as cards_engine
from boucle.before.plans.models import Plan
from boucle.before.plans.notes.tasks.queries import PlannedTask
from boucle.foundation.core.fields import LineField
from boucle.foundation.core.form_keys import FormKeyField

USUAL_MINUTES = (0, 15, 30, 60, 120, 180, 360, 720, 1440, 2880)


class TaskForm(forms.Form):
    title = LineField(
        label=gettext_lazy("Action to take"),
        help_text=gettext_lazy("Begin with a verb. Do not name anyone."),
        max_length=cards_engine.MAX_TITLE_LENGTH,
        error_messages={"required": gettext_lazy("Enter the action to take.")},
    )
    role = LineField(
        label=gettext_lazy("Responsible role"),
        max_length=60,
        widget=forms.TextInput(attrs={"list": "plan-roles", "autocomplete": "off"}),
        error_messages={"required": gettext_lazy("Enter the responsible role.")},
    )
    delay = forms.ChoiceField(label=gettext_lazy("When"))
    scenarios = forms.TypedMultipleChoiceField(
        label=gettext_lazy("Scenarios"),
        coerce=int,
        widget=forms.CheckboxSelectMultiple,
        error_messages={"required": gettext_lazy("Tick at least one scenario.")},
    )
    accept = forms.BooleanField(required=False)
    seen = forms.CharField(widget=forms.HiddenInput, required=False)
    form_key = FormKeyField()

    def __init__(self, data: Any, *, plan: Plan, task: PlannedTask, seen: str) -> None:
        super().__init__(data, initial={**asdict(task), "delay": _get_delay_key(task), "seen": seen})
        if plan.is_public:
            self.fields["title"].help_text = _(
                "The plan is public, so anybody may read this. Give no name or door code."
            )
        marks = cards_engine.STANDING_MARKS
        standing = replace(task, minutes=None, moment=marks.get(settings.LANGUAGE_CODE, marks["fr"]))
        timed = [replace(task, minutes=minutes, moment="") for minutes in (*USUAL_MINUTES, None)]
        # The task's own deadline stays on offer, even if it is unusual.
        self.delays = {_get_delay_key(each): each for each in (*timed, standing, task)}
        delays = [(key, _format_delay(each)) for key, each in self.delays.items()]
        cast(forms.ChoiceField, self.fields["delay"]).choices = delays
        cast(forms.ChoiceField, self.fields["scenarios"]).choices = list(plan.scenarios.values_list("pk", "name"))

    def get_task(self) -> PlannedTask:
        data = self.cleaned_data
        scenarios = sorted(set(data["scenarios"]))
        return replace(self.delays[data["delay"]], title=data["title"], role=data["role"], scenarios=scenarios)


def _get_delay_key(task: PlannedTask) -> str:
    if cards_engine.is_standing(task.minutes, task.moment):
        return "standing"
    if task.moment:
        return "words"
    return "none" if task.minutes is None else str(task.minutes)


def _format_delay(task: PlannedTask) -> str:
    if cards_engine.is_standing(task.minutes, task.moment):
        return _("Ongoing: a standing duty")
    return str(capfirst(task.delay))
