"""Imports: every row is imported, already present, or skipped with a reason."""

import json
from importlib import import_module
from pathlib import Path
from typing import Any

import pytest
from django.apps import apps
from django.core.exceptions import PermissionDenied
from django.core.management import CommandError, call_command
from django.test import Client

from boucle.commons.opendata import rules
from boucle.commons.opendata.actions import batches, runs
from boucle.commons.opendata.models import ImportRow, ImportRun
from boucle.commons.opendata.queries import imports
from boucle.foundation.lifecycle import jobs
from boucle.foundation.lifecycle.enums import Origin, State
from boucle.foundation.lifecycle.models import Contact, Contribution, Revision
from boucle.foundation.territories.models import Territory
from tests.commons.opendata.import_helpers import list_row_messages, read, run_import
from tests.factories import accounts
from tests.foundation.files.workbooks import write_xlsx

HEADER = "id;Nom;Description;Catégorie;Commune;Latitude;Longitude"
SOUP = "a1;Soupe du midi;Une soupe chaude, debout.;nourriture;Bron;45,7331;4,9130"


def test_a_row_becomes_a_proposed_fiche(bron: Territory) -> None:
    run = read(bron, f"{HEADER}\n{SOUP}\n")
    assert run_import(run) == {"taken": 1}
    row = Contribution.objects.get()
    assert (row.title, row.text, row.state, row.origin) == (
        "Soupe du midi", "Une soupe chaude, debout.", State.PROPOSED, Origin.IMPORT,
    )  # fmt: skip
    assert (row.lat, row.lon, row.source, row.source_key) == (45.7331, 4.913, "fiches", "a1")
    assert row.theme is not None and row.theme.slug == "manger"


@pytest.mark.parametrize("word, is_full", [("non", False), ("FAUX", False), ("0", False), ("oui", True), ("x", True)])
def test_yes_and_no_are_read_as_people_write_them(bron: Territory, word: str, is_full: bool) -> None:
    run_import(read(bron, f"{HEADER};is_full\n{SOUP};{word}\n"))
    assert Contribution.objects.get().initiative.is_full is is_full


def test_a_workbook_is_imported_like_a_csv(bron: Territory) -> None:
    notice, rows = [["À lire avant de remplir"]], [HEADER.split(";"), SOUP.replace(",", ".").split(";")]
    run = read(bron, write_xlsx({"Notice": notice, "Fiches": rows}), "classeur.xlsx")
    assert run_import(run) == {"taken": 1}
    assert [values for _sentence, values in run.notes] == [{"sheet": "Fiches", "others": "Notice"}]
    assert Contribution.objects.get().lat == 45.7331


def test_the_first_wave_is_published_at_once(bron: Territory) -> None:
    somebody = accounts.coordinator(bron)
    run = read(
        bron,
        f"{HEADER}\n{SOUP}\n",
        user=somebody,
        choices=runs.ImportChoices(publishes=True),
    )
    assert run_import(run) == {"taken": 1}
    row = Contribution.objects.get()
    assert row.state == State.PUBLISHED
    assert row.transitions.get(verb="publish").actor == somebody
    assert row.author is None, "whoever imports a file is not the author of its fiches"


def test_a_row_without_a_category_gets_its_theme_from_its_text(bron: Territory) -> None:
    rows = "".join(f"Soupe {number};Une soupe chaude;Bron\n" for number in range(4))
    run_import(read(bron, f"nom;objet;ville\n{rows}Cyclofix;Des vélos à emprunter;Bron\n"))
    assert Contribution.objects.get(title="Cyclofix").theme.slug == "velos"  # type: ignore[union-attr]  # each has one


def test_reimporting_a_file_creates_no_duplicates(bron: Territory) -> None:
    text = f"{HEADER}\n{SOUP}\n;Prêt de vélos;Dix vélos.;mobilité;Bron;;\n"
    assert run_import(read(bron, text)) == {"taken": 2}
    assert run_import(read(bron, text)) == {"known": 2}
    assert Contribution.objects.count() == 2


def test_a_row_that_changed_is_corrected(bron: Territory) -> None:
    somebody = accounts.coordinator(bron)
    first = runs.ImportChoices(publishes=True)
    run_import(read(bron, f"{HEADER}\n{SOUP}\n", user=somebody, choices=first))
    changed = SOUP.replace("debout", "assis")
    assert run_import(read(bron, f"{HEADER}\n{changed}\n", user=somebody, choices=first)) == {"revised": 1}
    row = Contribution.objects.get()
    assert (row.text, row.state, row.number) == ("Une soupe chaude, assis.", State.PUBLISHED, 2)
    assert run_import(read(bron, f"{HEADER}\n{changed}\n", user=somebody)) == {"known": 1}


