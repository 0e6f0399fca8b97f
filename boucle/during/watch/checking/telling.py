"""Those who reported something are told what became of it."""

from django.db.models import Q

from boucle.during.watch import queries
from boucle.during.watch.models import Signal
from boucle.foundation.core import text as texts
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.messages import actions as messages
from boucle.foundation.messages.enums import Template

LONGEST_ANSWER = 500


def tell_reporters(*, signal: Signal, answer: str = "") -> int:
    """One letter to each who left an address; the same answer is never sent twice, and a decision that is corrected is
    told anew. Returns how many are told. In an exercise nobody is: real people may have left a real address."""
    if queries.is_exercise(signal.room):
        return 0
    reported = Contribution.objects.filter(messages__signal=signal).select_related("territory", "author").distinct()
    for contribution in reported:
        messages.cancel_unsent(prefix=f"signal-checked:{contribution.uid}:")
    letters = [
        messages.tell_of(
            contribution=contribution,
            template=Template.SIGNAL_CHECKED,
            dedupe=f"signal-checked:{contribution.uid}:{signal.rung}",
            context={"rung": signal.rung},
            once={"answer": texts.clean(answer)[:LONGEST_ANSWER]},
        )
        for contribution in reported.order_by("id")
    ]
    return sum(letter is not None for letter in letters)


def has_reporters(signal: Signal) -> bool:
    """Whether an answer would reach somebody."""
    if queries.is_exercise(signal.room):
        return False
    reached = Q(contacts__isnull=False) | Q(author__isnull=False)
    return Contribution.objects.filter(reached, messages__signal=signal).exists()
