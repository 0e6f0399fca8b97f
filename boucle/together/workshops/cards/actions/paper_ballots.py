"""Record a participant's paper ballot. It holds answers to proposals, or positions on two axes."""

from collections.abc import Mapping
from dataclasses import dataclass

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.foundation.core import clock, ids, text
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.together.workshops import rules
from boucle.together.workshops.cards.actions import marks
from boucle.together.workshops.enums import ConsentAnswer, StepType
from boucle.together.workshops.models import Participant, Step, Workshop
from boucle.together.workshops.people.actions import MAX_NICKNAME_LENGTH, clean_nickname
from boucle.together.workshops.steps.actions import base, topics, verdicts
from boucle.together.workshops.steps.board import load_board


@dataclass(frozen=True)
class PaperAnswer:
    """One card's answer on a paper ballot: a vote with its reason, or a position.

    None stands for an empty or unreadable field.
    """

    answer: int | None = None
    reason: str = ""
    x: int | None = None
    y: int | None = None


@transaction.atomic
def record_paper_ballot(*, step: Step, user: rules.Leader, nickname: str, answers: Mapping[int, PaperAnswer]) -> None:
    """Record one person's answers by card id, even after the vote has closed.

    If a paper ballot was already entered under this nickname, only its answers on the same cards are replaced.
    """
    locked = base.lock_step(step, user)
    rules.check_step_type(locked, StepType.CONSENT, StepType.PLANE)
    rules.check_accepts_input(locked)
    if not answers:
        raise NotAllowedError(_("Enter at least one answer."))
    voter = _get_or_create_voter(locked.workshop, nickname)
    board = load_board(locked.workshop, locked)
    for card_id, entry in answers.items():
        if locked.type == StepType.PLANE:
            if entry.x is None or entry.y is None:
                raise NotAllowedError(_("Enter a number from 0 to 100 for both axes."))
            marks.save_placement(board, locked, voter, card_id, entry.x, entry.y)
        elif entry.answer is not None and entry.answer in ConsentAnswer.values:
            marks.save_answer(board, locked, voter, card_id, ConsentAnswer(entry.answer), entry.reason)
        else:
            raise NotAllowedError(_("Choose an answer for each reason entered."))
    if locked.closed_at is not None:
        topics.reassign_topics(locked.workshop)
        verdicts.update_tasks(locked.workshop)
        base.reload_step_pages(locked)


def _get_or_create_voter(workshop: Workshop, nickname: str) -> Participant:
    wanted = text.fold(text.clean_line(nickname)[:MAX_NICKNAME_LENGTH])
    now = clock.now()
    for person in workshop.participants.all():
        if text.fold(person.nickname) == wanted:
            if not person.is_on_paper:
                raise NotAllowedError(
                    _(
                        "This nickname belongs to somebody who takes part online. If they did not vote, "
                        "add “paper” to the nickname."
                    )
                )
            return person
    return Participant.objects.create(
        workshop=workshop,
        nickname=clean_nickname(workshop, nickname),
        secret_hash=ids.hash_secret(ids.generate_secret()),
        joined_at=now,
        left_at=now,
    )
