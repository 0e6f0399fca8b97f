"""Relay or withhold messages between the two sides of a match."""

from datetime import timedelta

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.during.exchange.actions import flag_need_as_urgent
from boucle.during.exchange.engine import scams
from boucle.during.exchange.enums import Event, MatchStatus
from boucle.during.exchange.matching.actions import notifications, reports, workflow
from boucle.during.exchange.models import Match, Need, Note
from boucle.during.exchange.policy.queries import get_required_trust_for_text
from boucle.foundation.core import clock
from boucle.foundation.core import text as core_text
from boucle.foundation.danger import detector
from boucle.foundation.danger.detector import Grade
from boucle.foundation.lifecycle.rules import NotAllowedError

MAX_NOTE_LENGTH = 1000
# The detector and the word lists miss some emergencies and some abuse, so a dispatcher reads every message.
READ_WITHIN = timedelta(hours=2)


class WithheldNoteError(NotAllowedError):
    """The requester's message needs a higher verification level than the volunteer has."""


def send_note(
    *, match: Match, is_helper: bool, text: str, declares_danger: bool = False, is_by_staff: bool = False
) -> Note:
    """Relay a message. A possible emergency reaches staff even if the message is then refused."""
    cleaned = core_text.clean(text)
    grade = detector.grade_text(cleaned)
    if declares_danger or grade == Grade.DANGER:
        flag_need_as_urgent(need=match.need, text=cleaned or _("Somebody is in danger (no details given)."))
    if is_helper and match.agreed_at and scams.is_suspicious(core_text.fold(cleaned[:MAX_NOTE_LENGTH])):
        reports.report_note(match=match, text=cleaned[:MAX_NOTE_LENGTH])
        raise NotAllowedError(
            _(
                "The message was not passed on: it seems abusive, or to ask for a bank card, a PIN, cash or secrecy. "
                "The match is on hold until a dispatcher has read it."
            )
        )
    with transaction.atomic():
        locked = workflow.lock_match(match)
        if locked.standing != MatchStatus.AGREED or locked.is_paused:
            raise NotAllowedError(_("Your message was not passed on: this match is not active."))
        if not cleaned or len(cleaned) > MAX_NOTE_LENGTH:
            raise NotAllowedError(_("Write up to %(most)d characters.") % {"most": MAX_NOTE_LENGTH})
        if not is_helper and locked.offer.trust < get_required_trust_for_text(locked.need, cleaned):
            raise WithheldNoteError(
                _(
                    "The message was not passed on. It seems to mention a code, a key, entering the home, a child, "
                    "money or medicines, and this volunteer is not verified enough for that."
                )
            )
        review_by = None if is_by_staff else clock.now() + (READ_WITHIN if grade == Grade.CALM else timedelta())
        note = Note.objects.create(
            match=locked, is_of_helper=is_helper, text=cleaned, at=clock.now(), review_by=review_by
        )
        notifications.notify_match(locked, Event.NOTE, to_helper=not is_helper, mark=str(note.pk), text=cleaned)
    return note


def mark_notes_read(*, need: Need, last_id: int) -> None:
    """Mark the need's messages as read up to `last_id`, the last one that the dispatcher's page showed."""
    Note.objects.filter(match__need=need, pk__lte=last_id).update(review_by=None)
