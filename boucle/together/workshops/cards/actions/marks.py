"""Record dots, consent answers and two-axis placements, individually or by show of hands."""

from collections.abc import Mapping

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.foundation.accounts.models import User
from boucle.foundation.core import text
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.live import actions as live_actions
from boucle.together.workshops import rules
from boucle.together.workshops.enums import ConsentAnswer
from boucle.together.workshops.models import AXIS_MAX, Card, Mark, Participant, Step

MAX_HANDS = 10_000


@transaction.atomic
def place_dots(*, step: Step, participant: Participant, dots: Mapping[Card, int]) -> None:
    """Replace all of a participant's dots in a step. Raise NotAllowedError if there are too many."""
    rules.check_accepts_input(step)
    placed = sum(dots.values())
    if placed > step.dots or any(number < 0 for number in dots.values()):
        raise NotAllowedError(
            _("You have %(dots)d dots, and placed %(placed)d: take some back.") % {"dots": step.dots, "placed": placed}
        )
    Participant.objects.select_for_update().get(pk=participant.pk)  # serialize one person's concurrent submissions
    Mark.objects.filter(step=step, participant=participant).delete()
    Mark.objects.bulk_create(
        Mark(step=step, card=card, participant=participant, value=number) for card, number in dots.items() if number
    )
    _broadcast_answer_count(step)


@transaction.atomic
def record_hands(*, step: Step, user: User, card: Card, number: int) -> None:
    """Record the room's show of hands, which is added to the dots placed online."""
    rules.check_facilitate(step.workshop, user)
    rules.check_not_ended(step.workshop)
    if not 0 <= number <= MAX_HANDS:
        raise NotAllowedError(_("This is no number of hands."))
    Mark.objects.update_or_create(step=step, card=card, participant=None, defaults={"value": number})
    _broadcast_answer_count(step)


@transaction.atomic
def answer_proposal(
    *, step: Step, participant: Participant, card: Card, answer: ConsentAnswer, reason: str = ""
) -> None:
    rules.check_accepts_input(step)
    cleaned = text.clean_line(reason)[:500]
    if answer == ConsentAnswer.OBJECTION and not cleaned:
        raise NotAllowedError(_("Say what would do harm: the proposal is fixed by it."))
    Mark.objects.update_or_create(
        step=step, card=card, participant=participant, defaults={"value": answer, "reason": cleaned}
    )
    _broadcast_answer_count(step)


@transaction.atomic
def place_on_plane(*, step: Step, participant: Participant, card: Card, x: int, y: int) -> None:
    """Record a participant's position for a card, from 0 to 100 on each axis."""
    rules.check_accepts_input(step)
    if not (0 <= x <= AXIS_MAX and 0 <= y <= AXIS_MAX):
        raise NotAllowedError(_("This place is outside the plane."))
    Mark.objects.update_or_create(step=step, card=card, participant=participant, defaults={"x": x, "y": y})
    _broadcast_answer_count(step)


def _broadcast_answer_count(step: Step) -> None:
    """Broadcast how many people have answered, but not their answers."""
    people = Mark.objects.filter(step=step, participant__isnull=False).values("participant").distinct().count()
    live_actions.broadcast(step.workshop.channel, on=step.number, answered=people)
