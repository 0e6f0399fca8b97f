"""Messages between the two sides of a match, and those that are not passed on."""

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.during.exchange.actions import flag_need
from boucle.during.exchange.deciding.queries import find_trust_for_text
from boucle.during.exchange.engine import scams
from boucle.during.exchange.enums import Event, Standing
from boucle.during.exchange.matching import actions, notifications, reports
from boucle.during.exchange.models import Match, Note
from boucle.foundation.core import clock
from boucle.foundation.core import text as texts
from boucle.foundation.danger import detector
from boucle.foundation.lifecycle.rules import NotPossible

MAX_NOTE_LENGTH = 1000


class WithheldNote(NotPossible):
    """The requester's message needs a higher verification level than the volunteer has."""


def write_note(*, match: Match, is_helper: bool, text: str) -> Note:
    """Relay a message. A possible emergency reaches staff even if the message is then refused."""
    words = texts.clean(text)
    if detector.may_be_in_danger(words):
        flag_need(need=match.need, text=words)
    if is_helper and match.agreed_at and scams.is_suspicious(texts.fold(words[:MAX_NOTE_LENGTH])):
        reports.report_note(match=match, text=words[:MAX_NOTE_LENGTH])
        raise NotPossible(
            _(
                "The message was not passed on: it seems to ask for a bank card, a PIN, cash or secrecy. "
                "The match is on hold until a dispatcher has read it."
            )
        )
    with transaction.atomic():
        locked = actions.lock_match(match)
        if locked.standing != Standing.AGREED or locked.is_paused:
            raise NotPossible(_("Your message was not passed on: this match is not active."))
        if not words or len(words) > MAX_NOTE_LENGTH:
            raise NotPossible(_("Write up to %(most)d signs.") % {"most": MAX_NOTE_LENGTH})
        if not is_helper and locked.offer.trust < find_trust_for_text(locked.need, words):
            raise WithheldNote(
                _(
                    "The message was not passed on. It seems to mention a code, a key, entering the home, a child, "
                    "money or medicines, and this volunteer is not verified enough for that."
                )
            )
        note = Note.objects.create(match=locked, is_of_helper=is_helper, text=words, at=clock.now())
        notifications.notify_match(locked, Event.NOTE, to_helper=not is_helper, mark=str(note.pk), text=words)
    return note
