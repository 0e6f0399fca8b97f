"""Preset steps, with their instructions, facilitator's notes and duration."""

from dataclasses import dataclass, field
from typing import Any

from django.utils.translation import gettext_lazy as _

from boucle.together.workshops.enums import TYPES_WITH_INPUTS, StepType


@dataclass(frozen=True)
class StepKind:
    """A preset step. Its texts are lazy translations, and are saved in the language of the user who adds the step."""

    type: StepType
    title: Any
    instruction: Any
    help: Any = ""
    minutes: int = 15
    lanes: tuple[Any, ...] = ()
    settings: dict[str, Any] = field(default_factory=dict)

    @property
    def has_inputs(self) -> bool:
        return self.type in TYPES_WITH_INPUTS


CRITERIA = (_("Stakes"), _("Actors"), _("Principles"), _("Dynamics of change"), _("Advantages"), _("Disadvantages"))


STEP_KINDS: dict[str, StepKind] = {
    "collect": StepKind(
        StepType.CARDS,
        _("Collect questions"),
        _("Write the questions that you came with, one on each card. No answer yet, and no discussion."),
        _("Begin with three minutes of silence. “What keeps you awake?” brings more than “Any questions?”"),
        20,
    ),
    "group": StepKind(
        StepType.GROUP,
        _("Group by theme"),
        _("Cards on the same subject go together. Each group gets a short name."),
        _("Boucle proposes groups: look at each, accept it or leave it. A card can stay alone."),
        20,
    ),
    "choose": StepKind(
        StepType.DOTS,
        _("Dot vote"),
        _("Tap the cards to work on first. You may put all your dots on one card."),
        _("Hands can be raised instead: enter the count of the room beside each card."),
        10,
        settings={"dots": 2, "kept": 4},
    ),
    "powerful": StepKind(
        StepType.REWRITE,
        _("From a burning question to a powerful one"),
        _("Rephrase the question until it calls for action: it is open, blames nobody and has several answers."),
        _("Three prompts: who else could ask this? What if the “not” went away? How would we know it is answered?"),
        30,
        settings={"sets_topic": True},
    ),
    "mirror": StepKind(
        StepType.CARDS,
        _("Explore the question"),
        _("Read the question aloud, then fill the three columns, each person for themselves."),
        _("The third column is the one that people skip: leave it time."),
        20,
        (_("What does it mean?"), _("What does it inspire?"), _("What frightens us?")),
    ),
    "forces": StepKind(
        StepType.GRID,
        _("Strengths, obstacles, risks"),
        _("What already pushes in this direction, what holds back, and what could go wrong if we succeed?"),
        _("For each obstacle, ask who could remove it."),
        25,
        (_("Strengths"), _("Obstacles"), _("Risks")),
    ),
    "means": StepKind(
        StepType.GRID,
        _("Objectives, resources, proposals"),
        _("Say where you want to arrive, with what, and what you propose to do first."),
        _("A proposal begins with a verb."),
        30,
        (_("Objectives"), _("Means"), _("Proposals"), _("Resources"), _("Obstacles")),
    ),
    "consent": StepKind(
        StepType.CONSENT,
        _("Consensus or consent"),
        _(
            "For each proposal say yes, no objection, or objection with its reason. Consensus is when everybody says"
            " yes; consent, when nobody objects."
        ),
        _("An objection says what would do harm. Change the proposal with whoever raised it, then ask again."),
        20,
    ),
    "project": StepKind(
        StepType.PROJECT,
        _("Project sheets"),
        _("Write the project sheet together, with an owner and a deadline."),
        _("Without a name and a date nobody does it. A project may be dropped later, with its reason."),
        45,
    ),
    "sheets": StepKind(
        StepType.MODELS,
        _("Presentation of the models"),
        _("Read each model’s sheet. They all follow the same criteria."),
        _("Enter the models’ names, then open each sheet to add its text, quotes and images."),
        15,
        CRITERIA,
    ),
    "models": StepKind(
        StepType.GRID,
        _("Compare models on one grid"),
        _("Choose a model and a criterion, then write one idea per card."),
        _("The same grid for every model: only then can they be compared."),
        40,
        CRITERIA,
    ),
    "judge": StepKind(
        StepType.GRID,
        _("Judge the models"),
        _("In this case, would each model reach its result, at what cost, and would people accept it?"),
        _("Ask for a fact of the case behind each judgement. The tables’ grids are merged for the plenary."),
        30,
        (_("Efficacy"), _("Efficiency"), _("Social acceptability")),
    ),
    "pilot": StepKind(
        StepType.CARDS,
        _("Conditions for a pilot"),
        _("To try this way of planning here, what does it take to start, and to keep going? One condition per card."),
        _("Ask who can meet each condition. All these cards go to the plenary."),
        20,
        (_("To start"), _("To keep going")),
        {"goes_to_plenary": True},
    ),
    "roles": StepKind(
        StepType.ROLES,
        _("Role assignment"),
        _("Choose the role that you will play. It appears on your cards."),
        _("Let people choose, then distribute the remaining roles."),
        10,
        (
            _("Mayor: you decide, and inform the population."),
            _("Emergency services: you rescue people and set priorities."),
            _("Care home: you look after dependent people."),
            _("Resident: you know your street and your neighbours."),
        ),
    ),
    "plane": StepKind(
        StepType.PLANE,
        _("Place on two axes"),
        _("Place each card on both axes. Positions are shown when the vote closes."),
        _("Talk about the cards on which the room is far apart, not about the average."),
        15,
        settings={
            "left": _("linear"),
            "right": _("circular"),
            "bottom": _("bottom-up"),
            "top": _("top-down"),
        },
    ),
    "phase": StepKind(
        StepType.CARDS,
        _("A phase of the scenario"),
        _("Read what has just happened. For your role: what do you know, what do you do, whom do you tell?"),
        _("Reveal the next event when a table has settled, not by the clock. Note what nobody did."),
        20,
        (_("What we know"), _("What we do"), _("Whom we tell"), _("Unmet needs")),
    ),
    "turns": StepKind(
        StepType.TURNS,
        _("Speaking turns"),
        _("Each person speaks in turn. The others listen and note what they hear."),
        _("Give the floor to the next person: the timer restarts for each."),
        30,
        (_("Heard"), _("Surprising"), _("To look into")),
        {"turn_minutes": 2},
    ),
    "passed_on": StepKind(
        StepType.ROTATION,
        _("Brainwriting"),
        _("Write three ideas in silence. At each round you receive a neighbour’s worksheet: build on it."),
        _("Five minutes each turn. Nobody says “yes, but”."),
        20,
        settings={"turn_minutes": 5},
    ),
    "worst": StepKind(
        StepType.CARDS,
        _("The worst idea"),
        _("How could we make sure it fails? Write the worst ideas, then turn each into its opposite."),
        _("Laughing is part of it. The second column is the one that counts."),
        20,
        (_("Worst ideas"), _("Reversed ideas")),
        {"passed_lane": 1},
    ),
    "research": StepKind(
        StepType.CARDS,
        _("What research and practice know"),
        _("Note what is said as it is said: who speaks and in which role, what can be followed up, what to read."),
        _("Afterwards these cards can become articles of the library."),
        60,
        (_("Themes"), _("Speakers and their role"), _("Leads"), _("Fieldwork"), _("Resources")),
    ),
    "debrief": StepKind(
        StepType.CARDS,
        _("Debrief"),
        _("What did we expect, what happened, why, and what do we do next time?"),
        _("Facts first, judgement later. “Why” is asked of the situation, not of a person."),
        20,
        (_("Expected"), _("Happened"), _("Why"), _("Next time")),
    ),
    "talk": StepKind(
        StepType.TALK, _("Round of introductions"), _("Say who you are and what you would like to take home.")
    ),
    "presentation": StepKind(StepType.TALK, _("Presentation by a speaker"), "", minutes=20),
    "break": StepKind(StepType.TALK, _("Coffee break"), "", minutes=20),
    "breakout": StepKind(
        StepType.BREAKOUT,
        _("Parallel tables"),
        _("Join a table. Each table chooses a rapporteur, who reports to the plenary."),
        _("A rapporteur runs their table’s steps and timer from their phone."),
        90,
    ),
    "summary": StepKind(
        StepType.SUMMARY,
        _("Plenary synthesis"),
        _("Each rapporteur presents their table’s summary and key points."),
    ),
}
# These only make sense in sequence, so they are offered as a format and not one by one.
FORESIGHT_KINDS: dict[str, StepKind] = {
    "outcomes": StepKind(
        StepType.GRID,
        _("Name the ends of the two axes"),
        _("For each uncertainty, write two opposite and plausible outcomes, in a few words."),
        _("Where several outcomes are proposed, choose for the axis the one that the room prefers."),
        lanes=(_("One outcome"), _("The opposite outcome")),
        settings={"names_axes": True},
    ),
    "futures": StepKind(
        StepType.MODELS,
        _("The four futures"),
        _("Each future combines one outcome of each uncertainty. None is a forecast."),
        _("The futures appear when this step opens. Edit a sheet to give it a memorable name."),
        10,
        (_("First uncertainty"), _("Second uncertainty")),
        {"crosses_axes": True},
    ),
    "stories": StepKind(
        StepType.GRID,
        _("Write the four futures"),
        _("Choose a future and describe it in the present tense, as if you lived there."),
        _("Give each future to a quarter of the room, then read them aloud."),
        45,
        (_("Daily life"), _("When a crisis strikes"), _("Early signs")),
    ),
    "recommendations": StepKind(
        StepType.GRID,
        _("Draw recommendations"),
        _("In this future, what should be done before, during and after a crisis? Begin with a verb."),
        _("A recommendation that holds in several futures is a priority."),
        30,
        (_("Before the crisis"), _("During the crisis"), _("After the crisis")),
        {"by_phase": True},
    ),
}
POWER_CUT_KIND = StepKind(
    StepType.MODELS,
    _("The case: a power cut here"),
    _("The tables will judge each model on this case."),
    _("It comes from the town’s power cut test, and names no site. Without a test, it is a general case."),
    20,
    (_("The cut"), _("What stops")),
    {"is_case": True},
)
ALL_STEP_KINDS = STEP_KINDS | FORESIGHT_KINDS | {"power_cut": POWER_CUT_KIND}
