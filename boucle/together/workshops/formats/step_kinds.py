"""Preset steps, with their instructions, facilitator's notes and duration."""

from dataclasses import dataclass, field
from typing import Any

from django.utils.translation import gettext_lazy as _

from boucle.together.workshops.enums import StepType


@dataclass(frozen=True)
class StepKind:
    """A preset step. Its texts are lazy, and are stored in the language of the workshop's creator."""

    way: StepType
    title: Any
    instruction: Any
    help: Any = ""
    minutes: int = 15
    lanes: tuple[Any, ...] = ()
    settings: dict[str, Any] = field(default_factory=dict)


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
        _("Group what is alike"),
        _("Cards that say the same thing go together. Give each group a name made of the words on its cards."),
        _("Boucle proposes groups: look at each, accept it or leave it. A card can stay alone."),
        20,
    ),
    "choose": StepKind(
        StepType.DOTS,
        _("Choose with dots"),
        _("Place your dots on what has to be worked on first. You may put them all on one card."),
        _("Hands can be raised instead: enter the count of the room beside each card."),
        10,
        settings={"dots": 2, "kept": 4},
    ),
    "powerful": StepKind(
        StepType.REWRITE,
        _("From a burning question to a powerful one"),
        _(
            "Each table takes one burning question and turns it until it makes people want to act: it begins with"
            " “how” or “under what conditions”, blames nobody, and can have three answers."
        ),
        _("Three ways on: who else could ask this? What if the “not” went away? How would we see that it is answered?"),
        30,
    ),
    "mirror": StepKind(
        StepType.CARDS,
        _("What does it do to us?"),
        _("Read the question aloud, then fill the three columns, each person for themselves."),
        _("The third column is the one that people skip: leave it time."),
        20,
        (_("What does it mean?"), _("What does it inspire?"), _("What frightens us?")),
    ),
    "forces": StepKind(
        StepType.CARDS,
        _("Forces, brakes, risks"),
        _("What already pushes in this direction, what holds back, and what could go wrong if we succeed?"),
        _("A brake has an owner: ask who could loosen it."),
        25,
        (_("Forces"), _("Brakes"), _("Risks")),
    ),
    "means": StepKind(
        StepType.CARDS,
        _("Goals, means, proposals"),
        _("Say where you want to arrive, with what, and what you propose to do first."),
        _("A proposal begins with a verb."),
        30,
        (_("Goals"), _("Means"), _("Proposals"), _("Resources"), _("Brakes")),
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
        _("Each question becomes a project that somebody carries: one sheet, one name, one date."),
        _("Without a name and a date nobody does it. A project may be dropped later, with its reason."),
        45,
    ),
    "models": StepKind(
        StepType.CARDS,
        _("Compare models on one grid"),
        _("For the model of your table, fill each column with short cards."),
        _("The same grid for every model: only then can they be compared."),
        40,
        (_("Stakes"), _("Actors"), _("Principles"), _("How change comes"), _("Pluses"), _("Minuses")),
    ),
    "plane": StepKind(
        StepType.PLANE,
        _("Place on two axes"),
        _("Place each card where it stands for you. Nobody sees the places of others before the end of the step."),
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
        (_("What we know"), _("What we do"), _("Whom we tell"), _("What is missing")),
    ),
    "turns": StepKind(
        StepType.CARDS,
        _("Everybody speaks in turn"),
        _("One question, one round: each person speaks for two minutes, the others listen and write."),
        _("Who passes is asked again at the end. Write down who has not spoken yet."),
        30,
        (_("Heard"), _("Surprising"), _("To look into")),
    ),
    "passed_on": StepKind(
        StepType.CARDS,
        _("Ideas that are passed on"),
        _("Write three ideas in silence. Then read what others wrote, and add to it."),
        _("Five minutes each turn. Nobody says “yes, but”."),
        20,
    ),
    "worst": StepKind(
        StepType.CARDS,
        _("The worst idea"),
        _("How could we make sure that it fails? Write the worst ideas, then turn each into its contrary."),
        _("Laughing is part of it. The second column is the one that counts."),
        20,
        (_("Worst ideas"), _("Turned round")),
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
        _("Look back"),
        _("What did we expect, what happened, why, and what do we do next time?"),
        _("Facts first, judgement later. “Why” is asked of the situation, not of a person."),
        20,
        (_("Expected"), _("Happened"), _("Why"), _("Next time")),
    ),
    "talk": StepKind(
        StepType.TALK,
        _("Talk together"),
        _("Say who you are and what you would like to take home."),
        "",
        15,
    ),
}
