"""Kinds of places by their everyday names."""

import pytest

from boucle.foundation.files.cells import kinds


@pytest.mark.parametrize(
    ("output", "code"),
    [
        ("École", "school"),
        ("École communale", "school"),
        ("Écoles", "school"),
        ("EHPAD", "care_home"),
        ("Crèche", "nursery"),
        ("Maison de repos", "care_home"),
        ("Station de pompage", "pump"),
        ("station-service", "fuel"),
        ("care_home", "care_home"),
        ("homes", "homes"),
        ("home", "homes"),
        ("ch", "hospital"),
        ("Ch. Dupont", ""),
        ("fusée", ""),
        ("", ""),
    ],
)
def test_a_place_is_recognised_by_its_everyday_name(output: str, code: str) -> None:
    assert kinds.find_kind(output, kinds.PLACE_ALIASES) == code


def test_people_are_recognised_by_their_everyday_names() -> None:
    output = ("tout public", "Seniors", "élèves", "PMR", "personnes isolées")
    assert [kinds.find_kind(each, kinds.PEOPLE_ALIASES) for each in output] == [
        "everybody", "elderly", "children", "disabled", "isolated",
    ]  # fmt: skip
