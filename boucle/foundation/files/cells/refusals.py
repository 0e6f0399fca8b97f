"""Recognise words that say people have refused or left, in a remark, a heading or a worksheet's name.

The patterns apply to lower-case text without accents.
"""

import re

from boucle.foundation.core import text

ALERTS = re.compile(
    r"\bne (veu|souhaite|desire)\w* (plus|pas) (\w+ ){0,4}?(recevoir|alert|sms|message|inscri|contact|appel|preven)"
    r"|\bne (plus|pas) (contacter|alerter|inscrire|envoyer)$|\b(desinscri|desabonn|unsubscrib|uitgeschreven)"
    r"|\brefus\w* (\w+ ){0,2}?(alert|sms|inscri)|^(stop|refus|refuse|ne (veut|souhaite) plus)$"
    r"|\ba (retirer|supprimer|rayer) de la liste\b|^pas d accord$"
    r"|^stop (recu|envoye|demande|sms|par|le|du|\d+)\b|\b(repondu|envoye|demande|dit|sms) stop\b"
)
REGISTER = re.compile(
    r"(?<!pas de )\b(refus(e|ee)?|ne (veut|souhaite|desire) (pas|plus)|s oppose a) (d |de |l |son |s |etre )*"
    r"(inscri(ption|te?|re)|figurer|fichee?)\b(?! (a|aux?|pour|en) (?!registre))|\binscription refusee\b"
)
PANEL = re.compile(
    r"\bne (veut|souhaite|peut) (plus|pas) (participer|etre)|\bne (plus|pas) (inviter|contacter|solliciter)"
    r"|\b(desiste|demissionn)|^(a )?refuse?$|\bne participera (plus|pas)( au panel| a la consultation)?\W*$"
)
# This must not match "Sorties d'hôpital", which lists some of the frailest people.
MOVED_OUT = r"(entree?|partie?|placee?|admise?|depart)s? en (ehpad|etablissement|institution|maison de re)|demenagee?s"
SECTION = re.compile(
    r"\b(refus(e|ee)?s?|oppositions?|opposee?s|s oppose|stop|opt out|liste (rouge|noire)|desist\w+|demission\w*"
    r"|archives?|archivee?s|decedee?s?|deces|dcd|radiee?s?|radiations?|resili\w+|inacti[fv]e?s|refusals?|deceased"
    r"|weigering\w*|overleden|sortie?s (du registre|de la liste|du panel)"
    r"|anciens (inscrits|abonnes|membres|participants|panelistes)"
    r"|(non|pas|plus) (inscrite?s|abonnee?s|consentante?s|interessee?s|d accord)|(sans|pas de) (accord|consentement)"
    r"|ne (pas|plus) (contacter|alerter|inscrire|envoyer|appeler|prevenir)|ne participe (pas|plus)"
    rf"|do not (contact|call|invite)|{MOVED_OUT})\b|^(sortie?s|departs|anciens|retraits|non)( \d+)?$"
)
SINGULARS = {
    "veulent": "veut", "souhaitent": "souhaite", "souhaitant": "souhaite", "voulant": "veut", "desirent": "desire",
    "refusent": "refuse", "refusant": "refuse", "opposent": "oppose", "participent": "participe",
    "participeront": "participera", "ont": "a",
}  # fmt: skip
NEGATED = re.compile(
    r"\b(sans|hors|sauf|aucune?|non|pas( de| d)?) (les )?(refus|oppos|stop|desinscri|desabonn|radi|deced|archiv)\w*"
)
# People who refuse an evacuation or home help need the register most.
OTHER_SUBJECT = re.compile(r"\b(evacu\w+|heberg\w+|soins?|aides?|seule?s?|visites?|photos?|bulletin|newsletter)\b")
SUBJECT = re.compile(
    r"^((listes?|des?|les|personnes?|habitants|abonnes|inscrits|membres|participants|ceux|qui|ayant|a|demande|sont) )+"
)


def is_excluded_section(title: str) -> bool:
    """Return whether a heading or a worksheet's name says that its people have refused, left or died."""
    words = _normalize(title)
    return any(each.search(words) for each in (SECTION, ALERTS, REGISTER, PANEL))


def starts_with_exclusion(cell: str) -> bool:
    """Return whether a cell opens with such words, as “Refus 2026” does and “Mme Roux, refus” does not."""
    words = SUBJECT.sub("", _normalize(cell))
    return any(each.match(words) for each in (SECTION, ALERTS, REGISTER, PANEL))


def _normalize(title: str) -> str:
    words = " ".join(SINGULARS.get(word, word) for word in text.tokenize(title.replace("_", " ")))
    words = words.replace("peuvent plus participer", "peut plus participer")
    return "" if OTHER_SUBJECT.search(words) else NEGATED.sub("", words).strip()
