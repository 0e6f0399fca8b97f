"""Reimporting creates no duplicates, whether the list was renamed, reordered, corrected or exported by Boucle."""

import csv
import io
import re
from uuid import uuid4

import pytest
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext

from boucle.commons.opendata.actions import matching, runs
from boucle.commons.opendata.engine import drafts
from boucle.commons.opendata.models import ImportRow, ImportRun
from boucle.commons.opendata.queries import imports
from boucle.during.initiatives.actions import visitors
from boucle.foundation.lifecycle import jobs
from boucle.foundation.lifecycle.actions import ContactDetails
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.territories.models import Territory
from tests.commons.opendata.import_helpers import list_row_messages, read, run_import
from tests.factories import accounts

HEADER = "Nom;Description;Thématique;Adresse"
ROWS = ["Soupe;Une soupe.;manger;1 rue Haute", "Pain;Du pain.;manger;2 rue Haute", "Thé;Du thé.;liens;"]
LIST = "\n".join([HEADER, *ROWS])


def test_the_same_list_under_another_name_creates_no_duplicates(bron: Territory) -> None:
    run_import(read(bron, LIST, "a-list.csv"))
    again = read(bron, "\n".join([HEADER, *reversed(ROWS)]), "a-list (1).csv")
    assert run_import(again) == {"known": 3}
    assert again.source == "a-list"


def test_another_list_with_the_same_numbers_is_another_list(bron: Territory) -> None:
    run_import(read(bron, "id;nom;thème\n1;Soupe;manger\n2;Pain;manger\n", "repas.csv"))
    other = read(bron, "id;nom;thème\n1;Garderie;enfants\n2;Crèche;enfants\n", "enfants.csv")
    assert run_import(other) == {"taken": 2}
    assert other.source == "enfants"


def test_a_corrected_address_corrects_the_fiche(bron: Territory) -> None:
    somebody = accounts.coordinator(bron)
    run_import(read(bron, LIST, user=somebody))
    corrected = LIST.replace("1 rue Haute", "1 bis rue Haute")
    assert run_import(read(bron, corrected, "corrected.csv", user=somebody)) == {"revised": 1, "known": 2}
    assert run_import(read(bron, corrected, "corrected.csv", user=somebody)) == {"known": 3}
    assert Contribution.objects.count() == 3


def test_a_row_that_is_now_rejected_says_that_its_fiche_stays(bron: Territory) -> None:
    text = "Nom;Thème;Commune\nSoupe;manger;Bron\nPain;manger;Bron\n"
    run_import(read(bron, text))
    run_import(again := read(bron, text.replace("Bron", "Nulleville", 1)))
    assert "import précédent" in list_row_messages(again)[0]


def test_two_rows_of_one_title_stay_two(bron: Territory) -> None:
    rows = f"{HEADER}\nSoupe;Midi.;manger;1 rue Haute\nSoupe;Soir.;manger;2 rue Basse\n"
    run_import(read(bron, rows))
    moved = rows.replace("2 rue Basse", "3 place du Marché")
    assert run_import(read(bron, moved)) == {"known": 1, "taken": 1}


@pytest.fixture
def exported(bron: Territory, client: Client) -> list[list[str]]:
    """Return three published fiches as the site exports them."""
    header = "nom;description;thème;adresse;public;date de début;horaires;téléphone;site;latitude;longitude;complet"
    rows = [
        "Soupe;Une soupe, « debout ».;manger;1 rue Haute;familles, seniors;03/12/2026;9h-12h;+33 4 72 00 00 01;"
        "https://soupe.example/;45,7331;4,913;non",
        "Thé;=Du thé;liens;;;;;0472000002;;;;oui",
    ]
    choices = runs.ImportChoices(publishes=True)
    run_import(read(bron, "\n".join([header, *rows]), user=accounts.coordinator(bron), choices=choices))
    while jobs.process_outbox():
        pass
    answer = client.get(f"/t/{bron.slug}/list/?format=csv")
    return list(csv.reader(io.StringIO(b"".join(answer.streaming_content).decode())))  # type: ignore[attr-defined]  # a file


def save(rows: list[list[str]], delimiter: str = ",") -> str:
    output = io.StringIO()
    csv.writer(output, delimiter=delimiter).writerows(rows)
    return output.getvalue()


def as_excel_saves(cell: str) -> str:
    if match := re.fullmatch(r"(\d{4})-(\d\d)-(\d\d)(?:T(\d\d:\d\d):\d\dZ)?", cell):
        year, month, day, hour = match.groups()
        return f"{day}/{month}/{year}" + (f" {hour}" if hour else "")
    if re.fullmatch(r"\d+\.\d+", cell):
        return cell.replace(".", ",")
    return {"true": "VRAI", "false": "FAUX"}.get(cell, cell)


