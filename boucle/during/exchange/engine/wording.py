"""What the words of a request or an offer imply. Every function takes folded text: lower case, without accents."""

import re

_CHILD = r"(?:enfants?|filles?|fils|bebes?|garcons?|gamins?|petite?s|jumeaux|jumelles|child(?:ren)?|kids?|daughter)"
_MIND = r"(?:gard\w+|cherch\w+|recuper\w+|emmen\w+|[ra]+men\w+|accompagn\w+|surveill\w+|occuper|look after|pick up)"
CARE_PATTERNS = {
    "children": re.compile(rf"\b{_MIND}(?:\W+\w+){{0,2}}\W+{_CHILD}\b|baby.?sit|\b(?:creche|nounou|childcare)\b"),
    "money": re.compile(r"\b(?:argent|especes|cheques?|carte (?:bancaire|bleue)|distributeur|bancontact|money|cash)\b"),
    "medicine": re.compile(r"\b(?:medicaments?|ordonnances?|pharmacie|insuline?|medicines?|prescription|pharmacy)\b"),
    "home": re.compile(r"\b(?:chez (?:moi|elle|lui|nous)|a domicile|(?:vi[st]|habite) seule?|my home|lives? alone)\b"),
}
_TODAY = re.compile(r"\b(?:aujourd.?hui|ce (?:soir|midi|matin)|cet apres.midi|cette nuit|today|tonight)\b")
_RATE = r"\s*(?:/\s*(?:h|j)|(?:de )?l.heure|par (?:h|jour|seance|trajet)|la (?:seance|journee|course)|(?:per|an) hour)"
_PRICE = re.compile(
    rf"\d\s*(?:€|euros?\b|eur\b)|€\s*\d|\d\s*(?:e|balles){_RATE}"
    r"|\b(?:cesu|titres?.services?|payante?s?|remuner\w+|sur (?:devis|facture)|devis gratuit|je facture|paid)\b"
    r"|\b(?:mon|mes) (?:tarifs?|prix|honoraires)\b|\b(?:tarifs?|prix) (?:horaire|a |selon|libre|raisonnable|:)"
    r"|\b(?:contre|moyennant) (?:paiement|finances?|participation)"
)
_FREE = re.compile(r"\b(?:sans|aucune?|pas|non|ni|jamais|no|not|avancer|donner|preter|offrir)\b[^.,;!]{0,25}$")


def infer_cares(text: str) -> set[str]:
    """Values of `Care` that the requester may not have ticked."""
    return {care for care, pattern in CARE_PATTERNS.items() if pattern.search(text)}


def is_for_today(text: str) -> bool:
    return bool(_TODAY.search(text))


def asks_for_payment(text: str) -> bool:
    """A price that is neither denied ("sans rémunération") nor given away ("je peux avancer 20 €")."""
    return any(not _FREE.search(text[: found.start()]) for found in _PRICE.finditer(text))
