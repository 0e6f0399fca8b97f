"""Record after-action and intra-action reviews."""

from collections.abc import Collection
from datetime import date
from uuid import UUID

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.after.lessons import rules
from boucle.after.lessons.catalogue import validity
from boucle.after.lessons.enums import ReviewFormat
from boucle.after.lessons.models import Review
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, text
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories.models import Territory

MAX_TEXT_LENGTH = 4000


@transaction.atomic
def create_review(
    *,
    territory: Territory,
    user: User,
    form: ReviewFormat,
    held_on: date,
    changed: str,
    kept: str = "",
    people: int = 0,
    event: Situation | None = None,
    answers: Collection[str] = (),
    form_key: UUID | None = None,
) -> Review:
    """Create a review. Idempotent on `form_key`.

    `kept` says what to keep and `changed` what to change. Raise if `changed` is empty, the date is in the future, or an
    intra-action review concerns a closed event.
    """
    rules.check_manage(territory.pk, user)
    existing = Review.objects.filter(form_key=form_key).first() if form_key else None
    if existing is not None:
        return existing
    cleaned = text.clean(changed)[:MAX_TEXT_LENGTH]
    _validate_review(cleaned, held_on, is_late=form == ReviewFormat.INTRA and event is not None and event.is_closed)
    review = Review.objects.create(
        territory=territory,
        event=event,
        format=ReviewFormat(form),
        held_on=held_on,
        people=people,
        kept=text.clean(kept)[:MAX_TEXT_LENGTH],
        changed=cleaned,
        answers=[name for name in validity.QUESTIONS if name in answers],
        form_key=form_key,
        written_at=clock.now(),
        written_by=user,
    )
    territories_actions.bump_revisions(territory_ids=[territory.pk])
    return review


def _validate_review(changed: str, held_on: date, *, is_late: bool) -> None:
    if not changed:
        raise NotAllowedError(_("Enter what changes or what should be learnt."))
    if held_on > clock.today():
        raise NotAllowedError(_("This date is in the future: record the review after it has taken place."))
    if is_late:
        raise NotAllowedError(_("This event is closed: it is too late for an in-crisis review."))
