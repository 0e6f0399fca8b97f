"""Periodic task on matches: send reminders, expire proposals, ask for outcomes, match automatically and purge data."""

from datetime import date, timedelta
from uuid import UUID

from django.db import transaction
from django.db.models import Q
from django.utils.translation import gettext as _

from boucle.during.mutual_aid.enums import ACTIVE_STATUSES, Event, MatchStatus, Stage
from boucle.during.mutual_aid.matching.actions import notifications, workflow
from boucle.during.mutual_aid.models import CircleNote, Match, Note, Notification, SuspendedContact
from boucle.during.mutual_aid.policy import queries as policy_queries
from boucle.during.mutual_aid.queries.callbacks import select_callbacks
from boucle.during.mutual_aid.queries.needs import select_open_needs
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.actions.contact import compute_retention_date
from boucle.foundation.lifecycle.enums import Origin
from boucle.foundation.lifecycle.models import Contact

REMINDER_BEFORE = timedelta(days=1)
FOLLOW_UP_TIMEOUT = timedelta(days=3)
NOTE_RETENTION = timedelta(days=30)
CIRCLE_NOTE_RETENTION = timedelta(days=60)
SUSPENSION_RETENTION = timedelta(days=3 * 365)
NEW_FOR = timedelta(minutes=5)
NEW_BATCH_SIZE = 20
_tried: set[UUID] = set()  # lost on restart, after which the new needs are only tried once more


def match_new_needs() -> int:
    """Look once for a volunteer for each need that a resident has just sent. `process_matches` tries again later."""
    new = policy_queries.select_for_auto_matching().filter(
        contribution__origin=Origin.FORM, contribution__created_at__gt=clock.now() - NEW_FOR
    )
    uids = list(new.values_list("contribution__uid", flat=True))
    _tried.intersection_update(uids)
    batch = [uid for uid in uids if uid not in _tried][:NEW_BATCH_SIZE]
    _tried.update(batch)
    for need in new.filter(contribution__uid__in=batch) if batch else ():
        if policy_queries.is_auto_matchable(need):
            workflow.auto_match(need)
    return len(batch)


def process_matches() -> int:
    is_due = Q(status=MatchStatus.ASKED) | Q(status=MatchStatus.AGREED, need__due_at__lte=clock.now() + REMINDER_BEFORE)
    matches = Match.objects.filter(is_due, is_reported=False, offer__suspended_at=None).select_related("need")
    moved = sum(_advance_match(match) for match in matches)
    asked = sum(workflow.auto_match(need) is not None for need in policy_queries.list_auto_matchable())
    _notify_overdue()
    notifications.reword_undelivered(Notification.objects.all())  # a deadline may have passed
    return moved + asked + _update_contact_retention() + _purge_expired()


def _notify_overdue() -> None:
    """Notify the requesters of overdue needs.

    Needs flagged for danger are skipped, because an abuser may be reading the requester's messages.
    """
    late = select_open_needs().filter(stage=Stage.WAITING, danger_text="", due_at__lte=clock.now())
    # Skip incident reports, which are stored as needs when no crisis room is open. Their authors expect no volunteer.
    for need in late.exclude(needs_review=True, contribution__theme=None, contribution__situation=None):
        notifications.notify_overdue(need)


@transaction.atomic
def _advance_match(match: Match) -> bool:
    if not Match.objects.filter(pk=match.pk).exists():  # erased meanwhile
        return False
    locked = workflow.lock_match(match)
    if locked.is_paused or locked.status not in ACTIVE_STATUSES:
        return False
    return _remind_or_expire(locked) if locked.status == MatchStatus.ASKED else _follow_up(locked)


