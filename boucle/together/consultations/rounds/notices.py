"""Messages about a round's end: reminders to the panel before it, and a word to the facilitators after."""

from datetime import datetime, timedelta

from django.db.models import Q
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.core.languages import site_language
from boucle.foundation.messages import actions as messages_actions
from boucle.together.consultations.models import Round

NOTICES = (timedelta(days=3), timedelta(days=1))  # before the deadline


def list_to_remind() -> list[Round]:
    now = clock.now()
    ending = Round.objects.filter(opened_at__isnull=False, closed_at=None, closes_at__range=(now, now + max(NOTICES)))
    return [each for each in ending.select_related("consultation") if is_reminder_due(each, now)]


def notify_facilitators(round_: Round, by: User | None) -> None:
    """Tell the facilitators that a round has closed, except the one who closed it."""
    consultation = round_.consultation
    helpers = consultation.coders.filter(is_facilitator=True).values("user")
    ballots = round_.sheets.all()
    with site_language():
        values = {"number": round_.number, "title": consultation.contribution.title}
        subject = _("Round %(number)d is closed: %(title)s") % values
        lines = [subject, _("Ballots sent: %(count)d.") % {"count": ballots.filter(is_sent=True).count()}]
        if drafts := ballots.filter(is_sent=False).count():
            lines.append(_("Begun but never sent, and so not counted: %(count)d.") % {"count": drafts})
        messages_actions.notify(
            to=User.objects.filter(Q(pk=consultation.facilitator_id) | Q(pk__in=helpers), is_active=True),
            key=f"round-closed:{round_.pk}",
            text="\n".join([*lines, _("Go on from:")]),
            path=reverse("consultations:facilitate", args=[consultation.contribution.reference]),
            email=messages_actions.Email(subject, context={"territory_id": consultation.contribution.territory_id}),
            by=by,
        )


def is_reminder_due(round_: Round, now: datetime) -> bool:
    """No reminder goes out in the first half of a round, so a short one has only one."""
    if round_.opened_at is None or round_.closes_at is None or not round_.is_open:
        return False
    half = (round_.closes_at - round_.opened_at) / 2
    passed = [at for notice in NOTICES if (at := round_.closes_at - min(notice, half)) <= now]
    return bool(passed) and (round_.reminded_at is None or round_.reminded_at < max(passed))
