"""Parse an SMS reply to a call-out (a summons to the crisis team). Staff read any reply that is not a yes or no."""

import re
from typing import NamedTuple

from boucle.foundation.core import text
from boucle.foundation.danger import detector

YES = frozenset("ok okay oui yes ja arrive viens present presente dispo disponible route coming kom komme".split())
NO = frozenset("non no nee neen nein pas indispo indisponible absent absente impossible unavailable".split())
FILLERS = frozenset(
    """
    j je suis serai la y en dans d ici environ env merci desole desolee ne n peux venir finalement in sorry ik ich
    """.split()
)
# Alone, these words are too short for the danger detector.
CALLS_FOR_HELP = frozenset("aide help hilfe hulp secours sos transport vervoer".split())
DELAY = re.compile(r"(\d{1,2}) ?h(?:eures?|ours?)? ?(\d\d)?\b|(\d{1,3}) ?(?:minutes?|mins?|mn|m)?\b")
MAX_HOURS = 3  # "23 h" is a time of day rather than a delay


class Reply(NamedTuple):
    is_coming: bool
    minutes: int | None = None


def parse_reply(message: str) -> Reply | None:
    folded = re.sub(r"\ba (?=\d+ ?m)", "", text.fold(message))  # "à 20 min" is a delay, but "à 2 h" may be a time
    delays = DELAY.findall(folded)
    words = set(re.findall(r"\w+", DELAY.sub(" ", folded)))
    if words - YES - NO - FILLERS or len(delays) > 1 or "?" in message:
        return None
    if words & NO:
        return None if delays else Reply(False)
    if not delays:
        return Reply(True) if words & YES else None
    hours, extra, minutes = (int(part or 0) for part in delays[0])
    return Reply(True, 60 * hours + extra + minutes) if hours <= MAX_HOURS else None


def is_courtesy(message: str) -> bool:
    return " ".join(text.tokenize(message)) in (
        "merci",
        "bien recu",
        "recu",
        "thanks",
        "danke",
        "bedankt",
        "a tout de suite",
    )


def may_call_for_help(message: str) -> bool:
    return detector.reports_danger(message) or not CALLS_FOR_HELP.isdisjoint(text.tokenize(message))
