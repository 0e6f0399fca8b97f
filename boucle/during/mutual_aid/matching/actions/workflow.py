"""Propose, answer, confirm and end matches; close and reopen needs.

A *match* pairs a need (a request for help) with a volunteer's offer. In arguments
and fields, `helper` is the volunteer and `needy` is the requester.
"""

from datetime import timedelta

from django.db import IntegrityError, transaction
from django.db.models import F
from django.utils import timezone
from django.utils.translation import gettext as _

from boucle.during.mutual_aid.actions import lock_need, lower_urgency, reset_unanswered, save_need_fields
from boucle.during.mutual_aid.engine import privacy
from boucle.during.mutual_aid.enums import OPEN_STAGES, Event, MatchStatus, Stage
from boucle.during.mutual_aid.matching import candidates, identity
from boucle.during.mutual_aid.matching.actions import notifications
from boucle.during.mutual_aid.models import Match, Need, Offer
from boucle.during.mutual_aid.models.needs import WEEK
from boucle.during.mutual_aid.policy.queries import get_required_trust, get_required_trust_for_text
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, text
from boucle.foundation.core.columns import fit
from boucle.foundation.lifecycle.rules import NotAllowedError

WEEKLY_CHECK_DELAY = 3 * WEEK  # so that only one visit in four needs confirming
WEEKLY_REPLACEMENT_DELAY = timedelta(days=2)  # time to find another volunteer, when the next weekly visit has no date
BOTH_SIDES = (False, True)  # values of `is_helper`: the requester, then the volunteer


class ProposalFormError(NotAllowedError):
    """The proposal form is invalid. The page shows the form again, keeping the summary that the dispatcher wrote."""


@transaction.atomic
def propose_match(*, need: Need, offer: Offer, user: User | None, summary: str = "") -> Match:
    """Create a match and ask both sides to agree. Raises NotAllowedError if a safety check fails.

    `user` is the dispatcher, or None for automatic matching. `summary` is shown to the volunteer before they agree.
    """
    locked = lock_need(need)
    # Lock the offer, so that two dispatchers cannot fill the same slot.
    offer = Offer.objects.select_for_update(of=("self",)).get(pk=offer.pk)
    _check_proposal(locked, offer, user)
    _check_summary(locked, offer, summary)
    try:
        with transaction.atomic():
            match = Match.objects.create(
                need=locked,
                offer=offer,
                proposed_at=clock.now(),
                proposed_by=user,
                summary=fit(Match, "summary", text.clean_line(summary)),
            )
    except IntegrityError as error:
        raise NotAllowedError(_("A volunteer has since been asked: check the request again.")) from error
    Offer.objects.filter(pk=offer.pk).update(times_asked=F("times_asked") + 1, last_asked_at=clock.now())
    save_need_fields(locked, stage=Stage.PROPOSED)
    notifications.reword_undelivered(locked.notifications.all())
    for to_helper in BOTH_SIDES:
        notifications.notify_match(match, Event.ASKED, to_helper=to_helper)
    return match


def _check_proposal(need: Need, offer: Offer, user: User | None) -> None:
    if need.stage != Stage.WAITING or not need.is_open:
        raise NotAllowedError(_("A volunteer has since been asked: check the request again."))
    if user is None and (need.is_urgent or need.needs_review):
        raise NotAllowedError(_("A dispatcher must read this request first."))
    if offer.pk in identity.list_blocked_offer_ids(need):
        raise NotAllowedError(_("These two people are no longer matched."))
    if offer.suspended_at:
        raise NotAllowedError(_("This volunteer is suspended: choose somebody else."))
    if offer.trust < get_required_trust(need):
        raise NotAllowedError(_("This volunteer’s verification level is too low for this request."))
    if not candidates.is_available(offer, need):
        raise NotAllowedError(_("This volunteer is not available: select someone else."))


def _check_summary(need: Need, offer: Offer, summary: str) -> None:
    contact = identity.find_author_contact(need.contribution)
    # Treat every proper noun as private: in a request made for a neighbour, the name is only in the text.
    names = privacy.list_proper_nouns(f"{need.contribution.text}\n{summary}")
    detail = privacy.find_private_detail(
        text.clean_line(summary),
        identity=text.fold(" ".join([contact.name, contact.street, *names] if contact else names)),
        public=text.fold(need.contribution.territory.name),
    )
    if detail:
        message = _("Nothing was sent. Remove “%(detail)s” and any other name, address, number, code or key.")
        raise ProposalFormError(message % {"detail": detail})
    if offer.trust < get_required_trust_for_text(need, summary):
        raise ProposalFormError(
            _("Nothing was sent. What the summary mentions needs a higher verification level than this volunteer has.")
        )


