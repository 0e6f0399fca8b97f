"""Save and publish a crisis's debrief, and turn the improvements that it proposes into lessons."""

from typing import Any

from django.db import transaction
from django.utils.text import Truncator
from django.utils.translation import gettext as _

from boucle.after.lessons.debrief import queries
from boucle.after.lessons.enums import Stage
from boucle.after.lessons.models import Lesson
from boucle.after.lessons.steps.actions import lessons
from boucle.before.plans.activation.actions import activations, debriefs
from boucle.during.crisis.actions import get_or_create_room
from boucle.during.crisis.models import Room
from boucle.foundation.accounts.models import User
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.situations.models import Situation


@transaction.atomic
def save_debrief(*, situation: Situation, user: User, seen: str, **fields: Any) -> None:
    activation = debriefs.get_or_create_activation(situation=situation)
    debriefs.save_debrief(activation=activation, user=user, seen=seen, **fields)


@transaction.atomic
def publish_debrief(*, room: Room, user: User, seen: str) -> None:
    """Publish the debrief of a crisis room. `seen` is the debrief's version when the user previewed it.

    Raise NotAllowedError if the debrief has changed since the preview, or if it repeats confidential text of the room.
    """
    activation = activations.lock_activation(debriefs.get_or_create_activation(situation=room.situation))
    debrief = queries.find_debrief(room.situation)
    if debrief is None or seen != debriefs.get_debrief_version(debrief):
        raise NotAllowedError(_("The debrief has since changed: check the preview again."))
    if queries.list_confidential_lines(room, debrief):
        raise NotAllowedError(_("These lines repeat confidential crisis team texts. Reword them before publishing."))
    debriefs.set_debrief_public(activation=activation, user=user, is_open=True)


@transaction.atomic
def create_lesson(*, situation: Situation, user: User, key: str) -> Lesson:
    """Create an unpublished lesson from one line of the debrief's answer to "What next?".

    `key` is that line's `Proposal.key`; a second call returns the same lesson. The debrief's other answers prefill the
    lesson's analysis. Lines that repeat confidential text are left out, because the lesson may be published.
    """
    debrief = queries.find_debrief(situation)
    proposal = (
        next((each for each in queries.list_proposals(debrief) if str(each.key) == key), None) if debrief else None
    )
    if debrief is None or proposal is None:
        raise NotAllowedError(_("The debrief has since changed: select the line again."))
    copied = queries.list_confidential_lines(get_or_create_room(situation), debrief)
    if any(line.strip(queries.BULLETS) == proposal.text for line in copied):
        raise NotAllowedError(_("This line repeats a confidential crisis team text: reword it first."))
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
    content = {
        name: "\n".join(line for line in getattr(debrief, name).splitlines() if line not in copied)
        for name in ("expected", "happened", "why")
    }
    return lessons.revise_lesson(lesson=lesson, user=user, content={**content, "next": proposal.text})
