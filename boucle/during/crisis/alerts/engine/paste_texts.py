"""Compose the texts that an authority pastes into its alerting systems, and measure their size.

The order is: danger, sender, area, instructions, link.
"""

from collections.abc import Sequence
from dataclasses import dataclass

from boucle.foundation.core import sms

WORDS_PER_MINUTE = 150  # read aloud, slowly enough to be understood


@dataclass(frozen=True)
class AlertParts:
    """An alert's parts in one language. `until` and `exercise` are sentences; `exercise` is empty for a real alert."""

    headline: str
    steps: Sequence[str]
    until: str
    address: str  # the URL of the public alerts page
    speaker: str  # the name of the issuing territory
    exercise: str = ""
    streets: str = ""


@dataclass(frozen=True)
class Paste:
    text: str
    size: sms.MessageSize

    @property
    def seconds(self) -> int:
        """Return how long the text takes to read aloud."""
        return round(len(self.text.split()) * 60 / WORDS_PER_MINUTE)


def compose_full(alert: AlertParts) -> Paste:
    speaker = "" if alert.speaker in alert.headline else alert.speaker
    parts = [alert.exercise, alert.headline, speaker, alert.streets, *alert.steps, alert.until, alert.address]
    return _build_paste(parts)


def compose_sms(alert: AlertParts) -> Paste:
    """Compose an SMS that names the sender and keeps every instruction, even if it takes several segments."""
    headline = alert.headline if alert.headline.startswith(alert.speaker) else f"{alert.speaker}: {alert.headline}"
    return _build_paste([alert.exercise, headline, alert.streets, *alert.steps, alert.address])


def append_if_fits(paste: Paste, sentence: str) -> Paste:
    """Append a sentence to an SMS, unless the SMS would then need one more segment."""
    longer = _build_paste([paste.text, sentence])
    return longer if longer.size.texts == paste.size.texts else paste


def _build_paste(parts: Sequence[str]) -> Paste:
    text = sms.transliterate(sms.compose_message(parts))
    return Paste(text, sms.measure_message(text))
