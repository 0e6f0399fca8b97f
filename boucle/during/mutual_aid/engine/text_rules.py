"""Detect by keywords what a request involves (children, money…), whether it is for today, and paid offers.

Input texts must be lower-case and unaccented.
"""

import re

from boucle.foundation.privacy.access import STREET_TYPES, find_access_detail

_CHILD = r"(?:enfants?|filles?|fils|bebes?|garcons?|gamins?|petite?s|jumeaux|jumelles|child(?:ren)?|kids?|daughter)"
_CHILDCARE_VERB = (
    r"(?:gard\w+|cherch\w+|recuper\w+|emmen\w+|[ra]+men\w+|accompagn\w+|surveill\w+|occuper|look after|pick up)"
)
_UNDER_18 = r"(?:1[0-7]|[1-9]|deux|trois|quatre|cinq|six|sept|huit|neuf|dix|onze|douze|treize|quatorze|quinze|seize)"
_NOT_AN_AGE = r"(?<!depuis )(?<!il y a )(?<!pendant )(?<!dans )(?<!fait )(?<!for )(?<!-)"
_HINTS = {
    "children": (
        rf"\b{_CHILDCARE_VERB}(?:\W+\w+){{0,2}}\W+{_CHILD}\b|baby.?sit|\b(?:creche|nounou|childcare)\b",
        rf"{_NOT_AN_AGE}\b(?:{_UNDER_18} ?(?:ans|years?.old)|(?:de|a) \d\d? mois)\b",
        r"\b(?:cp|ce[12]|cm[12]|(?:petite|moyenne|grande) section|maternelle|primaire|ecole|college|lycee|school)\b",
        r"\ben (?:[3-6] ?(?:e|eme)|sixieme|cinquieme|quatrieme|troisieme)\b",
        r"\b(?:centre (?:aere|de loisirs)|garderie|periscolaire|cantine|devoirs|mineure?s?|ados?|nourrisson)\b",
        r"\b(?:rehausseur|siege.auto|poussette|biberons?|doudou|cartable|pediatre|catechisme|scouts?|booster seat)\b",
        r"\b(?:a|de) (?:son|leur) (?:cours|club|entrainement|match|stage)\b",
    ),
    "money": (
        r"\b(?:argent|especes|cheques?|chequier|cb|carte (?:bancaire|bleue)|distributeur|bancontact|money|cash)\b",
        r"\b(?:banque(?! alimentaire)|retrait|virement|procuration|bank)\b|\d ?(?:€|euros?\b)",
        r"\bcode (?:pin|secret|confidentiel|(?:de )?(?:(?:ma|la|sa) )?carte)\b|\bpin\W+(?:\w+\W+){0,2}\d{4}\b",
        r"\b(?:(?:ma|sa) carte|(?:my|credit|debit) card)\b.{0,40}\b(?:code|pin)\b|\b(?:iban|rib)\b",
    ),
    "medicine": (
        r"\b(?:medicaments?|medocs?|ordonnances?|pharmaci\w+|insuline?|medicines?|medication|prescription|pharmacy)\b",
        r"\b(?:comprimes?|cachets?|gelules?|pilules?|pilulier|piqures?|injections?|seringues?|collyre|gouttes)\b",
        r"\b(?:pommade|inhalateur|patchs?|traitements?|antibio\w*|anticoagulants?|pills?|inhaler)\b|\d ?(?:mg|ui)\b",
        r"\b(?:kardegic|levothyrox|doliprane|dafalgan|paracetamol|ventoline|morphine|tramadol|eliquis|xarelto)\b",
        r"\b(?:previscan|lasilix|coumadine|sintrom|plavix|lantus|lexomil|xanax|tahor|asaflow|l.thyroxine|aspirine)\b",
        r"\b\w+(?:pril|sartan|olol|statine|azepam|azole|cilline|formine)\b(?<!\bapril)",
    ),
    "home": (
        r"\b(?:douche|bain|(?:ma|sa|la) toilette|shower)\b|\b(?:me|le|la|l.|m.) ?(?:laver|habiller|coucher|lever)\b",
        r"\b(?:chez (?:moi|elle|lui|nous)|a domicile)\b",
        r"\b(?:(?:vi[st]|habite|suis|est) (?:toute? )?seule?|my home|lives? alone)\b",
        r"\b(?:cuisine|chambre|salon|salle de bains?|toilettes|wc|cave|grenier|frigo|placards?|kitchen|\w+room)\b",
        r"\bdans (?:l.|(?:mon|ma|son|sa|notre|le|la) )(?:appart\w*|maison|logement)\b",
    ),
}
SENSITIVITY_PATTERNS = {sensitivity: re.compile("|".join(patterns)) for sensitivity, patterns in _HINTS.items()}
_STREET_NAME = re.compile(rf"\b(?:{STREET_TYPES})s? (?:d[eu]s? |l[ae] |[dl]\W)*[a-z-]+")
_TODAY = re.compile(r"\b(?:aujourd.?hui|ce (?:soir|midi|matin)|cet apres.midi|cette nuit|today|tonight)\b")
_RATE = r"\s*(?:/\s*(?:h|j)|(?:de )?l.heure|par (?:h|jour|seance|trajet)|la (?:seance|journee|course)|(?:per|an) hour)"
_PRICE = re.compile(
    rf"\d\s*(?:€|euros?\b|eur\b)|€\s*\d|\d\s*(?:e|balles){_RATE}"
    r"|\b(?:cesu|titres?.services?|payante?s?|remuner\w+|sur (?:devis|facture)|devis gratuit|je facture|paid)\b"
    r"|\b(?:mon|mes) (?:tarifs?|prix|honoraires)\b|\b(?:tarifs?|prix) (?:horaire|a |selon|libre|raisonnable|:)"
    r"|\b(?:contre|moyennant) (?:paiement|finances?|participation)"
)
_FREE = re.compile(r"\b(?:sans|aucune?|pas|non|ni|jamais|no|not|avancer|donner|preter|offrir)\b[^.,;!]{0,25}$")


def infer_sensitivities(text: str, *, is_address: bool = False) -> set[str]:
    """Return the `Sensitivity` values that the text implies, even those that the requester did not tick."""
    searched = _STREET_NAME.sub(" ", text) if is_address else text  # "rue de l'École" involves no child
    sensitivities = {sensitivity for sensitivity, pattern in SENSITIVITY_PATTERNS.items() if pattern.search(searched)}
    return sensitivities | {"home"} if find_access_detail(text) else sensitivities


def is_for_today(text: str) -> bool:
    return bool(_TODAY.search(text))


def asks_for_payment(text: str) -> bool:
    """Return whether the text asks for money.

    Return False for a text that declines payment ("sans rémunération") or offers to pay ("je peux avancer 20 €").
    """
    return any(not _FREE.search(text[: found.start()]) for found in _PRICE.finditer(text))