def test_what_boucle_exports_is_recognised(bron: Territory, exported: list[list[str]]) -> None:
    assert len(exported) == 3
    assert run_import(read(bron, save(exported), "export.csv")) == {"known": 2}


def test_an_export_saved_in_excel_is_still_recognised(bron: Territory, exported: list[list[str]]) -> None:
    rows = [[as_excel_saves(cell) for cell in row] for row in exported]
    saved = save(rows, ";").encode("cp1252")
    assert run_import(read(bron, saved, "export.csv")) == {"known": 2}


def test_an_export_is_fully_reimported_into_an_empty_site(bron: Territory, exported: list[list[str]]) -> None:
    names = (
        "title",
        "text",
        "theme__slug",
        "address",
        "lat",
        "lon",
        "initiative__audiences",
        "initiative__starts_on",
        "initiative__hours",
        "initiative__public_phone",
        "initiative__public_url",
        "initiative__is_full",
    )
    before = list(Contribution.objects.order_by("title").values_list(*names))
    Contribution.objects.update(source="elsewhere", source_key="")
    ImportRun.objects.all().delete()
    rows = [[cell if place else "0000" + cell[4:] for place, cell in enumerate(row)] for row in exported[1:]]
    run = read(bron, save([exported[0], *rows]), "export.csv")
    assert run_import(run) == {"taken": 2}, list(imports.iter_report_rows(run))
    made = Contribution.objects.filter(source_key__gt="").order_by("title").values_list(*names)
    assert list(made) == before


@pytest.mark.only_on("sqlite", reason="PostgreSQL reads a small table whole, whatever its indexes")
def test_what_is_already_there_is_found_without_reading_every_fiche(bron: Territory) -> None:
    run = read(bron, LIST)
    rows = [drafts.build_draft(cells, run.mapping) for cells in run.rows.values_list("cells", flat=True)]
    with CaptureQueriesContext(connection) as captured:
        matching.FicheMatcher(run, rows)
    with connection.cursor() as cursor:
        for query in captured:
            cursor.execute("EXPLAIN QUERY PLAN " + query["sql"])
            assert "SCAN" not in " ".join(str(step[-1]) for step in cursor.fetchall())
    assert len(captured) == 2


def test_a_batch_runs_no_statement_per_row(bron: Territory) -> None:
    run = read(bron, "\n".join([HEADER, *(f"Soupe {number};Une soupe.;manger;1 rue Haute" for number in range(100))]))
    with CaptureQueriesContext(connection) as captured:
        assert run_import(run) == {"taken": 100}
    assert len(captured) < 60


def test_a_corrected_list_updates_the_private_contact_unless_the_fiche_was_claimed(bron: Territory) -> None:
    user, header = accounts.coordinator(bron), "Nom de la structure;Thème;Président;Portable;Courriel\nSoupe;manger;"
    run_import(read(bron, f"{header}Jean Roux;06 39 98 00 01;jean@example.org", user=user))
    fiche = Contribution.objects.get()
    corrected = f"{header}Paul Blanc;;paul@example.org"
    run = read(bron, corrected, user=user)
    assert run_import(run) == {"revised": 1}
    assert list(fiche.contacts.values_list("name", "phone", "email")) == [("Paul Blanc", "", "paul@example.org")]
    assert "Contact privé modifié" in (message := run.rows.get().sentence) and "paul" not in message.lower()
    assert Contribution.objects.get().secret_hash != fiche.secret_hash
    assert run_import(read(bron, corrected, user=user)) == {"known": 1}
    run = read(bron, f"{header}Jean Roux;;jean@example.org", user=user)
    run.rows.update(problem=ImportRow.WITHDRAWN)
    assert run_import(run) == {"known": 1} and "barrée" in run.rows.get().sentence
    owner = ContactDetails(name="Ida", email="ida@example.org")
    claim = visitors.create_claim(contribution=fiche, organisation="A", reason="B", contact=owner, form_key=uuid4())
    visitors.approve_claim(claim=claim, user=user)
    run = read(bron, corrected, user=user)
    assert run_import(run) == {"known": 1} and "pas mis à jour" in run.rows.get().sentence
    assert fiche.contacts.get().email == owner.email


def test_a_new_contact_in_a_list_without_phones_is_reported_with_the_number_that_stays(bron: Territory) -> None:
    user, header = accounts.coordinator(bron), "Nom de la structure;Thème;Président"
    run_import(read(bron, f"{header};Portable\nSoupe;manger;Jean Roux;06 39 98 00 01", user=user))
    run = read(bron, f"{header}\nSoupe;manger;Paul Blanc", user=user)
    assert run_import(run) == {"revised": 1}
    assert "ancien contact" in run.rows.get().sentence
