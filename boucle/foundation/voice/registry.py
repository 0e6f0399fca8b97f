"""The packages that have people rung, and what each does with a key."""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass

from boucle.foundation.territories.models import Territory
from boucle.foundation.voice.enums import Purpose
from boucle.foundation.voice.models import Call


@dataclass(frozen=True, kw_only=True)
class Draft:
    """A call to make. Without a `text`, it only records that this one is left to people."""

    dedupe: str
    purpose: Purpose
    territory: Territory
    number: str
    language: str
    text: str
    reference: int = 0


@dataclass(frozen=True, kw_only=True)
class Caller:
    # Called with the number of free lines, so that no text grows old in a queue.
    list_due: Callable[[int], Iterable[Draft]] = lambda _limit: ()
    # Given calls that wait or ring, returns those that must no longer be spoken.
    list_outdated: Callable[[Sequence[Call]], Iterable[Call]] = lambda _calls: ()
    record_key: Callable[[Call], None] = lambda _call: None


CALLERS: dict[str, Caller] = {}  # by purpose


def get_caller(purpose: str) -> Caller:
    return CALLERS.get(purpose) or Caller()
