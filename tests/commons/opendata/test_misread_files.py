"""Ordinary lists that were once misread without a word."""

import io

import pytest
import xlsxwriter

from boucle.commons.moderation.actions import decide
from boucle.commons.opendata.actions import batches, runs
from boucle.commons.opendata.queries import imports
from boucle.during.initiatives.enums import decode_audiences
from boucle.foundation.core import isolation
from boucle.foundation.files.engine import projections
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.situations import actions as situations_actions
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories import data
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.commons.opendata.conftest import SHARED
from tests.commons.opendata.import_helpers import list_row_messages, read, run_import
from tests.factories import accounts
from tests.foundation.files.workbooks import mark_xlsx, write_xlsx

CASES = SHARED / "cases" / "files"
needs_cases = pytest.mark.shared


@scenes.scene
def ain():
    situations_actions.load_themes()
    territories_actions.load_territories(
        places=data.list_places(countries=["FR"], departments=["01", "69", "07", "28"])
    )
    return territories_actions.open_territory(territory=Territory.objects.get(code="FR-01"))


@pytest.fixture
def load(ain):
    users = {}

    def load_file(name, content=None, territory=ain):
        user = users.setdefault(territory, users.get(territory) or accounts.coordinator(territory))
        content = content or (CASES / name).read_bytes()
        run = read(territory, content, name, user=user, choices=runs.ImportChoices(publishes=True))
        run.counts = run_import(run)
        run.report = " ".join([*imports.format_run_notes(run), *list_row_messages(run)])
        return run

    return load_file


def stored(*names):
    return list(Contribution.objects.order_by("pk").values_list(*names, flat=len(names) == 1))


@needs_cases
def test_a_file_name_and_a_row_number_do_not_make_two_things_the_same(load):
    load("01-first-town/liste.csv")
    assert load("01-second-town/liste.csv").counts == {"taken": 2}
    assert load("02-sorted-and-numbered-again.csv").counts == {"known": 3}
    assert stored("territory__name", "number") == [("Gex", 1)] * 3 + [("Oyonnax", 1)] * 2


def test_a_corrected_list_revises_only_what_changed_even_back(load):
    header = "N°;Nom;Commune;Thème;Complet\n"
    first = header + "1;Salle A;Gex;logement;non\n2;Gymnse du parc;Gex;logement;non\n3;Foyer;Gex;logement;non\n"
    second = header + "1;Salle B;Gex;logement;non\n2;Salle A;Gex;logement;oui\n3;Gymnase du parc;Gex;logement;non\n"
    load("liste.csv", first)
    assert load("liste.csv", second + "4;Foyer;Gex;logement;non\n").counts == {"taken": 1, "revised": 2, "known": 1}
    assert load("liste.csv", second.replace("oui", "non")).counts == {"revised": 1, "known": 2}
    assert stored("title") == ["Salle A", "Gymnase du parc", "Foyer", "Salle B"]
    assert load("liste.csv", first.replace("Gex", "Belley")).counts == {"taken": 3}


@needs_cases
def test_dates(load):
    load("03-two-days-at-one-place.csv")
    assert "6/25/2027" in load("05-month-first.csv").report
    load("fête.csv", "Nom;Commune;Thème;Dates\nFête;Gex;liens;du lundi 4 au mercredi 6 janvier 2027\n")
    assert [f"{start:%d/%m} {end:%d/%m}" for start, end in stored("initiative__starts_on", "initiative__ends_on")] == [
        *("11/01 11/01", "14/01 14/01", "04/01 25/06", "13/02 05/06", "02/03 30/11", "03/02 07/04", "04/01 06/01")
    ]
    assert load("03-two-days-at-one-place.csv").counts == {"known": 2}


@needs_cases
def test_only_a_clear_yes_marks_a_place_as_full(load):
    assert "pas encore" in load("04-full-or-not.csv").report
    assert [title for title, is_full in stored("title", "initiative__is_full") if is_full] == ["Dortoir du collège"]


