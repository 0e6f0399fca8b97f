"""Relay messages between a requester and their volunteer, or withhold those that are unsafe."""

from datetime import timedelta

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.during.mutual_aid.actions import flag_need_as_urgent, prefix_with_author_role
from boucle.during.mutual_aid.engine import scams
from boucle.during.mutual_aid.enums import Event, MatchStatus
from boucle.during.mutual_aid.matching.actions import notifications, reports, workflow
from boucle.during.mutual_aid.models import Match, Need, Note
from boucle.during.mutual_aid.policy.queries import get_required_trust_for_text
from boucle.foundation.core import clock
from boucle.foundation.core import text as core_text
from boucle.foundation.danger import detector
from boucle.foundation.danger.detector import Grade
from boucle.foundation.lifecycle.rules import NotAllowedError

MAX_NOTE_LENGTH = 1000
# The detector and the word lists miss some emergencies and some abuse, so a dispatcher reads every message.
READ_WITHIN = timedelta(hours=2)


class WithheldNoteError(NotAllowedError):
    """The requester's message mentions something, such as a door code, that this volunteer may not be told."""


def send_note(
    *, match: Match, is_helper: bool, text: str, declares_danger: bool = False, is_by_staff: bool = False
) -> Note:
    """Relay a message to the other side of a match. `is_helper` is true if the volunteer wrote it.

    A message that suggests danger also flags the need as urgent. A message that cannot be relayed is saved for staff to
    read, and NotAllowedError is raised.
    """
    cleaned = core_text.clean(text)
    grade = detector.grade_text(cleaned)
    if declares_danger or grade == Grade.DANGER:
        alarm = cleaned or _("Somebody is in danger (no details given).")
        alarm = prefix_with_author_role(alarm, is_helper=is_helper)
        flag_need_as_urgent(need=match.need, text=alarm, is_declared=declares_danger)
    if is_helper and match.agreed_at and scams.is_suspicious(core_text.fold(cleaned[:MAX_NOTE_LENGTH])):
        reports.report_suspicious_note(match=match, text=cleaned[:MAX_NOTE_LENGTH])
        raise NotAllowedError(
            _(
                "The message was not passed on: it seems abusive, or to ask for a bank card, a PIN, cash or secrecy. "
                "The match is on hold until a dispatcher has read it."
            )
        )
    if not cleaned:
        raise NotAllowedError(_("Write up to %(most)d characters.") % {"most": MAX_NOTE_LENGTH})
    with transaction.atomic():
        locked = workflow.lock_match(match)
        error = _find_relay_error(locked, cleaned, is_helper=is_helper)
        delay = READ_WITHIN if grade == Grade.CALM and error is None else timedelta()
        note = Note.objects.create(
            match=locked,
            is_of_helper=is_helper,
            text=cleaned[:MAX_NOTE_LENGTH],
            at=clock.now(),
            review_by=None if is_by_staff else clock.now() + delay,
            is_withheld=error is not None,
        )
        if error is None:
            notifications.notify_match(locked, Event.NOTE, to_helper=not is_helper, mark=str(note.pk), text=cleaned)
            return note
    raise error


def _find_relay_error(match: Match, text: str, *, is_helper: bool) -> NotAllowedError | None:
    if match.status != MatchStatus.AGREED or match.is_paused:
        return NotAllowedError(_("Your message was not passed on: this match is not active."))
    if len(text) > MAX_NOTE_LENGTH:
        return NotAllowedError(_("Write up to %(most)d characters.") % {"most": MAX_NOTE_LENGTH})
    if not is_helper and match.offer.trust < get_required_trust_for_text(match.need, text):
        return WithheldNoteError(
            _(
                "The message was not passed on. It seems to mention a code, a key, entering the home, a child, "
                "money or medicines, and this volunteer is not verified enough for that."
            )
        )
    return None


def mark_notes_read(*, need: Need, last_id: int) -> None:
    """Mark the need's messages as read up to `last_id`, the last one that the dispatcher's page showed."""
    Note.objects.filter(match__need=need, pk__lte=last_id).update(review_by=None)
