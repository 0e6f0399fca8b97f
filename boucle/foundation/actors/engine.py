"""Compute which actors match, without database access.

A theme scores highest if one actor seeks it and the other offers or knows it. Up to three shared themes add points.
Being nearby adds a bonus, and so does pairing a researcher with a practitioner. A keyword (see `vocabulary`)
counts only if one seeks it and the other offers or knows it. Actors with neither a theme nor such a keyword never
match.

A keyword is a hash: negative for a term of the trade, positive for the stem of any other word. Keywords are stored, so
a change here needs a migration that queues the job "actor keywords" again.
"""

import re
import zlib
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from enum import StrEnum
from functools import cache

from boucle.foundation.core import text

# Points for a theme that one seeks and the other offers, that one seeks and the other knows, and that both share.
OFFERED_POINTS, KNOWN_POINTS, SHARED_POINTS = 3, 2, 1
MAX_SHARED_THEMES = 3  # without this cap, two generalists would outscore a need matched with an offer
TERM_POINTS, WORD_POINTS = 4, 1  # a term of the trade says more than a theme, and a single word less
MAX_KEYWORDS = 4  # per reason, so that a long text cannot outscore everybody
SAME_PLACE_POINTS, NEAR_POINTS = 2, 1
BRIDGE_POINTS = 2  # for pairing a researcher with a practitioner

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


class ReasonType(StrEnum):
    """Why two actors match, from the point of view of the first."""

    THEY_OFFER = "they_offer"
    THEY_KNOW = "they_know"
    YOU_OFFER = "you_offer"
    YOU_KNOW = "you_know"
    SHARED = "shared"
    BRIDGE = "bridge"
    SAME_PLACE = "same_place"
    NEAR = "near"


@dataclass(frozen=True)
class Profile:
    id: int
    knows: frozenset[int] = frozenset()
    seeks: frozenset[int] = frozenset()
    offers: frozenset[int] = frozenset()
    place: int = 0  # territory id
    nearby_territories: frozenset[int] = frozenset()  # enclosing intercommunality and basins
    is_research: bool = False
    known_keywords: frozenset[int] = frozenset()
    sought_keywords: frozenset[int] = frozenset()
    offered_keywords: frozenset[int] = frozenset()

    @property
    def themes(self) -> frozenset[int]:
        return self.knows | self.seeks | self.offers


@dataclass(frozen=True)
class Reason:
    type: ReasonType
    themes: tuple[int, ...] = ()  # sorted ids
    keywords: tuple[int, ...] = ()  # terms first


@dataclass(frozen=True)
class Match:
    id: int  # of the other actor
    score: int
    reasons: tuple[Reason, ...]  # theme reasons first


def rank_matches(profile: Profile, others: Iterable[Profile], limit: int) -> list[Match]:
    matches = (compute_match(profile, other) for other in others)
    return sorted((each for each in matches if each is not None), key=lambda each: (-each.score, each.id))[:limit]


def compute_match(profile: Profile, other: Profile) -> Match | None:
    if profile.id == other.id:
        return None
    on_themes = _list_theme_reasons(profile, other)
    if not on_themes:
        return None
    reasons = (*on_themes, *_list_bonus_reasons(profile, other))
    return Match(other.id, sum(_score_reason(reason) for reason in reasons), reasons)


def _list_theme_reasons(profile: Profile, other: Profile) -> list[Reason]:
    """List the themes and keywords on which two actors match, grouped by reason: offered, known or merely shared."""
    they_offer = profile.seeks & other.offers
    they_know = (profile.seeks & other.knows) - they_offer
    you_offer = profile.offers & other.seeks
    you_know = (profile.knows & other.seeks) - you_offer
    shared = (profile.themes & other.themes) - they_offer - they_know - you_offer - you_know
    mine = profile.sought_keywords
    theirs = other.sought_keywords
    found = (
        (ReasonType.THEY_OFFER, they_offer, mine & other.offered_keywords),
        (ReasonType.YOU_OFFER, you_offer, theirs & profile.offered_keywords),
        (ReasonType.THEY_KNOW, they_know, (mine & other.known_keywords) - other.offered_keywords),
        (ReasonType.YOU_KNOW, you_know, (theirs & profile.known_keywords) - profile.offered_keywords),
        (ReasonType.SHARED, shared, frozenset[int]()),
    )
    return [
        Reason(each, tuple(sorted(themes)), tuple(sorted(keywords)[:MAX_KEYWORDS]))
        for each, themes, keywords in found
        if themes or keywords
    ]


def _list_bonus_reasons(profile: Profile, other: Profile) -> list[Reason]:
    reasons: list[Reason] = []
    if profile.is_research != other.is_research:
        reasons.append(Reason(ReasonType.BRIDGE))
    if profile.place and profile.place == other.place:
        reasons.append(Reason(ReasonType.SAME_PLACE))
    elif profile.nearby_territories & other.nearby_territories:
        reasons.append(Reason(ReasonType.NEAR))
    return reasons


POINTS = {
    ReasonType.THEY_OFFER: OFFERED_POINTS,
    ReasonType.YOU_OFFER: OFFERED_POINTS,
    ReasonType.THEY_KNOW: KNOWN_POINTS,
    ReasonType.YOU_KNOW: KNOWN_POINTS,
    ReasonType.SHARED: SHARED_POINTS,
    ReasonType.BRIDGE: BRIDGE_POINTS,
    ReasonType.SAME_PLACE: SAME_PLACE_POINTS,
    ReasonType.NEAR: NEAR_POINTS,
}


def _score_reason(reason: Reason) -> int:
    if reason.type == ReasonType.SHARED:
        return SHARED_POINTS * min(len(reason.themes), MAX_SHARED_THEMES)
    on_keywords = sum(TERM_POINTS if key < 0 else WORD_POINTS for key in reason.keywords)
    return POINTS[reason.type] * len(reason.themes) + on_keywords or POINTS[reason.type]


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
