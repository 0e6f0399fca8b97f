"""Public notices of other signals that a signal's verdict may contradict."""

from boucle.during.watch import rules
from boucle.during.watch.enums import VerificationLevel
from boucle.during.watch.models import Notice, Signal
from boucle.during.watch.signals import suggestions
from boucle.during.watch.signals.engine import tokenizer
from boucle.foundation.accounts.models import User

MIN_SHARED_TOKENS = 2


def list_opposite_notices(signal: Signal, user: User) -> dict[Notice, bool]:
    """Map those that the user may withdraw to whether they resemble the signal.

    Every denial is listed, since no comparison of words is sure to find the one that has come true.
    """
    situation, is_denied = signal.room.situation, signal.rung == VerificationLevel.DENIED
    public = Notice.objects.published().filter(
        is_denial=not is_denied, signal__isnull=False, contribution__nature=situation.nature
    )
    place = "signal__room__situation__territory"
    related = public.filter(**{f"{place}__inward__inside": situation.territory_id}) | public.filter(
        **{f"{place}__outward__outside": situation.territory_id}
    )
    notices = related.exclude(signal=signal).select_related("contribution", "signal__room__situation").distinct()
    similar = suggestions.list_similar_signals(signal) if notices else []
    found = {
        notice: notice.signal in similar
        or _count_shared(signal.title, notice.said or notice.contribution.title) >= MIN_SHARED_TOKENS
        for notice in notices
        if notice.signal and rules.can_publish(notice.signal.room, user)
    }
    return {notice: is_similar for notice, is_similar in found.items() if is_similar or notice.is_denial}


def _count_shared(first: str, second: str) -> int:
    return len(tokenizer.extract_features(first).tokens & tokenizer.extract_features(second).tokens)
