"""Verify, suspend and reinstate volunteers. A suspension covers all of a person's offers, including future ones."""

from django.db import transaction
from django.db.models import Q, QuerySet
from django.utils.crypto import salted_hmac
from django.utils.translation import gettext as _

from boucle.during.mutual_aid.actions import save_need_fields
from boucle.during.mutual_aid.enums import ACTIVE_STATUSES, Event, MatchStatus, TrustLevel
from boucle.during.mutual_aid.matching import identity
from boucle.during.mutual_aid.matching.actions import notifications, workflow
from boucle.during.mutual_aid.models import Match, Notification, Offer, SuspendedContact
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, text
from boucle.foundation.core.columns import fit
from boucle.foundation.lifecycle.rules import NotAllowedError


@transaction.atomic
def set_trust(*, offer: Offer, user: User, trust: TrustLevel) -> Offer:
    """Record a volunteer's verification level, and end the matches that require a higher level.

    Lowering the level also ends pending proposals, because their requesters were shown the old level.
    """
    is_lowered = trust < offer.trust
    offer.trust = trust
    offer.trusted_at = clock.now()
    offer.trusted_by = user
    offer.save(update_fields=["trust", "trusted_at", "trusted_by"])
    for match in offer.matches.active():
        locked = workflow.lock_match(match)
        if workflow.end_if_untrusted(locked) or not is_lowered:
            continue
        if locked.status == MatchStatus.ASKED:
            workflow.end_match(locked, _("verification level too low"))
        else:
            save_need_fields(locked.need, attention_at=clock.now())
    return offer


@transaction.atomic
def suspend_pending_review(*, offer: Offer) -> None:
    """Suspend a reported volunteer until a dispatcher decides.

    Cancel the volunteer's proposed matches. Put the agreed matches on hold, and flag them for staff.
    """
    offers = select_offers_by_same_author(offer)
    others = list(_select_active_matches(offers).filter(is_reported=False, offer__suspended_at=None))
    offers.filter(suspended_at=None).update(suspended_at=clock.now())
    _save_suspended_contacts(offers)
    _warn_former_requesters(offers)
    for match in map(workflow.lock_match, others):
        if match.status == MatchStatus.ASKED:
            workflow.end_match(match, _("volunteer suspended"))
        elif match.status == MatchStatus.AGREED:
            save_need_fields(match.need, attention_at=clock.now())
            for to_helper in workflow.BOTH_SIDES:
                notifications.notify_match(match, Event.PAUSED, to_helper=to_helper, mark=clock.now().isoformat())


@transaction.atomic
def suspend(*, offer: Offer, user: User | None, reason: str) -> None:
    """Suspend the volunteer until a dispatcher reinstates them, and end their running matches."""
    reason = fit(Offer, "suspension_reason", text.clean_line(reason))
    if not reason:
        raise NotAllowedError(_("Give the reason for the suspension."))
    offers = select_offers_by_same_author(offer)
    offers.update(suspended_at=clock.now(), suspended_by=user, suspension_reason=reason)
    _save_suspended_contacts(offers)
    _warn_former_requesters(offers)
    for match in _select_active_matches(offers):
        workflow.end_match(workflow.lock_match(match), _("volunteer suspended"))


def inherit_suspension(*, offer: Offer) -> None:
    """Suspend a new offer whose author is suspended, so that signing up again does not evade it."""
    suspended = select_offers_by_same_author(offer).exclude(suspended_at=None).first()
    if suspended or SuspendedContact.objects.filter(digest__in=_list_possible_digests(offer)).exists():
        offer.suspended_at = clock.now()
        offer.suspension_reason = (
            suspended.suspension_reason if suspended else _("Same email or phone as a suspended volunteer")
        )
        offer.save(update_fields=["suspended_at", "suspension_reason"])


