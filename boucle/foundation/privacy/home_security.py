"""Detect text that could help a burglar: where a key is, a door or alarm code, or that a home is empty."""

import re

KEY = r"(?<![\w-])cl(?:[ée]|ef)s?\b"
# “Mots clés” and “clé USB” open no door.
DOOR_KEY = (
    rf"(?<!\bmot )(?<!mots )(?<!chiffres )(?<!dates )(?<!points )(?<!r[ôo]le ){KEY}"
    r"(?![ -](?:usb|[345]g|wi-?fi|en mains?|[àa] molette|allen|plates?|de (?:sol|voûte|la réussite)|des champs)\b)"
)
WHEREABOUTS = (
    r"sous|chez|dans|derri[èe]re|sur (?:l[ae]|place)|aupr[èe]s|au|[àa] l|[àa] la|en mairie|voisine?s?|gardien(?:ne)?"
    r"|cach[ée]e?s?|accroch[ée]e?s?|disponibles?|r[ée]cup[ée]rer|retirer|demander"
)
PATTERNS = (
    rf"{DOOR_KEY}(?: ?:|[^.\n]{{0,40}}?\b(?:{WHEREABOUTS})\b)[^.\n]{{0,40}}",
    rf"\b(?:(?:bo[iî]te|bo[iî]tier|coffre|coffret)s? [àa]|doubles? des?(?: la)?|(?:a|ont|d[ée]tient|garde) l(?:a|es))"
    rf" {DOOR_KEY}",
    r"\b(?:digicode|code(?! (?:postal|insee|ape|naf)))\b[^\d\n.]{0,25}[A-Z]?\d{3,}\w*",
    r"\b(?:digicode|alarme|cadenas|code (?:d[eu] |d['’]|la |l['’])*(?:porte|portail|alarme|entr[ée]e|acc[èe]s))"
    r" ?[:=]? ?[A-Z#*]?\d[\dAB#* -]{1,10}[\dAB#*](?!\w)",
    r"\b(?:maison|logement|appartement|villa|domicile)s? (?:est |sont |sera |reste )?(?:vide|inoccup[ée]e?)s?\b",
    r"\b(?:propri[ée]taire|occupant|habitant|locataire)e?s? (?:est |sont )?(?:absente?s?|en vacances)\b",
    r"\bporte (?:est |reste )?(?:jamais ferm[ée]e|(?:non|pas) verrouill[ée]e)",
    r"\b(?:keys? (?:is |are )?(?:under|behind|hidden)|key ?(?:box|safe)|(?:house|home|flat) is empty|sleutel onder)\b",
)
# Trying the patterns only at the start of a word is several times faster.
DISCLOSURE = re.compile(rf"\b(?=\w)(?:{'|'.join(PATTERNS)})", re.IGNORECASE)
