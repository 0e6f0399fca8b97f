"""Two neighbours are asked; they agree or not; each says whether it happened. A need never gets lost between them."""

from datetime import timedelta

from django.db import IntegrityError, transaction
from django.db.models import F
from django.utils import timezone
from django.utils.translation import gettext as _

from boucle.during.exchange.actions import lock_need, lower_urgency, reset_unanswered, update_need
from boucle.during.exchange.deciding.queries import find_least_trust, find_trust_for_text
from boucle.during.exchange.engine import privacy
from boucle.during.exchange.enums import OPEN, RUNNING, Event, Stage, Standing
from boucle.during.exchange.matching import notifications, people, searching
from boucle.during.exchange.models import Match, Need, Offer
from boucle.during.exchange.models.needs import WEEK
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.core import text as texts
from boucle.foundation.lifecycle.rules import NotPossible

WEEKLY_CHECK = 3 * WEEK  # after the next visit: every fourth one is confirmed
WEEKLY_REPLACEMENT = timedelta(days=2)  # to find somebody else when the next weekly visit has no date
BOTH_SIDES = (False, True)


class PrivateSummary(NotPossible):
    """The dispatcher's summary would disclose something before consent."""


@transaction.atomic
def propose_match(*, need: Need, offer: Offer, user: User | None, summary: str = "") -> Match:
    """Ask both sides. Every way of matching passes here, so this is where the safeguards are. Raises NotPossible."""
    locked = lock_need(need)
    offer = Offer.objects.select_for_update(of=("self",)).get(pk=offer.pk)  # two dispatchers fill one place once
    _check_proposal(locked, offer, user)
    _check_summary(locked, offer, summary)
    try:
        with transaction.atomic():
            match = Match.objects.create(
                need=locked,
                offer=offer,
                proposed_at=clock.now(),
                proposed_by=user,
                summary=texts.clean_line(summary)[:300],
            )
    except IntegrityError as taken:
        raise NotPossible(_("Somebody was asked for this need meanwhile: look at it again.")) from taken
    Offer.objects.filter(pk=offer.pk).update(times_asked=F("times_asked") + 1, last_asked_at=clock.now())
    update_need(locked, stage=Stage.PROPOSED)
    for to_helper in BOTH_SIDES:
        notifications.notify_match(match, Event.ASKED, to_helper=to_helper)
    return match


def _check_proposal(need: Need, offer: Offer, user: User | None) -> None:
    if need.stage != Stage.WAITING or not need.is_open:
        raise NotPossible(_("Somebody was asked for this need meanwhile: look at it again."))
    if user is None and (need.is_urgent or need.needs_review):
        raise NotPossible(_("A dispatcher must read this request first."))
    if offer.pk in people.list_apart(need):
        raise NotPossible(_("These two are kept apart."))
    if offer.suspended_at:
        raise NotPossible(_("This volunteer is suspended: choose somebody else."))
    if offer.trust < find_least_trust(need):
        raise NotPossible(_("This volunteer’s verification level is too low for this request."))
    if not searching.is_free(offer, need):
        raise NotPossible(_("This neighbour has enough to do, or rests: choose somebody else."))


def _check_summary(need: Need, offer: Offer, summary: str) -> None:
    contact = people.get_contact(need.contribution)
    detail = privacy.find_private_detail(
        texts.fold(texts.clean_line(summary)),
        identity=texts.fold(f"{contact.name} {contact.street}") if contact else "",
        public=texts.fold(need.contribution.territory.name),
    )
    if detail:
        message = _("Nothing was sent. Remove “%(detail)s” and any other name, address, number, code or key.")
        raise PrivateSummary(message % {"detail": detail})
    if offer.trust < find_trust_for_text(need, summary):
        raise PrivateSummary(
            _("Nothing was sent. What the summary mentions needs a higher verification level than this volunteer has.")
        )


