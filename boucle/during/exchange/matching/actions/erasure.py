"""Erase a need (a request for help) or a volunteer's offer.

Erasure is delayed while an emergency or a reported problem is unresolved. It is also delayed for 30 days after a match
ends, so that either side can still report the other.
"""

from dataclasses import dataclass
from datetime import datetime, timedelta

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.during.exchange.actions import lock_need
from boucle.during.exchange.matching.actions import withdrawal
from boucle.during.exchange.models import Need, Offer
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import rules
from boucle.foundation.lifecycle.enums import State, Verb
from boucle.foundation.lifecycle.models import Contribution

REPORT_PERIOD = timedelta(days=30)


@dataclass(frozen=True)
class ErasureHold:
    """The reasons to delay an erasure."""

    is_urgent: bool
    is_reported: bool
    reportable_until: datetime | None


def find_erasure_hold(item: Need | Offer) -> ErasureHold | None:
    now = clock.now()
    ends = item.matches.exclude(agreed_at=None).values_list("ended_at", flat=True)
    until = max(((end or now) + REPORT_PERIOD for end in ends), default=now)
    is_urgent, is_reported = isinstance(item, Need) and item.is_urgent, item.matches.filter(is_reported=True).exists()
    return (
        ErasureHold(is_urgent, is_reported, until if until > now else None)
        if is_urgent or is_reported or until > now
        else None
    )


def check_hold_and_end_matches(contribution: Contribution) -> None:
    """Raise NotAllowedError if the erasure must be delayed. Otherwise end the contribution's running matches.

    The lifecycle app calls this before every erasure.
    """
    if find_erasure_hold(_lock_need_or_offer(contribution)):
        raise rules.NotAllowedError(_("This cannot be deleted yet. Ask for its deletion on its private page."))
    withdrawal.end_matches(contribution)


@transaction.atomic
def request_erasure(*, contribution: Contribution, by: rules.Principal) -> bool:
    """Erase the need or offer and return True. If erasure must wait, withdraw it for now and return False."""
    item = _lock_need_or_offer(contribution)
    if find_erasure_hold(item) is None:
        lifecycle_actions.erase(contribution=contribution, by=by)
        return True
    if rules.can_move(item.contribution, Verb.WITHDRAW, by):
        lifecycle_actions.withdraw(contribution=contribution, by=by)
    withdrawal.end_matches(contribution)
    item.erasure_requested_at = clock.now()
    item.save(update_fields=["erasure_requested_at"])
    return False


@transaction.atomic
def restore_and_cancel_erasure(*, contribution: Contribution, by: rules.Principal) -> None:
    item = _lock_need_or_offer(contribution)
    lifecycle_actions.restore(contribution=contribution, by=by)
    item.erasure_requested_at = None
    item.save(update_fields=["erasure_requested_at"])


def run_pending_erasures() -> int:
    pending = [item for model in (Need, Offer) for item in model.objects.exclude(erasure_requested_at=None)]
    return sum(_erase_pending(item) for item in pending if find_erasure_hold(item) is None)


@transaction.atomic
def _erase_pending(item: Need | Offer) -> bool:
    rows = type(item).objects.select_for_update(of=("self",)).filter(pk=item.pk, contribution__state=State.WITHDRAWN)
    if rows.exclude(erasure_requested_at=None).first() is None:  # restored, or erased by another worker
        return False
    return request_erasure(contribution=item.contribution, by=rules.Principal(author_of=item.contribution.uid))


def _lock_need_or_offer(contribution: Contribution) -> Need | Offer:
    if contribution.kind == "need":
        return lock_need(contribution.need)
    return Offer.objects.select_for_update(of=("self",)).get(pk=contribution.pk)
