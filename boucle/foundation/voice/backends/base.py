"""What every provider of calls does."""

from abc import ABC, abstractmethod
from dataclasses import dataclass
from uuid import UUID

from boucle.foundation.voice.enums import Outcome, Problem
from boucle.foundation.voice.models import Call

RING_SECONDS = 40


@dataclass(frozen=True)
class Config:
    """The `BOUCLE_VOICE_…` settings."""

    server: str = ""
    user: str = ""
    key: str = ""
    number: str = ""  # the one shown


@dataclass(frozen=True)
class Event:
    """News of a call. With nothing but `uid`, it says that the call goes on."""

    uid: UUID
    key: str = ""
    outcome: Outcome | None = None
    problem: Problem | None = None
    detail: str = ""


class ProviderError(Exception):
    """`detail` is never the provider's own text, which may hold a phone number."""

    def __init__(self, problem: Problem, detail: str = "") -> None:
        super().__init__(f"{problem.value} {detail}")
        self.problem = problem
        self.detail = detail


class BadNumberError(Exception):
    """The provider refuses this number alone."""


class Backend(ABC):
    """The dialer keeps one instance for as long as the settings stay the same."""

    calls_a_second = 1

    def __init__(self, config: Config) -> None:
        self.config = config

    @abstractmethod
    def place(self, call: Call) -> str:
        """Start the call, and return the provider's id for it. Raise ProviderError or BadNumberError."""

    def hang_up(self, call: Call) -> None:  # noqa: B027  # a provider whose calls end at once has none
        """May raise ProviderError."""

    def read_events(self) -> list[Event]:
        """Return what has happened since the last time, unless the provider tells that to a webhook."""
        return []

    def check(self, call: Call) -> Event:
        """Ask about a call of which there has been no news for a while. May raise ProviderError."""
        return Event(call.uid)

    def close(self) -> None:  # noqa: B027  # only a provider that runs a program needs it
        """Stop any program that this instance started."""


class UnknownBackend(Backend):
    def place(self, call: Call) -> str:
        raise ProviderError(Problem.CONFIGURATION, "BOUCLE_VOICE_BACKEND")
