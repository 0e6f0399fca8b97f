"""Find the phone numbers that a document must keep on one line."""

import re

GAP = "[ .\u00a0\u202f-]"
DIGIT = rf"(?:{GAP}?[0-9])"
TRUNK = rf"\)?(?:{GAP}?\(0\))?"
# Typst reads it too, so it has no lookaround.
PATTERN = re.compile(
    "|".join(
        [
            rf"(?:\+3[23]{TRUNK}{GAP}?|\b0)[0-9]{{1,3}} ?/ ?[0-9]{{2,3}}(?:{GAP}[0-9]{{2,3}}){{1,2}}\b",  # 04/200 00 15
            rf"(?:\+|\b00 ?)3[23]{TRUNK}{DIGIT}{{8,9}}\b",
            rf"(?:\+|\b00 ?)[1-9][0-9]{{0,2}}\)?(?:{GAP}?\([0-9]{{1,4}}\))?{DIGIT}{{6,12}}\b",
            rf"\b0{DIGIT}{{8,9}}\b",
            r"\b(?:116 [0-9]{3}|3[0-9] [0-9]{2})\b",
        ]
    )
)
TYPST_PATTERN = PATTERN.pattern.replace(r"\b", r"(?-u:\b)")  # Unicode boundaries are slow there
UNBREAKABLE = str.maketrans(" -", "\u00a0\u2011")


def make_unbreakable(text: str) -> str:
    return PATTERN.sub(lambda match: re.sub(" ?/ ?", "/", match[0]).translate(UNBREAKABLE), text)


def measure_longest(text: str) -> int:
    return max(map(len, PATTERN.findall(text)), default=0)
