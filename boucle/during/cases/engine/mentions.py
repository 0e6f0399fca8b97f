"""Whom a message is about, and when it is surely a listed case. A guess here raises an alarm or withholds a name."""

import re

from boucle.during.cases.engine.statuses import EMERGENCIES, GRAVE
from boucle.foundation.core import text
from boucle.foundation.core.person_names import Name

MESSAGE, REQUEST = "message", "request"  # the origins of the rows that stand for one
SMS_ANSWERS = {
    **dict.fromkeys(("parti", "partie", "partis", "parties", "left"), "left"),
    **dict.fromkeys(("aide", "help"), "help"),
    **dict.fromkeys(("ok", "recu"), "warned"),
    "transport": "transport",
}
# These patterns read folded words, separated by single spaces.
OWN_PLIGHT = re.compile(
    r"\b(?:(?:je suis|nous sommes|on est|i am|i m|we are|we re) (?:\w+ )?"
    r"(?:bloqu|coinc|pieg|enferm|bless|tomb|encercl|sur le toit|trapped|stuck|hurt|injured)"
    r"|(?:je ne peux|nous ne pouvons|on ne peut) (?:pas|plus) (?:sortir|partir|bouger|marcher|respirer)"
    r"|venez (?:me|nous) chercher|(?<!de )chez (?:moi|nous)\b)"
)
SOMEBODY_ELSE = re.compile(
    r"\b(?:voisin\w*|neighbou?r\w*|quelqu un|somebody|someone|en face|a cote|next door|temoin|passants?|signale"
    r"|automobiliste|conduct\w+|(?:un|une|des|deux|trois|le|la|ce|cette|a|an) (?:\w+ )?"
    r"(?:monsieur|dame|hommes?|femmes?|personnes?|enfants?|couple|gens|man|woman|lady|person|child)"
    r"|(?:vieux|vieil|vieille|old) (?:monsieur|homme|dame|femme|man|woman|lady)|personnes? agees?"
    r"|(?:ma|mon|mes|sa|son|ses|my|his|her) (?:grand |grands )?"
    r"(?:mere|pere|parents|tante|oncle|soeur|frere|amie?|mother|father|friend))\b"
)
PUBLIC_WORKS = re.compile(r"\b(?:arbres?|branches?|poteau|cable|chaussee|egouts?|lampadaire|tree|pothole)\b")
TITLED_NAME = re.compile(r"\b(?:M\.|Mr|Mme|Mrs|Mlle|Monsieur|Madame) ([A-ZÀ-Ý][\w’'-]+)")
TRANSPORT = re.compile(
    r"\b(?:(?:besoin|demande|faut|attend|needs?) (?:\w+ ){0,3}transport(?:ee?s?)?|no car"
    r"|(?:sans|pas de|aucune?) (?:voiture|vehicule|moyen de (?:transport|locomotion))"
    r"|(?:venir|venez|vienne) (?:me|nous|le|la|les) chercher)\b"
)


def tells_own_plight(message: str) -> bool:
    return bool(OWN_PLIGHT.search(_fold(message)))


def is_about_somebody_else(message: str, sender: str) -> bool:
    """A neighbour who reports an old man is not him. `sender` is the name that came with the message."""
    if tells_own_plight(message):
        return False
    if SOMEBODY_ELSE.search(_fold(message)):
        return True
    named = [Name(each) for each in TITLED_NAME.findall(message)]
    return bool(named) and not any(each.is_within(Name(sender)) for each in named)


def may_be_about_a_person(message: str) -> bool:
    """Asking for a fallen tree to be cleared puts nobody on the list."""
    return not PUBLIC_WORKS.search(_fold(message))


def asks_for_transport(message: str) -> bool:
    return bool(TRANSPORT.search(_fold(message)))


def read_sms_answer(message: str) -> str:
    """Return the status that a one-word SMS gives. A question ("Parti ?") gives none, unless it calls for help."""
    answer = SMS_ANSWERS.get(_fold(message), "")
    if "?" in message and answer not in EMERGENCIES:
        return ""
    return answer


def may_join_unchecked(status: str, listed_status: str) -> bool:
    """A stranger can type good news with somebody's phone number: it must not take them off the calls and visits."""
    return status in EMERGENCIES or listed_status in GRAVE


def _fold(message: str) -> str:
    return " ".join(text.tokenize(message))
