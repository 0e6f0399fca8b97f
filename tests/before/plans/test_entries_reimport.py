"""A second list erases nothing silently, and rows that differ stay apart."""

import io

from django.template.loader import render_to_string
from django.utils import translation

from boucle.before.plans.entries import queries
from boucle.before.town.enums import Content
from boucle.before.town.importing import engine, importer
from boucle.before.town.models import Equipment, Refuge
from boucle.foundation.files.engine import csv_text
from boucle.foundation.lifecycle.models import ContactReading
from tests import scenes
from tests.before.plans.entries_import_helpers import outcomes, run_import
from tests.factories import plan_entries
from tests.foundation.files.workbooks import write_xlsx


@scenes.scene
def section():
    return plan_entries.section(Content.DIRECTORY)


def test_a_second_list_keeps_the_numbers_that_it_does_not_replace(section):
    both, one = "Fonction;Nom;Portable;Domicile\nMaire;Ida Roux;", "Fonction;Nom;Portable\nMaire;Ida Roux;"
    run_import(section, f"{both}06 39 98 00 01;04 65 71 00 01")
    for text in (f"{both}06 39 98 00 01;", f"{one}0639980001"):
        assert outcomes(run_import(section, text)) == ["known"]
    [row] = run_import(section, f"{one}06 39 98 00 02", is_dry_run=True).rows
    assert "06 39 98 00 01, 04 65 71 00 01 → 06 39 98 00 02, 04 65 71 00 01" in row.sentence
    assert ContactReading.objects.count() == 1
    run_import(section, f"{one}06 39 98 00 02")
    assert section.persons.get().contact.phone == "06 39 98 00 02, 04 65 71 00 01"
    run_import(section, f"{both}06 39 98 00 02;04 65 71 00 09")
    assert section.persons.get().contact.phone == "06 39 98 00 02, 04 65 71 00 09"


def test_means_that_differ_in_an_unread_column_stay_apart(db):
    section, header = plan_entries.section(Content.MEANS), "Véhicule;Immatriculation;Couleur\n"
    rows = "Minibus;AB-123-CD;\nMinibus;EF-456-GH;\nMinibus;EF-456-GH;\nCamion;;bleu\nCamion;;vert\n"
    for text in (rows, rows, "Minibus;EF-456-GH;\n"):
        run_import(section, header + text)
    names = set(Equipment.objects.values_list("name", flat=True))
    assert (names, Equipment.objects.count()) == (
        {"Minibus (AB-123-CD)", "Minibus (EF-456-GH)", "Camion", "Camion (2)"},
        4,
    )


def test_a_shop_sign_is_a_name_and_pupils_are_a_headcount():
    assert list(engine.guess_column_mapping(["Enseigne", "Élèves / résidents"], "stakes").values()) == [
        "name",
        "people",
    ]


def test_a_corrected_amount_or_condition_is_applied(db):
    section, header = plan_entries.section(Content.MEANS), "Désignation;Quantité;Unité;État\n"
    run_import(section, f"{header}Sable;2,5;tonnes;\nTractopelle;1;;en panne\nPompe;1;;en panne")
    for expected in (["updated", "updated", "known"], ["known"] * 3):
        assert outcomes(run_import(section, f"{header}Sable;4;tonnes;\nTractopelle;1;;bon\nPompe;1;;")) == expected
    stored = dict(Equipment.objects.values_list("name", "variety"))
    assert stored == {"Sable · 4 tonnes": "other", "Tractopelle": "machine", "Pompe · en panne": "water"}


def test_a_stock_of_zero_is_kept_and_a_count_of_pupils_is_recognised(db):
    section = plan_entries.section(Content.MEANS)
    run_import(section, "Matériel;Quantité\nSacs de sable;0")
    assert list(Equipment.objects.values_list("name", "quantity")) == [("Sacs de sable · 0 en stock", None)]
    run_import(section, "Matériel;Quantité\nSacs de sable;40")
    assert list(Equipment.objects.values_list("name", "quantity")) == [("Sacs de sable", 40)]
    run_import(section, "Matériel;Quantité\nSacs de sable;0")
    assert list(Equipment.objects.values_list("name", "quantity")) == [("Sacs de sable · 0 en stock", None)]
    assert engine.guess_column_mapping(["Nb élèves / résidents"], Content.STAKES) == {"Nb élèves / résidents": "people"}


