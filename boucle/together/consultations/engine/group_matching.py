"""Match named opinion groups to the groups of a later map.

A group's profile gives, for each statement, the group's mean vote minus everybody's mean vote (-2 to 2). Two neutral
votes are added so that a single vote counts little. Similarity is the cosine of two profiles, on the statements that
both groups voted on.

MIN_SIMILARITY was chosen on five Polis conversations. There, half of a group scores 0.67 to 0.98 against the whole
group, and at most 0.25 against another group.
"""

import math
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from boucle.together.consultations.engine.votes import Counts

Profile = Mapping[str, float]  # by statement number, a string as in JSON

MIN_SIMILARITY = 0.6
PSEUDO_VOTES = 2
MIN_COVERAGE = 0.5  # the new map must cover this share of a named profile's squared norm
DIGITS = 3


@dataclass(frozen=True)
class Name:
    name: str
    sentence: str = ""


def compute_profiles(counts: Counts, statements: Sequence[int]) -> list[dict[str, float]]:
    """Return each group's profile, given the vote counts by group and statement. Unseen statements are omitted."""
    net_votes = counts.agree - counts.disagree
    everybody = net_votes.sum(axis=0)
    seen_by_all = counts.seen.sum(axis=0)
    return [
        {
            str(number): round(
                float(
                    (group_net[index] - seen[index] * everybody[index] / seen_by_all[index])
                    / (seen[index] + PSEUDO_VOTES)
                ),
                DIGITS,
            )
            for index, number in enumerate(statements)
            if seen[index]
        }
        for group_net, seen in zip(net_votes, counts.seen, strict=True)
    ]


def compute_similarity(named: Profile, group: Profile) -> float:
    """Return the cosine similarity (-1 to 1) of two voting profiles, or 0 if they share too few statements."""
    both = [(value, group[key]) for key, value in named.items() if key in group]
    shared_norm = sum(a * a for a, _ in both)
    total_norm = sum(a * a for a in named.values())
    group_norm = sum(b * b for _, b in both)
    if not shared_norm or not group_norm or shared_norm < MIN_COVERAGE * total_norm:
        return 0.0
    return sum(a * b for a, b in both) / math.sqrt(shared_norm * group_norm)


def match_names(named: Sequence[Profile], groups: Sequence[Profile]) -> dict[int, int]:
    """Match each group with at most one profile in `named`, and return {group: name index}.

    The most similar pairs are matched first. Pairs under MIN_SIMILARITY stay unmatched. Ties go to the first name, then
    the first group.
    """
    pairs = [
        (compute_similarity(profile, group), index, group_index)
        for index, profile in enumerate(named)
        for group_index, group in enumerate(groups)
    ]
    matches: dict[int, int] = {}
    for similarity, index, group_index in sorted(pairs, key=lambda pair: (-pair[0], pair[1], pair[2])):
        if similarity >= MIN_SIMILARITY and group_index not in matches and index not in matches.values():
            matches[group_index] = index
    return matches
