"""Record votes on cards: dots, paper votes, answers to proposals, and positions on two axes."""

from collections import Counter
from collections.abc import Mapping
from datetime import timedelta

from django.db import transaction
from django.db.models import F, Q, QuerySet
from django.utils.translation import gettext as _

from boucle.foundation.core import clock, text
from boucle.foundation.core.columns import fit
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.together.consultations.engine import ballots
from boucle.together.workshops import rules
from boucle.together.workshops.enums import ConsentAnswer, StepType
from boucle.together.workshops.models import AXIS_MAX, Card, Mark, Participant, Step
from boucle.together.workshops.steps import tallies
from boucle.together.workshops.steps.actions import base, objections, topics
from boucle.together.workshops.steps.board import Board, load_board

MAX_PAPER_VOTES = 10_000
MAX_NETWORK_DELAY = timedelta(seconds=4)  # tolerance when comparing the times of two answers

# The version of each card, by id, that the voter's page showed. Version 1 is left out. None skips the check.
Seen = Mapping[int, int] | None


@transaction.atomic
def place_dots(*, step: Step, participant: Participant, dots: Mapping[int, int], seen: Seen = None) -> None:
    """Replace a participant's dot vote.

    `dots` maps card ids to numbers of dots. Raise NotAllowedError if it is invalid.
    """
    step, board = _lock_vote(step, participant, StepType.DOTS)
    ballot: Counter[str] = Counter()
    for card_id, number in dots.items():
        if number:
            _check_seen(board, card_id, seen)
            ballot[str(_get_ballot_card(board, step, card_id).pk)] += number
    if ballots.check(ballot, tallies.build_ballot_rule(step, board.list_inputs(step))):
        raise NotAllowedError(
            _("You have %(dots)d dots and placed %(placed)d: remove some.")
            % {"dots": step.dots, "placed": ballot.total()}
        )
    _delete_earlier(Mark.objects.filter(step=step, participant=participant, version=F("card__version")))
    Mark.objects.bulk_create(
        Mark(
            step=step,
            card_id=int(card_id),
            version=board.cards[int(card_id)].version,
            participant=participant,
            value=number,
            cast_at=clock.acted_at(),
        )
        for card_id, number in ballot.items()
    )
    base.refresh_counts(step.workshop)


@transaction.atomic
def record_paper_votes(*, step: Step, user: rules.Leader, totals: Mapping[int, int]) -> None:
    """Save the number of paper votes and raised hands for each card id. This is allowed after the vote has closed."""
    step = base.lock_step(step, user)
    rules.check_step_type(step, StepType.DOTS)
    board = load_board(step.workshop, step)
    by_card = {tally.card.pk: tally for tally in board.count(step).tallies}
    for card_id, number in totals.items():
        if card_id not in by_card:
            raise NotAllowedError(_("This card is no longer on the ballot. Reload the page."))
        if not 0 <= number <= MAX_PAPER_VOTES:
            raise NotAllowedError(_("Invalid number of votes."))
        if number != by_card[card_id].paper:
            Mark.objects.filter(pk__in=[mark.pk for mark in by_card[card_id].marks], participant=None).delete()
            Mark.objects.create(step=step, card_id=card_id, version=by_card[card_id].wording.version, value=number)
    if step.closed_at is None:
        base.refresh_counts(step.workshop)
    else:
        topics.reassign_topics(step.workshop)
        base.reload_step_pages(step)


@transaction.atomic
def answer_proposal(
    *, step: Step, participant: Participant, card_id: int, answer: ConsentAnswer, reason: str = "", seen: Seen = None
) -> None:
    """Save an answer. An objection counts even before its reason is typed, and is kept aside if it comes late."""
    step = base.lock_step(step)
    if answer == ConsentAnswer.OBJECTION and step.closed_at is not None:
        rules.check_step_type(step, StepType.CONSENT)
        rules.check_seated(step, participant)
        card = _get_ballot_card(load_board(step.workshop, step), step, card_id)
        objections.receive_late(step=step, participant=participant, card=card, reason=_clean_reason(reason))
        return
    board = _load_open_vote(step, participant, StepType.CONSENT)
    _check_seen(board, card_id, seen)
    if answer != ConsentAnswer.OBJECTION and _get_ballot_card(board, step, card_id).pk != card_id:
        raise NotAllowedError(_("This card is no longer on the ballot. Reload the page."))
    _replace_mark(board, step, participant, card_id, value=answer, reason=_clean_reason(reason))


