"""Pure matching of actors."""

from boucle.foundation.actors.engine.matching import Match, Profile, Reason, ReasonType, compute_match, rank_matches

__all__ = [
    "Match",
    "Profile",
    "Reason",
    "ReasonType",
    "compute_match",
    "rank_matches",
]
