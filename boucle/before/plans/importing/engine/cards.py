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
MAX_PHASE_LENGTH = 60
MARKER = re.compile(r"^([-–•☐→]|\d{1,2}[.)] ) ?")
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
    """A card in several phases (“Après la crise :”) becomes one list, in which each step names its phase."""
    lines = {at: each for at, each in enumerate(content) if isinstance(each, Paragraph) and not each.is_aside}
    items = [at for at, each in lines.items() if each.list_depth or MARKER.match(each.text)]
    if not 0 < len(items) <= MAX_STEPS:
        return None
    phases = {
        at: each.text.rstrip(" :")
        for at, each in lines.items()
        if at + 1 in items and at not in items and _is_label(each)
    }
    phases = phases if any(at > items[0] for at in phases) else {}
    used = sorted([*phases, *items])
    if len(used) != used[-1] - used[0] + 1:  # a remark between two steps would lose its place
        return None
    steps = []
    prefix = ""
    for at in used:
        if at in phases:
            prefix = f"{phases[at]} : "
        elif step := MARKER.sub("", lines[at].text).replace(blocks.IMAGE, "").strip():
            steps.append(prefix + step)
    is_usable = steps and max(map(len, steps)) <= MAX_STEP_LENGTH
    return CardDraft(role, steps, content[: used[0]] + content[used[-1] + 1 :]) if is_usable else None


def _is_label(paragraph: Paragraph) -> bool:
    text = paragraph.text
    return 3 < len(text) <= MAX_PHASE_LENGTH and (paragraph.is_bold or text.isupper() or text.endswith(":"))