def save_answer(
    board: Board, step: Step, participant: Participant, card_id: int, answer: ConsentAnswer, reason: str
) -> None:
    """Save a paper answer, which must be complete, without checking who may vote in the step."""
    cleaned = _clean_reason(reason)
    if answer == ConsentAnswer.OBJECTION and not cleaned:
        raise NotAllowedError(_("Give the reason for your objection."))
    _replace_mark(board, step, participant, card_id, value=answer, reason=cleaned)


@transaction.atomic
def place_on_plane(*, step: Step, participant: Participant, card_id: int, x: int, y: int, seen: Seen = None) -> None:
    """Record a participant's position for a card, from 0 to 100 on each axis."""
    step, board = _lock_vote(step, participant, StepType.PLANE)
    _check_seen(board, card_id, seen)
    save_placement(board, step, participant, card_id, x, y)


def save_placement(board: Board, step: Step, participant: Participant, card_id: int, x: int, y: int) -> None:
    """Save a position without checking who may vote in the step."""
    if not (0 <= x <= AXIS_MAX and 0 <= y <= AXIS_MAX):
        raise NotAllowedError(_("This position is outside the axes."))
    _replace_mark(board, step, participant, card_id, x=x, y=y)


def _clean_reason(reason: str) -> str:
    return fit(Mark, "reason", text.clean_line(reason))


def _lock_vote(step: Step, participant: Participant, step_type: StepType) -> tuple[Step, Board]:
    locked = base.lock_step(step)  # so that no answer arrives after the close
    return locked, _load_open_vote(locked, participant, step_type)


def _load_open_vote(locked: Step, participant: Participant, step_type: StepType) -> Board:
    rules.check_accepts_vote(locked, participant, step_type)
    if locked.progress.get("dropped", {}).pop(str(participant.pk), None):  # they have read the notice of a merge
        locked.save(update_fields=["progress"])
    return load_board(locked.workshop, locked)


def _check_seen(board: Board, card_id: int, seen: Seen) -> None:
    card = board.cards.get(card_id)
    if card is not None and seen is not None and seen.get(card_id, 1) != card.version:
        message = _("Card %(number)d has been reworded: this answer was not counted. Read it and answer again.")
        raise NotAllowedError(message % {"number": card.number})


def _get_ballot_card(board: Board, step: Step, card_id: int) -> Card:
    card = board.find_ballot_card(step, card_id)
    if card is None:
        raise NotAllowedError(_("This card is no longer on the ballot. Reload the page."))
    return card


def _replace_mark(board: Board, step: Step, participant: Participant, card_id: int, **fields: object) -> None:
    card = _get_ballot_card(board, step, card_id)
    version = step.get_version(card)
    replaced = Q(card=card, version=version) | Q(card__in=board.list_descendants(card))
    _delete_earlier(Mark.objects.filter(replaced, step=step, participant=participant))
    Mark.objects.create(
        step=step, card=card, version=version, participant=participant, cast_at=clock.acted_at(), **fields
    )
    base.refresh_counts(step.workshop)


def _delete_earlier(marks: QuerySet[Mark]) -> None:
    """Delete the marks (stored votes) that a new answer replaces.

    Raise NotAllowedError if the new answer was queued offline and is older than those marks.
    """
    if clock.backdated_to.get() and marks.filter(cast_at__gt=clock.acted_at() + MAX_NETWORK_DELAY).exists():
        raise NotAllowedError(_("You have answered since, on another device. That later answer is the one counted."))
    marks.delete()
