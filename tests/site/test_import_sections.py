"""A worksheet's name or a heading can say that the people under it refused."""

import io

import pytest

from boucle.during.crisis.alerts.subscribers.actions import importer
from boucle.during.crisis.models import AlertSubscriber
from boucle.during.mutual_aid.register import parser
from boucle.during.mutual_aid.register.refusals import drop_refusals
from boucle.foundation import files
from boucle.foundation.files.cells import refusals
from boucle.foundation.lifecycle.rules import NotAllowedError
from tests import import_pages
from tests.factories import panels, rooms
from tests.foundation.files.workbooks import write_xlsx


def build_workbook(sheets):
    rows = {sheet: [["Nom", "Téléphone"], *([name, "0639980001"] for name in names)] for sheet, names in sheets.items()}
    return io.BytesIO(write_xlsx(rows))


def test_titles_are_read_with_their_plurals_and_negations():
    excluded = ["Ne plus contacter", "STOP", "Oppositions", "Ont refusé", "Ne veulent plus être inscrits", "Décédés"]
    kept = ["Inscrits", "Sans opposition", "Non désinscrits", "Refus d’évacuer", "Ne peuvent plus être seuls"]
    assert list(filter(refusals.is_excluded_section, excluded + kept)) == excluded


def test_subscribers_under_a_refusal_are_named_and_not_enrolled(db):
    crew = rooms.crew()
    rows = "Nom;Portable\nLuc Bars;0639980001\nNE SOUHAITENT PLUS ÊTRE ALERTÉS;\nJo Coz;0639980002\n"
    rows += ";\nÀ voir;\nEve Dru;0639980003"
    report = import_pages.import_as_guessed(
        importer.SubscriberImporter(crew.room.situation.territory, crew.mayor), io.BytesIO(rows.encode())
    )
    assert set(AlertSubscriber.objects.values_list("name", flat=True)) == {"Luc Bars", "Eve Dru"}
    [skipped] = import_pages.list_skipped(report)
    assert "Jo Coz" in skipped and "NE SOUHAITENT PLUS" in skipped
    assert "(1) ; À voir (1)" in import_pages.list_warnings(report)[1]


def test_the_register_names_those_left_out_and_counts_the_other_sheets():
    file = build_workbook({"Inscrits": ["Anne Roux"], "Refus": ["Jo Vian"], "Bénévoles": ["Luc Weil"]})
    parsed = drop_refusals(parser.parse_register(file, "a.xlsx"))
    assert [(each.name, each.section) for each in parsed.skipped] == [("Jo Vian", "Refus")]
    assert "Inscrits (1) ; Bénévoles (1)" in parsed.warnings[0]
    with pytest.raises(NotAllowedError, match="Jo Vian"):
        parser.parse_register(io.BytesIO(b"Refus;\nNom;Tel\nJo Vian;0639980001"), "a.csv")


def test_a_remark_about_one_person_is_not_a_heading():
    rows = "Nom;Tel\nAnne Roux;0639980001\n;\nMme Vian décédée;\nLuc Weil;0639980002\n;\nJo Coz;\nEve Dru;0639980003"
    assert len(parser.parse_register(io.BytesIO(rows.encode()), "a.csv").people) == 5


def test_a_panel_invites_nobody_from_a_section_of_refusals():
    rows, notes = b"Nom;Courriel\nIan Oui;a@example.org\n;\nNe souhaitent plus participer;\nJo Non;b@example.org", []
    people = panels.parse_people(io.BytesIO(rows), notes)
    assert [(each.name, bool(each.problem)) for each in people] == [("Ian Oui", False), ("Jo Non", True)]
    people = panels.parse_people(build_workbook({"Refus": ["Guy Non", "Ida Non"], "Panel": ["Hal Oui"]}), notes)
    assert [each.name for each in people] == ["Hal Oui"] and "Panel (1)" in notes[-1]


def test_other_lists_warn_about_a_section_of_refusals():
    table = files.read_table(build_workbook({"Refus": ["Guy Non"]}), known=["nom", "telephone"])
    assert len(list(table.rows)) == 1 and [note.code for note in table.notes] == ["excluded"]