@needs_cases
@pytest.mark.parametrize(("corner", "first_line"), [("A2", 3), ("B3", 4)])
def test_merged_cells_anywhere_in_a_worksheet(load, corner, first_line):
    assert load(f"06-merged-cells-from-{corner}.xlsx").rows.first().number == first_line
    assert stored("territory__name") == ["Gex", "Gex", "Oyonnax", "Oyonnax", "Belley", "Nantua"]


@needs_cases
def test_a_postal_code_never_moves_a_named_commune(load):
    run = load("07-code-and-name-in-the-rhone.csv", territory=Territory.objects.get(code="FR-69"))
    assert stored("territory__name") == ["Villeurbanne", "L'Arbresle", "Le Perréon"]
    assert all(words in run.report for words in ("69500", "Brou (28160)", "Saint-Priest (07000)"))


@needs_cases
def test_addresses_in_one_cell_or_several(load):
    load("08-house-number-in-its-own-column.csv")
    load("08-commune-inside-the-address.csv")
    assert set(stored("address", "territory__name")) == {
        *(("3 rue des Tilleuls", "Gex"), ("12 avenue du Lac", "Gex")),
        *(("3 place du Puits", "Oyonnax"), ("8 chemin Vert", "Oyonnax")),
    }


@needs_cases
def test_the_answers_to_a_form(load):
    assert "Horodateur" in load("10-answers-to-a-form.csv").report
    assert [(title, text[:10]) for title, text in stored("title", "text")] == [
        ("Au Pain Levé", "Pain livré"),
        ("Les Quatre Saisons", "Paniers de"),
    ]


@needs_cases
def test_headings_give_the_theme_and_idem_the_cell_above(load):
    assert "ALIMENTATION" in load("11-headings-between-rows.csv").report
    assert stored("territory__name", "theme__slug") == [("Gex", "manger"), ("Gex", "manger"), ("Oyonnax", "logement")]


@needs_cases
def test_a_stray_cell_costs_no_memory(load, monkeypatch):
    monkeypatch.setattr(isolation.FILES, "memory_mib", 350)
    name = "12-one-cell-on-the-last-row.xlsx"
    assert "1048576" in load(name).report and len(stored("title")) == 3


def test_lambert_coordinates_are_converted(load):
    assert "Lambert-93" in load("l93.csv", "Nom;Thème;X (L93);Y (L93)\nAbri;logement;935 000,5;6586000\n").report
    assert stored("lat", "lon") == [pytest.approx((46.332986, 6.055707), abs=2e-6)]


@pytest.mark.parametrize(
    ("x", "y", "expected"),
    [
        (235000, 148000, (50.636446, 5.570371)),
        (40000, 200000, (51.099638, 2.798262)),
        (735000, 648000, (50.63635, 5.570346)),
    ],
)
def test_belgian_coordinates_are_told_apart_by_their_range(x, y, expected):
    lon, lat = projections.find_transformer(projections.find_lambert(x, y)).transform(x, y)
    assert (lat, lon) == pytest.approx(expected, abs=2e-5)


@pytest.mark.parametrize(("old", "new"), [("3 rue", "33 rue"), ("Granit", "Granite")])
def test_a_dry_run_does_not_change_what_the_import_does(load, ain, old, new):
    rows = "Nom;Thème;Adresse;Commune;Description\nBuffet Granit;manger;3 rue Haute;Gex;Un repas chaud.\n"
    rows += "Soupe;manger;1 rue Basse;Gex;Le midi.\nPain;manger;2 rue Neuve;Gex;Le soir.\n"
    first = load("liste.csv", rows)
    run = read(ain, rows.replace(old, new), "liste.csv", user=first.user, choices=runs.ImportChoices(publishes=True))
    batches.start_dry_run(run=run)
    batches.process_batch(run_id=run.pk)
    run.refresh_from_db()
    assert run_import(run) == {"revised": 1, "known": 2}
    assert Contribution.objects.count() == 3


