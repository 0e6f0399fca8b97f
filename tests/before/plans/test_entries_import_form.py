"""Submitting an import's preview unchanged imports what it showed."""

import pytest
from lxml import html

from boucle.before.town.enums import Content
from boucle.before.town.importing import engine
from boucle.before.town.models import Equipment, Refuge, Site
from tests import import_pages
from tests.before.plans.entries_import_form_helpers import preview
from tests.before.plans.entries_import_helpers import run_import
from tests.factories import plan_entries
from tests.html_forms import submit


@pytest.mark.parametrize("content", engine.HEADERS)
def test_every_guessed_column_survives_the_form(client, db, content):
    headers = [each.split("|")[0] for each in engine.HEADERS[content].values()]
    _address, page = preview(client, Content(content), ";".join(headers) + "\n" + ";".join(["Dojo"] * len(headers)))
    guessed, again = page.context["report"], submit(client, page, preview=1)
    assert set(page.context["importer"].mapping.values()) == set(engine.HEADERS[content])
    assert again.context["report"] == guessed
    assert all(f'">{field}</option>' not in page.text for field in engine.HEADERS[content] if field != "discipline")


def test_positions_and_ticks_are_kept_and_a_cancelled_tick_is_reported(client, db):
    text = "Nom;Capacité assise;Accès PMR;Latitude;Longitude\nDojo;100;true;45.7331;4.9112"
    _address, page = preview(client, Content.REFUGES, text)
    assert "Cases décochées" in submit(client, page, public=True, column_1="", preview=1).text
    import_pages.confirm(client, page, public=True)
    saved = Refuge.objects.values_list("seats", "access", "lat", "lon", "is_open").get()
    assert saved == (100, "Accès PMR : oui", 45.7331, 4.9112, True)


def test_units_and_partial_states_join_the_name(db):
    text = "Matériel;Qté;Unité;État\nSacs de sable;3;palettes;\nPompe;2;pièces;1 HS\nSel;4;godets;"
    run_import(plan_entries.section(Content.MEANS), text)
    saved = set(Equipment.objects.values_list("name", "quantity"))
    assert saved == {("Sacs de sable · 3 palettes", None), ("Pompe · 1 HS", 2), ("Sel · 4 godets", None)}


def test_headcounts_directors_and_unnamed_phone_columns_are_read(db):
    text = "Nom;Effectif jour;Effectif nuit;Directeur;Domicile\nInternat du lycée;40;95;Mme Pichon;04 65 71 20 01"
    run_import(plan_entries.section(Content.STAKES), text)
    stake = Site.objects.get()
    assert (stake.people, stake.contact.name, stake.contact.phone) == (95, "Mme Pichon", "04 65 71 20 01")


def test_rival_columns_are_asked_about_and_an_undo_removes_only_the_new_rows(client, db):
    address, page = preview(client, Content.REFUGES, "Nom;Lits;Couchages;GPS\nDojo;4;40;45.7331, 4.9112")
    assert "Lits, Couchages" in page.context["choices"].questions[0] and len(page.context["map"].pins) == 1
    import_pages.confirm(client, page, column_1="", column_2="beds")
    assert Refuge.objects.get().beds == 40
    report = import_pages.confirm(client, client.post(address, {"pasted": "Nom;Lits\nDojo;50\nHalle;9"}))
    assert import_pages.count(report) == {"new": 1, "updated": 1}
    assert "autres modifications sont conservées" in import_pages.undo(client, report).text
    assert list(Refuge.objects.values_list("name", "beds")) == [("Dojo", 50)]


def test_the_menu_marks_plans_during_an_import(client, db):
    _address, page = preview(client, Content.MEANS, "Nom;Quantité\nPompe;1")
    marked = {each.text_content().strip() for each in html.fromstring(page.text).xpath("//nav//a[@aria-current]")}
    assert "Plan de sauvegarde" in marked and "À modérer" not in marked
