"""A participatory budget takes its projects and its paper ballots from spreadsheets."""

import io

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from PIL import Image

from boucle.together.consultations.budget import results, spreadsheets
from boucle.together.consultations.enums import Method
from boucle.together.consultations.models import Ballot, PaperImport
from boucle.together.consultations.panel import imports as panel_imports
from tests import import_pages, scenes
from tests.factories import consultations
from tests.foundation.files.workbooks import write_xlsx
from tests.html_forms import submit
from tests.together.consultations.facilitate_helpers import client_for, consultation_url

PROJECTS = """N°;Nom du porteur;Intitulé du projet;Coût estimé (€);Description;Latitude;Longitude;Photo
7;Odile Dupont;Verger;12 000 €;Vingt arbres;45,73;4,91;Verger.JPG
8;Léon Morel;Fontaine;8.000;;45,74;4,92;absente.png
9;;Abri à vélos;5000;;;;
"""


@scenes.scene
def row():
    return consultations.consultation(
        Method.BUDGET, minimum_cell=3, rule={"ballot": "knapsack", "budget": 20000, "allocation": "greedy"}
    )


def upload(row, route, content, **data):
    """Upload a file and import it. If its preview refuses it, the confirmation is sent all the same."""
    client, url = client_for(row.facilitator), consultation_url(row, route)
    file = SimpleUploadedFile("liste.csv", content.encode("cp1252"))
    page = submit(client, url, file=file)
    images = {"images": data.pop("images")} if "images" in data else {}  # a page does not keep chosen files
    if data:
        page = submit(client, page, preview=1, **data)
    if 'name="go"' in page.text:
        return import_pages.confirm(client, page, **images)
    return submit(client, page, preview=1, unoffered={"preview": [], "go": 1})  # as from a stale preview


@scenes.scene
def opened(row):
    upload(row, "projects_import", PROJECTS)
    consultations.open_round(row, list(row.items.all()))
    return row


def count(row):
    return {line.item.text: line.reason.points for line in results.compute_budget(row).lines}


def test_projects_come_with_their_image_and_place_and_stay_private_until_the_vote(row):
    buffer = io.BytesIO()
    Image.new("RGB", (900, 600), "green").save(buffer, "JPEG")
    upload(row, "projects_import", PROJECTS.replace("5000", "4000"))
    page = upload(row, "projects_import", PROJECTS, images=[SimpleUploadedFile("verger.jpg", buffer.getvalue())]).text
    assert "absente.png" in page and "Nom du porteur" in page
    costs = list(row.items.values_list("text", "cost"))
    assert costs == [("Verger", 12000), ("Fontaine", 8000), ("Abri à vélos", 5000)]
    image = consultation_url(row, "project_image", 1)
    assert client_for().get(image).status_code == 404
    consultations.open_round(row, list(row.items.all()[:2]))
    public = client_for().get(consultation_url(row, "projects"))
    assert [pin.number for pin in public.context["map"].pins] == [1, 2] and image in public.text
    assert "Odile" not in public.text and "Abri" not in public.text
    assert Image.open(io.BytesIO(client_for().get(image).content)).width == 640


def test_the_chosen_worksheet_is_the_one_previewed_and_saved(row):
    client, url = client_for(row.facilitator), consultation_url(row, "projects_import")
    book = write_xlsx({"A": [["Titre", "Coût"], ["Verger", 20], ["Banc", 9]], "B": [["Coût", "Titre"], [30, "Mare"]]})
    page = client.post(url, {"file": SimpleUploadedFile("projets.xlsx", book)})
    for answer in ({"sheet": "B"}, {"go": "1"}):
        page = submit(client, page, **answer)
    assert list(row.items.values_list("text", "cost")) == [("Mare", 30)]


def test_a_renamed_project_is_reported_as_kept(row):
    upload(row, "projects_import", PROJECTS)
    assert "were kept: Fontaine." in upload(row, "projects_import", PROJECTS.replace("Fontaine", "Lavoir")).text


