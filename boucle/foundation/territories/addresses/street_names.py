"""Decide which of the geocoder's matches a street's name surely means. A score alone cannot tell."""

from collections.abc import Sequence
from typing import NamedTuple

from boucle.foundation.territories.addresses import geocoder, lookups, similarity, tokens

MAX_SHORT_LENGTH = 4  # `port` is no typo for `pont`


class Comparison(NamedTuple):
    match: geocoder.Match
    is_exact: bool
    has_other_type: bool  # `rue` for `avenue`
    has_type: bool
    is_complete: bool  # every word of the name was typed, apart from titles
    lacks_words: bool
    has_surname: bool  # `rue Dormoy` for the rue Marx Dormoy
    has_extra_words: bool


class Meaning(NamedTuple):
    streets: Sequence[geocoder.Match] = ()  # if `is_sure`, namesakes or parts of one street
    is_sure: bool = False
    is_exact: bool = False
    rivals: Sequence[geocoder.Match] = ()  # of another type, or with a longer name
    resembling: Sequence[geocoder.Match] = ()


def find_meaning(matches: Sequence[geocoder.Match]) -> Meaning:
    compared = list(map(_compare, matches))
    explained = [each for each in compared if not each.has_extra_words]
    exact = [each for each in compared if each.is_exact]
    meant = exact or _list_meant(explained)
    possible = meant or [each for each in compared if each.is_complete and not each.has_other_type]
    return Meaning(
        streets=[each.match for each in possible],
        is_sure=len({each.match.row.key for each in meant}) == 1,
        is_exact=bool(exact),
        rivals=[each.match for each in explained if each not in possible],
        resembling=matches,
    )


def _list_meant(explained: list[Comparison]) -> list[Comparison]:
    """A whole name wins. Without its title it must have no rival of its type, and shorter still, no rival at all."""
    same_type = [each for each in explained if each.has_type]
    if whole := [each for each in same_type if each.is_complete and not each.lacks_words]:
        return whole
    if any(each.is_complete for each in same_type):
        return same_type
    if any(each.has_surname and not each.has_other_type for each in explained):
        return explained
    return []


def _compare(match: geocoder.Match) -> Comparison:
    name = tokens.drop_year(tokens.tokenize_street(match.street))
    locality = lookups.tokenize_commune(match.locality)
    typed = tokens.drop_year([word for word in match.typed if word in name or word not in locality])
    name_type, name_words = tokens.split_type(name)
    typed_type, typed_words = tokens.split_type(typed)
    missing = list(name_words)
    extra = []
    for word in sorted(typed_words, key=lambda each: each not in name_words):
        meant = word if word in missing else next((each for each in missing if _may_stand_for(word, each)), "")
        if meant:
            missing.remove(meant)
        else:
            extra.append(word)
    has_a_word = any(len(word) > 1 and word not in tokens.TITLES for word in typed_words)
    return Comparison(
        match=match,
        is_exact=typed == name,
        has_other_type=bool(typed_type) and typed_type != name_type,
        has_type=typed_type == name_type,
        is_complete=has_a_word and tokens.TITLES.issuperset(missing),
        lacks_words=bool(missing),
        has_surname=has_a_word and name_words[-1:] != missing[-1:],
        has_extra_words=bool(extra),
    )


def _may_stand_for(typed: str, known: str) -> bool:
    if len(known) <= MAX_SHORT_LENGTH and len(typed) > 1:
        return sorted(typed) == sorted(known) or tokens.compute_phonetic_key(typed) == tokens.compute_phonetic_key(
            known
        )
    return similarity.compute_word_similarity(typed, known) > 0
