"""Locate and combine the tagged passages of a text, given as [start, end] character offsets."""

import re
from collections.abc import Iterable, Sequence

Span = Sequence[int]


def find_span(text: str, passage: str) -> list[int] | None:
    """Return the first occurrence of the passage, ignoring case, spacing and the kind of apostrophe."""
    words = [re.sub("['’]", "['’]", re.escape(word)) for word in passage.split()]
    found = re.search(r"\s+".join(words), text, re.IGNORECASE) if words else None
    return list(found.span()) if found else None


def merge_spans(spans: Iterable[Span]) -> list[list[int]]:
    merged: list[list[int]] = []
    for start, end in sorted(map(tuple, spans)):
        if merged and start <= merged[-1][1]:
            merged[-1][1] = max(merged[-1][1], end)
        else:
            merged.append([start, end])
    return merged


def split_text(text: str, spans: Iterable[Span]) -> list[tuple[str, bool]]:
    """Cut the text into consecutive pieces. Each piece comes with whether it is inside a span."""
    cuts = [0, *(offset for span in merge_spans(spans) for offset in span), len(text)]
    return [(text[cuts[index] : cuts[index + 1]], index % 2 == 1) for index in range(len(cuts) - 1)]


def extract(text: str, spans: Sequence[Span]) -> str:
    """Return the passages joined by an ellipsis, or the whole text if there is none."""
    return " […] ".join(text[start:end] for start, end in merge_spans(spans)) or text
