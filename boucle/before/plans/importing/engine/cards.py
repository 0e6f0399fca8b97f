"""Recognise the chapters of an imported plan that are action cards (one role's list of steps)."""

import re
from collections.abc import Sequence
from dataclasses import dataclass

from boucle.before.plans.importing.engine.outline import Chapter
from boucle.foundation.core import honorifics
from boucle.foundation.core.text import tokenize
from boucle.foundation.files.engine.documents import blocks
from boucle.foundation.files.engine.documents.blocks import Block, Paragraph

MAX_STEPS = 30
MAX_STEP_LENGTH = 300
CARD_TITLE = re.compile(r"\bfiches? (de |d )?(reflexe|action|mission|role|poste|tache)s?\b|^fiches?\b")
HONORIFIC = honorifics.build_pattern(honorifics.CIVIL)
FILLER = re.compile(rf"\b(d|de|des|du|l|la|le|les|a|et|{HONORIFIC}|n|no|\d+|cellule|pole|responsable)\b")
# The names that a heading may use for each role of the model plan. Filler words are omitted.
ROLE_NAMES = {
    "director": r"((maire|bourgmestre|dos|directeur operations( secours)?) ?)+",
    "coordinator": r"((rac|actions communales|coordinateur( planification urgence)?|planu) ?)+",
    "secretary": r"secretariat|secretaire( mairie)?",
    "information": r"((information|communication|relations publiques|d5) ?)+(population)?",
    "logistics": r"((logistique|services? techniques?|d4) ?)+",
    "care": r"((soutien|accueil|hebergement|population) ?)+|(coordinateur )?psychosocial( local)?",
}


@dataclass(frozen=True)
class CardDraft:
    role: str  # a key of ROLE_NAMES
    steps: list[str]
    rest: list[Block]  # what the chapter holds besides its steps


def find_cards(chapters: Sequence[Chapter]) -> dict[Chapter, CardDraft | None]:
    """Return a draft card for each chapter that looks like an action card, or None where role or content is unclear."""
    found: dict[Chapter, CardDraft | None] = {}
    above: list[str] = []
    for chapter in chapters:
        above = [*above[: chapter.depth - 1], " ".join(tokenize(chapter.title))]
        if chapter.blocks and any(CARD_TITLE.search(title) for title in above[-2:]):
            name = " ".join(FILLER.sub("", CARD_TITLE.sub("", above[-1])).split())
            role = next((key for key, pattern in ROLE_NAMES.items() if re.fullmatch(pattern, name)), "")
            found[chapter] = _build_draft(role, chapter.blocks) if role else None
    return found


def _build_draft(role: str, content: list[Block]) -> CardDraft | None:
    paragraphs = [each for each in content if isinstance(each, Paragraph) and each.text and not each.is_aside]
    items = [each for each in paragraphs if each.list_depth or re.match(r"[-–•☐]|\d{1,2}[.)] ", each.text)]
    steps = [re.sub(r"^([-–•☐]|\d{1,2}[.)]) ?", "", each.text).replace(blocks.IMAGE, "").strip() for each in items]
    if not 0 < len(steps) <= MAX_STEPS or not all(0 < len(step) <= MAX_STEP_LENGTH for step in steps):
        return None
    # Give up if there is text between the steps (“Après la crise :”), because a flat list would lose it.
    first = content.index(items[0])
    if content[first : first + len(items)] != items:
        return None
    return CardDraft(role, steps, content[:first] + content[first + len(items) :])
