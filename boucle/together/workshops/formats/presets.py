"""Workshop formats, which are preset sequences of steps for a whole workshop or for one table."""

from dataclasses import dataclass, field
from typing import Any

from django.utils.translation import gettext_lazy as _

from boucle.together.workshops.formats import liege

TOPIC = 0  # a special value in `FormatStep.takes`: the table's question, or else the breakout step's input cards


@dataclass(frozen=True)
class FormatStep:
    """One step of a workshop format.

    `kind` is the key of a preset in `ALL_STEP_KINDS`; the texts, minutes and settings override the preset's.
    `takes` lists the earlier steps whose cards this step works on, by position from 1.
    """

    kind: str
    takes: tuple[int, ...] = ()
    title: Any = ""
    instruction: Any = ""
    minutes: int = 0
    settings: dict[str, Any] = field(default_factory=dict)
    models: tuple[tuple[Any, ...], ...] = ()  # a name, then a text per criterion
    tables: tuple[tuple[Any, str], ...] = ()  # a name, and the code of a table format
    question: Any = ""  # the question given to each table in `tables`


@dataclass(frozen=True)
class Format:
    label: Any
    about: Any
    steps: tuple[FormatStep, ...]


def _build_phase(title: Any, *events: Any) -> FormatStep:
    return FormatStep("phase", title=title, settings={"events": events})


