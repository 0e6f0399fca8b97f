"""Read a list's column of titles or sexes, which tells spouses apart."""

from boucle.foundation.core import person_names, text
from boucle.foundation.core.person_names import Name

SEXES = {
    **dict.fromkeys(("h", "homme", "masculin", "male", "man"), "m"),
    **dict.fromkeys(("f", "femme", "feminin", "female", "v", "vrouw"), "mme"),
}


def parse_title(cell: str) -> str:
    """Convert a cell that gives a title or a sex to “M.” or “Mme”. Return "" for any other cell."""
    return {"m": "M.", "mme": "Mme"}.get((person_names.SEXES | SEXES).get(" ".join(text.tokenize(cell)), ""), "")


def add_title(name: str, cell: str) -> str:
    """Prefix a bare surname with the title (M., Mme) that `cell` gives, so that spouses can be told apart."""
    spelt = Name(name)
    lacks_title = name and spelt.is_bare_surname and not spelt.sexes
    return f"{parse_title(cell)} {name}".strip() if lacks_title else name
