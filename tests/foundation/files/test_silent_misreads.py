"""Whichever importer reads an ordinary list, a cell is either understood or reported."""

import io

import pytest

from boucle.before.dominos.engine import reading
from boucle.before.town.importing import engine, row_parser
from boucle.commons.opendata.engine import column_content, drafts, mapping
from boucle.during.crisis.alerts.subscribers import consent, rows
from boucle.during.mutual_aid.register import parser
from boucle.foundation import files
from tests.factories import panels

TARGETS = ("title", "hours", "dates", "starts_on", "ends_on", "details")
MOBILE, LANDLINE = "06 39 98 00 01", "04 65 71 00 01"


def upload(content):
    return io.BytesIO(content.encode())


def read_fiche(header, line):
    cells = dict(zip(header.split(";"), line.split(";"), strict=True))
    guessed = column_content.complete_mapping(
        mapping.guess_columns(list(cells), TARGETS), list(cells), [cells], TARGETS
    )
    return drafts.build_draft(cells, guessed).data


def read_subscribers(content):
    people = parser.parse_register(upload(content), "a.csv").people
    return [rows.parse_row(person, "FR", consent.find_columns(people)) for person in people]


@pytest.mark.parametrize(
    ("header", "line", "hours"),
    [
        ("Lundi matin;Lundi après-midi", "9h-12h;fermé", "Tu,We,Th,Fr,Sa,Su unknown; Mo 09:00-12:00"),
        ("Jours;Matin;Après-midi", "lundi au jeudi;9h-12h;Fermé", "Mo-Th 09:00-12:00"),
        ("Lundi;Mardi au vendredi", "/;9h-12h", "Tu-Fr 09:00-12:00"),
    ],
)
def test_a_closed_cell_closes_only_its_own_period(header, line, hours):
    assert read_fiche(header, line)["hours"] == hours


def test_start_and_end_columns_may_hold_times():
    data = read_fiche("Titre;Date;Début;Fin", "Collecte;09/01/2027;9h;12h30")
    assert (data["starts_on"], data["ends_on"]) == ("2027-01-09", "2027-01-09")
    assert "09:00-12:30" in data["hours"]


def test_json_lines_leave_out_unpublished_records():
    table = files.read_table(upload('{"nom":"A","statut_fiche":0}\n{"nom":"B","statut_fiche":1}'), name="a.jsonl")
    assert [row.cells["nom"] for row in table.rows] == ["B"]
    assert [note.code for note in table.notes] == ["unpublished"]


def test_services_have_french_headers_with_units_and_the_rest_is_listed():
    problems = []
    content = "Nom;Nb habitants desservis;Temps de redémarrage (min);Couleur;Vide\nForage;4900;30;bleu;\n"
    services, _lines = reading.parse_services(upload(content), problems)
    assert (services.people[0], services.restart[0]) == (4900, 30)
    assert [problem.values for problem in problems] == [{"names": "Couleur"}]


def test_yes_no_columns_named_after_a_channel_are_consent():
    line = f"{MOBILE};a@example.org"
    by_sms, by_email = read_subscribers(f"Nom;Tél;E-mail;SMS;Mail;Chien\nA;{line};oui;non;non\nB;{line};;x;oui\n")
    assert (by_sms.destinations, by_email.destinations) == (["+33639980001"], ["a@example.org"])


@pytest.mark.parametrize(
    ("cell", "numbers"),
    [
        ("O6 39 98 00 01", []),
        ("voir dossier", []),
        (f"{MOBILE} (ancien) {LANDLINE}", ["+33465710001"]),
        (f"{LANDLINE} (fille : {MOBILE})", ["+33465710001"]),
    ],
)
def test_a_number_that_is_unusable_or_not_theirs_is_reported(cell, numbers):
    [row] = read_subscribers(f"Nom;Tél;Mail\nYon;{cell};a@example.org\n")
    assert row.numbers == numbers
    assert [cell in problem for problem in row.problems] == [True]


def test_the_register_keeps_other_people_and_addresses_apart():
    header = "Nom;Prénom;Adresse;Adresse secondaire;Téléphone;Médecin;Tél;Accord"
    parsed = parser.parse_register(
        upload(f"{header}\n;Gaston;1 rue A;Le Mas;{MOBILE};Dr Roy;{LANDLINE};non\n"), "a.csv"
    )
    assert parsed.people[0].address == "1 rue A"
    assert "Médecin, Tél" in parsed.people[0].remarks
    assert (len(parsed.warnings), len(parsed.call_warnings)) == (2, 1)


def test_a_panel_lists_representatives_and_their_consent():
    content = "Organisme;Nom du représentant;Mail;Mail du représentant\nA;Huc;oui;h@example.org\nB;Bo;;b@example.org\n"
    people = panels.parse_people(upload(content))
    assert [(each.name, each.email, bool(each.problem)) for each in people] == [
        ("Huc", "h@example.org", False),
        ("Bo", "b@example.org", True),
    ]


def test_plan_lists_read_x_y_a_deputy_number_and_an_on_call_column():
    def parse(content, cells):
        row = files.Row(2, cells)
        return row_parser.RowParser(content, engine.guess_column_mapping(list(cells), content), [row], {}, "").parse(
            row
        )

    assert parse("refuges", {"Nom": "École", "X": "4.09", "Y": "43.78"}).data["point"] == "43.78 ; 4.09"
    mayor = parse("directory", {"Fonction": "Maire", "Tél. suppléant": "639980001", "Astreinte 24h/24": "oui"})
    assert mayor.deputies == [MOBILE, ""]
    assert mayor.data["on_call"]


def test_a_panel_reads_a_category_as_the_group_and_says_that_consent_was_read():
    notes = []
    content = "Nom;Organisme;Catégorie;Accord\nHuc;CCAS;Élus;oui\n"
    assert [each.group for each in panels.parse_people(upload(content), notes)] == ["Élus"]
    assert [note.rpartition(" ")[2] for note in notes] == ["Accord.", "Organisme."]
