"""Guess from a task's title whether an action, such as opening a shelter, completes the task."""

import re
from enum import Enum, auto

from boucle.foundation.core.text import fold


class Act(Enum):
    SHELTER = auto()
    ALERT = auto()
    ROAD = auto()
    CALLS = auto()
    REPORT = auto()
    PHASE = auto()


# A title must match both the verb and the object. The patterns apply to folded French or English text.
PATTERNS = {
    Act.SHELTER: (
        r"ouvr|ouverture|arm|activ|install|mettre en place|open|set up",
        r"accueil|heberg|refuge|abri|care\b|cai\b|gymnase|salle|hall|shelter|reception|rest cent",
    ),
    Act.ALERT: (
        r"alert|preven|avert|inform|diffus|publi|envoy|lanc|warn|send",
        r"population|habitant|riverain|resident|public\b|citoyen|administre|l.alerte|message|consigne|the alert",
    ),
    Act.ROAD: (
        r"ferm|barr|coup|balis|interdi|devi|clos|block",
        r"route|rue|voie|voirie|pont|quai|chemin|avenue|boulevard|acces|circulation|passage|road|street|bridge",
    ),
    Act.CALLS: (
        r"appel|contact|joindre|telephon|preven|nouvelles|call|ring|check on",
        r"vulnerable|fragile|isole|age|registre|register|elderly",
    ),
    Act.REPORT: (r"point|rapport|compte.rendu|report|sitrep", r"situation|prefe|gouverneur|sitrep"),
    Act.PHASE: (r"declencher|declare", r"phase"),
}
NAMED_STREET = re.compile(
    r"\b(?i:route|rue|pont|quai|chemin|avenue|boulevard)\s+(?:d[eu]s? |la |l['’]|d['’])*([A-ZÀ-Ý][\w-]+)"
)


def matches(act: Act, title: str, name: str = "") -> bool:
    """Return whether a task's title describes `act`, such as opening a shelter.

    The title must contain one of the verbs that `PATTERNS` lists for the act. The title must also contain either one of
    the listed nouns or `name`, which is the name of the shelter or street.
    """
    verb, noun = PATTERNS[act]
    folded = fold(title)
    is_named = bool(name) and fold(name) in folded
    if act == Act.ROAD and name and not is_named and (street := NAMED_STREET.search(title)):
        return fold(street[1]) in fold(name) and bool(re.search(rf"\b(?:{verb})", folded))
    return bool(re.search(rf"\b(?:{verb})", folded) and (is_named or re.search(rf"\b(?:{noun})", folded)))
