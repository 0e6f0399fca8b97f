"""Helpers that `test_planted_secrets.py` shares with other tests."""

import re

from tests.site import planted
from tests.site.planted import Response

MARKED = re.compile(f"{planted.SECRET}|{planted.PHONE}|{planted.POINT}", re.IGNORECASE)
BEFORE, AFTER = 60, 30  # characters of context around a marker


def leaks(answers: dict[str, Response]) -> list[str]:
    """List the URLs whose response contains a marker, with its context."""
    return [
        f"{address}: {answer.text[max(0, found.start() - BEFORE) : found.end() + AFTER]}"
        for address, answer in answers.items()
        if (found := MARKED.search(answer.text))
    ]
