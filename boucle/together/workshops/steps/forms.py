"""Forms for a workshop, its steps and its photos."""

from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from boucle.foundation.core.fields import DateTimeField, ImageField, LineField, TextField, textarea
from boucle.foundation.core.form_keys import FormKeyField
from boucle.foundation.situations.models import Situation
from boucle.together.workshops.enums import TYPES_WITH_INPUTS, StepType
from boucle.together.workshops.formats.presets import FORMATS, OFFERED_FORMATS
from boucle.together.workshops.models import AXES, Step
from boucle.together.workshops.steps.board import Board

MAX_DOTS = 10
FIELDS_BY_TYPE: dict[str, tuple[str, ...]] = {
    StepType.CARDS: ("lanes", "passed_lane", "events"),
    StepType.REWRITE: ("lanes",),
    StepType.GRID: ("lanes", "passed_lane"),
    StepType.MODELS: ("lanes",),
    StepType.ROLES: ("lanes",),
    StepType.TURNS: ("lanes", "turn_minutes"),
    StepType.ROTATION: ("turn_minutes",),
    StepType.DOTS: ("dots", "kept"),
    StepType.CONSENT: ("quorum",),
    StepType.PLANE: AXES,
    StepType.BREAKOUT: ("assigns_seats", "deals_topics"),
}
STEP_FIELDS = ("title", "instruction", "help", "minutes", "starts_at", "lanes")  # the others are settings


class LinesField(forms.CharField):
    def __init__(self, *, max_lines: int, max_line_length: int, **options: Any) -> None:
        super().__init__(widget=textarea(5), required=False, **options)
        self.max_lines = max_lines
        self.max_line_length = max_line_length

    def prepare_value(self, value: Any) -> Any:
        return "\n".join(value) if isinstance(value, list) else value

    def clean(self, value: Any) -> list[str]:
        lines = list(dict.fromkeys(line.strip() for line in super().clean(value).splitlines() if line.strip()))
        if len(lines) > self.max_lines or any(len(line) > self.max_line_length for line in lines):
            message = _("Enter at most %(lines)d lines of %(length)d characters.")
            raise forms.ValidationError(message % {"lines": self.max_lines, "length": self.max_line_length})
        return lines


class DetailsForm(forms.Form):
    title = LineField(
        label=_("Title"), max_length=120, error_messages={"required": _("Enter a title for the workshop.")}
    )
    text = TextField(
        label=_("Who is invited, and how contributions will be used"),
        max_length=4000,
        widget=textarea(5),
        error_messages={"required": _("Explain how contributions will be used.")},
    )
    held_at = DateTimeField(
        label=_("Date of the workshop"),
        help_text=_("Participants and invited panel members are notified of a new date or venue."),
        required=False,
        error_messages={"invalid": _("Enter a date and time, such as 28/11/2026 09:00.")},
    )
    where = forms.CharField(label=_("Venue"), max_length=200, required=False)


class WorkshopForm(DetailsForm):
    chain = forms.ChoiceField(
        label=pgettext_lazy("workshop", "Format"),
        widget=forms.RadioSelect,
        choices=[(code, item.label) for code, item in FORMATS.items()],
        initial="innovation",
        error_messages={"required": _("Choose a format: its steps can be changed afterwards.")},
    )
    form_key = FormKeyField()

    def __init__(self, data: Any, *, situation: Situation | None, **options: Any) -> None:
        super().__init__(data, **options)
        self.current_situation = situation
        if situation is not None:
            self.fields["situation"] = forms.BooleanField(
                label=_("This workshop is part of “%(name)s”") % {"name": situation.name},
                help_text=_("It is then archived with it."),
                required=False,
            )

    def clean_situation(self) -> Situation | None:
        return self.current_situation if self.cleaned_data["situation"] else None

    def format_choices(self) -> list[tuple[Any, Any]]:
        buttons = {button.data["value"]: button for button in self["chain"]}
        return [(buttons[code], each) for code, each in OFFERED_FORMATS.items()]


