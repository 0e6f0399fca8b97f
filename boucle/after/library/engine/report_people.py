"""Find the speakers named in a line of a report, and mask people's names in a text."""

import re
from collections.abc import Iterable

from rapidfuzz.distance import OSA

from boucle.foundation.core import honorifics
from boucle.foundation.core.text import fold

INTRODUCTION_PATTERN = re.compile(
    r"^(?:[-*•→]\s+)?[*_]*(?P<label>"
    r"(?:intervenant|participant|orat(?:eur|rice)|t[ée]moin|invit[ée]|discutant|speaker"
    r"|(?:anima|mod[ée]ra|facilita)t(?:eur|rice))[\w.·()/-]*|(?:anim|mod[ée]r|facilit)[ée]e?s? par|avec)"
    r"\s*[*_]*\s*:\s*[*_]*\s*(?P<who>\S.*?)[*_]*$",
    re.IGNORECASE,
)
WORD = r"[A-ZÀ-ÖØ-Þ][\w'’.-]*"
NAME = rf"{WORD}(?:\s+(?:(?:de|du|des|d'|la|le|van|von|der|den)\s+)*{WORD})+"
NAME_PATTERN = re.compile(rf"(?:{NAME}|{WORD}(?=\s*(?:[,(;–—:.]|$)))")
SEPARATOR_PATTERN = re.compile(
    rf"\s*;\s*|(?<=\))\s*(?:,|et|&)\s*|,?\s+(?:et|&|and)\s+(?={WORD})|,\s*(?={NAME}\s*(?:[,(;.]|et\s|&|$))"
)
HONORIFICS = rf"(?:(?=[A-Z]){honorifics.build_pattern(honorifics.ALL)}\.?|[A-ZÀ-ÖØ-Þ]\.)"
LETTERS = re.compile(r"[^\W\d_]+")
PARTICLES = "de|du|des|la|le|van|von|der|den"
MIN_MISSPELT_LENGTH = 6
MAX_TYPOS = 2
SURNAME_PATTERN = re.compile(r"[ -]([A-ZÀ-ÖØ-Þ][^\W\d_]{2,})")
SLOT = "\x00"  # where a name was; cleaned text never has this character
WHOLE_NAME_PATTERN = re.compile(rf"(?:(?<!\w){HONORIFICS}\s+(?i:(?:{PARTICLES}) )?)?{SLOT}(?:[ -]{SLOT})*")
ELISION_PATTERN = re.compile(rf"\b(d|qu|lorsqu|puisqu|quoiqu)e +(?=[*_]*{SLOT})", re.IGNORECASE)
SENTENCE_START_PATTERN = re.compile(rf"(^[-*_#>«“\" ]*|(?<!\b[cC]f)(?<!\b[eE]x)[.?!] +[*_]*){SLOT}", re.MULTILINE)


def parse_speaker_line(line: str) -> tuple[str, list[str]]:
    """Split a line such as “Intervenante : Awa Diallo, infirmière, et Luc Prévôt” into its label and its speakers.

    Return ("", []) if the text after the colon does not start with a name.
    """
    match = INTRODUCTION_PATTERN.match(line.strip())
    if match is None or not NAME_PATTERN.match(match["who"]):
        return "", []
    return match["label"], [part.strip(" ,.") for part in SEPARATOR_PATTERN.split(match["who"]) if part.strip(" ,.")]


def mask_names(text: str, names: Iterable[str], replacement: str, *, kept: Iterable[str] = ()) -> str:
    """Replace each of `names` in a text with `replacement`.

    Full names match in any case. So does each part of one, if it has its capital, with or without accents.
    `kept` are the full names of people who agreed to be named, and who may share a part with the others. A first name
    before somebody else's surname stays too: `find_traces` then points it out.
    """
    masked = sorted(filter(None, names), key=len, reverse=True)
    if not masked:
        return text
    text = re.sub(rf"(?<!\w)(?:{HONORIFICS} +)?(?i:{'|'.join(map(re.escape, masked))})(?!\w)", SLOT, text)
    parts = _list_parts(masked)
    common_words = {fold(word) for word in LETTERS.findall(text) if word.islower()}
    spared = [each.span() for name in kept if " " in name for each in re.finditer(re.escape(name), text)]

    def mask(found: re.Match[str]) -> str:
        is_name = found[0][0].isupper() and fold(found[0]) in parts
        is_spared = any(start <= found.start() < end for start, end in spared)
        if not is_name or is_spared or _is_namesake(found, masked):
            return found[0]
        is_common_word = fold(found[0]) in common_words and _starts_sentence(found)  # "Petit à petit"
        return found[0] if is_common_word else SLOT

    return _fill_slots(WHOLE_NAME_PATTERN.sub(SLOT, LETTERS.sub(mask, text)), replacement)


def find_traces(text: str, names: Iterable[str]) -> list[str]:
    """Return the words that are a part of one of the names, in any case, or that are one letter from a long part."""
    parts = _list_parts(names)
    long_parts = [each for each in parts if len(each) >= MIN_MISSPELT_LENGTH]
    words = dict.fromkeys(LETTERS.findall(text))
    return [it for it in words if fold(it) in parts or any(OSA.distance(fold(it), each) == 1 for each in long_parts)]


def _is_namesake(found: re.Match[str], names: list[str]) -> bool:
    """Return whether a word is only a first name among `names`, and is followed by a surname that is none of theirs."""
    words = [LETTERS.findall(re.sub(rf"^{HONORIFICS} +", "", name)) for name in names]
    first_names = {fold(each[0]) for each in words if each[1:] and not each[0].isupper()}
    surnames = {fold(word) for each in words for word in each[1:] or each}
    following = SURNAME_PATTERN.match(found.string, found.end())
    is_first_name = fold(found[0]) in first_names - surnames
    return is_first_name and following is not None and not _resembles(following[1], first_names | surnames)


def _resembles(word: str, parts: set[str]) -> bool:
    return any(OSA.distance(fold(word), each) <= MAX_TYPOS for each in parts)


def _starts_sentence(found: re.Match[str]) -> bool:
    before = found.string[: found.start()].rstrip(" *_")
    return not before or (before[-1] in ".?!\n" and not re.search(rf"(?<!\w){HONORIFICS}$", before))


def _fill_slots(text: str, replacement: str) -> str:
    """Insert the replacement with French elision ("d’une personne"), and a capital at the start of a sentence."""
    if replacement.startswith(tuple("aeiou")):
        text = ELISION_PATTERN.sub(r"\1’", text)
    text = SENTENCE_START_PATTERN.sub(lambda match: match[1] + replacement[:1].upper() + replacement[1:], text)
    return text.replace(SLOT, replacement)


def _list_parts(names: Iterable[str]) -> set[str]:
    words = (word for name in names for word in LETTERS.findall(re.sub(rf"^{HONORIFICS} +", "", name)))
    return {fold(word) for word in words if len(word) > 1} - set(PARTICLES.split("|"))
