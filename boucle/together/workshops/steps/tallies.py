"""Count the votes of a workshop step: dots, answers to proposals (consent), or positions on two axes."""

from collections import Counter, defaultdict
from dataclasses import dataclass, field
from functools import cached_property
from statistics import median
from typing import Any

from django.utils.translation import gettext as _

from boucle.together.consultations.engine import ballots, decision
from boucle.together.consultations.engine import tally as consultations_tally
from boucle.together.workshops.engine import ranking
from boucle.together.workshops.enums import ConsentAnswer, StepType
from boucle.together.workshops.formats import projects
from boucle.together.workshops.models import Card, Mark, Step, Wording

POLL_OPTIONS = {
    ConsentAnswer.YES.value: consultations_tally.YES,
    ConsentAnswer.NO_OBJECTION.value: consultations_tally.ABSTAIN,
    ConsentAnswer.OBJECTION.value: consultations_tally.NO,
}


@dataclass
class Tally:
    """The votes on one card in one step. If the card is a group, the votes on its member cards are included."""

    card: Card
    wording: Card | Wording  # the version that was voted on
    number: int
    marks: list[Mark] = field(default_factory=list)
    earlier: dict[Card | Wording, list[Mark]] = field(default_factory=dict)  # answers to other texts, not counted
    history: list[str] = field(default_factory=list)  # those texts, each with its figures
    turnout: str = ""
    dots: int = 0  # paper votes included
    paper: int = 0
    rank: int = 0  # shared by equal scores; 0 without dots
    is_chosen: bool = False
    is_tied: bool = False  # True if tied for the last winning places, even once the tie is settled
    yes: int = 0
    no_objection: int = 0
    objections: list[Mark] = field(default_factory=list)
    late_objections: int = 0  # they arrived after the close, and count only if the vote is reopened
    verdict: str = ""  # a `Decision.outcome`
    places: list[tuple[int, int]] = field(default_factory=list)

    def add_earlier(self, wording: Card | Wording, mark: Mark) -> None:
        self.earlier.setdefault(wording, []).append(mark)

    @property
    def text(self) -> str:
        return self.wording.text

    @property
    def lines(self) -> list[tuple[Any, str]]:
        return projects.list_lines(self.wording.project)

    @property
    def notes(self) -> list[str]:
        """What a reader needs besides the figures: the turnout, and how the text changed."""
        notes = [self.turnout, self.late_note, *self.history]
        if self.wording != self.card:
            changed = _quote_difference(self.card, self.wording)
            notes.append(_("Changed since the vote, which does not cover the new text: “%(text)s”") % {"text": changed})
        return [note for note in notes if note]

    @property
    def late_note(self) -> str:
        if not self.late_objections:
            return ""
        return _("Objections received after the close, and not counted: %(count)d.") % {"count": self.late_objections}

    @property
    def is_adopted(self) -> bool:
        return self.verdict in (decision.CONSENSUS, decision.CONSENT)

    @property
    def verdict_label(self) -> str:
        """The outcome, for display beside the card's current text."""
        if self.wording == self.card:
            return self.outcome
        return _("%(verdict)s, on an earlier text") % {"verdict": self.outcome}

    @property
    def verdict_lines(self) -> list[str]:
        return [
            self.verdict_label,
            *(_("“%(text)s”") % {"text": mark.reason} for mark in self.objections if mark.reason),
            *filter(None, [self.late_note]),
        ]

    @property
    def median(self) -> tuple[float, float] | None:
        if not self.places:
            return None
        xs, ys = zip(*self.places, strict=True)
        return float(median(xs)), float(median(ys))

    @property
    def outcome(self) -> str:
        if self.is_tied and self.is_chosen:
            return _("Selected after a tie")
        if self.is_tied:
            return _("Tie")
        if self.is_chosen:
            return _("Selected by the vote")
        return {
            decision.CONSENSUS: _("Consensus"),
            decision.CONSENT: _("Consent"),
            decision.OBJECTION: _("Objection"),
            decision.NO_QUORUM: _("Quorum not reached"),
        }.get(self.verdict, "")


@dataclass
class Count:
    """The result of a voting step. `tallies` are in the order of the ballot."""

    tallies: list[Tally]
    tied_places: int = 0  # places that the tied cards compete for
    electorate: int = 0  # 0 if it was not recorded

    @property
    def ranked(self) -> list[Tally]:
        return sorted(self.tallies, key=lambda tally: (-tally.dots, not tally.is_chosen))

    @cached_property
    def max_dots(self) -> int:
        return max((tally.dots for tally in self.tallies), default=0)

    @property
    def adopted(self) -> int:
        return sum(tally.is_adopted for tally in self.tallies)

    @property
    def tied(self) -> list[Tally]:
        return [tally for tally in self.tallies if tally.is_tied]

    @property
    def has_open_tie(self) -> bool:
        return bool(self.tied) and not any(tally.is_chosen for tally in self.tied)

    @property
    def voters(self) -> int:
        return len({mark.participant_id for tally in self.tallies for mark in tally.marks} - {None})

    @property
    def partial_voters(self) -> int:
        """The number of people who have answered on some cards, but not on all."""
        answered = Counter(pk for tally in self.tallies for pk in {mark.participant_id for mark in tally.marks})
        return sum(number < len(self.tallies) for number in answered.values())

    @property
    def paper(self) -> int:
        return sum(tally.paper for tally in self.tallies)