class StepForm(forms.Form):
    title = LineField(
        label=_("Name of the step"), max_length=120, error_messages={"required": _("Enter a name for the step.")}
    )
    instruction = TextField(label=_("Instruction"), max_length=2000, widget=textarea(4), required=False)
    help = TextField(label=_("Facilitator’s notes"), max_length=2000, widget=textarea(3), required=False)
    minutes = forms.IntegerField(label=_("Duration in minutes"), min_value=1, max_value=600)
    starts_at = DateTimeField(
        label=_("Fixed start"),
        help_text=_("For a second day, for example. Otherwise it follows the previous step."),
        required=False,
    )
    sources = forms.TypedMultipleChoiceField(
        label=_("Takes the cards of"), coerce=int, widget=forms.CheckboxSelectMultiple, required=False
    )
    lanes = LinesField(label=_("Columns or criteria, one per line"), max_lines=12, max_line_length=200)
    passed_lane = forms.TypedChoiceField(
        label=_("Cards passed on to later steps"), coerce=int, empty_value=None, required=False
    )
    events = LinesField(
        label=_("Scenario events, one per line"),
        help_text=_("You reveal them one after the other while people work."),
        max_lines=30,
        max_line_length=300,
    )
    turn_minutes = forms.IntegerField(label=_("Minutes per turn"), min_value=1, max_value=60)
    dots = forms.IntegerField(label=_("Dots per person"), min_value=1, max_value=MAX_DOTS)
    kept = forms.IntegerField(label=_("Number of cards selected"), min_value=1, max_value=40)
    quorum = forms.IntegerField(
        label=_("Quorum, as a percentage of those present"), min_value=1, max_value=100, required=False
    )
    left = LineField(label=_("Horizontal axis, left"), max_length=60)
    right = LineField(label=_("Horizontal axis, right"), max_length=60)
    bottom = LineField(label=_("Vertical axis, bottom"), max_length=60)
    top = LineField(label=_("Vertical axis, top"), max_length=60)
    assigns_seats = forms.BooleanField(
        label=_("Assign participants to tables instead of letting them choose"), required=False
    )
    deals_topics = forms.BooleanField(
        label=_("Give each table one of the cards taken, as its question or model"), required=False
    )

    def __init__(self, data: Any, *, board: Board, step: Step) -> None:
        initial = {name: getattr(step, name) for name in STEP_FIELDS} | step.settings | {"quorum": step.quorum_percent}
        super().__init__(data, initial=initial | {"sources": [one.number for one in board.list_sources(step)]})
        self.earlier = {
            one.number: one
            for one in board.steps[: board.steps.index(step)]
            if one.table_id in (None, step.table_id) and one.type not in (StepType.TALK, StepType.ROLES)
        }
        self.fields["sources"].choices = [(number, one.title) for number, one in self.earlier.items()]  # type: ignore[attr-defined]  # a choice field
        self.fields["passed_lane"].choices = [("", _("All columns")), *enumerate(step.lanes)]  # type: ignore[attr-defined]  # a choice field
        if step.type == StepType.ROLES:
            self.fields["lanes"].label = _("Roles, one per line, as “name: brief”")
        names = {"title", "instruction", "help", "minutes", *FIELDS_BY_TYPE.get(step.type, ())}
        names |= {"starts_at"} if step.table_id is None else set()
        names |= {"sources"} if step.type in TYPES_WITH_INPUTS else set()
        self.fields = {
            name: field
            for name, field in self.fields.items()
            if name in names and (name != "passed_lane" or step.lanes)
        }

    def get_changes(self) -> dict[str, Any]:
        data = dict(self.cleaned_data)
        changes = {name: data.pop(name) for name in STEP_FIELDS if name in data}
        if data.get("quorum") is None:
            data.pop("quorum", None)
        if "sources" in data:
            first, *others = data.pop("sources") or [0]
            changes |= {"source": self.earlier.get(first), "other_sources": others}
        if data.get("passed_lane") is not None:  # the columns may have been edited in the same submission
            name = self.initial["lanes"][data["passed_lane"]]
            lanes = changes["lanes"]
            if name in lanes:
                data["passed_lane"] = lanes.index(name)
            elif data["passed_lane"] >= len(lanes):
                data["passed_lane"] = None
        return changes | {"settings": data}


class PhotoForm(forms.Form):
    photo = ImageField(
        label=_("Photo or image"),
        help_text=_("Without faces: it appears in the report."),
        error_messages={"required": _("Choose a photo.")},
    )
    description = LineField(
        label=_("Description of the photo"),
        max_length=200,
        error_messages={"required": _("Describe the photo in a few words.")},
    )