def ask_best_neighbour(need: Need) -> Match | None:
    """Without a dispatcher."""
    asked = set(need.matches.values_list("offer", flat=True))
    for candidate in searching.find_candidates(need):
        if candidate.offer.pk in asked:
            continue
        try:
            return propose_match(need=need, offer=candidate.offer, user=None)
        except NotPossible:  # somebody was quicker
            continue
    return None


@transaction.atomic
def answer_match(*, match: Match, is_helper: bool, agrees: bool) -> Match:
    """What one of the two says, by their page or on the telephone. Two yeses, and they can write to one another."""
    locked = lock_match(match)
    if locked.standing != Standing.ASKED or (agrees and (locked.is_paused or not locked.need.is_open)):
        raise NotPossible(_("This question is closed: thank you all the same."))
    notifications.dismiss(locked.need, for_helper=is_helper, events=(Event.ASKED, Event.UNANSWERED))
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
        locked.standing, locked.agreed_at = Standing.AGREED, locked.agreed_at or clock.now()
        locked.save()
        update_need(locked.need, stage=Stage.GOING)
        for to_helper in BOTH_SIDES:
            notifications.dismiss(locked.need, for_helper=to_helper, events=(Event.CHANGED,))
            notifications.notify_match(locked, Event.AGREED, to_helper=to_helper, mark=mark)
    return locked


@transaction.atomic
def say_outcome(*, match: Match, is_helper: bool, happened: bool) -> Match:
    """Only the requester's word closes a need, and never an urgent one."""
    locked = lock_match(match)
    need = locked.need
    if locked.standing != Standing.AGREED:
        raise NotPossible(_("This question is closed: thank you all the same."))
    notifications.dismiss(need, for_helper=is_helper, events=(Event.AGREED, Event.UPCOMING, Event.CHECK))
    if is_helper:
        locked.helper_says = happened
    else:
        locked.needy_says = happened
        reset_unanswered(need)
    if not happened:
        return end_match(locked, _("it did not happen"))
    if is_helper:
        locked.save()
        notifications.notify_match(locked, Event.CHECK, to_helper=False, mark=str(need.due_at.date()))
        return locked
    notifications.dismiss(need, for_helper=True)
    if need.is_weekly:  # it goes on with the same neighbour, and is asked about again
        locked.confirmed_at = clock.now()
        locked.checked_at = locked.needy_says = locked.helper_says = None
        locked.save()
        _schedule_next_visit(need)
        return locked
    locked.standing, locked.ended_at = Standing.DONE, clock.now()
    locked.save()
    if need.is_urgent:
        update_need(need, stage=Stage.WAITING, attention_at=clock.now())
    else:
        close_need(need, Stage.MET)
    return locked


def _schedule_next_visit(need: Need) -> None:
    """On the same weekday and at the same time, whenever the last visit is confirmed."""
    visit = timezone.localtime(need.next_visit_at) if need.next_visit_at else timezone.localtime(need.due_at) + WEEK
    while visit.date() <= clock.today():
        visit += WEEK
    update_need(need, next_visit_at=visit, due_at=visit + WEEKLY_CHECK)


def end_match(match: Match, reason: str) -> Match:
    """Without help: the need waits again, and staff are notified. The caller holds the lock."""
    match.standing, match.ended_at, match.reason = Standing.ENDED, clock.now(), reason
    match.save()
    need = match.need
    for side in BOTH_SIDES:
        notifications.dismiss(need, for_helper=side)
    is_committed = match.helper_agrees or (match.agreed_at is not None and match.helper_agrees is None)
    if is_committed and match.helper_says is not False:
        notifications.notify_match(match, Event.ENDED, to_helper=True)
    if match.needy_agrees and match.needy_says is not False and need.is_open:
        notifications.notify_match(match, Event.ENDED, to_helper=False)
    if need.stage in OPEN:
        due_at = need.next_due_at
        if match.confirmed_at and need.next_visit_at is None:
            due_at = min(due_at, clock.now() + WEEKLY_REPLACEMENT)
        update_need(need, stage=Stage.WAITING, attention_at=clock.now(), due_at=due_at, next_visit_at=None)
    return match


