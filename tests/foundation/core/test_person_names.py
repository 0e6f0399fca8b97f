"""Two names are the same, perhaps the same, or different."""

import pytest

from boucle.foundation.core import honorifics
from boucle.foundation.core.person_names import Likeness, Name


@pytest.mark.parametrize(
    ("one", "other", "expected"),
    [
        ("LEGOFF Hélène", "Helene Le Goff", "SAME"),
        ("Awa N'Diaye", "NDIAYE Awa", "SAME"),
        ("Paweł Nowak", "Pawel Nowak", "SAME"),
        ("MAITRE Jean", "Jean Maître", "SAME"),
        ("Mme Roux", "Madame ROUX", "SAME"),
        ("Mme Roux", "Roux", "PERHAPS"),
        ("M. et Mme Roux", "Mme Roux", "PERHAPS"),
        ("Famille Roux", "Léa Roux", "PERHAPS"),
        ("H. Le Goff", "Hélène Le Goff", "PERHAPS"),
        ("Jean Roux", "Jean-Pierre Roux", "PERHAPS"),
        ("", "Léa Roux", "PERHAPS"),
        ("M. Jean Roux", "Mme Jean Roux", "DIFFERENT"),
        ("Luc Collard", "Sophie Collard", "DIFFERENT"),
        ("Marie Roux", "Mario Roux", "DIFFERENT"),
        ("Jean Maître", "Jean Roux", "DIFFERENT"),
    ],
)
def test_the_answer_does_not_depend_on_which_name_comes_first(one, other, expected):
    assert Name(one).compare(Name(other)) == Name(other).compare(Name(one)) == Likeness[expected]


def test_no_title_changes_a_full_name():
    answers = {Name(f"{title} Odile Gentiane").compare(Name("GENTIANE Odile")) for title in honorifics.ALL}
    assert answers == {Likeness.SAME}
