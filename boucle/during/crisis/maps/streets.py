"""Match written addresses to streets. Matching is loose, because a missed alert is worse than a needless one."""

import re

from rapidfuzz import fuzz

from boucle.foundation.core import text
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.addresses import tokens
from boucle.foundation.territories.models import Street, Territory

MIN_WORD_SIMILARITY = 75  # out of 100: one wrong letter in four
GENERIC_WORDS = tokens.STREET_TYPES | tokens.TITLES | tokens.ARTICLES | {"r", "chaussee"}
GENERIC_WORDS |= {
    short for word, shorts in tokens.ABBREVIATIONS.items() if word in GENERIC_WORDS for short in shorts.split()
}
# These places span several streets, or lie in a street that has another name.
DISTRICT_TYPES = frozenset(
    "cite clos domaine hameau lieu lieudit lotissement quartier residence villa zone za zi".split()
)
ROAD_TYPES = (tokens.STREET_TYPES | {"r", "chaussee"}) - DISTRICT_TYPES
COMPOUND_ROAD = re.compile(r".{3,}(straat|laan|plein|weg|dreef|lei|strasse)")  # Dutch and German
LANDMARK_WORDS = frozenset("angle coin carrefour croisement intersection face pres derriere entre cote hoek".split())
PLACEHOLDER_WORDS = frozenset(
    "inconnu inconnue non nc nr na sans nom adresse renseigne renseignee communique communiquee connu connue preciser"
    " completer verifier voir aucun aucune neant idem onbekend unknown xx xxx".split()
)


def list_key_words(street: str) -> list[str]:
    """Return a street's distinctive words, without numbers or dates: "Av. du Général-Leclerc" gives "leclerc"."""
    words = text.tokenize(street)
    return [word for word in words if word not in GENERIC_WORDS and not word.isdigit()] or words


def is_in_street(address_words: list[str], key_words: list[str]) -> bool:
    """Return whether the address contains the last distinctive word of a street's name, allowing for typos.

    `key_words` comes from `list_key_words`. Only the last one is required, because people write "rue Dormoy" for "rue
    Marx Dormoy".
    """
    return any(fuzz.ratio(key, word) >= MIN_WORD_SIMILARITY for key in key_words[-1:] for word in address_words)


def is_district(name: str) -> bool:
    return any(tokens.EXPANSIONS.get(word, word) in DISTRICT_TYPES for word in text.tokenize(name)[:1])


def parse_street(address: str) -> list[str]:
    """Return the key words of the street in an address, or [] unless it clearly names exactly one street.

    Placeholders, hamlets, residences and street corners give [].
    """
    found = []
    for part in re.split(r"[,;/&]|\b\d{4,5}\s+(?=\D+$)(?=[A-Z])", address):
        words = text.tokenize(part)
        for position, word in enumerate(words):
            if word in LANDMARK_WORDS:
                return []
            if COMPOUND_ROAD.fullmatch(word) or tokens.EXPANSIONS.get(word, word) in ROAD_TYPES:
                rest = words[position:]
                found.append([each for each in rest if len(each) > 1 and each not in GENERIC_WORDS and each.isalpha()])
                break
    return found[0] if len(found) == 1 and PLACEHOLDER_WORDS.isdisjoint(found[0]) else []


@territories_queries.cache_by_revision
def load_street_words(territory: Territory) -> frozenset[str]:
    """Return the key words of the streets in a territory's address base. The set is empty if none is loaded."""
    rows = Street.objects.filter(territory__outward__outside=territory, is_hamlet=False)
    return frozenset(word for names in rows.values_list("names", flat=True) for word in list_key_words(names))


def get_road_type(words: list[str]) -> str:
    expanded = (tokens.EXPANSIONS.get(word, word) for word in words)
    return next(("rue" if word == "r" else word for word in expanded if word in ROAD_TYPES), "")


def names_street(address: str, street: str) -> bool:
    """Return whether an address plainly names this street, perhaps shortened or with a typo.

    "rue Dormoy" names the rue Marx Dormoy. "allée du Moulin" does not name the avenue Jean Moulin.
    """
    words = text.tokenize(address)
    key_words = list_key_words(street)
    types = {get_road_type(words), get_road_type(text.tokenize(street))}
    if len(types - {""}) > 1 or not is_in_street(words, key_words):
        return False
    if all(is_in_street(words, [each]) for each in key_words):
        return True
    own = parse_street(address)
    return bool(own) and all(is_in_street(key_words, [each]) for each in own)
