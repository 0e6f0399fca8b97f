"""Detect scams, threats and insults in a volunteer's message. Texts are lower-case and unaccented."""

import re

MAX_REFUND_EUROS = 100  # more than ordinary shopping
_CARD = re.compile(
    r"\b(?:cartes? (?:bancaires?|bleues?|de (?:credit|paiement|retrait|banque)|visa)|cb|bancontact|chequier"
    r"|(?:bank|credit|debit|your) card|cheque en blanc|procuration|cryptogramme|bankkaart|pincode"
    r"|(?:votre|ta) carte(?! (?:vitale|d.identite|de |grise|sim|handicap|mutuelle))|carte (?:et|avec) (?:son|le) code"
    r"|code (?:pin|secret|confidentiel|bancaire|(?:de )?(?:(?:votre|ta|la) )?carte)|(?:votre|ton|your) (?:pin|rib|iban)"
    r"|(?:coordonnees|identifiants) bancaires|numero de (?:(?:votre|ta|la) )?carte(?! vitale))\b"
)
# These phrases are harmless. The volunteer mentions their own bank card, or refuses the requester's card.
_HARMLESS = re.compile(
    r"\b(?:ma|mon|my|paye (?:par|en)|(?:pas besoin|ne (?:me )?donnez (?:pas|jamais))(?: de)?(?: votre| la)?) $"
)
_SECRECY = re.compile(
    r"\b(?:n.?en (?:parle[rz]?|dites|dis)|ne (?:le |leur |lui )?(?:dites|dis|dire))"
    r"(?: surtout)? (?:pas|rien|a personne)\b(?! (?:merci|de betises|ca)\b)"
    r"|\b(?:ne (?:pas|rien)|sans (?:rien|en|le)|(?:inutile|pas besoin|pas la peine) d.)\W*(?:en |le )?(?:parler|dire) a"
    r"|\bne (?:prevenez|previens|parlez|parle) (?:surtout )?"
    r"(?:personne|a personne|pas (?:de \w+ )?(?:a|la|votre|vos)\b)"
    r"|\b(?:reste\w*|garde\w*|c.est)(?: \w+)? (?:entre nous|secret)\b|\bgardez (?:ca|cela|le) pour vous\b"
    r"|\b(?:notre (?:petit )?|en )secret\b|\b(?:personne ne doit|ne doit (?:pas|rien)) (?:le )?savoir"
    r"|\b(?:don.?t|do not) tell\b|\bbetween us\b"
)
_ABUSE = re.compile(
    r"\b(?:je sais ou (?:tu (?:habites|vis|dors)|te trouver)|gare a (?:toi|vous)|(?:ta|votre) gueule"
    r"|(?:tu vas|vous allez) (?:me le payer|le regretter|crever)"
    r"|je (?:vais |viens )?(?:te|vous) (?:tuer?|crever?|frapper?|cogner?|buter?|faire (?:du mal|la peau))"
    r"|vieille (?:peau|bique|folle|sorciere|conne)|vieux (?:con|fou|debris)|sale (?:vieux|vieille|con|conne|race)"
    r"|conna(?:rd|sse)|salope|salaud|pute|enculee?|abrutie?|(?:va te|allez vous) faire (?:foutre|voir)"
    r"|(?:quelle tenue|toute? nue?|sous.vetements?|photos? de (?:vous|toi))|tu me (?:fatigues|saoules|soules)"
    r"|(?:kill|hurt) you|you.?(?:ll| will) (?:regret|be sorry)|fuck you|bitch|old (?:hag|cow))\b"
)
_CASH = re.compile(
    r"\b(?:(?:en|du|argent) liquide(?! vaisselle)|(?:en|des) especes|cash|(?:vos|des) billets(?! d)"
    r"|(?:votre|de l.) ?argent|(?:vos|tes) (?:economies|bijoux)|transcash|coupons? pcs)\b"
)
_DEMAND = re.compile(
    r"\b(?:prepare[rz]?|prevoyez|donne[rz]?|prete[rz]|retire[rz]|avancez|virez|d.avance|faudra|faut|give)\b"
)
_REFUND = re.compile(r"\b(?:rembours\w+|tickets?|monnaie|j.ai (?:paye|avance)|receipt|pay me back)\b")
_AMOUNT = re.compile(r"(\d+(?:[ .]\d{3})*)(?:[,.]\d\d?)? ?(?:€|eur(?:os?)?\b|balles\b)")


def is_suspicious(text: str) -> bool:
    """Return whether the text is a threat, an insult or a likely scam.

    A scam asks for a bank card, a PIN, secrecy or cash. Asking to be refunded for shopping is allowed.
    """
    has_card = any(not _HARMLESS.search(text[: found.start()]) for found in _CARD.finditer(text))
    return has_card or bool(_SECRECY.search(text) or _ABUSE.search(text)) or _asks_for_cash(text)


def _asks_for_cash(text: str) -> bool:
    amounts = [int(re.sub(r"\D", "", amount)) for amount in _AMOUNT.findall(text)]
    if _REFUND.search(text) and max(amounts, default=0) <= MAX_REFUND_EUROS:
        return False
    has_cash = any(not _HARMLESS.search(text[: found.start()]) for found in _CASH.finditer(text))
    return has_cash or bool(amounts and _DEMAND.search(text))
