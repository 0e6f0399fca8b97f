"""The rules that raise the question "the same people?", and that count while it waits."""

import pytest

from boucle.during.cases.engine import arrivals, doubts, lookalikes
from boucle.during.cases.engine.matching import Query
from boucle.foundation.core.person_names import build_name_key

pytestmark = pytest.mark.essential

HOME = "3 rue du Pont"
HOUSES = {HOME: "3", "3, Rue du pont": "3", "3b rue du Pont": "3b", "3B rue du Pont": "3b"}  # their keys


def entry(pk, name="", address="", phones="", origin="self", is_site=False):
    return lookalikes.Entry(pk, pk, origin, name, phones, address, is_site, HOUSES.get(address, ""))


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
        (entry(1, "Camping des Pins", is_site=True), entry(2, address="camping pins"), True),
        (entry(1, "Camping des Pins", is_site=True), entry(2, "Roux", "camping des lacs"), False),
        (entry(1, "Camping des Pins", is_site=True), entry(2, "Roux", "camping des pins", origin="register"), False),
        (entry(1, "Roux", "3b rue du Pont"), entry(2, address="3B rue du Pont"), True),
    ],
)
def test_who_is_a_lookalike(listed, new, is_asked):
    assert lookalikes.Index([listed, new]).find(new, distinct=(), new={2}) == (1 if is_asked else None)
    if is_asked and not listed.is_site:
        assert lookalikes.Sieve([new]).may_resemble(build_name_key(listed.name), listed.phones, listed.house)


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
        ([(1, None, True, False, 0), (2, 1, False, False, 4), (3, 2, False, False, 4)], 4),
    ],
)
def test_the_lower_reading(entries, in_doubt):
    assert doubts.count_doubtfully_safe([doubts.Entry(*each, evacuated=0) for each in entries]) == in_doubt


def test_the_smaller_of_two_lookalikes_was_evacuated_twice():
    entries = [doubts.Entry(1, None, False, False, 0, 3), doubts.Entry(2, 1, False, False, 0, 2)]
    assert doubts.count_evacuated_twice(entries) == 2


def test_a_whole_name_beats_a_phone_which_beats_part_of_a_name_and_the_oldest_wins_a_tie():
    phone = "+33639980001"
    index = lookalikes.Index([entry(1, "Roux"), entry(2, "Roux"), entry(3, "Fabre", phones=phone), entry(4, "Jo Roux")])
    new = entry(5, "Jo Roux", phones=phone)
    assert [index.find(new, distinct=each, new={5}) for each in ((), {4}, {3, 4})] == [4, 3, 1]


def test_of_two_new_entries_only_the_later_asks():
    entries = [entry(1, "Roux"), entry(2, "Roux")]
    assert [lookalikes.Index(entries).find(each, distinct=(), new={1, 2}) for each in entries] == [None, 1]


def test_the_sieve_drops_a_stranger():
    assert not lookalikes.Sieve([entry(1, "Roux", HOME)]).may_resemble("fabre", "", "9 rue Haute")


def test_an_arrival_repeats_only_the_last_one_like_it():
    lines = [("Jo Roux", 2), ("Jo Roux", 2), ("Roux", 2), ("Jo Roux", 1)]
    earlier = [arrivals.Arrival(pk, *line) for pk, line in enumerate(lines)]
    new = arrivals.Arrival(9, "Jo Roux", 2)
    assert arrivals.find_twin(new, earlier) == [earlier[1]]
    assert arrivals.find_excess(new, earlier, expected=8) == [earlier[2]]


def test_a_name_key_ignores_titles_accents_and_order():
    assert build_name_key("Mme MARTIN Léa") == "lea martin"


def test_a_search_finds_six_digits_of_a_phone_or_a_whole_house_number():
    assert [Query(each).finds("Roux", HOME, "+33639981234") for each in ("981234", "81234")] == [True, False]
    assert [Query("3").finds("", each, "") for each in ("3", "13 rue Haute")] == [True, False]


def test_a_search_for_a_street_ignores_the_suffix_of_a_house_number():
    assert all(Query(each).may_be_in("rue du Pont") for each in ("3 bis pont", "3b pont", "3 b pont"))
    assert not Query("3 rue du Pô Li").may_be_in("rue du Pont")


def test_two_entries_that_resemble_one_of_another_crisis_are_safe_once():
    entries = [doubts.Entry(pk, similar_to=9, is_site=False, is_grave=False, safe=2, evacuated=0) for pk in (1, 2)]
    assert doubts.count_doubtfully_safe(entries) == 2
