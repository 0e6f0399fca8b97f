"""Email the outcome of a verification to the signal's reporters."""

from django.db.models import Q

from boucle.during.watch import queries
from boucle.during.watch.models import Signal
from boucle.foundation.core import text
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.messages import actions as messages_actions
from boucle.foundation.messages.enums import Template

MAX_ANSWER_LENGTH = 500


def notify_reporters(*, signal: Signal, answer: str = "") -> int:
    """Email each reporter who left an address, once per verification level; return how many.

    Send nothing in an exercise: real people may have left real addresses.
    """
    if queries.is_exercise(signal.room):
        return 0
    reported = Contribution.objects.filter(messages__signal=signal).select_related("territory", "author").distinct()
    for contribution in reported:
        messages_actions.cancel_unsent(prefix=f"signal-checked:{contribution.uid}:")
    emails = [
        messages_actions.notify_author(
            contribution=contribution,
            template=Template.SIGNAL_CHECKED,
            dedupe=f"signal-checked:{contribution.uid}:{signal.rung}",
            context={"rung": signal.rung},
            once={"answer": text.clean(answer)[:MAX_ANSWER_LENGTH]},
        )
        for contribution in reported.order_by("id")
    ]
    return sum(email is not None for email in emails)


def has_reporters(signal: Signal) -> bool:
    """Return whether an answer would reach anybody."""
    if queries.is_exercise(signal.room):
        return False
    is_reachable = Q(contacts__isnull=False) | Q(author__isnull=False)
    return Contribution.objects.filter(is_reachable, messages__signal=signal).exists()