def test_the_preview_saves_nothing_and_the_chosen_cost_has_its_headers_unit(row):
    content = (
        "Titre;Coût;Montant (k€);Description;Avis\nVerger;1;4,5;Appeler le 06 39 98 00 01;\nRampe;2;9;;Non recevable"
    )
    file = SimpleUploadedFile("liste.csv", content.encode())
    page = client_for(row.facilitator).post(consultation_url(row, "projects_import"), {"file": file}).text
    assert "will be public: 06 39 98 00 01" in page and "“Rampe” is not imported" in page and not row.items.exists()
    upload(row, "projects_import", content, column_1="", column_2="cost")
    upload(row, "projects_import", "Titre;Coût en milliers d'euros\nVerger;6")
    assert list(row.items.values_list("cost", "detail")) == [(6000, "Appeler le 06 39 98 00 01")]
    assert "still among" in upload(row, "projects_import", "Titre;Coût;Avis\nVerger;6;Retiré").text


def test_a_cost_that_is_unclear_imports_nothing(row):
    assert "12 par an" in upload(row, "projects_import", PROJECTS.replace("12 000 €", "12 par an")).text
    assert not row.items.exists()


def test_a_row_per_ballot_is_counted_once_and_whole(opened):
    ballots = "Bulletin;Verger;2;Projet 3\n1;x;X;\n2;;oui;1\n3;0;;x\n"
    assert "Line 5: This ballot breaks the voting rule" in upload(opened, "paper_import", ballots + "4;x;x;x\n").text
    assert not Ballot.objects.exists()
    upload(opened, "paper_import", ballots)
    assert "already counted" in upload(opened, "paper_import", ballots).text
    assert count(opened) == {"Verger": 1, "Fontaine": 2, "Abri à vélos": 2}


def test_totals_are_exact_and_the_results_say_that_they_were_totals(opened):
    totals = "Projet;Voix\nVerger;31\nFontaine;22\nAbri a velos;17\nTotal;70\n"
    assert "number of valid ballots too" in upload(opened, "paper_import", totals).text
    assert "do not fit 30 valid ballots" in upload(opened, "paper_import", totals, count=30).text
    upload(opened, "paper_import", totals, count=45)
    assert count(opened) == {"Verger": 31, "Fontaine": 22, "Abri à vélos": 17}
    consultations.close(opened)
    assert "entered as totals: 45" in client_for().get(consultation_url(opened, "results")).text


def test_the_total_column_is_preferred_to_one_polling_station(opened):
    upload(
        opened, "paper_import", "Projet;Voix mairie;Voix marché;Total voix\nVerger;10;5;15\nFontaine;4;8;12", count=20
    )
    assert count(opened) == {"Verger": 15, "Fontaine": 12, "Abri à vélos": 0}


def test_a_cost_merged_over_two_projects_is_reported():
    workbook = write_xlsx({"A": [["Titre", "Coût"], ["Verger", 20000], ["Mare", ""]]}, merged=["B2:B3"])
    sheet = spreadsheets.read_projects(SimpleUploadedFile("projets.xlsx", workbook))
    columns, rows = sheet.table.columns, sheet.rows
    projects = spreadsheets.parse_projects(rows, spreadsheets.guess_project_mapping(columns), needs_cost=True)
    assert [(each.cost, bool(each.cost_note)) for each in projects] == [(20000, False), (20000, True)]


def test_the_cost_with_tax_is_preferred() -> None:
    assert spreadsheets.guess_project_mapping(["Titre", "Coût HT", "Coût TTC"])["Coût TTC"] == "cost"


def test_the_estimate_is_preferred_to_the_request() -> None:
    assert spreadsheets.guess_project_mapping(["Titre", "Montant demandé", "Coût estimé"])["Coût estimé"] == "cost"


def test_mel_is_an_email_column() -> None:
    assert panel_imports.find_fields(["Nom", "Mél"])["email"] == "Mél"


def test_cents_are_rounded_up_and_a_cost_without_tax_is_reported(row):
    page = upload(row, "projects_import", "Titre;Coût\nVerger;8 500,50 €\nRampe;2 000 € HT\nBanc;900 € TTC").text
    assert list(row.items.values_list("cost", flat=True)) == [8501, 2000, 900]
    assert "is read as 8501 €" in page and "“2 000 € HT” excludes tax" in page and "TTC" not in page


