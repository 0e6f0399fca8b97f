"""Email residents the verdict (true or false) on the event that they reported."""

from django.db.models import Q, QuerySet

from boucle.during.crisis import queries
from boucle.during.crisis.models import Signal
from boucle.during.crisis.signals.queries import DECIDED_LEVELS
from boucle.foundation.core import text
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.messages import actions as messages_actions
from boucle.foundation.messages.enums import Template
from boucle.foundation.messages.models import OutgoingEmail

MAX_ANSWER_LENGTH = 500


def notify_reporters(*, signal: Signal, answer: str = "") -> None:
    """Email the verdict on a signal to the reporters who have not had it yet.

    If the verdict was retracted, only the reporters who had received it are told. Nothing is sent in an exercise.
    """
    if queries.is_exercise(signal.room):
        return
    cancel_unsent_verdict_emails(signal)
    is_decided = signal.verification_level in DECIDED_LEVELS
    for contribution in _select_reported(signal).select_related("territory", "author"):
        earlier = list(OutgoingEmail.objects.filter(dedupe__startswith=_build_key_prefix(contribution)).order_by("id"))
        if earlier[-1].context["rung"] != signal.verification_level if earlier else is_decided:
            messages_actions.notify_author(
                contribution=contribution,
                template=Template.SIGNAL_CHECKED,
                dedupe=f"{_build_key_prefix(contribution)}{signal.verification_level}:{len(earlier)}",
                context={"rung": signal.verification_level},
                once={"answer": text.clean(answer)[:MAX_ANSWER_LENGTH]},
            )


def cancel_unsent_verdict_emails(signal: Signal) -> None:
    """Cancel unsent emails about the signal, so that an outdated decision does not arrive after a mail outage."""
    for contribution in _select_reported(signal):
        messages_actions.cancel_unsent(prefix=_build_key_prefix(contribution))


def _select_reported(signal: Signal) -> QuerySet[Contribution]:
    return Contribution.objects.filter(messages__signal=signal).distinct().order_by("id")


def _build_key_prefix(contribution: Contribution) -> str:
    return f"signal-checked:{contribution.uid}:"


def has_reporters(signal: Signal) -> bool:
    """Return whether any author of the signal's reports can be emailed. Always False in an exercise."""
    if queries.is_exercise(signal.room):
        return False
    is_reachable = Q(contacts__isnull=False) | Q(author__isnull=False)
    return Contribution.objects.filter(is_reachable, messages__signal=signal).exists()
