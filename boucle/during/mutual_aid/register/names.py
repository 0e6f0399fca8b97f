"""Compare people's names, ignoring titles and word order."""

from boucle.foundation.core import honorifics, text

TITLES = dict.fromkeys(honorifics.MALE, "m") | dict.fromkeys(honorifics.FEMALE, "mme")
SEXES = {
    **dict.fromkeys(("h", "homme", "masculin", "male", "man"), "m"),
    **dict.fromkeys(("f", "femme", "feminin", "female", "v", "vrouw"), "mme"),
}
PARTICLES = frozenset("le la l de du des d van von der den el al ben da di dos saint st".split())


def build_key(name: str) -> tuple[str, ...]:
    """Return a name's words in sorted order, for comparison.

    A title (M., Mme) is kept only with a bare surname, where it distinguishes two spouses.
    """
    words = sorted(word for word in text.tokenize(name) if word not in TITLES)
    has_given_name = sum(word not in PARTICLES for word in words) > 1
    return tuple(words if has_given_name else words + sorted(find_titles(name)))


def find_titles(name: str) -> set[str]:
    return {TITLES[word] for word in text.tokenize(name) if word in TITLES}


def parse_title(cell: str) -> str:
    """Convert a cell that gives a title or a sex to “M.” or “Mme”. Return "" for any other cell."""
    return {"m": "M.", "mme": "Mme"}.get((TITLES | SEXES).get(" ".join(text.tokenize(cell)), ""), "")


def add_title(name: str, cell: str) -> str:
    """Prefix a bare surname with the title (M., Mme) that `cell` gives, so that spouses can be told apart."""
    titled = f"{parse_title(cell)} {name}".strip()
    return titled if name and not find_titles(name) and build_key(titled) != build_key(name) else name


def is_same(first: str, second: str) -> bool:
    """Return whether two names match. “M. Jean Roux” and “Mme Jean Roux” do not."""
    titles = find_titles(first), find_titles(second)
    return build_key(first) == build_key(second) and (not all(titles) or titles[0] == titles[1])
