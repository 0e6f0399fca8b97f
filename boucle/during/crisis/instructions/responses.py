"""Tell from an alert's words whether it orders people to leave or to stay inside."""

import re
from collections.abc import Iterable

from boucle.during.crisis.enums import ZoneKind
from boucle.foundation.core.text import fold

EVACUATE, SHELTER, PREPARE = "Evacuate", "Shelter", "Prepare"  # CAP response types
BY_KIND = {ZoneKind.EVACUATED.value: EVACUATE, ZoneKind.CONFINED.value: SHELTER, ZoneKind.READY.value: PREPARE}
CLAUSE_BREAK = re.compile(r"[.!?;\n]")
ORDERS = {
    EVACUATE: re.compile(
        r"\b(?:evacuez|evacuate|evacueer|ordre d.evacu\w+|(?:doi(?:t|vent)|devez) (?:etre )?evacue\w*"
        r"|evacuation (?:immediate|obligatoire|ordonnee|en cours)|leave (?:the area|your home)"
        r"|quittez (?:\w+ )?(?:l[ae]s?|votre|vos) (?:zone|secteur|quartier|lieu|logement|domicile|maison|habitation))"
        r"|(?<!ne )\bpartez (?:vers|a pied|tout de suite|immediatement)"
        r"|^\W*evacuation (?:d[eu]s?\b|d\W|:)"
        r"|\b(?:evakuieren sie|verlassen sie (?:\w+ )?(?:das|ihr|die|ihre) (?:gebiet|haus|wohnung|zone)"
        r"|verlaat (?:\w+ )?(?:het|de|uw|je) (?:gebied|huis|woning|zone))"
    ),
    SHELTER: re.compile(
        r"\b(?:abritez|confinez|enfermez).vous|\bmontez a l.etage|\bstay (?:inside|indoors)|\btake shelter"
        r"|\b(?:restez|rentrez|mettez.vous) (?:a l.(?:abri|interieur)|chez vous|dans un)"
        r"|\bbleiben sie (?:drinnen|zu hause|im (?:haus|gebaude))|\b(?:blijf|ga naar) binnen|\bblijf thuis"
    ),
}
NOT_AN_ORDER = re.compile(
    r"\b(?:n.evacuez|ne quittez|do not|don.t|sur ordre|only (?:when|on)|(?<!even )if|(?<!meme )si|en cas d\w?"
    r"|prepar\w+|prets?|(?:pas d|aucun|attendez l|sans).ordre|levee?|lifted|fin de|terminee?|annulee?"
    r"|nicht|niet|wenn|falls|indien|auf anordnung|op bevel)\b"
)
AWAITS_ORDER = re.compile(
    r"\b(?:n.evacuez|ne (?:partez|quittez)|(?:evacu\w+|leave|partez) (?:seulement|uniquement|only))\b"
    r".*\b(?:ordre|demande|told|ordered)|\bn.evacuez pas|\bdo not evacuate|\battendez l.ordre"
)
# In the languages of the model alerts. Unlike AWAITS_ORDER, it spares "N'évacuez pas par le pont".
WAITING_ADVICE = re.compile(
    r"(?:(?:(?:n.evacuez|ne partez) que|(?:evacuez|partez) (?:seulement|uniquement)) sur ordre(?: des \w+)?"
    r"|(?:evacuate|leave) only (?:if|when) (?:told|ordered)(?: to)?"
    r"|evacueer alleen op bevel|verlassen sie es nur auf anordnung)\W*"
)
SENTENCE_BREAK = re.compile(r"(?<=[.!?])\s+")


def has_waiting_advice(text: str) -> bool:
    return WAITING_ADVICE.search(fold(text)) is not None


def drop_waiting_advice(steps: Iterable[str]) -> list[str]:
    """Return the steps without the sentence "Evacuate only if told to". A sentence that says more is kept."""
    kept = (
        " ".join(each for each in SENTENCE_BREAK.split(step) if not WAITING_ADVICE.fullmatch(fold(each)))
        for step in steps
    )
    return list(filter(None, kept))


def says_to_await_order(sentence: str) -> bool:
    return AWAITS_ORDER.search(fold(sentence)) is not None


def detect_responses(sentences: Iterable[str]) -> set[str]:
    """Return the responses that the sentences order. "Évacuez seulement sur ordre" orders nothing."""
    clauses = [fold(clause) for each in sentences for clause in CLAUSE_BREAK.split(each)]
    return {
        response
        for response, pattern in ORDERS.items()
        for clause in clauses
        if pattern.search(clause) and not NOT_AN_ORDER.search(clause)
    }