def _remind_or_expire(match: Match) -> bool:
    silent = [side for side, answer in ((False, match.needy_agrees), (True, match.helper_agrees)) if answer is None]
    informed = [side for side in silent if not _has_pending_callback(match, is_helper=side)]
    if clock.now() >= match.answer_by:
        # If the volunteer has agreed, keep the proposal open until staff have phoned the requester.
        if match.helper_agrees and not informed:
            return False
        if match.helper_agrees and match.notifications.filter(called_at__gt=clock.now() - match.answer_delay).exists():
            return False
        workflow.end_match(match, _("no answer"))
        return True
    if clock.now() >= match.answer_by - match.answer_delay / 2:
        mark = str(int(match.proposed_at.timestamp())) if match.agreed_at else ""
        for side in informed:
            notifications.notify_match(match, Event.UNANSWERED, to_helper=side, mark=mark)
    return False


def _follow_up(match: Match) -> bool:
    """Take the step that is due: remind the volunteer, ask whether help was given, or end an unconfirmed match.

    Return True if the question was asked or the match was ended.
    """
    now = clock.now()
    due_at = match.need.due_at
    mark = str(due_at.date())
    if match.checked_at is None and now >= match.check_at:
        match.checked_at = now
        match.save(update_fields=["checked_at"])
        for side in (False,) if match.volunteer_outcome else workflow.BOTH_SIDES:
            notifications.dismiss_callbacks(match.need, for_helper=side, events=(Event.AGREED, Event.UPCOMING))
            notifications.ask_outcome(match, to_helper=side)
        return True
    # The volunteer alone cannot close a need: it stays overdue until the requester or staff confirm.
    if match.volunteer_outcome:
        if match.need.is_weekly and due_at <= now and match.need.next_weekly_visit <= now + REMINDER_BEFORE:
            notifications.remind_weekly_visit(match)
        return False
    # Do not treat the requester as unresponsive if nobody has tried to call them.
    untried = select_callbacks().filter(match=match, is_for_helper=False, unanswered=0)
    if match.checked_at and now >= match.checked_at + FOLLOW_UP_TIMEOUT and not untried.exists():
        workflow.end_match(match, _("no answer"))
        return True
    was_agreed_long_before = match.agreed_at is not None and match.agreed_at < due_at - 2 * REMINDER_BEFORE
    if now < due_at and was_agreed_long_before and not match.confirmed_at:
        notifications.notify_match(match, Event.UPCOMING, to_helper=True, mark=mark)
    return False


def _has_pending_callback(match: Match, *, is_helper: bool) -> bool:
    return select_callbacks().filter(match=match, is_for_helper=is_helper).exists()


def _update_contact_retention() -> int:
    """Suspend the purge of contact details that staff still need, and set a new purge date for the others.

    Return the number of contacts whose purge was suspended.
    """
    active = Match.objects.filter(Q(status__in=ACTIVE_STATUSES) | Q(is_reported=True))
    is_needed = (
        Q(contribution__in=select_open_needs().values("pk"))
        | Q(contribution__in=active.values("need"))
        | Q(contribution__in=active.values("offer"))
    )
    held = Contact.objects.filter(is_needed).exclude(keep_until=date.max).update(keep_until=date.max)
    released = Contact.objects.filter(contribution__kind__in=("need", "offer"), keep_until=date.max).exclude(is_needed)
    for contact in released.select_related("contribution__situation"):
        contact.keep_until = max(compute_retention_date(contact.contribution), clock.today() + NOTE_RETENTION)
        contact.save(update_fields=["keep_until"])
    return held


def _purge_expired() -> int:
    now = clock.now()
    old = Notification.objects.filter(created_at__lt=now - NOTE_RETENTION).exclude(text="")
    expired = (
        Note.objects.filter(match__ended_at__lt=now - NOTE_RETENTION, match__is_reported=False),
        CircleNote.objects.filter(at__lt=now - CIRCLE_NOTE_RETENTION),
        SuspendedContact.objects.filter(created_at__lt=now - SUSPENSION_RETENTION),
    )
    blanked = old.exclude(pk__in=select_callbacks().values("pk")).update(text="")
    return blanked + sum(rows.delete()[0] for rows in expired)