def test_a_change_that_nobody_is_responsible_for_is_skipped(bron: Territory) -> None:
    run_import(read(bron, f"{HEADER}\n{SOUP}\n"))
    run = read(bron, f"{HEADER}\n{SOUP.replace('debout', 'assis')}\n")
    assert run_import(run) == {"aside": 1}
    assert Revision.objects.count() == 1


def test_what_a_referent_corrected_is_not_undone_by_the_same_file(bron: Territory) -> None:
    from boucle.foundation.lifecycle import actions as lifecycle_actions
    from boucle.foundation.lifecycle import rules as lifecycle_rules

    somebody = accounts.coordinator(bron)
    run_import(read(bron, f"{HEADER}\n{SOUP}\n", user=somebody))
    row = Contribution.objects.get()
    lifecycle_actions.revise(
        contribution=row, content={"title": "Soupe de midi"}, by=lifecycle_rules.Principal(user=somebody)
    )
    assert run_import(read(bron, f"{HEADER}\n{SOUP}\n", user=somebody)) == {"known": 1}
    row.refresh_from_db()
    assert row.title == "Soupe de midi"


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "cp1252", "utf-16", "mac_roman"])
@pytest.mark.parametrize("delimiter", [";", ",", "\t", "|"])
def test_any_usual_encoding_and_delimiter(bron: Territory, encoding: str, delimiter: str) -> None:
    rows = [
        "Nom;Description;Thème;Téléphone",
        "Épicerie d’été;Légumes, œufs, pâtés : à côté de l’école, après la forêt;nourriture;04 72 00 00 00",
        "Crème brûlée;Goûter offert à tous les élèves;nourriture;04 72 00 00 01",
    ]
    text = "\r\n".join(delimiter.join(f'"{cell}"' for cell in row.split(";")) for row in rows)
    run = read(bron, text.encode(encoding))
    assert run_import(run) == {"taken": 2}
    assert sorted(Contribution.objects.values_list("title", flat=True)) == ["Crème brûlée", "Épicerie d’été"]


def test_a_line_break_inside_quotes_belongs_to_its_cell(bron: Territory) -> None:
    run = read(bron, 'Nom,Description,Thème\nSoupe,"Une soupe.\n\nDebout, ""sur place"".",manger\n')
    assert run_import(run) == {"taken": 1}
    assert Contribution.objects.get().text == 'Une soupe.\n\nDebout, "sur place".'


def test_a_quote_that_never_closes_costs_one_row(bron: Territory) -> None:
    text = 'Nom,Description,Thème\nSoupe,"Une soupe,manger\nPain,Du pain chaud,manger\nThé,Du thé,manger\n'
    run = read(bron, text)
    assert run_import(run) == {"taken": 2, "aside": 1}
    assert run.rows.get(outcome="aside").number == 2


def test_rejected_rows_have_a_reason(bron: Territory) -> None:
    rows = [
        "1;;;;Bron;;",
        "2;Sans description;;;;;",
        "3;Loin;Trop loin.;nourriture;;48,85;2,35",
        "4;Ailleurs;Dans une autre ville.;nourriture;Brest;;",
        "5;Mystère;Un thème que personne ne connaît.;chronobiologie;Bron;;",
        "6;Nord;Une latitude écrite en lettres.;nourriture;Bron;nord;4,9",
        '7;Trop;Trop de cellules.;nourriture;Bron;45,733;4,913;et;encore"',
        SOUP,
        SOUP,
    ]
    run = read(bron, "\n".join([HEADER, *rows]))
    assert run_import(run) == {"aside": 6, "taken": 2, "known": 1}
    output = list_row_messages(run)
    assert "Indiquez un titre court" in output[0] or "title" in output[0]
    assert all(output[:7])
    assert "nord" in output[5], "taken without its point, which is said"
    assert "chronobiologie" in output[4]
    assert "Brest" in output[3]


def test_a_long_title_is_cut_and_the_whole_of_it_opens_the_text(bron: Territory) -> None:
    title = "Distribution de soupe chaude " * 6
    run = read(bron, f"Nom,Description,Thème\n{title},Debout.,manger\n")
    assert run_import(run) == {"taken": 1}
    row = Contribution.objects.get()
    assert len(row.title) <= 120
    assert row.text.startswith(title.strip())
    assert list_row_messages(run) != [""]


