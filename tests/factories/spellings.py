"""Write an address as people do. It uses none of the product's rules."""

import unicodedata
from typing import NamedTuple

SHORT = {"avenue": "av.", "rue": "r.", "chemin": "ch.", "place": "pl", "route": "rte", "impasse": "imp."}
SHORT |= {"boulevard": "bd", "allee": "all.", "allée": "all.", "chaussée": "chée", "général": "gal", "saint": "st"}
ARTICLES = {"de", "du", "des", "la", "le"}


class House(NamedTuple):
    number: int
    suffix: str
    street: str
    postal_code: str
    commune: str

    @property
    def plate(self):
        return f"{self.number}{self.suffix}"


def abbreviate(street):
    return " ".join(SHORT.get(word, word) for word in street.lower().split())


def shout(words):
    return unicodedata.normalize("NFD", words).encode("ascii", "ignore").decode().upper().replace("'", " ")


def drop_articles(street):
    return " ".join(word for word in street.split() if word.lower() not in ARTICLES)


def mistype(street, rng):
    """Drop, double or swap a letter of the longest word."""
    word = max(reversed(street.split()), key=len)
    at = rng.randrange(1, len(word) - 1)
    start, letter, end = word[:at], word[at], word[at + 1 :]
    return street.replace(word, rng.choice([start + end, start + 2 * letter + end, start + end[0] + letter + end[1:]]))


WAYS = {
    "number first": lambda h, rng: f"{h.number} {h.suffix} {h.street}",
    "comma": lambda h, rng: f"{h.plate}, {h.street.lower()}",
    "street first": lambda h, rng: f"{h.street} {h.plate}",
    "street first, comma": lambda h, rng: f"{h.street}, {h.number} {h.suffix}",
    "n°": lambda h, rng: f"{h.street} n°{h.plate}",
    "abbreviated": lambda h, rng: f"{h.plate} {abbreviate(h.street)}",
    "capitals": lambda h, rng: shout(f"{h.plate} {h.street}"),
    "no articles": lambda h, rng: f"{h.plate} {drop_articles(h.street)}",
    "typo": lambda h, rng: f"{h.plate} {mistype(h.street, rng)}",
    "box": lambda h, rng: f"{h.street} {h.plate} bte {rng.randint(1, 9)}",
    "flat": lambda h, rng: f"{h.plate} {h.street} appt {rng.randint(1, 40)}",
    "flat first": lambda h, rng: f"Bât. B, apt {rng.randint(1, 40)}, {h.plate} {h.street}",
    "floor": lambda h, rng: (
        f"{h.plate} {h.street}, {rng.choice(['1er étage gauche', '3ème étage', 'rez-de-chaussée'])}"
    ),
    "postal": lambda h, rng: f"{h.plate} {h.street}, {h.postal_code} {h.commune}",
    "postal, street first": lambda h, rng: f"{h.street} {h.plate} {h.postal_code} {shout(h.commune)}",
    "commune": lambda h, rng: f"{h.plate} {h.street} à {h.commune}",
    "host": lambda h, rng: f"chez Mme Essai, au {h.plate} {h.street}",
    "directions": lambda h, rng: f"{h.plate} {h.street} (au fond du jardin)",
}
BELGIAN_WAYS = WAYS | {"slash": lambda h, rng: f"{h.street} {h.plate}/{rng.randint(1, 9)}"}


def list_ways(house):
    return BELGIAN_WAYS if len(house.postal_code) == 4 else WAYS


def write(house, rng, way=""):
    ways = list_ways(house)
    return " ".join(ways[way or rng.choice(list(ways))](house, rng).split())
