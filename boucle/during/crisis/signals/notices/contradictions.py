"""Find the public notices that a new verdict, alert, zone or message may contradict.

A notice publishes the verdict on a signal (a reported event). A denial is a notice saying that a rumour is false.
Suspending or reopening a denial tells the public that the rumour is being checked again.
"""

from collections.abc import Collection
from datetime import timedelta
from typing import Any

from django.db.models import Q, QuerySet

from boucle.during.crisis import rules
from boucle.during.crisis.enums import CapMessageType, VerificationLevel
from boucle.during.crisis.models import Message, Notice, PublicAlert, Room, Signal, Zone
from boucle.during.crisis.signals import similarity_index
from boucle.during.crisis.signals.engine import tokenizer
from boucle.foundation.accounts.models import User
from boucle.foundation.core import fast_select
from boucle.foundation.core.text import fold
from boucle.foundation.situations.models import Situation

MIN_SHARED_TOKENS = 2
SAME_REQUEST = timedelta(seconds=10)


def list_opposite_notices(signal: Signal, user: User | None = None) -> dict[Notice, bool]:
    """Return {notice: whether its text resembles the signal} for the notices that state the opposite verdict.

    - If the signal is denied, keep only the confirmations that resemble the signal.
    - Otherwise keep every denial, because comparing words can miss a contradiction.
    - With `user`, keep only the notices that this user may withdraw.
    """
    is_denied = signal.verification_level == VerificationLevel.DENIED
    notices = _select_overlapping(signal.room.situation).filter(is_denial=not is_denied).exclude(signal=signal)
    similar = similarity_index.list_similar_signals(signal) if notices else []
    found = {
        notice: notice.signal in similar
        or _count_shared(f"{signal.title} {signal.place}", notice.said or notice.contribution.title)
        >= MIN_SHARED_TOKENS
        for notice in notices
        if notice.signal and (user is None or rules.can_publish(notice.signal.room, user))
    }
    return {notice: is_similar for notice, is_similar in found.items() if is_similar or notice.is_denial}


def list_denials_to_ask_about(signal: Signal) -> list[Notice]:
    """Return the public denials that staff must review by hand before confirming the signal.

    Denials that resemble the signal are left out, because confirming it suspends them automatically.
    """
    opposite = list_opposite_notices(signal)
    return [each for each, is_similar in opposite.items() if each.is_denial and not (is_similar or each.is_disputed)]


def was_suspended_by(notice: Notice, signal: Signal) -> bool:
    """Return whether the notice is a denial that was suspended when this signal was confirmed."""
    if not notice.is_disputed or notice.signal is None:
        return False
    own, other = (each.checks.order_by("pk").last() for each in (signal, notice.signal))
    return own is not None and other is not None and own.pk < other.pk and other.at - own.at < SAME_REQUEST


def list_alert_denials(alert: PublicAlert) -> dict[Notice, bool]:
    """Return {public denial in the alert's territory: whether this alert should reopen it}.

    A denial is reopened if it resembles the alert but did not resemble the alert's previous version. A cancellation
    reopens nothing.
    """
    if alert.type == CapMessageType.CANCEL:
        return {}
    denials = _select_denials(alert.room.situation)
    # A denial that resembled the previous version was already reopened, so a renewal does not reopen it.
    return {
        each: _resembles(each, alert) and not (alert.follows and _resembles(each, alert.follows)) for each in denials
    }


def list_zone_denials(zone: Zone) -> dict[Notice, bool]:
    """Map each public denial in the zone's territory to whether it resembles the zone or names one of its streets."""
    denials = _select_denials(zone.room.situation)
    texts = {each: f"{each.said} {each.contribution.title}" for each in denials}
    return {
        each: _count_shared(zone.title, words) >= MIN_SHARED_TOKENS
        or any(fold(street) in fold(words) for street in zone.streets)
        for each, words in texts.items()
    }


def list_message_denials(room: Room, messages: Collection[Message]) -> dict[Notice, bool]:
    """Map each public denial in the room's territory to whether one of the messages resembles it."""
    if not _find_any_denial():  # this runs under the write lock, and the query below is slow to build
        return {}
    denials = _select_denials(room.situation)
    texts = [f"{message.text} {message.place}" for message in messages]
    return {each: any(_count_shared(text, each.said) >= MIN_SHARED_TOKENS for text in texts) for each in denials}


@fast_select.cache_sql
def _find_any_denial() -> QuerySet[Any, Any]:
    return Notice.objects.filter(is_denial=True).order_by().values_list("pk")[:1]


def _resembles(denial: Notice, alert: PublicAlert) -> bool:
    text = alert.texts[0]
    words = " ".join([text["event"], text["headline"], *text["steps"]])
    return _count_shared(words, f"{denial.said} {denial.contribution.title}") >= MIN_SHARED_TOKENS


def _select_denials(situation: Situation) -> QuerySet[Notice]:
    return _select_overlapping(situation).filter(is_denial=True, signal__verification_level=VerificationLevel.DENIED)


def _select_overlapping(situation: Situation) -> QuerySet[Notice]:
    public = Notice.objects.published().filter(signal__isnull=False, contribution__nature=situation.nature)
    place = "signal__room__situation__territory"
    territory_id = situation.territory_id
    overlaps = Q(**{f"{place}__inward__inside": territory_id}) | Q(**{f"{place}__outward__outside": territory_id})
    return public.filter(overlaps).select_related("contribution", "signal__room__situation").distinct()


def _count_shared(first: str, second: str) -> int:
    return len(tokenizer.extract_features(first).tokens & tokenizer.extract_features(second).tokens)
