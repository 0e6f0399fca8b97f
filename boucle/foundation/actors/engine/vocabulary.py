"""Reduce what a profile says to keywords, so that "RETEX" meets "retours d'expérience".

A keyword is a hash: negative for a term of the trade, positive for the stem of any other word. Keywords are stored, so
a change here needs a migration that queues the job "actor keywords" again.
"""

import re
import zlib
from collections.abc import Iterator
from functools import cache

from boucle.foundation.core import text

SYNONYMS = (
    "retour d'expérience, RETEX, REX, débriefing, lessons learnt, lessons learned, after-action review",
    "plan communal de sauvegarde, plans communaux de sauvegarde, PCS",
    "plan général d'urgence et d'intervention, PGUI",
    "plan de continuité d'activité, plan de continuité, continuité d'activité, PCA, business continuity",
    "document d'information communal sur les risques majeurs, DICRIM",
    "plan de prévention des risques, PPR, PPRI, PPRN, PPRT",
    "réserve communale de sécurité civile, réserve communale, RCSC",
    "poste de commandement communal, PCC, cellule de crise",
    "centre communal d'action sociale, CCAS, CPAS",
    "système d'information géographique, SIG, géomatique",
    "données ouvertes, open data",
    "intelligence artificielle, IA",
    "illectronisme, fracture numérique, inclusion numérique",
    "télétravail, travail à distance",
    "inondation, crue, flood",
    "canicule, vague de chaleur, fortes chaleurs, heatwave",
    "feu de forêt, incendie de forêt, wildfire",
    "séisme, tremblement de terre, earthquake",
    "épidémie, pandémie, crise sanitaire",
)
# Close enough to suggest a meeting, but not to answer a search for one another.
RELATED = (
    "terrain d'étude, terrain d'enquête, terrain de recherche, terrain d'observation, commune à observer, "
    "ville à observer, collectivité à observer, territoire à observer, accueillir un doctorant, "
    "accueillir une doctorante, accueil d'un doctorant, accueillir un chercheur, accueillir une chercheuse, CIFRE, "
    "study site, town to observe, host a doctoral student",
    "coupure de courant, coupure d'électricité, panne de courant, panne d'électricité, délestage, blackout, power cut",
    "participation citoyenne, démocratie participative, concertation",
    "cybersécurité, cyberattaque, rançongiciel, sécurité informatique",
    "exercice de crise, exercice, simulation",
    "groupe électrogène, générateur",
)
# Nearly every profile could use these.
GENERIC_WORDS = (
    "aide aider appui besoin chercher recherche proposer offre offrir souhaiter aimerions voudrais savoir connaître "
    "connaissance compétence expérience expertise conseil projet travail travailler sujet question thème mettre mise "
    "place mener monter organiser tenir tient comprendre trouver gestion crise risque commune ville territoire "
    "collectivité local public service équipe personne gens quelqu quelque chacun temps jour soir mois année deux "
    "trois quatre cinq six dix avant pendant après entre depuis lors chez dont déjà notamment jamais toujours vrai "
    "vraiment bon grand petit nouveau premier plusieurs pouvons sommes the and for with our your from about that this "
    "who how what are can have help need seek offer know looking somebody town crisis "
    "cherchons recherchons proposons offrons souhaitons"
)
WORD = re.compile(r"[^\W_]+")
MIN_LENGTH = 3


def extract_keywords(value: str) -> dict[int, str]:
    """Return a text's keywords, each with the words in which the text first says it."""
    keywords: dict[int, str] = {}
    for group, label in _iter_phrases(value):
        if group:
            keywords.setdefault(-_hash(group.partition(",")[0]), label)
        elif len(label) >= MIN_LENGTH and label.isalpha() and (stem := text.stem(label.lower())) not in _get_generic():
            keywords.setdefault(_hash(stem), label)
    return keywords


def list_synonyms(value: str) -> list[str]:
    """Return the other names of the terms that a text uses, for the search index."""
    return sorted({group for group, _label in _iter_phrases(value) if group in SYNONYMS})


def _iter_phrases(value: str) -> Iterator[tuple[str, str]]:
    """Yield (group, text as written) for each longest term, and ("", word) for the words between them."""
    words = _list_words(value)
    forms = tuple(_normalize(word[0]) for word in words)
    at = 0
    while at < len(words):
        terms = _index_terms().get(forms[at], ())
        size, group = max(
            ((len(term), group) for term, group in terms if forms[at : at + len(term)] == term), default=(1, "")
        )
        yield group, value[words[at].start() : words[at + size - 1].end()]
        at += size


def _list_words(value: str) -> list[re.Match[str]]:
    return [word for word in WORD.finditer(value) if text.fold(word[0]) not in text.STOP_WORDS]


def _normalize(word: str) -> str:
    """Drop only accents and the plural: the stemmer would turn "PCS" into "PC"."""
    folded = text.fold(word)
    return folded[:-1] if len(folded) > MIN_LENGTH and folded.endswith(("s", "ux")) else folded


@cache
def _index_terms() -> dict[str, list[tuple[tuple[str, ...], str]]]:
    by_first_word: dict[str, list[tuple[tuple[str, ...], str]]] = {}
    for group in (*SYNONYMS, *RELATED):
        for name in group.split(","):
            term = tuple(_normalize(word[0]) for word in _list_words(name))
            by_first_word.setdefault(term[0], []).append((term, group))
    return by_first_word


@cache
def _get_generic() -> frozenset[str]:
    return frozenset(text.list_stems(GENERIC_WORDS))


def _hash(value: str) -> int:
    return zlib.crc32(value.encode()) + 1
