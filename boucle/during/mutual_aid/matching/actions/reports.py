"""Let a requester or a volunteer report a problem with the other, and record the dispatcher's decision."""

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.during.mutual_aid.actions import flag_need_as_urgent, prefix_with_author_role
from boucle.during.mutual_aid.enums import ACTIVE_STATUSES, Event
from boucle.during.mutual_aid.matching.actions import notifications, workflow
from boucle.during.mutual_aid.models import Match
from boucle.during.mutual_aid.volunteers import actions as volunteers_actions
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.core import text as core_text
from boucle.foundation.danger import detector
from boucle.foundation.lifecycle.rules import NotAllowedError

MAX_REPORT_LENGTH = 5000


def report_match(*, match: Match, is_helper: bool, text: str = "") -> Match:
    """Report a problem with a match, and put the match on hold. `is_helper` is true if the volunteer is reporting.

    A reported volunteer gets no new match until a dispatcher has decided. Raise NotAllowedError if the two sides never
    agreed to the match. If `text` suggests an emergency, alert staff first, even when that error is raised.
    """
    description = core_text.clean(text)[:MAX_REPORT_LENGTH]
    if description and detector.may_be_in_danger(description):
        flag_need_as_urgent(need=match.need, text=prefix_with_author_role(description, is_helper=is_helper))
    return _save_report(match, is_helper, description, author=_("Volunteer") if is_helper else _("Requester"))


@transaction.atomic
def report_suspicious_note(*, match: Match, text: str) -> None:
    """Report the volunteer automatically because their message is suspicious.

    The requester gets a warning instead of the message.
    """
    locked = _save_report(match, False, text, author=_("Volunteer’s message, not passed on"))
    if locked.status in ACTIVE_STATUSES:
        notifications.warn_requester(locked)


@transaction.atomic
def _save_report(match: Match, is_helper: bool, description: str, *, author: str) -> Match:
    locked = workflow.lock_match(match)
    if locked.agreed_at is None:
        raise NotAllowedError(_("This person was never put in touch with you, so cannot be reported."))
    # A later report by the volunteer must not hide the requester's report.
    locked.reported_by_helper = is_helper and not (locked.is_reported and locked.reported_by_helper is False)
    if description:
        locked.report_text = f"{locked.report_text}\n{author} — {description}".strip()
    was_paused = locked.is_paused
    locked.is_reported = True
    locked.reported_at = clock.now()
    locked.save()
    if locked.status in ACTIVE_STATUSES and not was_paused:
        notifications.dismiss_callbacks(locked.need, for_helper=is_helper)
        notifications.notify_match(locked, Event.PAUSED, to_helper=not is_helper, mark=clock.now().isoformat())
    if not is_helper:
        volunteers_actions.suspend_pending_review(offer=locked.offer)
    return locked


@transaction.atomic
def decide_report(*, match: Match, keeps_apart: bool, user: User | None = None) -> Match:
    """Uphold a report if `keeps_apart` is true. Otherwise dismiss the report and resume the match.

    After an upheld report, the two people are never matched again, and a reported volunteer stays suspended.
    """
    locked = workflow.lock_match(match)
    if not locked.is_reported:
        return locked
    locked.is_reported, locked.keeps_apart = False, locked.keeps_apart or keeps_apart
    locked.save()
    if keeps_apart:
        if locked.status in ACTIVE_STATUSES:
            workflow.end_match(locked, _("report upheld"))
        if not locked.reported_by_helper:
            volunteers_actions.suspend(offer=locked.offer, user=user, reason=_("Report upheld"))
    elif locked.offer.suspended_at is None:
        volunteers_actions.resume_match(locked)
    elif volunteers_actions.can_reinstate_automatically(locked.offer):
        volunteers_actions.reinstate(offer=locked.offer)
    return locked
