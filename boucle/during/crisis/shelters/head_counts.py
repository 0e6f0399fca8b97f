"""Read how many people a resident or a paper register means. A doubtful text gives no number."""

import re

from boucle.foundation.core import text

COUNT = r"[0-9]{1,4}(?![0-9])"
NOUNS = (
    "p|pers(?:onnes?|ons?)?|people|adulte?s?|ad|enfants?|enf|child(?:ren)?|b[ée]b[ée]s?|ados?"
    "|personen|persoon|mensen|volwassenen?|kind(?:eren|er)?|baby.?s?|leute|erwachsener?"
)
PEOPLE = rf" *(?:{NOUNS})\b\.?"
SUM = rf"{COUNT}{PEOPLE}(?:(?:[ ,+]|et |and |en |und )*{COUNT}{PEOPLE}){{0,4}}"
WHOLE = re.compile(rf"(?:nous sommes |on est |we are |w(?:e|ij) zijn met |wir sind )?(?P<size>{SUM}|{COUNT})\.?")
AGES = re.compile(r"\(?(?:de |aged )?\d+(?:(?:, | et | and )\d+)* ?(?:ans?|mois|years?|months?)(?: old)?\)?")
BREAKDOWN = re.compile(r"[ ,(]+(?:dont|including|waarvan|davon)\b.*")  # "4 dont 2 enfants" is four
WORDS = {
    word: str(number)
    for language in (
        "un deux trois quatre cinq six sept huit neuf dix",
        "one two three four five six seven eight nine ten",
        "een twee drie vier vijf zes zeven acht negen tien",
        "eins zwei drei vier funf sechs sieben acht neun zehn",
    )
    for number, word in enumerate(language.split(), 1)
} | {"une": "1", "ein": "1", "eine": "1"}


def add_up(size: str) -> int:
    """Total a text that `SUM` or `COUNT` matched."""
    return sum(map(int, re.findall(r"[0-9]+", size)))


def parse_head_count(written: str) -> int | None:
    folded = re.sub(r"[a-z]+", lambda word: WORDS.get(word[0], word[0]), text.fold(text.clean_line(written)[:200]))
    match = WHOLE.fullmatch(text.clean_line(AGES.sub("", BREAKDOWN.sub("", folded))))
    return (add_up(match["size"]) or None) if match else None
