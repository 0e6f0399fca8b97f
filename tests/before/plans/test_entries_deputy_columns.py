"""A phone column after a deputy's column is never the holder's."""

import pytest

from boucle.before.plans.entries import queries
from boucle.before.town.importing import engine


@pytest.mark.parametrize(
    ("header", "expected"),
    [
        ("Titulaire;Tél;Suppléant;Tél (5)", "contact_name contact_phone deputy_name deputy_phone"),
        ("Nom;Téléphone;Adjoint;Téléphone adjoint", "contact_name contact_phone deputy_name deputy_phone"),
        ("Fonction;Adjoint;Tél", "function - public_phone"),
        (
            "Nom;Tél;Suppléant 1;Tél (5);Suppléant 2;Tél (7)",
            "contact_name contact_phone deputy_name deputy_phone second_deputy_name second_deputy_phone",
        ),
        ("Nom;Suppléant;Portable", "contact_name deputy_name contact_phone"),
        ("Nom;Tél;Suppléant de;Portable", "contact_name public_phone stands_in_for contact_phone"),
    ],
)
def test_phone_columns_follow_their_person(header, expected):
    columns = header.split(";")
    samples = {each: ["06 39 98 00 01" if each.startswith(("Tél", "Portable")) else "Jo Sal"] for each in columns}
    mapping = engine.add_phone_columns(engine.guess_column_mapping(columns, "directory"), samples)
    assert " ".join(field or "-" for field in mapping.values()) == expected


def test_a_total_does_not_count_an_unknown_quantity():
    totals = map(queries._format_total, ([120, 40], [120, None], [None], [0]))
    assert list(totals) == ["160", "120 + quantité inconnue", "(quantité inconnue)", "0"]
