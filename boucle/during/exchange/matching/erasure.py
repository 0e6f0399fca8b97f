"""Erasure of a need or an offer. It waits for as long as it would hide an emergency or defeat a report."""

from dataclasses import dataclass
from datetime import datetime, timedelta

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.during.exchange.actions import lock_need
from boucle.during.exchange.matching import leaving
from boucle.during.exchange.models import Need, Offer
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import actions as lifecycle
from boucle.foundation.lifecycle import rules
from boucle.foundation.lifecycle.enums import State, Verb
from boucle.foundation.lifecycle.models import Contribution

REPORT_PERIOD = timedelta(days=30)


@dataclass(frozen=True)
class Hold:
    """Why erasure must wait."""

    is_urgent: bool
    is_reported: bool
    reportable_until: datetime | None


def find_hold(own: Need | Offer) -> Hold | None:
    now = clock.now()
    ends = own.matches.exclude(agreed_at=None).values_list("ended_at", flat=True)
    until = max(((end or now) + REPORT_PERIOD for end in ends), default=now)
    is_urgent, is_reported = isinstance(own, Need) and own.is_urgent, own.matches.filter(is_reported=True).exists()
    return (
        Hold(is_urgent, is_reported, until if until > now else None)
        if is_urgent or is_reported or until > now
        else None
    )


def prepare_erasure(contribution: Contribution) -> None:
    """The lifecycle calls this before it deletes anything, so no way of erasing escapes a hold. Raises NotPossible."""
    if find_hold(_lock(contribution)):
        raise rules.NotPossible(_("This cannot be deleted yet. Ask for its deletion on its private page."))
    leaving.end_matches(contribution)


@transaction.atomic
def request_erasure(*, contribution: Contribution, by: rules.By) -> bool:
    """Erase now, or withdraw now and erase when the hold ends. Returns whether it is erased."""
    own = _lock(contribution)
    if find_hold(own) is None:
        lifecycle.erase(contribution=contribution, by=by)
        return True
    if rules.can_move(own.contribution, Verb.WITHDRAW, by):
        lifecycle.withdraw(contribution=contribution, by=by)
    leaving.end_matches(contribution)
    own.erasure_requested_at = clock.now()
    own.save(update_fields=["erasure_requested_at"])
    return False


@transaction.atomic
def restore(*, contribution: Contribution, by: rules.By) -> None:
    """Bringing it back cancels a pending erasure."""
    own = _lock(contribution)
    lifecycle.restore(contribution=contribution, by=by)
    own.erasure_requested_at = None
    own.save(update_fields=["erasure_requested_at"])


def erase_released() -> int:
    """Carry out the pending erasures that nothing holds any more."""
    pending = [own for model in (Need, Offer) for own in model.objects.exclude(erasure_requested_at=None)]
    return sum(_erase_pending(own) for own in pending if find_hold(own) is None)


@transaction.atomic
def _erase_pending(own: Need | Offer) -> bool:
    rows = type(own).objects.select_for_update(of=("self",)).filter(pk=own.pk, contribution__state=State.WITHDRAWN)
    if rows.exclude(erasure_requested_at=None).first() is None:  # restored, or erased by another worker
        return False
    return request_erasure(contribution=own.contribution, by=rules.By(author_of=own.contribution.uid))


def _lock(contribution: Contribution) -> Need | Offer:
    if contribution.kind == "need":
        return lock_need(contribution.need)
    return Offer.objects.select_for_update(of=("self",)).get(pk=contribution.pk)
