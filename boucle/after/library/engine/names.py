"""Normalise and format CSL-JSON names of people and organisations."""

from typing import Any

from boucle.foundation.core import text

MAX_NAME_LENGTH = 200
OTHERS = "others"  # BibTeX's "et al.", which converters carry into other formats
ET_AL = {"literal": "et al."}  # stands for unnamed authors, since CSL has no way to record them
PARTS = ("family", "given", "literal", "suffix", "non-dropping-particle", "dropping-particle")


def normalize_name(person: Any) -> dict[str, Any]:
    """Return a cleaned CSL name, or {} if it is empty.

    Leading lower-case words of the family name are stored apart, as its particle: "van der" in "van der Berg". A
    "dropping-particle" is appended to the given name: "Charles" and "de" become "Charles de".
    """
    if isinstance(person, str):
        person = {"literal": person}
    if not isinstance(person, dict):
        return {}
    parts = {name: text.clean_line(str(person[name]))[:MAX_NAME_LENGTH] for name in PARTS if person.get(name)}
    if parts.get("literal"):
        return _build_literal(parts["literal"])
    particle, family = _split_particle(
        " ".join(filter(None, (parts.get("non-dropping-particle"), parts.get("family"))))
    )
    given = " ".join(filter(None, (parts.get("given"), parts.get("dropping-particle"))))
    if not given:
        return _build_literal(f"{particle} {family}".strip()) if family else {}
    if not family:
        return _build_literal(given)
    normalized = {"family": family, "given": given, "suffix": parts.get("suffix"), "non-dropping-particle": particle}
    return {name: value for name, value in normalized.items() if value}


def _split_particle(family: str) -> tuple[str, str]:
    words = family.split()
    first = next((index for index, word in enumerate(words) if not word[0].islower()), 0)
    return " ".join(words[:first]), " ".join(words[first:])


def format_name(name: dict[str, Any]) -> str:
    if name.get("literal"):
        return str(name["literal"])
    family = " ".join(filter(None, (name.get("non-dropping-particle"), name.get("family"))))
    return ", ".join(filter(None, (family, name.get("given"), name.get("suffix"))))


def _build_literal(name: str) -> dict[str, Any]:
    return dict(ET_AL) if name.lower() == OTHERS else {"literal": name}
