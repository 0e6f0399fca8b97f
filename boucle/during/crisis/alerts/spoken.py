"""Frame a message for the telephone: who calls, the message, then the keys."""

from collections.abc import Sequence

from boucle.during.crisis.alerts.display import AlertText
from boucle.during.crisis.alerts.engine import phrases
from boucle.foundation.core import sms
from boucle.foundation.voice import speech


def frame_instruction(place: str, sentences: Sequence[str], language: str) -> str:
    return _frame(place, sentences, "keys_instruction", language)


def frame_welfare(place: str, language: str) -> str:
    return _frame(place, [], "keys_welfare", language)


def mark_as_test(text: str, language: str) -> str:
    """For a member who rings themselves. They may mistype their number."""
    mark = phrases.get_phrase("exercise", language)
    return sms.compose_message([mark, text, mark])


def list_sentences(text: AlertText) -> list[str]:
    return [text.headline, text.paste_parts.streets, *text.steps]


def _frame(place: str, sentences: Sequence[str], keys: str, language: str) -> str:
    """The town comes first, as people hang up on a machine that they do not know."""
    opening = phrases.get_phrase("automatic_call", language)
    return speech.prepare(sms.compose_message([place, opening, *sentences, phrases.get_phrase(keys, language)]))