def test_an_untidy_count_is_previewed_and_a_misspelt_project_must_be_chosen(opened):
    content = "Bureau 2\n\nN°;Vergé;Fontaine;Remarque\n1;x;;\n1;;x;\n2;x;x;bulletin nul\nTotal voix;1;1;"
    assert "“Vergé” is not the title" in upload(opened, "paper_import", content).text
    client, url = client_for(opened.facilitator), consultation_url(opened, "paper_import")
    preview = client.post(url, {"file": SimpleUploadedFile("a.csv", content.encode())})
    page = submit(client, preview, column_1="1", column_3="", preview=1)
    assert [votes for _item, votes in page.context["importer"].totals] == [1, 1, 0] and not Ballot.objects.exists()
    for words in ("also on line 4", "bulletin nul”", "Total voix”", "get no votes from it: Abri"):
        assert words in page.text
    assert "one column for each" in import_pages.confirm(client, page, column_3="1").text


@pytest.mark.parametrize(
    ("content", "total", "words"),
    [
        ("Verger;Fontaine;Abri à vélos\nX;;\n;x;x", None, "2 paper ballots are counted"),
        ("N°;Verger;Fontaine\n1;oui ?;\n2;;3 ou 4", None, "“oui ?” is not a number. Line 3: “3 ou 4”"),
        ("Bulletin;Choix 1;Choix 2\n1;Verger;2", None, "Make one column per project"),
        ("Projet;Voix\nVerger;environ 3", 3, "“environ 3” is not a number"),
        ("Projet;Voix\nVerger;3\nBlancs et nuls;2", 3, "not counted: it says “Blancs et nuls : 2”"),
    ],
)
def test_no_mark_on_a_ballot_is_misread(opened, content, total, words):
    assert words in upload(opened, "paper_import", content, **({"count": total} if total else {})).text


def test_a_total_sent_with_a_file_of_ballots_must_match_it(opened):
    client, url = client_for(opened.facilitator), consultation_url(opened, "paper_import")
    page = submit(client, url, file=SimpleUploadedFile("a.csv", "N°;Verger;Fontaine\n1;x;\n2;;x".encode()))
    released = {"count": 3, "preview": [], "go": 1}  # the page now asks for it only with a file of totals
    assert "Valid ballots in this file: 2." in submit(client, page, preview=1, unoffered=released).text


@pytest.mark.parametrize(
    ("first", "second", "total"),
    [
        ("N°;Verger;Fontaine\n1;x;\n2;x;", "N°;Verger;Fontaine\n1;x;\n2;;x", {}),
        ("Projet;Voix\nVerger;2\nFontaine;0", "Projet;Voix\nVerger;1\nFontaine;1", {"count": 2}),
    ],
)
def test_a_corrected_file_is_added_or_replaces_only_by_choice(opened, first, second, total):
    upload(opened, "paper_import", first, **total)
    page = upload(opened, "paper_import", second, **total)
    assert "may count ballots twice" in page.text and "Replace the import liste.csv" in page.text
    assert "Nothing was counted" in page.text and count(opened)["Verger"] == 2
    upload(opened, "paper_import", second, **total, mode=page.context["importer"].earlier[0].pk)
    assert count(opened) == {"Verger": 1, "Fontaine": 1, "Abri à vélos": 0}
    upload(opened, "paper_import", first, **total, mode="add")
    assert count(opened)["Verger"] == 3


def test_an_import_is_withdrawn_only_in_an_open_round_and_if_its_ballots_are_known(opened):
    upload(opened, "paper_import", "N°;Verger\n1;x")
    for content in ("N°;Fontaine\n1;x", "N°;Fontaine\n1;x\n2;x"):
        upload(opened, "paper_import", content, mode="add")
    first, unlinked, last = PaperImport.objects.all()
    PaperImport.objects.filter(pk=unlinked.pk).update(name="", imported_at=None, participant_ids=[])
    client, url = client_for(opened.facilitator), consultation_url(opened, "paper_import")
    assert client.get(url).text.count("Withdraw this import") == 2
    client.post(url, {"withdraw": last.pk})
    for record in (first, unlinked):
        client.post(url, {"withdraw": record.pk, "is_sure": "on"})
    consultations.close(opened)
    client.post(url, {"withdraw": last.pk, "is_sure": "on"})
    assert count(opened) == {"Verger": 0, "Fontaine": 3, "Abri à vélos": 0} and opened.participants.count() == 3


