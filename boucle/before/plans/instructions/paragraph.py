"""The paragraph in which a plan of an earlier release gives a hazard's instructions. The risk now owns them."""

import re

PARAGRAPH = re.compile(r"(?m)^\*\*Consignes à la population\.\*\* .+$")


def find(text: str) -> str:
    found = PARAGRAPH.search(text)
    return " ".join(found[0].split()) if found else ""


def remove(text: str) -> str:
    return re.sub(r"\n{3,}", "\n\n", PARAGRAPH.sub("", text)).strip()
