"""Erase a need (a request for help) or a volunteer's offer.

Erasure is delayed while an emergency or a reported problem is unresolved. It is also delayed for 30 days after a match
ends, so that either side can still report the other.
"""

from dataclasses import dataclass
from datetime import datetime, timedelta

from django.db import transaction
from django.db.models import Q, QuerySet
from django.utils.translation import gettext as _

from boucle.during.mutual_aid import events
from boucle.during.mutual_aid.actions import lock_need
from boucle.during.mutual_aid.matching.actions import withdrawal
from boucle.during.mutual_aid.models import Match, Need, Offer
from boucle.during.mutual_aid.queries.needs import select_open_needs
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import rules
from boucle.foundation.lifecycle.actions import expiry
from boucle.foundation.lifecycle.actions.contact import RETENTION_AFTER_SITUATION
from boucle.foundation.lifecycle.enums import State, Verb
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.personal_data.actions import columns, endings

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
    is_urgent = isinstance(item, Need) and item.is_urgent
    is_reported = item.matches.filter(is_reported=True).exists()
    return (
        ErasureHold(is_urgent, is_reported, until if until > now else None)
        if is_urgent or is_reported or until > now
        else None
    )


def check_hold_and_end_matches(contribution: Contribution) -> None:
    """Raise NotAllowedError if the erasure must be delayed. Otherwise end the contribution's running matches.

    The lifecycle app calls this before every erasure.
    """
    if find_erasure_hold(_lock_need_or_offer(contribution)) and not endings.is_replaying():
        raise rules.NotAllowedError(_("This cannot be deleted yet. Ask for its deletion on its private page."))
    withdrawal.end_matches(contribution)
    if contribution.kind == "need":
        events.need_erasing.send(Need, need=lock_need(contribution.need))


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


def select_reportable_matches() -> QuerySet[Match]:
    is_recent = Q(agreed_at__isnull=False) & ~Q(ended_at__lte=clock.now() - REPORT_PERIOD)
    return Match.objects.filter(is_recent | Q(is_reported=True))


def purge_words() -> int:
    """Erase the words of the needs and offers whose contact details have expired, and return how many."""
    old = Contribution.objects.filter(
        kind__in=("need", "offer"), created_at__lt=clock.now() - RETENTION_AFTER_SITUATION
    )
    matches = select_reportable_matches()
    old = old.exclude(pk__in=select_open_needs().values("pk"))
    old = old.exclude(pk__in=matches.values("need")).exclude(pk__in=matches.values("offer"))
    expired = list(expiry.select_orphans(old))
    for contribution in expired:
        by = rules.Principal(author_of=contribution.uid)
        with transaction.atomic():
            if contribution.kind == "offer" and rules.can_move(contribution, Verb.WITHDRAW, by):
                lifecycle_actions.withdraw(contribution=contribution, by=by)
            columns.blank(Match.objects.filter(need=contribution.pk))
            expiry.blank_contribution(contribution)
    return len(expired)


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
