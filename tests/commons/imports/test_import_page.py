"""The steps that every importer shares, as a person goes through them."""

import io

import pytest
import xlsxwriter
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from boucle.commons.imports import sheets
from boucle.commons.imports.columns import Column
from boucle.commons.imports.importer import Importer
from boucle.commons.imports.report import Display
from boucle.foundation.territories.models import Territory
from tests import import_pages, scenes
from tests.factories import plan_active, plans
from tests.html_forms import submit
from tests.roles import read_main

pytestmark = pytest.mark.django_db
EVENTS = b"Date;Fait\n14/07/2021 08:00;Alerte\n14/07/2021 09:00;Repli\n"


@scenes.scene
def saved_scenario():
    return plan_active.scenario()


@pytest.fixture
def scenario(saved_scenario, client):
    client.force_login(plans.manager(saved_scenario.plan))
    return saved_scenario


def upload(client, scenario, content):
    page = client.get(reverse("plans:chronology", args=[scenario.plan.slug, scenario.pk]))
    return submit(client, page, file=SimpleUploadedFile("crue", content))


def list_titles(scenario):
    return sorted(scenario.injects.values_list("title", flat=True))


def build_workbook():
    file = io.BytesIO()
    with xlsxwriter.Workbook(file) as book:
        first, other = book.add_worksheet("Été"), book.add_worksheet("Hiver")
        first.write_row(0, 0, ["Date", "Fait"])
        for line, event in enumerate(("Alerte", "Rumeur", "Repli"), start=1):
            first.write_row(line, 0, ["14/07/2021", event], book.add_format({"font_strikeout": event == "Rumeur"}))
        other.write_row(0, 0, ["Fait", "Date"])
        other.write_row(1, 0, ["Verglas", "14/01/2021"])
    return file.getvalue()


def test_the_preview_saves_nothing_and_accounts_for_every_row_doubts_first(client, scenario):
    page = upload(client, scenario, EVENTS + b"un jour;Pluie\n14/07/2021 09:00;Repli\n")
    undated, repeated, *plain = read_main(page).names("listitem")
    assert "pas de date valide" in undated and "répète la ligne 3" in repeated and len(plain) == 2
    assert list_titles(scenario) == []
    import_pages.confirm(client, page)
    assert import_pages.confirm(client, page).context["report"].counts == {
        "new": 0,
        "updated": 0,
        "known": 3,
        "left_out": 1,
    }
    assert list_titles(scenario) == ["Alerte", "Repli"]


def test_competing_columns_are_asked_about_even_without_a_preview(client, scenario):
    file = SimpleUploadedFile("a.csv", b"Date;Fait;Description\n14/07/2021;oui;Le pont ferme\n")
    page = client.post(
        reverse("plans:chronology", args=[scenario.plan.slug, scenario.pk]), {"file": file, "minutes": 60}
    )
    assert "Fait, Description ?" in read_main(page).text and list_titles(scenario) == []
    import_pages.confirm(client, page, column_1="", column_2="what")
    assert list_titles(scenario) == ["Le pont ferme"]


@pytest.mark.parametrize("wrong", [{"minutes": "1"}, {"column_1": ""}, {"column_1": "unknown"}, {"sheet": "Absente"}])
def test_a_wrong_choice_does_not_lose_the_file(client, scenario, wrong):
    preview = upload(client, scenario, build_workbook())
    page = submit(client, preview, preview=1, unoffered=wrong)
    assert page.status_code == 422 and list_titles(scenario) == []
    import_pages.confirm(client, submit(client, page, minutes=60, column_1="what", preview=1))
    assert list_titles(scenario) == ["Alerte", "Repli"]


def test_a_struck_row_is_named_and_imported_only_on_request(client, scenario):
    page = upload(client, scenario, build_workbook())
    assert "Écartée" in read_main(page).get("listitem", "Rumeur").text
    import_pages.confirm(client, page, keeps_withdrawn="on")
    assert "Rumeur" in list_titles(scenario)


def test_another_worksheet_is_previewed_with_its_own_columns(client, scenario):
    page = submit(client, upload(client, scenario, build_workbook()), sheet="Hiver", preview=1)
    assert list_titles(scenario) == []
    import_pages.confirm(client, page)
    assert list_titles(scenario) == ["Verglas"]


def test_undo_removes_only_what_that_import_added(client, scenario):
    import_pages.confirm(client, upload(client, scenario, EVENTS))
    report = import_pages.confirm(client, upload(client, scenario, EVENTS + b"14/07/2021 08:30;Crue\n"))
    client.post(report.request["PATH_INFO"], {"undo": "cut short"})
    assert list_titles(scenario) == ["Alerte", "Crue", "Repli"]
    import_pages.undo(client, report)
    assert list_titles(scenario) == ["Alerte", "Repli"]


def test_a_file_too_large_to_carry_is_asked_for_again(client, scenario, monkeypatch):
    monkeypatch.setattr(sheets, "MAX_CARRIED_BYTES", 10)
    page = upload(client, scenario, EVENTS)
    assert "choisissez-le de nouveau" in page.text
    import_pages.confirm(client, page, file=SimpleUploadedFile("crue", EVENTS))
    assert list_titles(scenario) == ["Alerte", "Repli"]


class TownImporter(Importer):
    """Written like the example of docs/how-to/add-a-page.md."""

    columns = (Column("name", "Nom", "nom", required=True), Column("population", "Habitants", "habitants"))

    def parse(self, row):
        return Territory(name=row["name"], population=row.parse_count("population"))

    def describe(self, record):
        return Display(record.name, [str(record.population)])

    def get_key(self, record):
        return record.name

    def find_known(self, keys):
        return {"Bron": Territory(name="Bron", population=12)}

    def save(self, rows):
        return []


@pytest.mark.parametrize(
    ("line", "outcome", "shown"),
    [
        ("Trooz;1 200", "new", "1200"),
        ("Trooz;environ 30", "new", "30"),
        ("Trooz;beaucoup", "left_out", "pas un nombre entier"),
        ("Trooz;2,5", "left_out", "pas un nombre entier"),
        ("T" * 500 + ";3", "left_out", "Nom – "),
        ("Bron;99", "known", "conservée\u00a0: 12"),
    ],
    ids=lambda value: value[:20],
)
def test_the_preview_checks_counts_model_fields_and_stored_records(line, outcome, shown):
    importer = TownImporter()
    sheet = importer.read(io.BytesIO(f"Nom;Habitants\nBron;12\n{line}\n".encode()))
    same, row = importer.review(sheet, importer.guess_mapping(sheet), {}).rows
    assert (same.doubts, row.outcome.value) == ([], outcome)
    assert shown in f"{row.display.detail} {row.sentence}"
