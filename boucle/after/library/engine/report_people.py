"""Find the speakers named in a line of a report, and mask people's names in a text."""

import re
from collections.abc import Iterable

from boucle.foundation.core import honorifics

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
MIN_SURNAME_LENGTH = 3
SLOT = "\x00"  # where a name was; cleaned text never has this character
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


def mask_names(text: str, names: Iterable[str], replacement: str) -> str:
    """Replace each of `names` in a text with `replacement`.

    Full names match in any case. A surname alone is also replaced, with its honorific if any ("Mme Diallo").
    """
    longest_first = sorted(filter(None, names), key=len, reverse=True)
    if not longest_first:
        return text
    text = re.sub(rf"(?<!\w)(?:{HONORIFICS} +)?(?i:{'|'.join(map(re.escape, longest_first))})(?!\w)", SLOT, text)
    for surname in _list_surnames(longest_first):
        pattern = rf"(?:{re.escape(surname)}|{re.escape(surname.upper())})(?!\w)"
        text = re.sub(rf"(?<!\w){HONORIFICS}\s+{pattern}", SLOT, text)
        # A surname that also occurs in lower case is probably a common word ("Petit"), so it needs the honorific.
        if not re.search(rf"(?<!\w){re.escape(surname.lower())}(?!\w)", text):
            text = re.sub(rf"(?<![\w-]){pattern}", SLOT, text)
    return _fill_slots(text, replacement)


def _fill_slots(text: str, replacement: str) -> str:
    """Insert the replacement with French elision ("d’une personne"), and a capital at the start of a sentence."""
    if replacement.startswith(tuple("aeiou")):
        text = ELISION_PATTERN.sub(r"\1’", text)
    text = SENTENCE_START_PATTERN.sub(lambda match: match[1] + replacement[:1].upper() + replacement[1:], text)
    return text.replace(SLOT, replacement)


def _list_surnames(names: Iterable[str]) -> list[str]:
    last = [name.split()[-1] for name in names if len(name.split()) > 1]
    return [name.capitalize() if name.isupper() else name for name in last if len(name) >= MIN_SURNAME_LENGTH]