def test_private_data_lands_in_contact_only_and_no_cell_stays(bron: Territory) -> None:
    header = "Nom;Description;Thème;Email du contact;Portable"
    run = read(bron, f"{header}\nSoupe;Debout.;manger;awa@bron.example;06 00 00 00 00\n")
    assert run_import(run) == {"taken": 1}
    assert Contact.objects.get().email == "awa@bron.example"
    assert "awa" not in json.dumps(list(Revision.objects.values_list("content", flat=True)))
    assert list(ImportRow.objects.values_list("cells", flat=True)) == [{}]


def test_a_dry_run_writes_nothing(bron: Territory) -> None:
    run = read(bron, f"{HEADER}\n{SOUP}\n")
    batches.start_dry_run(run=run)
    while batches.process_batch(run_id=run.pk):
        pass
    run.refresh_from_db()
    assert (run.stage, imports.count_outcomes(run)["taken"]) == ("tried", 1)
    assert Contribution.objects.count() == 0


def test_a_category_can_be_given_a_theme(bron: Territory) -> None:
    choices = runs.ImportChoices(themes={"chronobiologie": "soins"})
    run = read(bron, f"{HEADER}\n1;Sommeil;Mieux dormir.;chronobiologie;Bron;;\n", choices=choices)
    assert run_import(run) == {"taken": 1}


def test_the_rows_of_unknown_category_can_have_a_theme_of_their_own(bron: Territory) -> None:
    choices = runs.ImportChoices(default_theme="liens")
    run = read(bron, f"{HEADER}\n1;Sommeil;Mieux dormir.;chronobiologie;Bron;;\n", choices=choices)
    assert run_import(run) == {"taken": 1}


@pytest.mark.parametrize(
    ("text", "name"),
    [(b"", "a.csv"), (b"titre\n", "a.csv"), (b"\x89PNG\r\n\x1a\n\x00\x00", "a.csv"), (b"[1", "a.geojson")],
)
def test_an_unreadable_file_is_rejected_with_a_message(bron: Territory, text: bytes, name: str) -> None:
    with pytest.raises(rules.ImportRefusedError):
        read(bron, text, name)
    assert ImportRun.objects.count() == 0


def test_a_stranger_may_not_import(bron: Territory) -> None:
    with pytest.raises(PermissionDenied):
        rules.check_import(accounts.stranger(), bron)


def test_a_geojson_file_gives_points_and_its_licence(bron: Territory) -> None:
    feature = {
        "type": "Feature",
        "properties": {"@id": "node/1", "categorie": "pharmacie", "addr:city": "Bron", "wheelchair": "yes"},
        "geometry": {"type": "Point", "coordinates": [4.913, 45.733]},
    }
    text = json.dumps({"type": "FeatureCollection", "copyright": "© OSM, ODbL 1.0", "features": [feature]})
    run = read(bron, text, "lieux.geojson")
    assert run_import(run) == {"taken": 1}
    row = Contribution.objects.get()
    assert (row.title, row.licence, row.source_key) == ("Pharmacie", "ODbL-1.0", "node/1")
    assert row.theme is not None and row.theme.slug == "pharmacies"


