"""Verify, suspend and reinstate a volunteer. A suspension covers the person: all their offers, present and future."""

from django.db import transaction
from django.db.models import Q, QuerySet
from django.utils.crypto import salted_hmac
from django.utils.translation import gettext as _

from boucle.during.exchange.actions import update_need
from boucle.during.exchange.enums import RUNNING, Event, Standing, Trust
from boucle.during.exchange.matching import actions as matching
from boucle.during.exchange.matching import notifications, people
from boucle.during.exchange.models import Match, Offer, SuspendedContact
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.core import text as texts
from boucle.foundation.lifecycle.rules import NotPossible


@transaction.atomic
def give_trust(*, offer: Offer, user: User, trust: Trust) -> Offer:
    """Record how far a volunteer was verified; matches that need more are ended."""
    offer.trust, offer.trusted_at, offer.trusted_by = trust, clock.now(), user
    offer.save(update_fields=["trust", "trusted_at", "trusted_by"])
    for match in offer.matches.filter(standing__in=RUNNING):
        matching.end_if_untrusted(matching.lock_match(match))
    return offer


@transaction.atomic
def suspend_pending_review(*, offer: Offer) -> None:
    """After a report: cancel proposals, put agreed matches on hold, and bring each to the attention of staff."""
    offers = select_own_offers(offer)
    others = list(_select_running(offers).filter(is_reported=False, offer__suspended_at=None))
    offers.filter(suspended_at=None).update(suspended_at=clock.now())
    _block_contacts(offers)
    for match in map(matching.lock_match, others):
        if match.standing == Standing.ASKED:
            matching.end_match(match, _("volunteer suspended"))
        elif match.standing == Standing.AGREED:
            update_need(match.need, attention_at=clock.now())
            for to_helper in matching.BOTH_SIDES:
                notifications.notify_match(match, Event.PAUSED, to_helper=to_helper, mark=clock.now().isoformat())


@transaction.atomic
def suspend(*, offer: Offer, user: User | None, reason: str) -> None:
    """Until a dispatcher reinstates them. Their running matches end."""
    reason = texts.clean_line(reason)[:300]
    if not reason:
        raise NotPossible(_("Give the reason for the suspension."))
    offers = select_own_offers(offer)
    offers.update(suspended_at=clock.now(), suspended_by=user, suspension_reason=reason)
    _block_contacts(offers)
    for match in _select_running(offers):
        matching.end_match(matching.lock_match(match), _("volunteer suspended"))


def inherit_suspension(*, offer: Offer) -> None:
    """For a new offer: signing up again lifts nothing."""
    suspended = select_own_offers(offer).exclude(suspended_at=None).first()
    if suspended or SuspendedContact.objects.filter(digest__in=_list_digests(offer)).exists():
        offer.suspended_at = clock.now()
        offer.suspension_reason = (
            suspended.suspension_reason if suspended else _("Same email or phone as a suspended volunteer")
        )
        offer.save(update_fields=["suspended_at", "suspension_reason"])


@transaction.atomic
def reinstate(*, offer: Offer) -> None:
    offers = select_own_offers(offer)
    if _has_open_report(offers):
        raise NotPossible(_("Decide on the reports about this volunteer first."))
    paused = list(_select_running(offers).filter(is_reported=False).exclude(offer__suspended_at=None))
    offers.update(suspended_at=None, suspended_by=None, suspension_reason="")
    SuspendedContact.objects.filter(digest__in=[digest for each in offers for digest in _list_digests(each)]).delete()
    for match in paused:
        resume_match(matching.lock_match(match))


def can_lift_automatically(offer: Offer) -> bool:
    """Whether nothing but dismissed reports keeps them suspended."""
    offers = select_own_offers(offer)
    return not _has_open_report(offers) and not offers.exclude(suspension_reason="").exists()


def resume_match(match: Match) -> None:
    """After a hold, the delays start again. The caller holds the lock."""
    if match.standing == Standing.ASKED:
        Match.objects.filter(pk=match.pk).update(proposed_at=clock.now())
        if match.agreed_at:
            notifications.lift_warnings(match)
            notifications.ask_again(match)
    elif match.standing == Standing.AGREED:
        Match.objects.filter(pk=match.pk).update(checked_at=None)
        notifications.lift_warnings(match)
        for to_helper in matching.BOTH_SIDES:
            notifications.notify_match(match, Event.AGREED, to_helper=to_helper, mark=clock.now().isoformat())


def select_own_offers(offer: Offer) -> QuerySet[Offer]:
    return Offer.objects.filter(pk__in=people.find_same_author(offer.contribution))


def _select_running(offers: QuerySet[Offer]) -> QuerySet[Match]:
    return Match.objects.filter(offer__in=offers, standing__in=RUNNING).order_by("need")


def _has_open_report(offers: QuerySet[Offer]) -> bool:
    return Match.objects.filter(~Q(reported_by_helper=True), offer__in=offers, is_reported=True).exists()


def _block_contacts(offers: QuerySet[Offer]) -> None:
    for digest in {digest for offer in offers for digest in _list_digests(offer)}:
        SuspendedContact.objects.update_or_create(digest=digest, defaults={"created_at": clock.now()})


def _list_digests(offer: Offer) -> list[str]:
    identifiers = people.list_identifiers(offer.contribution)
    return [salted_hmac("boucle.suspension", each, algorithm="sha256").hexdigest() for each in identifiers]