@transaction.atomic
def reinstate(*, offer: Offer) -> None:
    offers = select_offers_by_same_author(offer)
    if _has_open_report(offers):
        raise NotAllowedError(_("Decide on the reports about this volunteer first."))
    paused = list(_select_active_matches(offers).filter(is_reported=False).exclude(offer__suspended_at=None))
    offers.update(suspended_at=None, suspended_by=None, suspension_reason="")
    SuspendedContact.objects.filter(
        digest__in=[digest for each in offers for digest in _list_possible_digests(each)]
    ).delete()
    for match in _select_past_matches(offers):
        notifications.supersede_pause_warnings(match)
    for match in paused:
        resume_match(workflow.lock_match(match))
    notifications.reword_undelivered(Notification.objects.filter(match__offer__in=offers))


def can_reinstate_automatically(offer: Offer) -> bool:
    """Return whether the volunteer has no pending report, and was not suspended by a dispatcher."""
    offers = select_offers_by_same_author(offer)
    return not _has_open_report(offers) and not offers.exclude(suspension_reason="").exists()


def resume_match(match: Match) -> None:
    """Restart a paused match's deadlines, and notify both sides if they had agreed. Call `lock_match` first.

    If the visit's date has passed without the help being given, the volunteer must agree again.
    """
    if match.status == MatchStatus.AGREED and match.need.is_past_due and not match.volunteer_outcome:
        notifications.supersede_pause_warnings(match)
        workflow.reset_consent(match)
    elif match.status == MatchStatus.ASKED:
        Match.objects.filter(pk=match.pk).update(proposed_at=clock.now())
        if match.agreed_at:
            notifications.supersede_pause_warnings(match)
            notifications.request_new_consent(match)
    elif match.status == MatchStatus.AGREED:
        Match.objects.filter(pk=match.pk).update(checked_at=None)
        notifications.supersede_pause_warnings(match)
        for to_helper in workflow.BOTH_SIDES:
            notifications.notify_resumed(match, to_helper=to_helper)


def select_offers_by_same_author(offer: Offer) -> QuerySet[Offer]:
    return Offer.objects.filter(pk__in=identity.list_ids_by_same_author(offer.contribution))


def _select_active_matches(offers: QuerySet[Offer]) -> QuerySet[Match]:
    return Match.objects.active().filter(offer__in=offers).order_by("need")


def _select_past_matches(offers: QuerySet[Offer]) -> QuerySet[Match]:
    """Return the ended matches of these offers in which the volunteer was given the requester's address."""
    return Match.objects.filter(offer__in=offers, agreed_at__isnull=False).exclude(status__in=ACTIVE_STATUSES)


def _warn_former_requesters(offers: QuerySet[Offer]) -> None:
    """Warn the requesters of past matches, except those who reported the volunteer."""
    for match in _select_past_matches(offers).filter(~Q(reported_by_helper=False)).order_by("need"):
        notifications.warn_requester(match)
    notifications.reword_undelivered(Notification.objects.filter(match__offer__in=offers))


def _has_open_report(offers: QuerySet[Offer]) -> bool:
    return Match.objects.filter(~Q(reported_by_helper=True), offer__in=offers, is_reported=True).exists()


def _save_suspended_contacts(offers: QuerySet[Offer]) -> None:
    for digest in {
        digest for offer in offers for digest in _hash_identifiers(identity.list_identifiers(offer.contribution))
    }:
        SuspendedContact.objects.update_or_create(digest=digest, defaults={"created_at": clock.now()})


def _list_possible_digests(offer: Offer) -> list[str]:
    """Return every hash under which the volunteer's email or phone may be stored in `SuspendedContact`."""
    return _hash_identifiers(
        identity.list_identifiers(offer.contribution) | identity.list_legacy_identifiers(offer.contribution)
    )


def _hash_identifiers(identifiers: set[str]) -> list[str]:
    return [salted_hmac("boucle.suspension", each, algorithm="sha256").hexdigest() for each in identifiers]
