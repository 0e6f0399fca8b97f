"""Verification data for a signal's pages."""

from dataclasses import dataclass

from boucle.during.watch.enums import VerificationLevel
from boucle.during.watch.models import Check, Message, Notice, Signal
from boucle.during.watch.verification import engine, rules
from boucle.foundation.accounts.models import User

MAX_MESSAGE_OPTIONS = 40


@dataclass(frozen=True)
class VerificationState:
    """A signal's verification state, as one user sees it."""

    is_held: bool
    is_mine: bool
    is_decided: bool
    has_enough_sources: bool  # to confirm it without a first-hand source
    levels: list[tuple[VerificationLevel, bool]]  # in order, each with whether it is current
    checks: list[Check]  # latest first
    public: Notice | None  # the published notice

    @property
    def last(self) -> Check | None:
        return self.checks[0] if self.checks else None


def get_verification_state(signal: Signal, user: User) -> VerificationState:
    """Runs two queries."""
    is_held = rules.is_held(signal)
    return VerificationState(
        is_held=is_held,
        is_mine=is_held and signal.holder_id == user.pk,
        is_decided=signal.rung in rules.DECIDED_LEVELS,
        has_enough_sources=signal.voices >= rules.MIN_INDEPENDENT_SOURCES,
        levels=[
            (level, signal.rung == level)
            for level in (
                VerificationLevel.REPORTED,
                VerificationLevel.CHECKING,
                VerificationLevel.DENIED if signal.rung == VerificationLevel.DENIED else VerificationLevel.CONFIRMED,
            )
        ],
        checks=list(signal.checks.select_related("by").order_by("-id")),
        public=find_public_notice(signal),
    )


def find_public_notice(signal: Signal) -> Notice | None:
    return signal.notices.published().select_related("contribution").first()


@dataclass(frozen=True)
class MessageOption:
    """A message offered as evidence: the first of its source, with its number of repeats, or a repeat."""

    message: Message
    repeats: int
    is_repeat: bool


def list_message_options(signal: Signal) -> list[MessageOption]:
    """Return the first message of each source, then the repeats."""
    sources = rules.get_sources(signal)
    repeats = engine.count_messages_by_source(sources)
    chosen = sorted(sources, key=lambda id_: (sources[id_] != id_, id_))[:MAX_MESSAGE_OPTIONS]
    found = Message.objects.filter(signal=signal).select_related("source").defer("photo").in_bulk(chosen)
    return [
        MessageOption(found[id_], repeats[id_] - 1 if sources[id_] == id_ else 0, sources[id_] != id_)
        for id_ in chosen
        if id_ in found
    ]