def auto_match(need: Need) -> Match | None:
    asked = set(need.matches.values_list("offer", flat=True))
    for candidate in candidates.list_candidates(need, is_automatic=True):
        if candidate.offer.pk in asked:
            continue
        try:
            return propose_match(need=need, offer=candidate.offer, user=None)
        except NotAllowedError:  # a safety check failed, or the need or the offer was matched meanwhile
            continue
    return None


@transaction.atomic
def answer_match(*, match: Match, is_helper: bool, agrees: bool) -> Match:
    """Record one side's answer, given online or by phone. Once both agree, they can exchange messages."""
    locked = lock_match(match)
    if locked.status != MatchStatus.ASKED or (agrees and (locked.is_paused or not locked.need.is_open)):
        raise NotAllowedError(_("This match is no longer awaiting a response."))
    notifications.dismiss_callbacks(locked.need, for_helper=is_helper, events=(Event.ASKED, Event.UNANSWERED))
    if is_helper:
        locked.helper_agrees = agrees
    else:
        locked.needy_agrees = agrees
        reset_unanswered(locked.need)
    if not agrees:
        return end_match(locked, _("proposal declined"))
    locked.save()
    if locked.helper_agrees and locked.needy_agrees and not end_if_untrusted(locked):
        mark = str(locked.need.notifications.count()) if locked.agreed_at else ""
        locked.status, locked.agreed_at = MatchStatus.AGREED, locked.agreed_at or clock.now()
        locked.save()
        save_need_fields(locked.need, stage=Stage.GOING)
        if locked.need.is_weekly and locked.need.is_past_due:  # the follow-up must wait for the visit just agreed
            save_need_fields(locked.need, due_at=locked.need.next_weekly_visit, next_visit_at=None)
        notifications.reword_undelivered(locked.need.notifications.all())
        for to_helper in BOTH_SIDES:
            notifications.dismiss_callbacks(locked.need, for_helper=to_helper, events=(Event.CHANGED,))
            notifications.notify_match(locked, Event.AGREED, to_helper=to_helper, mark=mark)
    return locked


@transaction.atomic
def record_outcome(*, match: Match, is_helper: bool, happened: bool) -> Match:
    """Record one side's answer on whether the help took place.

    Only the requester's confirmation closes the need. An urgent or weekly need stays open even then.
    """
    locked = lock_match(match)
    need = locked.need
    if locked.status != MatchStatus.AGREED:
        raise NotAllowedError(_("This match is no longer awaiting a response."))
    notifications.dismiss_callbacks(need, for_helper=is_helper, events=(Event.AGREED, Event.UPCOMING, Event.CHECK))
    if is_helper:
        locked.volunteer_outcome = happened
    else:
        locked.requester_outcome = happened
        reset_unanswered(need)
    if not happened:
        return end_match(locked, _("help not given"))
    if is_helper:
        locked.save()
        notifications.ask_outcome(locked, to_helper=False)
        return locked
    notifications.dismiss_callbacks(need, for_helper=True)
    if need.is_weekly:  # the match continues and is checked again later
        locked.confirmed_at = clock.now()
        locked.checked_at = locked.requester_outcome = locked.volunteer_outcome = None
        locked.save()
        _schedule_next_visit(need)
        return locked
    locked.status = MatchStatus.DONE
    locked.ended_at = clock.now()
    locked.save()
    if need.is_urgent:
        save_need_fields(need, stage=Stage.WAITING, attention_at=clock.now())
    else:
        close_need(need, Stage.MET)
    return locked


def _schedule_next_visit(need: Need) -> None:
    """Schedule the next visit on the same weekday and time, however late the last one was confirmed."""
    visit = timezone.localtime(need.next_visit_at) if need.next_visit_at else timezone.localtime(need.due_at) + WEEK
    while visit.date() <= clock.today():
        visit += WEEK
    save_need_fields(need, next_visit_at=visit, due_at=visit + WEEKLY_CHECK_DELAY)


def end_match(match: Match, reason: str) -> Match:
    """End a match in which no help was given, and set its need back to "waiting".

    Flag the need for staff, and notify each side that had agreed. Call `lock_match` first.
    """
    match.status = MatchStatus.ENDED
    match.ended_at = clock.now()
    match.reason = reason
    match.save()
    need = match.need
    if need.stage in OPEN_STAGES:
        due_at = need.next_due_at
        if match.confirmed_at and need.next_visit_at is None:
            due_at = min(due_at, clock.now() + WEEKLY_REPLACEMENT_DELAY)
        save_need_fields(need, stage=Stage.WAITING, attention_at=clock.now(), due_at=due_at, next_visit_at=None)
    for side in BOTH_SIDES:
        notifications.dismiss_callbacks(need, for_helper=side)
    is_committed = match.helper_agrees or (match.agreed_at is not None and match.helper_agrees is None)
    if is_committed and match.volunteer_outcome is not False:
        notifications.notify_match(match, Event.ENDED, to_helper=True)
    if match.needy_agrees and match.requester_outcome is not False and need.is_open:
        notifications.notify_match(match, Event.ENDED, to_helper=False)
    notifications.reword_undelivered(need.notifications.all())
    return match


