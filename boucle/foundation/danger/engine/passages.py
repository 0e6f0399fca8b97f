"""Split a long message into passages, so that one alarming sentence is not diluted by the text around it."""

import re

MAX_WORDS = 28
MIN_WORDS = 4  # a shorter sentence means little without its neighbours
_SENTENCE_END = re.compile(r"(?<=[.!?…])\s+|\n")


def split_passages(text: str) -> list[str]:
    """Split a long text into overlapping windows and into sentences. A short text is returned as one passage."""
    words = text.split()
    if len(words) <= MAX_WORDS:
        return [" ".join(words)] if words else []
    step = MAX_WORDS // 2
    windows = [words[start : start + MAX_WORDS] for start in range(0, len(words) - step, step)]
    sentences = [each for each in map(str.split, _SENTENCE_END.split(text)) if MIN_WORDS <= len(each) <= MAX_WORDS]
    return list(dict.fromkeys(map(" ".join, windows + sentences)))