def test_the_command_prints_a_report_that_adds_up(
    bron: Territory, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    file = tmp_path / "fiches.csv"
    file.write_text(f"{HEADER}\n{SOUP}\n2;;;;;;\n", encoding="cp1252")
    call_command("import", str(file), "--territory", bron.code, "--json")
    report = json.loads(capsys.readouterr().out)
    assert (report["total"], report["counts"]["taken"], report["counts"]["aside"]) == (2, 1, 1)
    assert [row["outcome"] for row in report["rows"]] == ["taken", "aside"]


def test_a_dry_run_of_the_command_leaves_nothing(bron: Territory, tmp_path: Path) -> None:
    file = tmp_path / "fiches.csv"
    file.write_text(f"{HEADER}\n{SOUP}\n", encoding="utf-8")
    call_command("import", str(file), "--territory", bron.code, "--dry-run")
    assert (Contribution.objects.count(), ImportRun.objects.count()) == (0, 0)


@pytest.mark.parametrize(
    "options",
    [
        {"territory": "99999"},
        {"situation": "Rien"},
        {"kind": "rien"},
        {"theme": "rien"},
        {"user": "nobody@bron.example"},
        {"file": "/nowhere.csv"},
    ],
)
def test_the_command_refuses_in_one_line(bron: Territory, tmp_path: Path, options: dict[str, Any]) -> None:
    file = tmp_path / "fiches.csv"
    file.write_text(f"{HEADER}\n{SOUP}\n", encoding="utf-8")
    given = {"file": str(file), "territory": bron.code, **options}
    with pytest.raises(CommandError) as error:
        call_command("import", given.pop("file"), **given)
    assert "\n" not in str(error.value)


def test_ten_thousand_rows_with_broken_ones_stay_in_constant_memory(bron: Territory) -> None:
    import tracemalloc

    good = "{0};Soupe {0};Une soupe.;nourriture;Bron;;"
    rows = ['x;"ouvert;;;;;' if number % 1000 == 500 else good.format(number) for number in range(10_000)]
    data = "\n".join([HEADER, *rows]).encode("cp1252")
    tracemalloc.start()
    run = read(bron, data)
    _, peak = tracemalloc.get_traced_memory()
    tracemalloc.stop()
    assert run.total == 10_000
    assert run.rows.filter(problem="quote").count() == 10
    assert peak < 24 * 1024 * 1024


PRIVATE = "zzprive"


@pytest.mark.parametrize("is_chosen", [True, False])
def test_ignored_and_unknown_columns_are_displayed_nowhere(bron: Territory, client: Client, is_chosen: bool) -> None:
    """Rows with and without a description; columns ignored by the user or not recognised."""
    columns = ["Nom", "Description", "Catégorie", "Mot clé", "Née le", "Mesure", "Contact", "Portable", "capacité"]
    secret = [f"{PRIVATE} 12/03/1931", f"{PRIVATE} sous tutelle", f"{PRIVATE} Jeanne", f"06 {PRIVATE}"]
    rows = [
        ["Soupe", "", "nourriture", "repas", *secret, "12"],
        ["Pain", "Du pain.", "nourriture", "", *secret, "8"],
        ["Thé", "", "", "", *secret, ""],
    ]
    text = "\n".join(";".join(row) for row in [columns, *rows])
    chosen = {"Nom": "title", "Description": "text", "Catégorie": "theme", "Contact": "contact_name"}
    mapping = {**dict.fromkeys(columns, ""), **chosen, "Portable": "contact_phone", "capacité": "details"}
    choices = runs.ImportChoices(columns=mapping if is_chosen else {}, default_theme="liens", publishes=True)
    run = read(bron, text, user=accounts.coordinator(bron), choices=choices)
    assert run_import(run) == {"taken": 3}
    while jobs.process_outbox():
        pass
    texts = dict(Contribution.objects.values_list("title", "text"))
    assert texts["Thé"] == "Thé"
    assert "- capacité : 12" in texts["Soupe"] and texts["Pain"] == "Du pain.\n\n- capacité : 8"
    pages = [f"/t/{bron.slug}/list/", *(f"/t/{bron.slug}/list/?format={each}" for each in ("json", "csv", "geojson"))]
    pages += [f"/f/{reference}/" for reference in Contribution.objects.values_list("reference", flat=True)]
    for page in pages:
        response = client.get(page)
        shown = b"".join(response.streaming_content) if response.streaming else response.content
        assert response.status_code == 200
        assert PRIVATE not in shown.decode(), page
    assert PRIVATE not in json.dumps(list(Revision.objects.values_list("content", flat=True)))


def test_the_migration_removes_ignored_columns_that_earlier_imports_displayed(bron: Territory) -> None:
    run = read(bron, f"Nom;Thème;Née le\nSoupe;manger;{PRIVATE} 1931\nPain;manger;{PRIVATE} 1940\n")
    run_import(run)
    soup, bread = Contribution.objects.order_by("pk")
    shown = f"- Thème : manger\n- Née le : {PRIVATE} 1931"
    Contribution.objects.filter(pk=soup.pk).update(text=shown)
    Contribution.objects.filter(pk=bread.pk).update(text=f"- Née le : {PRIVATE} 1940")
    soup.revisions.update(content={"title": "Soupe", "text": shown})
    soup.transitions.first().deliveries.all().delete()
    import_module("boucle.commons.opendata.migrations.0002_left_out").take_out(apps, None)
    assert list(Contribution.objects.order_by("pk").values_list("text", flat=True)) == ["- Thème : manger", "Pain"]
    assert soup.revisions.get().content == {"title": "Soupe", "text": "- Thème : manger"}
    assert soup.transitions.first().deliveries.filter(job="index").exists()
