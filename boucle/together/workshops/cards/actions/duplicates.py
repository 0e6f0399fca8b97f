"""Combine the votes of somebody who joined a workshop twice."""

from collections import defaultdict

from boucle.together.consultations.engine import decision
from boucle.together.workshops.enums import VOTING_TYPES, ConsentAnswer, StepType
from boucle.together.workshops.models import Mark, Participant, Step
from boucle.together.workshops.steps import tallies
from boucle.together.workshops.steps.actions import base

MAX_REASON_LENGTH = 500


def merge_votes(duplicate: Participant, into: Participant) -> list[Mark]:
    """Give `into` the votes of both, and return those dropped because they would count twice.

    Each step remembers the cards concerned, to tell the participant. Call this inside a transaction.
    """
    dropped: list[Mark] = []
    for step in map(base.lock_step, into.workshop.steps.filter(type__in=VOTING_TYPES, began_at__isnull=False)):
        marks = list(step.marks.filter(participant__in=[duplicate, into]).select_related("card"))
        extra = _merge_answers(marks) if step.type == StepType.CONSENT else _list_extra_votes(step, marks, into)
        step.marks.filter(pk__in=[mark.pk for mark in extra]).delete()
        step.marks.filter(participant=duplicate).update(participant=into)
        step.late_objections.filter(participant=duplicate).update(participant=into)
        if "electorate" in step.progress:
            step.progress["electorate"] = sorted(
                {into.pk if pk == duplicate.pk else pk for pk in step.progress["electorate"]}
            )
        if extra:
            step.progress.setdefault("dropped", {})[str(into.pk)] = sorted({mark.card.number for mark in extra})
        step.save(update_fields=["progress"])
        dropped += extra
    return dropped


def _merge_answers(marks: list[Mark]) -> list[Mark]:
    """Return the answers to drop. Two objections to one text become one, with both reasons."""
    by_card: dict[int, dict[decision.Answer, Mark]] = defaultdict(dict)
    for mark in marks:
        by_card[mark.card_id][tallies.to_answer(mark)] = mark
    kept = {
        (card_id, answer.version): answers[answer]
        for card_id, answers in by_card.items()
        for answer in decision.merge_identities(list(answers))
    }
    extra = [mark for mark in marks if mark not in kept.values()]
    for mark in extra:
        twin = kept.get((mark.card_id, mark.version))
        if twin and mark.value == ConsentAnswer.OBJECTION and mark.reason not in twin.reason:
            twin.reason = " / ".join(filter(None, [twin.reason, mark.reason]))[:MAX_REASON_LENGTH]
            twin.save(update_fields=["reason"])
    return extra


def _list_extra_votes(step: Step, marks: list[Mark], into: Participant) -> list[Mark]:
    """Return the duplicate's votes on the same texts as `into`, and all its dots if together they have too many."""
    taken = {(mark.card_id, mark.version) for mark in marks if mark.participant_id == into.pk}
    extra = [mark for mark in marks if mark.participant_id != into.pk and (mark.card_id, mark.version) in taken]
    counted = [mark for mark in marks if mark not in extra and mark.version == step.get_version(mark.card)]
    if step.type == StepType.DOTS and sum(mark.value for mark in counted) > step.dots:
        extra += [mark for mark in counted if mark.participant_id != into.pk]
    return extra
