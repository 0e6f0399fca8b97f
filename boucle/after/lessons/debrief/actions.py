"""Save a crisis's debrief, and turn its proposals into lessons."""

from typing import Any

from django.db import transaction
from django.utils.text import Truncator
from django.utils.translation import gettext as _

from boucle.after.lessons.debrief import queries
from boucle.after.lessons.enums import Stage
from boucle.after.lessons.models import Lesson
from boucle.after.lessons.steps.actions import lessons
from boucle.before.plans.activation.actions import activations
from boucle.foundation.accounts.models import User
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.situations.models import Situation


@transaction.atomic
def save_debrief(*, situation: Situation, user: User, seen: str, is_open: bool, **fields: Any) -> None:
    activation = activations.get_or_create_activation(situation=situation)
    activations.save_debrief(activation=activation, user=user, seen=seen, **fields)
    activations.set_debrief_public(activation=activation, user=user, is_open=is_open)


@transaction.atomic
def create_lesson(*, situation: Situation, user: User, key: str) -> Lesson:
    """Turn one of the debrief's proposals into a private lesson; idempotent.

    The lesson's analysis is filled in from the debrief's answers.
    """
    debrief = queries.find_debrief(situation)
    proposal = (
        next((each for each in queries.list_proposals(debrief) if str(each.key) == key), None) if debrief else None
    )
    if debrief is None or proposal is None:
        raise NotAllowedError(_("The debrief has changed meanwhile: choose the line again."))
    lesson = lessons.create_lesson(
        territory=situation.territory,
        user=user,
        title=Truncator(proposal.text).chars(lessons.TITLE_LENGTH),
        raw=proposal.text,
        event=situation,
        form_key=proposal.key,
    )
    if lesson.stage != Stage.OBSERVED:
        return lesson
    content = {"expected": debrief.expected, "happened": debrief.happened, "why": debrief.why, "next": proposal.text}
    return lessons.revise_lesson(lesson=lesson, user=user, content=content)
