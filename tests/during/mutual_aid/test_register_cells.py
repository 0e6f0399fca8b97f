"""The register's remarks stay readable."""

import io

import xlsxwriter
from django.utils import translation

from boucle.during.mutual_aid.register import parser, refusals


def test_a_numeric_birth_date_is_read_and_a_contact_is_labelled_once():
    content = "Nom;Téléphone;Né(e) le;Personne à contacter Nom\nRoux;04 65 71 00 01;12500;Gay\nGil;;1934;\n"
    first, second = parser.parse_register(io.BytesIO(content.encode()), "list.csv").people
    assert "22/03/1934 (12500)" in first.remarks
    assert any(line.startswith("Personne à contacter Nom") for line in first.remarks.splitlines())
    assert second.remarks.endswith(" 1934")


def test_a_phone_after_a_second_contact_is_labelled_as_theirs():
    content = "Nom;Téléphone;Référent;Tél. 1;Contact 2;Tél. 2\nRoux;0465710001;Gay;0639980001;Gil;0639980002\n"
    (person,) = parser.parse_register(io.BytesIO(content.encode()), "list.csv").people
    assert "Contact 2, Tél. 2" in person.remarks and "Référent, Tél. 1" in person.remarks


def test_a_move_or_a_past_exit_date_is_reported_and_the_person_is_kept() -> None:
    content = (
        "Nom;Adresse;Téléphone;Date de sortie;Motif\n"
        "Durand;3 rue Haute;04 66 80 44 02;27/06/2020;\n"
        "Noel;5 rue Haute;04 66 80 44 03;;déménagement\n"
        "Cros;7 rue Haute;04 66 80 44 04;27/06/2099;\n"
    )
    parsed = parser.parse_register(io.BytesIO(content.encode()), "registre.csv")
    assert len(parsed.people) == 3
    assert [warning.split()[0] for warning in parsed.warnings if "déménagement" in warning] == ["Durand", "Noel"]


def test_only_a_refusal_to_be_registered_leaves_a_person_out():
    content = (
        "Nom;Accord inscription;Accord SMS;Remarques\nRoy;non;;\nHuc;oui;non;refuse l’aide à domicile\n"
        "Gay;;;Ne souhaite pas être inscrite\nPic;non renseigné;;refuse l’inscription au portage de repas\n"
    )
    parsed = refusals.drop_refusals(parser.parse_register(io.BytesIO(content.encode()), "list.csv"))
    assert [person.name for person in parsed.people] == ["Huc", "Pic"]
    assert [warning[:3] for warning in parsed.warnings] == ["Roy", "Gay"]


def test_a_hidden_column_stays_out_of_the_remarks_and_a_hidden_sheet_is_reported():
    file = io.BytesIO()
    with xlsxwriter.Workbook(file) as workbook:
        for name in ("Nord", "Sud"):
            sheet = workbook.add_worksheet(name)
            sheet.write_row(0, 0, ["Nom", "Téléphone", "Revenus"])
            sheet.write_row(1, 0, [f"Ida {name}", "06 39 98 00 01", "modestes"])
            sheet.set_column(2, 2, options={"hidden": True})
        sheet.hide()
    parsed = parser.parse_register(file, "registre.xlsx")
    assert [person.remarks for person in parsed.people] == ["", ""]
    assert any("Sud" in each and "feuille" in each and "masquée" in each for each in parsed.warnings)


def test_bare_ditto_marks_a_care_home_and_a_neighbours_number_are_read():
    content = (
        'Nom;Adresse;Téléphone;Remarque\nAnna;8 rue Neuve;04 65 71 00 01;seule\nMarc;";";"\n'
        "Jean;9 rue Neuve;04 65 71 00 02 (voisine);parti en EHPAD\n"
    )
    parsed = parser.parse_register(io.BytesIO(content.encode()), "list.csv")
    anna, marc, jean = parsed.people
    assert (marc.address, marc.phones) == (anna.address, anna.phones) and "04 65 71 00 02" in jean.remarks
    assert any(each.startswith("Jean") for each in parsed.warnings) and "(voisine)" in parsed.call_warnings[0]


def test_a_number_set_aside_is_reported_with_the_numbers_that_remain() -> None:
    content = "Nom;Téléphone\nRoux;0465710001 (ne répond plus, appeler sa fille 0639980001)\nGil;0639980002 (fils)"
    with translation.override("en"):
        first, second = parser.parse_register(io.BytesIO(content.encode()), "list.csv").call_warnings
    assert "does not answer" in first and first.endswith("Numbers to call: 0465710001.")
    assert second.endswith("has no number to call.")
