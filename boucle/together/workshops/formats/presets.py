"""Workshop formats, which are preset sequences of steps."""

from dataclasses import dataclass
from typing import Any

from django.utils.translation import gettext_lazy as _


@dataclass(frozen=True)
class FormatStep:
    """A step of a format. `takes` is the 1-based position of the step that provides its cards, or 0 for none."""

    kind: str
    takes: int = 0
    title: Any = ""  # overrides the kind's title
    events: tuple[Any, ...] = ()  # scenario events, revealed in order


@dataclass(frozen=True)
class Format:
    label: Any
    about: Any
    steps: tuple[FormatStep, ...]


FORMATS: dict[str, Format] = {
    "innovation": Format(
        _("From questions to projects"),
        _("Two half-days. What people raise becomes a few burning questions, then projects with a name and a date."),
        (
            FormatStep("collect"),
            FormatStep("group", 1),
            FormatStep("choose", 2),
            FormatStep("powerful", 3),
            FormatStep("forces", 4),
            FormatStep("project", 4),
            FormatStep("debrief"),
        ),
    ),
    "models": Format(
        _("Compare several models"),
        _("Half a day. Each table fills the same grid for one model, then everybody places the models on two axes."),
        (
            FormatStep("talk"),
            FormatStep("collect", title=_("Name the models")),
            FormatStep("models", 2),
            FormatStep("plane", 2),
            FormatStep("debrief"),
        ),
    ),
    "scenario": Format(
        _("Play a scenario"),
        _("An evening, phase by phase: each role says what it knows, does and tells, then everybody looks back."),
        (
            FormatStep("talk", title=_("Who plays which role")),
            FormatStep(
                "phase",
                title=_("It begins"),
                events=(
                    _("18:05. Half of the town is dark. Nobody had been told."),
                    _("18:20. The care home calls: its generator does not start."),
                ),
            ),
            FormatStep(
                "phase",
                title=_("It gets worse"),
                events=(
                    _("19:10. Telephones go silent, one network after the other."),
                    _("19:40. A message goes round: “the tap water is poisoned”. It is false."),
                ),
            ),
            FormatStep(
                "phase",
                title=_("It lasts"),
                events=(
                    _("21:00. The power will not be back before the morning. Outside it is 2 °C."),
                    _("22:15. Somebody who breathes with a machine at home has one hour of battery left."),
                ),
            ),
            FormatStep("debrief"),
            FormatStep("choose", 5),
            FormatStep("project", 6),
        ),
    ),
    "focus": Format(
        _("Focus group"),
        _("Two hours, eight people. Everybody speaks in turn; what is heard is grouped and sorted."),
        (FormatStep("talk"), FormatStep("turns"), FormatStep("group", 2), FormatStep("choose", 3)),
    ),
    "creative": Format(
        _("Find ideas"),
        _("Two hours. Ideas that are passed on, the worst idea turned round, then a choice and a first project."),
        (FormatStep("passed_on"), FormatStep("worst"), FormatStep("choose", 1), FormatStep("project", 3)),
    ),
    "research": Format(
        _("Research meets practice"),
        _("One session: what was said, by whom, and where to read more. It feeds the library."),
        (FormatStep("research"), FormatStep("collect", title=_("Questions from the field")), FormatStep("debrief")),
    ),
    "debrief": Format(
        _("Debrief"),
        _("One hour after an exercise or an event. What comes out can become lessons."),
        (FormatStep("debrief"), FormatStep("choose", 1), FormatStep("project", 2)),
    ),
    "free": Format(_("My own steps"), _("Begin with one step, and add what you need."), (FormatStep("collect"),)),
}
