"""Compare written addresses by building."""

import re

from boucle.foundation.core import text
from boucle.foundation.territories.addresses.tokens import EXPANSIONS

FLAT = re.compile(r"\b(\d+(e|er|eme) etage|(appartement|appart|appt|apt|app|etage|boite|bte)\b\W*\w*|rdc)\b")
IGNORED_WORDS = frozenset("de du des la le les l n no r rue".split())  # "rue" is often shortened or left out
MAX_KEY_LENGTH = 200


def build_address_key(address: str, commune: str) -> str:
    """Return a key that ignores the flat, the town, abbreviations, and whether the number comes first or last."""
    written = FLAT.sub(" ", text.fold(address)).replace("d'", " ").replace("d’", " ")
    town = r"\W+".join(text.tokenize(commune))
    written = re.sub(rf"(\b\d{{4,5}}\W+)?\b{town}\W*$", "", written)
    words = [EXPANSIONS.get(word, word) for word in re.findall(r"\d+|[^\W\d]+", written) if word not in IGNORED_WORDS]
    return " ".join(sorted(words))[:MAX_KEY_LENGTH]
