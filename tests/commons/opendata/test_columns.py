"""Columns are recognised by the names that people give them; what is about a person is never shown."""

import pytest

from boucle.commons.opendata.engine import cells, mapping
from boucle.commons.opendata.queries import imports
from boucle.foundation.situations import actions as situations_actions


@pytest.fixture
def targets() -> frozenset[str]:
    return frozenset(imports.get_column_targets("initiative"))


@pytest.mark.parametrize(
    ("column", "target"),
    [
        ("Nom de l’association", "title"), ("nom_structure", "title"), ("NOM", "title"), ("Intitulé *", "title"),
        ("Adresse e-mail", "public_email"), ("Téléphone de la structure", "public_phone"), ("Public", "audiences"),
        ("matériel", "title"), ("Code_Postal", "postal_code"), ("Date de début (JJ/MM/AAAA)", "starts_on"),
        ("Adresse du lieu", "address"), ("presentation_resume", "text"), ("Horaires d'ouverture", "hours"),
        ("addr:city", "commune"), ("contact:phone", "public_phone"), ("Type de structure", "theme"),
        ("Responsable", "contact_name"), ("Téléphone du président", "contact_phone"),
        ("Email contact", "contact_email"), ("Opening hours", "hours"), ("E-mail", "public_email"),
    ],
)  # fmt: skip
def test_a_header_is_recognised_as_people_write_it(targets: frozenset[str], column: str, target: str) -> None:
    assert mapping.guess_columns([column], targets) == {column: target}


@pytest.mark.parametrize(
    "column", ["Adresse du responsable", "Date de naissance", "Observations internes", "Adhérents"]
)
def test_what_nobody_should_read_is_left_out(targets: frozenset[str], column: str) -> None:
    assert mapping.guess_columns([column], targets) == {}


def test_next_to_a_first_name_column_a_name_column_is_personal(targets: frozenset[str]) -> None:
    assert mapping.guess_columns(["Association", "Nom", "Prénom", "Portable"], targets) == {
        "Association": "title", "Nom": "contact_name", "Prénom": "contact_name", "Portable": "contact_phone",
    }  # fmt: skip


def test_an_initiative_and_its_structure_are_told_apart(targets: frozenset[str]) -> None:
    assert mapping.guess_columns(["Nom de la structure", "Nom de l'initiative"], targets) == {
        "Nom de la structure": "organisation", "Nom de l'initiative": "title",
    }  # fmt: skip


@pytest.mark.parametrize(
    ("category", "theme"),
    [
        ("Prêt de vélos", "velos"), ("Prêt de couvertures", "couvertures"), ("Prêt de batteries", "lampes-batteries"),
        ("Soupe chaude", "repas-chauds"), ("Courses à domicile", "manger"), ("Écoute téléphonique", "ecoute"),
        ("Permanence de soins", "soins"), ("Nettoyage après la crue", "nettoyage-reparation"),
        ("Lecture à voix haute", "culture"), ("surgicalMasks", "protections"), ("chronobiologie", ""),
    ],
)  # fmt: skip
def test_a_category_means_a_theme_by_what_it_is_about(category: str, theme: str, db: None) -> None:
    situations_actions.load_themes()
    assert mapping.guess_theme(category, imports.list_theme_names(None)) == theme


def test_details_read_as_the_spreadsheet_showed_them() -> None:
    row = {"Tarif": "2.5", "Prix": "10", "Places": "2", "Gratuit": "false", "Le": "2027-02-03"}
    shown = [line.partition(" : ")[2] for line in cells.format_cell_list(row, row).splitlines()]
    assert shown == ["2,50 €", "10 €", "2", "non", "03/02/2027"]