def test_the_words_after_a_yes_or_no_are_kept(db):
    section, cells = plan_entries.section(Content.REFUGES), ["oui, rampe à demander", "non (3 marches)", "oui sauf WC"]
    run_import(section, "Nom;Accès PMR\n" + "\n".join(f"Salle {at};{cell}" for at, cell in enumerate(cells)))
    assert set(Refuge.objects.values_list("access", flat=True)) == {f"Accès PMR : {cell}" for cell in cells}


def test_a_changed_deputy_is_updated_and_an_unchanged_one_is_not(section):
    text = (
        "Fonction;Nom;Portable;Mail pro;Suppléant\nMaire;Ida Roux;04 65 71 00 01 (ne plus utiliser) 06 39 98 00 01;"
        "a@example.org / b@example.org;Luc Noir 06 39 98 00 02"
    )
    assert "première adresse" in run_import(section, text).rows[0].sentence
    contact = section.persons.get(function="Maire").contact
    assert (contact.email, contact.phone[:14]) == ("a@example.org", "06 39 98 00 01")
    again = run_import(section, text)
    assert again.notes == [] and "suppléant" not in again.rows[0].sentence
    assert "00 02 → Luc Noir 06 39 98 00 03" in run_import(section, text.replace("00 02", "00 03")).rows[0].sentence
    text = "Fonction;Nom;Portable;Suppléant 1;Suppléant 2\nMaire;Ida Roux;;Eva Gris;DGS\nDGS;Tom Brun;0639980004;aucun;"
    assert outcomes(run_import(section, text)) == ["updated", "new"]
    deputies = section.persons.exclude(stands_in_for=None).order_by("position")
    assert [(each.contact.name, each.contact.phone) for each in deputies] == [
        ("Eva Gris", ""),
        ("Tom Brun", "0639980004"),
    ]
    assert outcomes(run_import(section, text)) == ["known", "known"]
    text = text.replace("Tom Brun;0639980004", "Léa Vert;0639980005")
    assert "Tom Brun 0639980004 → Léa Vert 0639980005" in run_import(section, text).rows[0].sentence
    assert list(deputies.values_list("contact__name", flat=True)) == ["Eva Gris", "Léa Vert"]
    assert outcomes(run_import(section, text)) == ["known", "known"]


def test_a_bare_number_among_durations_is_reported(db):
    report = run_import(plan_entries.section(Content.MEANS), "Nom;Nombre total;Délai\nPompe;1;1h30\nTente;3;2")
    assert "2 min" in report.rows[1].sentence and report.unused_columns == []


def test_a_corrected_directory_keeps_the_files_ranks_and_names_who_moves_down(db):
    section, header = plan_entries.section(Content.DIRECTORY), "Ordre;Fonction;Nom\n"
    run_import(section, f"{header}1;Maire;Ida Roux\n2;DGS;Luc Noir\n3;Voirie;Eva Gris\n4;École;Tom Brun")
    report = run_import(section, f"{header}1;Maire;Ida Roux\n2;DGS;Zoé Blanc\n4;Voirie;Eva Gris")
    ranks = dict(section.persons.values_list("contact__name", "rank"))
    assert ranks == {"Ida Roux": 1, "Zoé Blanc": 2, "Eva Gris": 4, "Luc Noir": 5, "Tom Brun": 6}
    [note] = report.notes
    assert (
        "(Luc Noir) 2 → 5" in note
        and "absentes de ce fichier" in note
        and outcomes(report) == ["known", "new", "updated"]
    )
    run_import(section, f"{header}5;Eau;Léa Vert")
    assert list(section.persons.values_list("rank", flat=True)) == [1, 2, 4, 5, 6, 7]
    run_import(section, "Fonction;Nom;Portable\nMaire;Ida Roux;04 65 71 00 04/05\nEau;Léa Vert;04 65 71 00 04 / 18")
    assert list(section.persons.values_list("rank", flat=True)) == [1, 2, 4, 5, 6, 7]
    assert section.persons.get(rank=1).contact.phone == "04 65 71 00 04, 04 65 71 00 05"
    assert section.persons.get(rank=5).contact.phone == "04 65 71 00 04, 18"