@pytest.mark.parametrize(
    ("header", "state"), [("Date de naissance", "published"), ("Né le", "published"), ("Date", "proposed")]
)
def test_a_date_of_birth_is_not_published(load, header, state):
    load("liste.csv", f"Association;Thème;Commune;{header}\nCoup de Pouce;manger;Gex;12/03/1951\n")
    ((found, starts_on),) = stored("state", "initiative__starts_on")
    assert (found, starts_on is None) == (state, state == "published")


@pytest.mark.parametrize(
    ("cell", "audiences", "is_quoted"),
    [
        ("pas de familles", [], True),
        ("tous sauf enfants et ados", [], True),
        ("femmes seules", [], True),
        ("familles, réfugiés", ["families"], True),
        ("personnes âgées, sans domicile fixe", ["elderly", "homeless"], False),
        ("Tout public", [], False),
    ],
)
def test_an_audience_is_never_inverted_or_widened_silently(load, cell, audiences, is_quoted):
    run = load("liste.csv", f"Nom;Thème;Commune;Public;Description\nCantine;manger;Gex;{cell};Un repas.\n")
    ((bits, description),) = stored("initiative__audiences", "text")
    assert (decode_audiences(bits), cell in description, cell in run.report) == (audiences, is_quoted, is_quoted)


@pytest.mark.parametrize(
    ("cell", "is_reported"),
    [("lundi 9h-12h et 2h-5h", True), ("lundi 1h30-4h", True), ("lundi 02h-05h", False), ("lundi 20h-7h", False)],
)
def test_hours_that_may_be_in_the_afternoon_are_reported(load, cell, is_reported):
    run = load("liste.csv", f"Nom;Thème;Commune;Horaires\nCantine;manger;Gex;{cell}\n")
    assert ("après-midi" in run.report, cell in stored("initiative__hours")[0]) == (is_reported, is_reported)


def test_a_place_whose_status_is_closed_is_not_published(load):
    run = load(
        "liste.csv", "Nom;Thème;Commune;Statut\nCantine;manger;Gex;fermé définitivement\nSoupe;manger;Gex;ouvert\n"
    )
    assert stored("title") == ["Soupe"]
    assert "fermé définitivement" in run.report


def test_hidden_and_struck_rows_wait_for_a_referent(load):
    lines = [["Nom", "Thème", "Commune"], *([name, "manger", "Gex"] for name in ("Soupe", "Pain", "Thé", "Riz"))]
    load("liste.xlsx", mark_xlsx(write_xlsx({"Fiches": lines}), hidden=[3], struck=4, commented=5))
    assert stored("state") == ["published", "proposed", "proposed", "published"]


def test_a_hidden_column_is_reported_and_not_published(load):
    output = io.BytesIO()
    with xlsxwriter.Workbook(output) as workbook:
        sheet = workbook.add_worksheet()
        sheet.write_row("B2", ["Nom", "Thème", "Informations", "Commune", "Accord diffusion"])
        sheet.write_row("B3", ["Soupe", "manger", "clé sous le pot", "Gex", "oui"])
        sheet.write_row("B4", ["Pain", "manger", "", "Gex", "en attente"])
        sheet.set_column("D:D", None, None, {"hidden": True})
    report = load("liste.xlsx", output.getvalue()).report
    assert "pot" not in Contribution.objects.get().text
    assert "«\u00a0Informations\u00a0» est masquée" in report


def test_columns_called_personal_are_never_public(load):
    header = "Structure;Thème;Commune;Tél perso;E-mail personnel;Adresse personnelle"
    load("liste.csv", f"{header}\nRelais;manger;Gex;05 65 99 23 01;anne@zamit.example;3 impasse Intime\n")
    assert stored("address", "initiative__public_phone", "initiative__public_email") == [("", "", "")]


