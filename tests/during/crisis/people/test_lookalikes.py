"""The rules that raise the question "the same people?", and that count while it waits."""

import pytest

from boucle.during.cases.engine import doubts, lookalikes
from boucle.during.cases.engine.matching import build_name_key

HOME = "3 rue du Pont"


def entry(pk, name="", address="", phones="", origin="self", is_site=False):
    return lookalikes.Entry(pk, pk, origin, name, phones, address, is_site)


@pytest.mark.parametrize(
    ("listed", "new", "is_asked"),
    [
        (entry(1, "Awa N'Diaye"), entry(2, "Ndiaye"), True),
        (entry(1, "Legoff"), entry(2, "Famille Le Goff"), True),
        (entry(1, "Roux", phones="+33639980001"), entry(2, "Fabre", phones="+33639980001"), True),
        (entry(1, "Roux", HOME), entry(2, address="3, Rue du pont"), True),
        (entry(1, "Roux", HOME), entry(2, "Fabre", HOME), False),
        (entry(1, "Roux", "rue du Pont"), entry(2, address="rue du Pont"), False),
        (entry(1, "Roux", origin="register"), entry(2, "Roux", origin="register"), False),
        (entry(1, "Camping des Pins", is_site=True), entry(2, "Roux", "camping des pins"), True),
    ],
)
def test_who_is_a_lookalike(listed, new, is_asked):
    assert lookalikes.Index([listed, new]).find(new, distinct=(), new={2}) == (1 if is_asked else None)
    if is_asked and not listed.is_site:
        assert lookalikes.Sieve([new]).may_resemble(build_name_key(listed.name), listed.phones, listed.address)


def test_of_two_namesakes_the_one_at_the_same_address_comes_first():
    index = lookalikes.Index([entry(1, "Roux", "9 rue Haute"), entry(2, "Jo Roux", HOME)])
    assert [index.find(entry(3, "Roux", HOME), distinct=each, new={3}) for each in ((), {2}, {1, 2})] == [2, 1, None]


@pytest.mark.parametrize(
    ("entries", "in_doubt"),
    [
        ([(1, None, False, False, 3), (2, 1, False, False, 2), (3, 2, False, False, 3)], 5),
        ([(1, 2, False, False, 3), (2, 1, False, False, 3)], 3),
        ([(1, None, False, False, 0), (2, 1, False, False, 3)], 0),
        ([(1, None, False, True, 0), (2, 1, False, False, 3)], 3),
        ([(1, None, True, True, 5), (2, 1, False, False, 4), (3, 1, False, False, 4)], 5),
    ],
)
def test_the_lower_reading(entries, in_doubt):
    assert doubts.count_doubtfully_safe([doubts.Entry(*each, evacuated=0) for each in entries]) == in_doubt