def test_none_left_is_zero_and_a_new_person_inherits_no_phone(db):
    section, header = plan_entries.section(Content.MEANS), "Désignation;Quantité;Responsable;Téléphone\n"
    run_import(section, f"{header}Pelles;12;Jean Cam;06 39 98 00 02")
    run_import(section, f"{header}Pelles;néant;Luc Morvan;")
    stored = Equipment.objects.values_list("name", "quantity", "contact__name", "contact__phone").get()
    assert stored == ("Pelles · 0 en stock", None, "Luc Morvan", "")


def test_a_corrected_mobile_reaches_the_same_person_as_a_deputy(section):
    text = "Fonction;Nom;Portable;Suppléant\nMaire;Ida Roux;06 39 98 00 01;Luc Noir\nDGS;Luc Noir;06 39 98 00 02;"
    run_import(section, text)
    run_import(section, text.replace("00 02", "00 03"))
    assert section.persons.exclude(stands_in_for=None).get().contact.phone == "06 39 98 00 03"


def test_a_workbook_keeps_its_line_numbers_once_converted():
    workbook = write_xlsx({"Liste": [["Annuaire"], [], ["Fonction", "Nom"], ["Maire", "Ida\nRoux"], ["DGS", "Luc"]]})
    sheet = importer.read_sheet(io.BytesIO(workbook), Content.DIRECTORY)
    assert ([row.line for row in sheet.rows], sheet.table.columns) == ([4, 5], ["Fonction", "Nom"])
    sheet = importer.read_sheet(io.BytesIO(csv_text.read_as_csv(io.BytesIO(workbook)).encode()), Content.DIRECTORY)
    assert [row.line for row in sheet.rows] == [4, 5]


def test_a_merged_quantity_counts_once_and_a_repeated_row_quotes_its_own(db):
    lines = [["Matériel", "Quantité", "Lieu"], ["Tables", 40, "Cave"], ["Bancs", "", "Cave"], ["Tables", 7, "Cave"]]
    report = run_import(plan_entries.section(Content.MEANS), write_xlsx({"Moyens": lines}, ["B2:B3"]))
    assert dict(Equipment.objects.values_list("name", "quantity")) == {"Tables": 40, "Bancs": None}
    assert "fusionnée" in report.rows[1].sentence and "Quantité : 7" in report.rows[2].sentence


def test_a_shelters_beds_and_generator_are_recognised():
    mapping = engine.guess_column_mapping(["Nom", "Capacité hébergement", "Autonomie groupe"], "refuges")
    assert list(mapping.values()) == ["name", "beds", "hours_without_power"]


def test_a_total_says_that_it_is_incomplete(db):
    section = plan_entries.section(Content.REFUGES)
    run_import(section, "Salle;Places;Lits\nGymnase;400;120\nFoyer;à voir;40")
    entries = queries.list_entries(section, is_staff=True)
    with translation.override("en"):
        page = render_to_string("plans/entries/lines.html", {"section": section, "entries": entries})
    assert [total[1:] for total in entries.totals] == [(400, 1), (160, 0)]
    assert page.count("incomplete total: 1 row") == 1


def test_a_directory_reports_departures_and_successors_without_a_rank(db):
    section, header = plan_entries.section(Content.DIRECTORY), "Fonction;Nom;Portable;Domicile;Observations\n"
    rows = "Maire;Ida Roux;06 39 98 00 01;04 65 71 00 01;\nDGS;Luc Hay;06 39 98 00 02;liste rouge;retraité depuis mars"
    first, second = run_import(section, header + rows).rows
    assert "retraité depuis mars" in second.sentence and not first.sentence
    assert "04 65 71 00 01" in section.persons.get(function="Maire").contact.phone
    notes = run_import(section, f"{header}DGS;Eva Joz;06 39 98 00 03;;", is_dry_run=True).notes
    assert "Eva Joz" in notes[0] and "DGS (Luc Hay)" in notes[0]


def test_pitches_are_not_counted_as_people(db):
    section = plan_entries.section(Content.STAKES)
    run_import(section, "Nom;Effectif\nEHPAD;85\nCamping;40 emplacements")
    assert queries.list_entries(section, is_staff=True).totals[0][1:] == (85, 1)