def test_one_shared_title_at_another_address_does_not_make_the_same_list(load):
    header = "Nom;Activité;Commune;Adresse\n"
    load("Classeur1.csv", f"{header}Point d’eau;eau;Gex;1 rue du Nord\nDouches;eau;Gex;2 rue Haute\n")
    again = load("Classeur1.csv", f"{header}Point d’eau;eau;Gex;90 route du Sud\nGymnase;eau;Gex;3 rue Basse\n")
    assert again.counts == {"taken": 2}


def test_a_list_whose_addresses_are_all_corrected_is_the_same_list(load):
    for street in ("r. St-Roch", "rue Saint-Roch prolongée"):
        rows = (f"{name};manger;Gex;{number} {street}\n" for number, name in enumerate(("Pain", "Soupe", "Thé"), 1))
        again = load("commerces.csv", "Nom;Activité;Commune;Adresse\n" + "".join(rows))
    assert again.counts == {"revised": 3}


def test_what_the_file_keeps_back_is_not_published(load):
    rows = """Nom;Thème;Commune;Commentaire;Ne pas publier;Actif ?;Ouvert le dimanche
Épicerie du pont;Manger;Oyonnax;clé sous le pot;;oui;non
Repas du jeudi;Manger;Oyonnax;;x;oui;
Soupe du soir;Manger;Oyonnax;;non;non;
Pain du matin;Manger;Oyonnax;ne souhaite pas être publié;;;
Thé de midi;Manger;Oyonnax;FERMÉ depuis novembre;;;
"""
    run = load("liste.csv", rows.encode())
    fiche = Contribution.objects.get()
    assert fiche.title == "Épicerie du pont" and "pot" not in fiche.text
    assert run.report.count("Ligne non importée") == 4
    assert "indique «\xa0FERMÉ\xa0»" in run.report and "novembre" not in run.report


def test_a_second_header_may_swap_the_columns(load):
    rows = "Nom;Thème;Commune\nÉpicerie du pont;Manger;Oyonnax\nCOMMUNE;THÈME;NOM\nNantua;Manger;Repas du jeudi\n"
    load("liste.csv", rows.encode())
    found = Contribution.objects.order_by("pk").values_list("title", "territory__name")
    assert list(found) == [("Épicerie du pont", "Oyonnax"), ("Repas du jeudi", "Nantua")]


def test_a_corrected_list_says_what_changes_and_what_is_missing(load):
    head = "Nom;Thème;Commune;Téléphone\nSoupe du soir;Manger;Nantua;\nÉpicerie du pont;Manger;Oyonnax;04 74 00 00 0"
    load("liste.csv", f"{head}1\nRepas du jeudi;Manger;Nantua;\n".encode())
    report = load("liste.csv", f"{head}2\n".encode()).report
    assert "Modifié\u00a0: Téléphone" in report
    assert "laissées en ligne\u00a0: Repas du jeudi." in report


def test_personal_details_are_not_published_in_bulk(load):
    run = load("liste.csv", "Nom;Thème;Commune;Description\nSoupe;Manger;Nantua;Appeler 06 12 34 56 78\n".encode())
    [outcome] = decide.decide_many(contributions=Contribution.objects.all(), seen=[None], verb="publish", user=run.user)
    assert "avec son accord" in outcome.error
    assert Contribution.objects.get().state == "proposed"


def test_a_confidential_address_is_not_published_even_with_personal_data(ain):
    content = (
        "Nom;Commune;Thème;Adresse;Description;Confidentiel\n"
        "Abri;Gex;logement;21 rue des Chênes (adresse confidentielle);;\n"
        "Foyer;Gex;logement;23 rue des Chênes;Ne pas communiquer l'adresse;\n"
        "Maison;Gex;logement;25 rue des Chênes;;oui\n"
        "Permanence;Gex;logement;1 rue Haute;Accueil anonyme et confidentiel;non\n"
    )
    choices = runs.ImportChoices(publishes=True, publishes_personal_data=True)
    run = read(ain, content, "liste.csv", user=accounts.coordinator(ain), choices=choices)
    run_import(run)
    assert stored("title") == ["Permanence"]
    assert "adresse confidentielle" in " ".join(list_row_messages(run))
