"""Count the votes of a workshop step: dots, answers to proposals (consent), or positions on two axes."""

from collections import Counter, defaultdict
from dataclasses import dataclass, field
from functools import cached_property
from statistics import median

from django.utils.translation import gettext as _

from boucle.together.consultations.engine import ballots
from boucle.together.consultations.engine import tally as consultations_tally
from boucle.together.workshops.engine import ranking
from boucle.together.workshops.enums import ConsentAnswer, StepType
from boucle.together.workshops.models import Card, Mark, Step

POLL_OPTIONS = {
    ConsentAnswer.YES.value: consultations_tally.YES,
    ConsentAnswer.NO_OBJECTION.value: consultations_tally.ABSTAIN,
    ConsentAnswer.OBJECTION.value: consultations_tally.NO,
}


@dataclass
class Tally:
    """The votes on one card in one step. If the card is a group, the votes on its member cards are included."""

    card: Card
    marks: list[Mark]
    dots: int = 0  # paper votes included
    paper: int = 0
    rank: int = 0  # shared by equal scores; 0 without dots
    is_chosen: bool = False
    is_tied: bool = False  # True if tied for the last winning places, even once the tie is settled
    yes: int = 0
    no_objection: int = 0
    objections: list[Mark] = field(default_factory=list)
    verdict: str = ""  # consensus, consent or objection; empty without answers
    places: list[tuple[int, int]] = field(default_factory=list)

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
        return {"consensus": _("Consensus"), "consent": _("Consent"), "objection": _("Objection")}.get(self.verdict, "")


@dataclass
class Count:
    """The result of a voting step. `tallies` are in the order of the ballot."""

    tallies: list[Tally]
    tied_places: int = 0  # places that the tied cards compete for

    @property
    def ranked(self) -> list[Tally]:
        return sorted(self.tallies, key=lambda tally: (-tally.dots, not tally.is_chosen))

    @cached_property
    def max_dots(self) -> int:
        return max((tally.dots for tally in self.tallies), default=0)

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
    def paper(self) -> int:
        return sum(tally.paper for tally in self.tallies)


def build_ballot_rule(step: Step, cards: list[Card]) -> ballots.Rule:
    return ballots.Rule(ballots.DOTS, frozenset(str(card.pk) for card in cards), most=step.dots)


def count_votes(step: Step, tallies: list[Tally]) -> Count:
    if step.way == StepType.DOTS:
        _count_dots(step, tallies)
        return _select_winners(step, tallies)
    for tally in tallies:
        if step.way == StepType.CONSENT:
            _count_consent(tally)
        else:
            latest = {mark.participant_id: mark for mark in tally.marks}.values()
            tally.places = [(mark.x, mark.y) for mark in latest if mark.x is not None and mark.y is not None]
    return Count(tallies)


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


def _select_winners(step: Step, tallies: list[Tally]) -> Count:
    selection = ranking.select_winners({tally.card.pk: tally.dots for tally in tallies}, step.winner_count)
    # Late paper ballots may create a different tie, to which the saved tie-break does not apply.
    is_settled = step.progress.get("tie") == [sorted(selection.tied), selection.places]
    chosen = {*selection.winners, *(step.progress["tie_winners"] if is_settled else ())}
    for tally in tallies:
        tally.is_chosen, tally.is_tied = tally.card.pk in chosen, tally.card.pk in selection.tied
    return Count(tallies, selection.places)


def _count_consent(tally: Tally) -> None:
    # If one person answered on several cards of a group, their least favourable answer counts.
    answers = {mark.participant_id: mark for mark in sorted(tally.marks, key=lambda mark: -mark.value)}.values()
    poll = consultations_tally.poll(
        [POLL_OPTIONS[mark.value] for mark in answers if mark.value in POLL_OPTIONS], list(POLL_OPTIONS.values()), 0
    )
    compared = consultations_tally.compare(poll)
    tally.yes, tally.no_objection = compared.consent.yes, compared.consent.abstain
    tally.objections = [mark for mark in answers if mark.value == ConsentAnswer.OBJECTION]
    if poll.cast:
        tally.verdict = "consensus" if compared.consensus.met else "consent" if compared.consent.met else "objection"
