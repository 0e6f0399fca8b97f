"""Debrief formats, based on the World Health Organization's guide for after action reviews (2019).

The timings, the questions and the intra-action format (a review held during the crisis) are ours.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Any

from django.utils.translation import gettext_lazy as _


@dataclass(frozen=True)
class Step:
    """An agenda item; `questions` are asked aloud, and `lines` is the number of blank lines to print."""

    minutes: int
    what: Any  # lazy translation
    who: Any  # lazy translation
    lines: int = 0
    questions: Sequence[Any] = ()


@dataclass(frozen=True)
class Role:
    who: Any
    does: Any


@dataclass(frozen=True)
class MeetingFormat:
    name: str
    title: Any
    purpose: Any
    people: Any
    needs: Any
    roles: Sequence[Role]
    steps: Sequence[Step]

    @property
    def minutes(self) -> int:
        return sum(step.minutes for step in self.steps)

    @property
    def agenda(self) -> Iterator[tuple[int, Step]]:
        """Yield (minutes since the meeting began, step) for each step."""
        elapsed = 0
        for step in self.steps:
            yield elapsed, step
            elapsed += step.minutes


FACILITATOR = _("facilitator, with no role in the crisis")
NOTE_TAKER = _("note-taker")
EVERYONE = _("the general public")
DECISION_MAKER = _("decision-maker")
PLAN_MANAGER = _("plan owner")
INTERVIEWER = _("interviewer")
TABLE_FACILITATOR = _("one facilitator per table")

FACILITATOR_ROLE = Role(FACILITATOR, _("lets everyone speak, keeps time, looks for causes and stops any blaming"))
NOTE_TAKER_ROLE = Role(
    NOTE_TAKER, _("takes notes, using roles and services rather than names, and reads them back at the end")
)
DECISION_MAKER_ROLE = Role(
    DECISION_MAKER, _("listens first, then states the follow-up to each lesson, or why there is none")
)

FORMATS = (
    MeetingFormat(
        "debrief",
        _("Half-day debrief"),
        _("For one commune and a few services: the plan, the facts, the gaps and the improvements."),
        _("8 to 20 people who were there"),
        _("a wall, a roll of paper, the log of the event"),
        (
            FACILITATOR_ROLE,
            NOTE_TAKER_ROLE,
            Role(PLAN_MANAGER, _("brings the plan as it was that day, and the figures of the event")),
            DECISION_MAKER_ROLE,
        ),
        (
            Step(15, _("Welcome: we are reviewing the plan, not judging people"), FACILITATOR),
            Step(
                30,
                _("What was expected: the plan, the scenario, each role"),
                PLAN_MANAGER,
                6,
                (
                    _("What did the plan ask of each of us?"),
                    _("What did we assume without writing it down?"),
                ),
            ),
            Step(
                45,
                _("What happened: a timeline on the wall that everyone adds to"),
                EVERYONE,
                8,
                (_("What did you see, and when?"), _("What did you decide, and what did you know then?")),
            ),
            Step(15, _("Break: the timeline stays on display"), ""),
            Step(
                60,
                _("Root cause analysis: in pairs, then together, until you find a cause you can act on"),
                EVERYONE,
                8,
                (_("What made it possible, or impossible?"), _("Had this been found before, here or elsewhere?")),
            ),
            Step(
                30,
                _("Action plan: what to keep and what to change, with an owner and a deadline"),
                DECISION_MAKER,
                6,
                (_("Which section of the plan changes?"), _("How will we check that it works?")),
            ),
            Step(15, _("Read back aloud; set a follow-up date"), NOTE_TAKER),
        ),
    ),
    MeetingFormat(
        "group",
        _("Working group"),
        _("For a major event or several services: one table per theme, then a plenary session."),
        _("20 to 50 people, in tables of 6 to 8"),
        _("one table and one note-taker per theme, the event figures, two days a week apart"),
        (
            FACILITATOR_ROLE,
            Role(TABLE_FACILITATOR, _("makes sure everyone speaks and the table answers the question")),
            Role(NOTE_TAKER, _("one per table: takes notes and reports back")),
            Role(_("log keeper"), _("brings the log and the figures, and answers questions about them")),
            DECISION_MAKER_ROLE,
        ),
        (
            Step(
                30,
                _("The event in figures, presented to everyone"),
                _("log keeper"),
                4,
                (_("Which figure surprises you?"), _("Which one is missing?")),
            ),
            Step(
                90,
                _("By theme: what was expected, what happened"),
                TABLE_FACILITATOR,
                8,
                (_("What did the plan ask, and of whom?"), _("What did people go through meanwhile?")),
            ),
            Step(
                90,
                _("By theme: root causes, using the other tables’ findings"),
                TABLE_FACILITATOR,
                8,
                (_("What made it possible, or impossible?"), _("Do another table’s findings explain ours?")),
            ),
            Step(
                60,
                _("Each table presents its three main lessons"),
                NOTE_TAKER,
                6,
                (_("What is new? What is serious?"),),
            ),
            Step(
                60,
                _("Common causes: an assumption, a goal or a rule to reconsider"),
                FACILITATOR,
                6,
                (
                    _("Had this been found before, here or elsewhere?"),
                    _("Who is affected if we change this, and if we do not?"),
                ),
            ),
            Step(
                60,
                _("For each lesson: a recommendation, an owner, a deadline"),
                DECISION_MAKER,
                6,
                (_("With what resources?"), _("How will we check that it works?")),
            ),
        ),
    ),
    MeetingFormat(
        "interviews",
        _("One-to-one interviews"),
        _("When a group meeting is unsuitable: grief, hierarchy, an inquiry, displaced residents."),
        _("5 to 15 people, one by one"),
        _("a quiet place, written consent, two people: an interviewer and a note-taker"),
        (
            Role(INTERVIEWER, _("asks the questions as written and allows silences")),
            Role(NOTE_TAKER, _("takes verbatim notes and reads them back")),
            Role(_("interviewee"), _("answers what they wish, stops when they wish, says what may be quoted")),
        ),
        (
            Step(5, _("Purpose of the interview, use of quotations, right to stop"), INTERVIEWER),
            Step(
                15,
                _("Tell me, from the beginning, what you saw and did"),
                _("interviewee"),
                8,
                (_("And then?"), _("How did you find out?")),
            ),
            Step(
                10,
                _("What had you expected? What surprised you?"),
                INTERVIEWER,
                6,
                (_("What had you been told before?"),),
            ),
            Step(
                10, _("What helped, what was missing?"), INTERVIEWER, 6, (_("What would have helped an hour earlier?"),)
            ),
            Step(10, _("What should be different next time?"), INTERVIEWER, 6, (_("And what must not change?"),)),
            Step(10, _("Read back; what may be quoted, under which name"), NOTE_TAKER, 2),
        ),
    ),
    MeetingFormat(
        "intra",
        _("In-crisis review"),
        _("Every three to seven days, to adjust the response while the crisis lasts."),
        _("5 to 10 people from the crisis team and the field"),
        _("the board, recent figures, a fixed forty-five-minute slot"),
        (
            Role(_("facilitator"), _("keeps strictly to time")),
            NOTE_TAKER_ROLE,
            DECISION_MAKER_ROLE,
            Role(EVERYONE, _("field staff speak first, then the crisis team")),
        ),
        (
            Step(5, _("Follow-up of previous decisions"), NOTE_TAKER, 3),
            Step(10, _("Strengths to maintain"), EVERYONE, 4, (_("Who should do the same elsewhere?"),)),
            Step(
                15,
                _("Difficulties, and their effects on residents"),
                EVERYONE,
                5,
                (_("What has been waiting longest?"), _("Who have we not heard from?")),
            ),
            Step(10, _("One to three immediate changes, each with an owner and a deadline"), DECISION_MAKER, 5),
            Step(5, _("Points left for the final debrief"), NOTE_TAKER, 3),
        ),
    ),
)


def find_format(name: str) -> MeetingFormat | None:
    return next((candidate for candidate in FORMATS if candidate.name == name), None)
