"""The words that come before a person's name, in lower case and without accents."""

MALE = frozenset({"m", "mr", "monsieur", "dhr", "meneer", "herr"})
FEMALE = frozenset("mme madame mlle melle mademoiselle veuve vve mrs ms mevr mevrouw frau".split())
CIVIL = MALE | FEMALE
INDIVIDUAL = CIVIL | {"dr", "docteur", "docteure", "maitre"}
HOUSEHOLD = frozenset({"famille", "family", "mm", "mmes"})
ALL = INDIVIDUAL | HOUSEHOLD


def build_pattern(words: frozenset[str]) -> str:
    """Return a regular expression for any of the words, in any case."""
    return f"(?i:{'|'.join(sorted(words, reverse=True))})".replace("maitre", "ma[iî]tre")
