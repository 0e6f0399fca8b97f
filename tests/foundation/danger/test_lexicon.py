"""The lexicon's compiled patterns mean what was written."""

import re

import pytest

from benchmarks.training.danger import FOLDER
from boucle.foundation.danger.engine import lexicon


def test_factored_patterns_find_the_same_concepts(monkeypatch):
    files = [lexicon.SOURCE, *FOLDER.glob("*.csv")]
    texts = [lexicon.normalize(line) for file in files for line in file.read_text("utf-8").splitlines()]
    found = list(map(lexicon.find_concepts, texts))
    monkeypatch.setattr(lexicon, "_factor", "|".join)
    monkeypatch.setattr(lexicon, "_load_patterns", lexicon._load_patterns.__wrapped__().copy)
    assert found == list(map(lexicon.find_concepts, texts))
    assert sum(map(bool, found)) > 1000


@pytest.mark.parametrize("word", ["feu", "feux", "fume", "fumes", "eau", "leau"])
def test_optional_letters_and_repeated_branches_survive_factoring(word):
    assert re.fullmatch(lexicon._factor(["feu", "feu", "feux", "fumes?", "fume[z]", "l?eau"]), word)


def test_every_choice_is_in_brackets_as_factoring_needs():
    text = lexicon.SOURCE.read_text("utf-8")
    brackets = re.compile(r"\([^()\n]*\)")
    while brackets.search(text):
        text = brackets.sub("", text)
    assert "|" not in text