def end_if_untrusted(match: Match) -> bool:
    """End the match if the volunteer's verification level is no longer enough; return whether it was ended."""
    if match.offer.trust >= get_required_trust(match.need):
        return False
    end_match(match, _("verification level too low"))
    return True


@transaction.atomic
def update_match_after_revision(*, need: Need, has_new_terms: bool) -> None:
    """Update a need's active match after the need has changed.

    The match ends if the volunteer's verification level is now too low. If the time or place changed (`has_new_terms`),
    the volunteer must agree again. Otherwise the volunteer is only notified.
    """
    if need.due_at > clock.now():
        notifications.dismiss_callbacks(need, for_helper=False, events=(Event.OVERDUE,))
    match = need.matches.active().first()
    if match is None:
        return
    locked = lock_match(match)
    if end_if_untrusted(locked):
        return
    if has_new_terms:
        reset_consent(locked)
        return
    if locked.checked_at and clock.now() < locked.check_at:
        locked.checked_at = None
        locked.save(update_fields=["checked_at"])
        for side in BOTH_SIDES:
            notifications.dismiss_callbacks(need, for_helper=side, events=(Event.CHECK,))
    if locked.helper_agrees and not locked.is_paused:
        notifications.notify_match(locked, Event.CHANGED, to_helper=True, mark=str(need.notifications.count()))


def reset_consent(match: Match) -> None:
    """Ask the volunteer to agree to the match again.

    `agreed_at` is kept, because the two sides already know each other's details and may still report each other.
    """
    match.status = MatchStatus.ASKED
    match.proposed_at = clock.now()
    match.helper_agrees = match.volunteer_outcome = match.checked_at = None
    match.save()
    save_need_fields(match.need, stage=Stage.PROPOSED)
    outdated = (Event.AGREED, Event.UPCOMING, Event.CHECK, Event.CHANGED)
    notifications.dismiss_callbacks(match.need, for_helper=False, events=outdated)
    notifications.dismiss_callbacks(match.need, for_helper=True, events=(*outdated, Event.UNANSWERED))
    if not match.is_paused:
        notifications.request_new_consent(match)


@transaction.atomic
def close_need(need: Need, stage: Stage, *, service: str = "", outcome: str = "", user: User | None = None) -> Need:
    """Close a need as met, referred to `service`, or unmet. `outcome` is the answer that the requester will read."""
    locked = lock_need(need)
    service = fit(Need, "service", text.clean_line(service))
    outcome = fit(Need, "outcome", text.clean_line(outcome))
    if locked.stage not in OPEN_STAGES:
        raise NotAllowedError(_("This request is already closed."))
    if locked.is_urgent and stage != Stage.REFERRED:
        raise NotAllowedError(
            _("This request is urgent: hand it over to a service, or first confirm that there is no danger.")
        )
    if stage == Stage.UNMET and not outcome:
        raise NotAllowedError(_("Enter why the request could not be met."))
    if stage == Stage.REFERRED and not service:
        raise NotAllowedError(_("Enter the service the request is handed over to."))
    if user and locked.is_urgent:
        lower_urgency(need=locked, user=user)
    # An abuser may have withdrawn the need, and must not learn that a service is coming.
    is_withdrawn = not locked.is_open
    service = service if stage == Stage.REFERRED else ""
    save_need_fields(locked, stage=stage, ended_at=clock.now(), service=service, outcome=outcome, attention_at=None)
    notifications.dismiss_after_closing(locked)
    for match in locked.matches.active():
        if stage == Stage.MET and match.volunteer_outcome:
            Match.objects.filter(pk=match.pk).update(status=MatchStatus.DONE, ended_at=clock.now())
        else:
            end_match(match, _("request closed"))
    if (stage != Stage.MET or outcome) and not is_withdrawn:
        notifications.notify_closed(locked)
    return locked


@transaction.atomic
def reopen_need(*, need: Need) -> Need:
    locked = lock_need(need)
    if locked.stage in OPEN_STAGES:
        raise NotAllowedError(_("This request is already open."))
    save_need_fields(locked, stage=Stage.WAITING, ended_at=None, outcome="", service="", attention_at=clock.now())
    notifications.dismiss_callbacks(locked, for_helper=False)
    notifications.reword_undelivered(locked.notifications.all())
    notifications.flag_if_unreachable(locked)
    return locked


def lock_match(match: Match) -> Match:
    """Lock the need, then the match. `close_need` locks in the same order, which prevents deadlocks."""
    need = lock_need(match.need)
    locked = Match.objects.select_for_update(of=("self",)).select_related("offer__contribution").get(pk=match.pk)
    locked.need = need
    return locked
