"""A phrase that the lexicon knows to be harmless, such as "prise de sang", is harmless in the plural too."""

import re

from boucle.foundation.danger import detector
from boucle.foundation.danger.engine import lexicon

FLAGGED_IN_THE_PLURAL = {
    "nobody writes it": ["coins du feu", "faires du feu", "securites d incendie"],
    "several at once may well mean a fire": ["alarmes d incendie"],
}
NOUN_AND_COMPLEMENT = re.compile(r"([a-z]+[^sx ]) ((?:de|du|des|d) .+)")
INNERMOST_CHOICE = re.compile(r"\(([^()]*)\)(\??)")
OPTIONAL_LETTER = re.compile(r"(\w)\?")
LOOK_AHEAD = re.compile(r"\(\?![^()]*\)")


def list_harmless_phrases():
    section = lexicon.SOURCE.read_text("utf-8").partition("\n[figurative]\n")[2].partition("\n[")[0]
    patterns = re.split(r", |\n", LOOK_AHEAD.sub("", section).strip())
    return {phrase for pattern in patterns for phrase in spell_out(pattern)}


def spell_out(pattern):
    """Yield each phrase that a pattern stands for. Its wildcards stand for nothing."""
    if found := INNERMOST_CHOICE.search(pattern):
        options = found[1].split("|") + [""] * len(found[2])
    elif found := OPTIONAL_LETTER.search(pattern):
        options = [found[1], ""]
    else:
        yield " ".join(re.sub(r"[*~]", "", pattern).split())
        return
    for option in options:
        yield from spell_out(pattern[: found.start()] + option + pattern[found.end() :])


def pluralize(phrase):
    noun, complement = NOUN_AND_COMPLEMENT.fullmatch(phrase).groups()
    ending = "x" if noun.endswith(("eau", "eu")) else "s"
    return f"{noun}{ending} {complement}"


def test_a_harmless_phrase_is_not_flagged_in_the_plural():
    singulars = [each for each in list_harmless_phrases() if NOUN_AND_COMPLEMENT.fullmatch(each)]
    plurals = [pluralize(each) for each in singulars if not detector.may_be_in_danger(each)]
    assert len(plurals) > 100
    flagged = set(filter(detector.may_be_in_danger, plurals))
    assert flagged == {phrase for phrases in FLAGGED_IN_THE_PLURAL.values() for phrase in phrases}


def test_a_harmless_phrase_hides_no_danger_beside_it():
    assert [each for each in list_harmless_phrases() if not detector.is_plain_danger(f"{each}, il se noie")] == []
