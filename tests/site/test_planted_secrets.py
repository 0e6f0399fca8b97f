"""What is private stays private: marked words stand in everything that is not public, and no route lets one out."""

import re

import pytest
from django.test import Client

from tests.factories import accounts
from tests.site import planted
from tests.site.planted import Answer

MOST_QUESTIONS = 700
MARKED = re.compile(f"{planted.SECRET}|{planted.PHONE}|{planted.POINT}", re.IGNORECASE)
BEFORE, AFTER = 60, 30  # signs around a marked word that say where it stands


def leaks(answers: dict[str, Answer]) -> list[str]:
    """Addresses with a marked word, and where it stands."""
    return [
        f"{address}: {answer.text[max(0, found.start() - BEFORE) : found.end() + AFTER]}"
        for address, answer in answers.items()
        if (found := MARKED.search(answer.text))
    ]


@pytest.mark.django_db
def test_no_route_of_the_site_lets_a_private_word_out() -> None:
    """Read by a passer-by, then by somebody who is signed in and has nothing to do here."""
    town = planted.plant()
    stranger = Client()
    stranger.force_login(accounts.stranger())
    for client in (Client(), stranger):
        answers = planted.walk(client, town)
        assert leaks(answers) == []
        assert len(answers) < MOST_QUESTIONS
        opened = [each for each in town.references["s"] if planted.SHOWN in answers[f"/s/{each}/entries/"].text]
        assert len(opened) == len(town.references["s"]) - 2, "all but the directory and the draft have public lines"
        for start in ("f", "testimonies", "l", "b", "a", "c", "n"):
            pages = [f"/{start}/{each}/" for each in town.references[start]]
            assert [answers[page].status for page in pages] == [200] * len(pages), start