FORMATS: dict[str, Format] = {
    "innovation": Format(
        _("From questions to projects"),
        _("Two half-days. What people raise becomes a few burning questions, then projects with a name and a date."),
        (
            FormatStep("collect"),
            FormatStep("group", (1,)),
            FormatStep("choose", (2,)),
            FormatStep("powerful", (3,)),
            FormatStep("forces", (4,)),
            FormatStep("project", (4,)),
            FormatStep("debrief"),
        ),
    ),
    "cnfpt": Format(
        _("Innovation university (CNFPT)"),
        _("Two days. The plenary votes for four questions; four tables each turn one into a project, put to consent."),
        (
            FormatStep("presentation", title=_("Testimonies from the field"), minutes=60),
            FormatStep("collect"),
            FormatStep("choose", (2,)),
            FormatStep(
                "breakout",
                (3,),
                minutes=180,
                settings={"deals_topics": True, "next_day": True},
                tables=(("", "question"),) * 4,
            ),
            FormatStep("summary", minutes=40),
            FormatStep("consent", (5,), settings={"projects_only": True}),
        ),
    ),
    "liege": Format(
        _("Four planning models (Liège)"),
        _("A morning. Three tables judge four models on the town’s own power cut, then say what a pilot needs."),
        (
            FormatStep("presentation", title=_("Welcome and registration"), minutes=15),
            FormatStep("presentation", title=_("Introduction and results of the Delphi survey"), minutes=25),
            FormatStep("presentation", title=_("What is a Living Lab?"), minutes=5),
            FormatStep("power_cut"),
            FormatStep("presentation", title=_("Social media in a crisis")),
            FormatStep("break"),
            FormatStep("sheets", models=liege.MODELS),
            FormatStep(
                "breakout",
                (7,),
                question=_("How can a better planning process improve results?"),
                minutes=120,
                settings={"assigns_seats": True},
                tables=(
                    (_("Focus group"), "liege_focus"),
                    (_("Scenario workshop"), "liege_comparison"),
                    (_("Creative workshop"), "liege_creative"),
                ),
            ),
            FormatStep("summary", title=_("Conclusions of the morning")),
        ),
    ),
    "models": Format(
        _("Compare several models"),
        _("Half a day. Participants fill the same grid for each model, then place the models on two axes."),
        (
            FormatStep("talk"),
            FormatStep("sheets"),
            FormatStep("models", (2,)),
            FormatStep("plane", (2,)),
            FormatStep("debrief"),
        ),
    ),
    "scenario": Format(
        _("Play a scenario"),
        _(
            "An evening, phase by phase: each role says what it knows, what it does and who it informs, then "
            "everybody looks back."
        ),
        (
            FormatStep("roles"),
            _build_phase(
                _("Onset"),
                _("18:05. Half of the town is dark. Nobody had been told."),
                _("18:20. The care home calls: its generator does not start."),
            ),
            _build_phase(
                _("Worsening"),
                _("19:10. Phones go silent, one network after another."),
                _("19:40. A message goes round: “the tap water is poisoned”. It is false."),
            ),
            _build_phase(
                _("Prolonged crisis"),
                _("21:00. The power will not be back before the morning. Outside it is 2 °C."),
                _("22:15. Somebody on a ventilator at home has one hour of battery left."),
            ),
            FormatStep("debrief"),
            FormatStep("choose", (5,)),
            FormatStep("project", (6,)),
        ),
    ),
    "foresight": Format(
        _("Prospective scenarios"),
        _("Half a day. Two uncertainties give four futures, then recommendations for before, during and after."),
        (
            FormatStep(
                "collect",
                title=_("List the uncertainties"),
                instruction=_("What could change how we face a crisis in ten years, and could go either way?"),
            ),
            FormatStep("group", (1,)),
            FormatStep(
                "choose",
                (2,),
                title=_("Choose two uncertainties"),
                instruction=_("Vote for those that matter most and are hardest to predict. Two become the axes."),
                settings={"kept": 2},
            ),
            FormatStep("outcomes", (3,)),
            FormatStep("futures", (4,)),
            FormatStep("stories", (5,)),
            FormatStep("recommendations", (5,)),
            FormatStep("choose", (7,), title=_("Choose the priorities"), settings={"dots": 3, "kept": 3}),
            FormatStep("project", (8,)),
        ),
    ),
    "focus": Format(
        _("Focus group"),
        _("Two hours, eight people. Everybody speaks in turn; what is heard is grouped and sorted."),
        (
            FormatStep("talk"),
            FormatStep("turns", minutes=60),
            FormatStep("group", (2,), minutes=30),
            FormatStep("choose", (3,)),
        ),
    ),
    "creative": Format(
        _("Creative workshop"),
        _("Two hours. Brainwriting, reversed worst ideas, then a vote and a first project."),
        (FormatStep("passed_on"), FormatStep("worst"), FormatStep("choose", (1, 2)), FormatStep("project", (3,))),
    ),
    "research": Format(
        _("Research meets practice"),
        _("One session: what was said, by whom, and where to read more. It feeds the library."),
        (FormatStep("research"), FormatStep("collect", title=_("Questions from the field")), FormatStep("debrief")),
    ),
    "debrief": Format(
        _("Debrief"),
        _("One hour after an exercise or an event. What comes out can become lessons."),
        (FormatStep("debrief"), FormatStep("choose", (1,)), FormatStep("project", (2,))),
    ),
    "free": Format(_("Custom programme"), _("Begin with one step, and add what you need."), (FormatStep("collect"),)),
}
TABLE_FORMATS: dict[str, Format] = {
    "question": Format(
        _("From a question to a project"),
        "",
        (
            FormatStep("mirror"),
            FormatStep("powerful", (TOPIC,)),
            FormatStep(
                "collect",
                title=_("Concrete cases"),
                instruction=_("Describe a real situation or project where this question arises, one per card."),
            ),
            FormatStep("choose", (3,), settings={"kept": 1}),
            FormatStep("forces", (4,)),
            FormatStep("means", (4,)),
            FormatStep("project", (4,)),
        ),
    ),
    "comparison": Format(
        _("Compare the models presented"),
        "",
        (FormatStep("models", (TOPIC,), minutes=90), FormatStep("plane", (TOPIC,), minutes=30)),
    ),
    **{code: FORMATS[code] for code in ("focus", "creative", "scenario", "debrief", "innovation", "free")},
}
# Two hours each: the table's own method, then what all three share.
LIEGE_METHODS = {
    "liege_focus": (
        FormatStep("talk", minutes=5),
        FormatStep("turns", minutes=40),
        FormatStep("group", (2,), minutes=15),
        FormatStep("choose", (3,)),
    ),
    "liege_comparison": (FormatStep("models", (TOPIC,), minutes=50), FormatStep("plane", (TOPIC,), minutes=20)),
    "liege_creative": (
        FormatStep("passed_on"),
        FormatStep("worst", minutes=15),
        FormatStep("choose", (1, 2)),
        FormatStep("project", (3,), minutes=25),
    ),
}
LIEGE_ENDING = (FormatStep("judge", (TOPIC,)), FormatStep("pilot"))
LIEGE_TABLES = {code: Format("", "", (*steps, *LIEGE_ENDING)) for code, steps in LIEGE_METHODS.items()}
ALL_FORMATS = FORMATS | TABLE_FORMATS | LIEGE_TABLES

# A debrief and a research session start from "Lessons". Released forms may still post these two formats.
OFFERED_FORMATS = {code: each for code, each in FORMATS.items() if code not in ("research", "debrief")}
