"""Find the labels that a guide quotes in bold and that no page shows."""

import re
from functools import cache
from pathlib import Path

import polib

ROOT = Path(__file__).resolve().parents[2]
BOLD = re.compile(r"\*\*(.+?)\*\*", re.DOTALL)
PLACEHOLDER = re.compile(r"\s*(%\(\w+\)[sd]|\{\w*\})\s*")


def normalise(words: str) -> str:
    """A guide writes `…` for a value, and leaves out the colon or the count that ends a label."""
    words = " ".join(PLACEHOLDER.sub(" … ", words).replace("…", " … ").split())
    return words.removesuffix("( … )").rstrip(" .:")


@cache
def list_labels(language: str) -> set[str]:
    labels = set()
    for path in (ROOT / "boucle").rglob("locale/fr/LC_MESSAGES/*.po"):
        for entry in polib.pofile(str(path)):
            french = [entry.msgstr, *entry.msgstr_plural.values()]
            labels.update(map(normalise, french if language == "fr" else [entry.msgid, entry.msgid_plural]))
    return labels


def list_unknown(guide: Path) -> list[str]:
    quoted = [part for each in BOLD.findall(guide.read_text("utf-8")) for part in each.split("›")]
    return [each.strip() for each in quoted if normalise(each) not in list_labels(guide.parent.name)]