def test_a_ballot_with_a_remark_is_void_or_quoted(opened):
    remarks = ("", "bulletin déchiré, annulé", "à ne pas compter", "taché de café", "Louis Blanc", "non annulé")
    content = "Verger;Observation\n" + "\n".join(f"x;{remark}" for remark in remarks)
    page = upload(opened, "paper_import", content, column_1="").text
    assert count(opened)["Verger"] == 4 and all(remark in page for remark in remarks)
    assert "Line 5 is counted, and says “Observation : taché de café”" in page


def test_a_panel_list_rejects_refusals_and_quotes_other_remarks(row):
    content = "Nom;Réponse\nAa Un;a décliné\nBb Deux;indisponible\nCc Trois;on verra"
    file = SimpleUploadedFile("panel.csv", content.encode())
    page = client_for(row.facilitator).post(consultation_url(row, "panel_list"), {"file": file})
    assert [each.outcome == "new" for each in page.context["report"].rows] == [False, False, True]
    assert "Réponse : on verra" in page.text


def preview_ballots(row, content):
    file = SimpleUploadedFile("liste.csv", content.encode())
    return client_for(row.facilitator).post(consultation_url(row, "paper_import"), {"file": file})


def test_renumbered_projects_are_reported(row):
    assert "numbers: Verger (7 → 1), Fontaine (8 → 2)" in upload(row, "projects_import", PROJECTS).text
    assert "file’s numbers" not in upload(row, "projects_import", "N°;Titre;Coût\n1;Verger;5").text


def test_project_numbers_are_explained_and_not_guessed_if_one_is_unknown(opened):
    page = preview_ballots(opened, "Bulletin;1;3;4\n1;x;;\n2;;x;")
    assert (
        "3 → Abri à vélos" in page.text and list(page.context["choices"].get_mapping().values())[1:] == ["unknown"] * 3
    )
    assert "project of each column: 1, 3, 4." in page.text
    page = preview_ballots(opened, "N°;Voix\n3;2")
    assert "3 → Abri à vélos" in page.text and "number of valid ballots" in page.text
    assert "3 → Abri à vélos" not in preview_ballots(opened, "N°;Verger\n3;x").text


def test_rows_that_stand_for_several_ballots_are_refused(opened):
    content = "N°;Verger;Fontaine;Nombre de bulletins\n1;x;;12\n2;;x;5"
    assert "a number of ballots for each row" in upload(opened, "paper_import", content, column_3="").text
    assert not Ballot.objects.exists()


def test_titles_under_choice_columns_are_explained(opened):
    for content in ("N°;Choix 1;Choix 2\n1;Fontaine;Verger\n2;;", "Choix 1;Choix 2\nFontaine;Verger\nVerger;"):
        assert "Make one column per project" in preview_ballots(opened, content).text


def test_only_real_remarks_are_quoted(opened):
    page = preview_ballots(opened, "N°;Bureau;Verger;Remarque\n1;Bureau 1;x;\n2;2;x;taché").text
    assert page.count("is counted, and says") == 1 and "says “Remarque : taché”" in page
    assert "number of valid ballots" not in page
    totals = "N°;Projet;Bureau 1;École;Total\n1;Verger;2;1;3"
    assert "is counted, and says" not in upload(opened, "paper_import", totals, count=3).text
    assert count(opened)["Verger"] == 3


def test_projects_are_mapped_and_undone_until_the_vote_and_ballots_are_undone(row):
    client, report = client_for(row.facilitator), upload(row, "projects_import", PROJECTS)
    import_pages.undo(client, report)
    assert len(report.context["map"].pins) == 2 and not row.items.exists()
    report = upload(row, "projects_import", PROJECTS)
    assert import_pages.count(upload(row, "projects_import", PROJECTS.replace("5000", "9"))) == {
        "updated": 1,
        "known": 2,
    }
    assert len(import_pages.undo(client, report).context["names"]) == row.items.count() == 3
    row.items.all().delete()
    report = upload(row, "projects_import", PROJECTS)
    consultations.open_round(row, [row.items.last()])
    assert "already been asked" in import_pages.undo(client, report).text and row.items.count() == 3
    import_pages.undo(client, upload(row, "paper_import", "N°;Abri à vélos\n1;x"))
    assert not Ballot.objects.exists()
