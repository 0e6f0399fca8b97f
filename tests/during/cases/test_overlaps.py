"""A site and its residents count the same people once."""

import pytest

from boucle.during.cases.engine.overlaps import find_within_site

pytestmark = pytest.mark.essential


@pytest.mark.parametrize(
    ("site", "residents", "checked_in", "within"),
    [
        pytest.param({"arrived": 40}, {"left": 40}, 40, {"arrived": 40}, id="its manager also fills in the form"),
        pytest.param({"arrived": 40}, {"arrived": 4}, 40, {}, id="a family has its own line in the register"),
        pytest.param({"arrived": 40}, {"help": 1}, 40, {}, id="somebody in danger is not among the arrivals"),
        pytest.param({"arrived": 3, "to_warn": 37}, {"left": 4}, 3, {"arrived": 3, "to_warn": 1}, id="some arrived"),
        pytest.param({"left": 40}, {"left": 4, "arrived": 5}, 0, {"left": 9}, id="nobody checked in under the site"),
    ],
)
def test_residents_are_found_among_their_sites_people(site, residents, checked_in, within):
    assert find_within_site(site, residents, checked_in) == within