def end_if_untrusted(match: Match) -> bool:
    """The request, the rules or the volunteer's level may have changed since the proposal."""
    if match.offer.trust >= find_least_trust(match.need):
        return False
    end_match(match, _("verification level too low"))
    return True


@transaction.atomic
def follow_change(*, need: Need, has_new_terms: bool) -> None:
    """Check the running match again and notify its volunteer, who must agree again to a new time or place."""
    match = need.matches.filter(standing__in=RUNNING).first()
    if match is None:
        return
    locked = lock_match(match)
    if end_if_untrusted(locked):
        return
    if has_new_terms:
        _reset_consent(locked)
        return
    if locked.checked_at and clock.now() < locked.check_at:
        locked.checked_at = None
        locked.save(update_fields=["checked_at"])
        for side in BOTH_SIDES:
            notifications.dismiss(need, for_helper=side, events=(Event.CHECK,))
    if locked.helper_agrees and not locked.is_paused:
        notifications.notify_match(locked, Event.CHANGED, to_helper=True, mark=str(need.notifications.count()))


def _reset_consent(match: Match) -> None:
    """`agreed_at` stays: the two know each other's details, so either can still be reported."""
    match.standing, match.proposed_at = Standing.ASKED, clock.now()
    match.helper_agrees = match.helper_says = match.checked_at = None
    match.save()
    update_need(match.need, stage=Stage.PROPOSED)
    outdated = (Event.AGREED, Event.UPCOMING, Event.CHECK, Event.CHANGED)
    notifications.dismiss(match.need, for_helper=False, events=outdated)
    notifications.dismiss(match.need, for_helper=True, events=(*outdated, Event.UNANSWERED))
    if not match.is_paused:
        notifications.ask_again(match)


@transaction.atomic
def close_need(need: Need, stage: Stage, *, service: str = "", outcome: str = "", user: User | None = None) -> Need:
    """Met, handed over to a service with what it answered, or unmet with its reason."""
    locked = lock_need(need)
    service, outcome = texts.clean_line(service)[:120], texts.clean_line(outcome)[:500]
    if locked.stage not in OPEN:
        raise NotPossible(_("This need is over already."))
    if locked.is_urgent and stage != Stage.REFERRED:
        raise NotPossible(
            _("This request is urgent: hand it over to a service, or first confirm that there is no danger.")
        )
    if stage == Stage.UNMET and not outcome:
        raise NotPossible(_("Say why nobody could help."))
    if stage == Stage.REFERRED and not service:
        raise NotPossible(_("Say to which service it was handed over."))
    if user and locked.is_urgent:
        lower_urgency(need=locked, user=user)
    is_withdrawn = not locked.is_open  # possibly by an abuser, who must not learn that a service is coming
    service = service if stage == Stage.REFERRED else ""
    update_need(locked, stage=stage, ended_at=clock.now(), service=service, outcome=outcome, attention_at=None)
    notifications.dismiss_after_closing(locked)
    for match in locked.matches.filter(standing__in=RUNNING):
        if stage == Stage.MET and match.helper_says:
            Match.objects.filter(pk=match.pk).update(standing=Standing.DONE, ended_at=clock.now())
        else:
            end_match(match, _("the need is over"))
    if stage != Stage.MET and not is_withdrawn:
        notifications.notify_closed(locked)
    return locked


@transaction.atomic
def reopen_need(*, need: Need) -> Need:
    locked = lock_need(need)
    if locked.stage in OPEN:
        raise NotPossible(_("This need is open already."))
    update_need(locked, stage=Stage.WAITING, ended_at=None, outcome="", service="", attention_at=clock.now())
    notifications.dismiss(locked, for_helper=False)
    notifications.flag_if_unreachable(locked)
    return locked


def lock_match(match: Match) -> Match:
    """The need first: whoever closes it locks it first too."""
    need = lock_need(match.need)
    locked = Match.objects.select_for_update(of=("self",)).select_related("offer__contribution").get(pk=match.pk)
    locked.need = need
    return locked
