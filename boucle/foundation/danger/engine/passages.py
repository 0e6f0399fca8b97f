"""Splits a long message, so that one grave sentence is not diluted by everything around it."""

import re

MAX_WORDS = 28
MIN_WORDS = 4  # a shorter sentence means little without its neighbours
_SENTENCE_END = re.compile(r"(?<=[.!?…])\s+|\n")


def split_passages(text: str) -> list[str]:
    """A short text whole; of a long one, each sentence alone, and with as many of the next ones as fit."""
    sentences = [words for sentence in _SENTENCE_END.split(text) if (words := sentence.split())]
    step = MAX_WORDS // 2
    pieces = [
        words[start : start + MAX_WORDS] for words in sentences for start in range(0, max(1, len(words) - step), step)
    ]
    passages, end = [], 0
    window: list[str] = []
    for piece in pieces:
        previous_end = end
        while end < len(pieces) and len(window) + len(pieces[end]) <= MAX_WORDS:
            window += pieces[end]
            end += 1
        if end > previous_end:
            passages.append(" ".join(window))
        del window[: len(piece)]
    if len(passages) > 1:
        passages += [" ".join(piece) for piece in pieces if len(piece) >= MIN_WORDS]
    return list(dict.fromkeys(passages))
