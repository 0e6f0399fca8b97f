"""Query the verification state and the independent sources of a signal (a group of messages about one event)."""

from dataclasses import dataclass

from boucle.during.crisis.enums import VerificationLevel
from boucle.during.crisis.models import Check, Message, Notice, Signal
from boucle.during.crisis.signals.engine import independence
from boucle.during.crisis.signals.queries import DECIDED_LEVELS, is_claimed, iter_message_refs
from boucle.foundation.accounts.models import User

MIN_INDEPENDENT_SOURCES = 2

MAX_MESSAGE_OPTIONS = 40


@dataclass(frozen=True)
class VerificationState:
    is_held: bool
    is_mine: bool
    is_decided: bool
    has_enough_sources: bool  # True if it can be confirmed without a first-hand source
    levels: list[tuple[VerificationLevel, bool]]  # in order, each with whether it is current
    checks: list[Check]  # latest first
    public: Notice | None  # the published notice

    @property
    def last(self) -> Check | None:
        return self.checks[0] if self.checks else None


def get_verification_state(signal: Signal, user: User) -> VerificationState:
    held = is_claimed(signal)
    return VerificationState(
        is_held=held,
        is_mine=held and signal.holder_id == user.pk,
        is_decided=signal.verification_level in DECIDED_LEVELS,
        has_enough_sources=signal.source_count >= MIN_INDEPENDENT_SOURCES,
        levels=[
            (level, signal.verification_level == level)
            for level in (
                VerificationLevel.REPORTED,
                VerificationLevel.CHECKING,
                VerificationLevel.DENIED
                if signal.verification_level == VerificationLevel.DENIED
                else VerificationLevel.CONFIRMED,
            )
        ],
        checks=list(signal.checks.select_related("by").order_by("-id")),
        public=find_public_notice(signal),
    )


def find_public_notice(signal: Signal) -> Notice | None:
    return signal.notices.published().select_related("contribution").first()


@dataclass(frozen=True)
class MessageOption:
    """A message that can be selected as evidence.

    If one source sent three messages, the first has `repeats` = 2, and the other two have `is_repeat` set.
    """

    message: Message
    repeats: int
    is_repeat: bool


def list_message_options(signal: Signal) -> list[MessageOption]:
    sources = map_messages_to_sources(signal)
    repeats = independence.count_messages_by_source(sources)
    chosen = sorted(sources, key=lambda id_: (sources[id_] != id_, id_))[:MAX_MESSAGE_OPTIONS]
    found = Message.objects.filter(signal=signal).select_related("source").defer("photo").in_bulk(chosen)
    return [
        MessageOption(found[id_], repeats[id_] - 1 if sources[id_] == id_ else 0, sources[id_] != id_)
        for id_ in chosen
        if id_ in found
    ]


def map_messages_to_sources(signal: Signal) -> dict[int, int]:
    """Map each message's id to the id of its independent source. All the articles of one feed count as one source."""
    return independence.group_by_source(ref for _signal, ref in iter_message_refs(signal.messages.all()))
