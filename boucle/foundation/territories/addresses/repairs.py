"""Correct an address that matched no street well. Fixes cover spaces, the street type and numbers in words."""

import re
from collections.abc import Callable, Collection, Iterator, Sequence
from itertools import groupby, pairwise

from rapidfuzz.distance import OSA

from boucle.foundation.core import text
from boucle.foundation.territories.addresses import address_parser, tokens

MAX_REPAIRS = 6
GLUED_NUMBER = re.compile(r"(?<=[a-z]{2})(?=\d)|(?<=\d)(?!(?:bis|ter|quater|i?eme|ere)\b)(?=[a-z]{3})")
NUMBER_WORDS = {**tokens.NUMBERS, "vingts": 20, "septante": 70, "nonante": 90, "cent": 100, "cents": 100}
NUMBER_WORDS |= {"mil": 1000, "mille": 1000}
COMMON_WORDS = tokens.STREET_TYPES | tokens.ARTICLES | tokens.TITLES | frozenset(address_parser.LATIN_SUFFIXES)


def list_repairs(line: str, select_known: Callable[[Collection[str]], set[str]]) -> list[str]:
    """Return corrected spellings, the likeliest first. `select_known` keeps the words that occur in street names."""
    folded = text.fold(line[: address_parser.MAX_INPUT_LENGTH])
    original = re.findall(r"[a-z0-9]+|,", folded)[: address_parser.MAX_WORDS]
    words = _convert_numbers(re.findall(r"[a-z0-9]+|,", GLUED_NUMBER.sub(" ", folded))[: address_parser.MAX_WORDS])
    pieces = {piece for word in words for halves in _list_splits(word) for piece in halves}
    pieces |= {*words, *(first + second for first, second in pairwise(words))}
    known = select_known(pieces) | COMMON_WORDS
    ranked = [each for _rank, each in sorted(_list_edits(words, known), key=lambda edit: -edit[0])]
    return [" ".join(each) for each in [words, *ranked] if each != original][:MAX_REPAIRS]


def _list_splits(word: str) -> list[tuple[str, str]]:
    return [(word[:cut], word[cut:]) for cut in range(1, len(word))] if word.isalpha() and len(word) <= 30 else []


def _list_edits(words: list[str], known: Collection[str]) -> Iterator[tuple[float, list[str]]]:
    """Yield `(rank, words)` for each possible single correction. A higher rank means a likelier correction."""
    for index, word in enumerate(words):
        before = words[:index]
        after = words[index + 1 :]
        if after and word.isalpha() and word + after[0] in known:
            yield 3, [*before, word + after[0], *after[1:]]
        if not any(each.isalpha() and len(each) > 1 and each not in address_parser.LATIN_SUFFIXES for each in before):
            types = (each for each in sorted(tokens.STREET_TYPES) if OSA.distance(word, each, score_cutoff=1) == 1)
            yield from ((2.5, [*before, each, *after]) for each in types)
        for halves in _list_splits(word) if word not in known else ():
            found = [half for half in halves if half in known or tokens.normalize_word(half) in known]
            if len(found) == 2 or (found and len(found[0]) > 2 and min(map(len, halves)) > 2):
                yield len(found) + len("".join(found)) / 100, [*before, *halves, *after]


def _convert_numbers(words: Sequence[str]) -> list[str]:
    """Convert numbers written in words to digits: `quatre vingt dix huit` becomes `98`."""
    joined = [word for index, word in enumerate(words) if word != "et" or words[index - 1] not in NUMBER_WORDS]
    converted = []
    for is_number, group in groupby(joined, key=NUMBER_WORDS.__contains__):
        run = list(group)
        converted += [str(_parse_number_words(run))] if is_number else run
    return converted


def _parse_number_words(words: Sequence[str]) -> int:
    total = last = 0
    for value in map(NUMBER_WORDS.__getitem__, words):
        is_multiplier = 0 < last < 20 and (value >= 100 or (value, last) == (20, 4))
        total, last = (total - last + last * value, last * value) if is_multiplier else (total + value, value)
    return total