def build_ballot_rule(step: Step, cards: list[Card]) -> ballots.Rule:
    return ballots.Rule(ballots.DOTS, frozenset(str(card.pk) for card in cards), most=step.dots)


def to_answer(mark: Mark) -> decision.Answer:
    return decision.Answer(mark.participant_id, POLL_OPTIONS[mark.value], mark.version)


def count_votes(step: Step, tallies: list[Tally], electorate: int) -> Count:
    for tally in tallies:
        tally.history = [_describe_earlier(step, tally, wording) for wording in tally.earlier]
    if step.type == StepType.DOTS:
        _count_dots(step, tallies)
        return Count(tallies, _select_winners(step, tallies), electorate)
    for position, tally in enumerate(tallies, 1):
        if step.type == StepType.CONSENT:
            _count_consent(tally, decision.Electorate(electorate, step.quorum_percent))
        else:
            tally.number = position if step.is_legacy_vote else tally.number  # as on the published chart
            latest = {mark.participant_id: mark for mark in tally.marks}.values()
            tally.places = [(mark.x, mark.y) for mark in latest if mark.x is not None and mark.y is not None]
    return Count(tallies, electorate=electorate)


def _count_dots(step: Step, tallies: list[Tally]) -> None:
    by_voter: dict[int | None, Counter[str]] = defaultdict(Counter)
    for tally in tallies:
        for mark in tally.marks:
            by_voter[mark.participant_id][str(tally.card.pk)] += mark.value
    counts = ballots.count(by_voter.values(), build_ballot_rule(step, [tally.card for tally in tallies]))
    scores = sorted((count.points for count in counts.values()), reverse=True)
    for tally in tallies:
        tally.dots, tally.paper = counts[str(tally.card.pk)].points, by_voter[None][str(tally.card.pk)]
        tally.rank = scores.index(tally.dots) + 1 if tally.dots else 0


def _select_winners(step: Step, tallies: list[Tally]) -> int:
    """Mark the winners and the tied cards. Return the number of places that the tied cards compete for."""
    selection = ranking.select_winners({tally.card.pk: tally.dots for tally in tallies}, step.winner_count)
    # Late paper ballots may create a different tie, to which the saved tie-break does not apply.
    is_settled = step.progress.get("tie") == [sorted(selection.tied), selection.places]
    chosen = {*selection.winners, *(step.progress["tie_winners"] if is_settled else ())}
    for tally in tallies:
        tally.is_chosen, tally.is_tied = tally.card.pk in chosen, tally.card.pk in selection.tied
    return selection.places


def _count_consent(tally: Tally, electorate: decision.Electorate) -> None:
    by_card: dict[int, dict[decision.Answer, Mark]] = defaultdict(dict)
    for mark in [*tally.marks, *(mark for marks in tally.earlier.values() for mark in marks)]:
        if mark.value in POLL_OPTIONS:
            by_card[mark.card_id][to_answer(mark)] = mark
    standing = [marks[answer] for marks in by_card.values() for answer in decision.list_standing(marks)]
    objections = {mark.participant_id: mark for mark in standing if mark.value == ConsentAnswer.OBJECTION}
    answers = [to_answer(mark) for mark in tally.marks if mark.value in POLL_OPTIONS]
    judged = decision.judge(answers, electorate, version=tally.wording.version, is_blocked=bool(objections))
    tally.yes = judged.compared.consent.yes
    tally.no_objection = judged.compared.consent.abstain
    tally.objections = list(objections.values())
    tally.verdict = judged.outcome
    if electorate.size:
        figures = {"answered": judged.answered, "asked": judged.electorate, "quorum": judged.quorum.needed}
        tally.turnout = _("Answers: %(answered)d of %(asked)d; quorum: %(quorum)d.") % figures


def _describe_earlier(step: Step, tally: Tally, wording: Card | Wording) -> str:
    values = [mark.value for mark in tally.earlier[wording]]
    text = _quote_difference(wording, tally.wording)
    if step.type == StepType.CONSENT:
        message = _("Earlier text: “%(text)s” (yes: %(yes)d; no objection: %(none)d; objections: %(no)d).")
        yes, none, no = (values.count(answer) for answer in ConsentAnswer)
        return message % {"text": text, "yes": yes, "none": none, "no": no}
    number = sum(values) if step.type == StepType.DOTS else len(values)
    return _("Earlier text: “%(text)s” (votes not carried over: %(number)d).") % {"text": text, "number": number}


def _quote_difference(wording: Card | Wording, other: Card | Wording) -> str:
    """Return a version's text, followed by the lines of its project sheet that the other version lacks."""
    shared = projects.list_lines(other.project)
    return " – ".join([wording.text, *(line[1] for line in projects.list_lines(wording.project) if line not in shared)])
