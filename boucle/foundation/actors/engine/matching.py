"""Score how well two actors match. The score is the same in both directions.

A theme scores highest if one actor seeks it and the other offers or knows it. Up to three shared themes add points.
Being nearby adds a bonus, and so does pairing a researcher with a practitioner. A keyword (see `vocabulary`)
counts only if one seeks it and the other offers or knows it. Actors with neither a theme nor such a keyword never
match.
"""

from collections.abc import Iterable
from dataclasses import dataclass
from enum import StrEnum

# Points for a theme that one seeks and the other offers, that one seeks and the other knows, and that both share.
OFFERED_POINTS, KNOWN_POINTS, SHARED_POINTS = 3, 2, 1
MAX_SHARED_THEMES = 3  # without this cap, two generalists would outscore a need matched with an offer
TERM_POINTS, WORD_POINTS = 4, 1  # a term of the trade says more than a theme, and a single word less
MAX_KEYWORDS = 4  # per reason, so that a long text cannot outscore everybody
SAME_PLACE_POINTS, NEAR_POINTS = 2, 1
BRIDGE_POINTS = 2  # for pairing a researcher with a practitioner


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
