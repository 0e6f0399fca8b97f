"""Importing cut schedules from CSV: validated by row, imported atomically, without duplicates."""

import io

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.urls import reverse
from pytest_django import DjangoAssertNumQueries

from boucle.before.dominos.files import actions as files_actions
from boucle.before.dominos.files import downloads, parser
from boucle.before.dominos.files.parsed_rows import ParsedFiles
from boucle.before.dominos.inventory import queries as inventory_queries
from boucle.before.dominos.models import Cut, Inventory, Schedule
from tests import import_pages, scenes
from tests.factories import accounts, dominos

pytestmark = pytest.mark.django_db

WINTER = """event,day,season,tranche,service,from,to
Lundi soir,2026-12-07,hiver,4,,17:00,20:00
Lundi soir,2026-12-07,hiver,,pump,20:30,21:00
Mardi soir,2026-12-08,hiver,5,,17:00,20:00
"""


@scenes.scene
def made() -> Inventory:
    return dominos.town()


def read(made: Inventory, text: str) -> ParsedFiles:
    return parser.parse_files(made, None, None, "hiver.csv", io.BytesIO(text.encode()))


def import_schedule(made: Inventory, text: str) -> int:
    imported = files_actions.import_files(inventory=made, user=dominos.manager(made), parsed=read(made, text))
    return len(imported.created["cuts"])


def cuts(made: Inventory) -> list[tuple[object, ...]]:
    rows = Cut.objects.filter(schedule__inventory=made).order_by("schedule__day", "start")
    return list(rows.values_list("schedule__name", "schedule__season", "tranche", "service__code", "start", "end"))


EVENINGS = [
    ("Lundi soir", "hiver", "4", None, 1020, 1200),
    ("Lundi soir", "hiver", "", "pump", 1230, 1260),
    ("Mardi soir", "hiver", "5", None, 1020, 1200),
]


def test_reimporting_a_file_creates_no_duplicates(made: Inventory) -> None:
    assert (import_schedule(made, WINTER), import_schedule(made, WINTER)) == (3, 0)
    assert cuts(made) == EVENINGS
    assert read(made, WINTER).unchanged_cuts == 3


def test_concurrent_imports_of_the_same_file_create_no_duplicates(made: Inventory) -> None:
    import_schedule(made, WINTER.replace("Mardi", "Lundi"))
    early = read(made, WINTER + "Lundi soir,2026-12-07,,4,,21:00,22:00\n")
    import_schedule(made, WINTER + "Lundi soir,2026-12-07,,4,,21:00,22:00\n")
    files_actions.import_files(inventory=made, user=dominos.manager(made), parsed=early)
    assert Schedule.objects.filter(inventory=made, name="Lundi soir", day="2026-12-07").count() == 1
    assert Cut.objects.filter(tranche="4", start=1260).count() == 1


def test_a_file_that_grew_adds_only_what_is_new(made: Inventory) -> None:
    import_schedule(made, WINTER)
    assert import_schedule(made, WINTER + "Mardi soir,2026-12-08,hiver,4,,20:00,22:00\n") == 1


def test_invalid_rows_are_reported_and_the_others_imported(made: Inventory) -> None:
    text = WINTER + (
        ",2026-12-07,,4,,21:00,22:00\n"  # no name
        "Sans jour,,,4,,17:00,18:00\n"
        "Lundi soir,hier,,4,,21:00,22:00\n"
        "Lundi soir,2026-12-07,,8,,21:00,22:00\n"  # no such tranche
        "Lundi soir,2026-12-07,,,nulle part,21:00,22:00\n"
        "Lundi soir,2026-12-07,,4,pump,21:00,22:00\n"  # both
        "Lundi soir,2026-12-07,,,,21:00,22:00\n"  # neither
        "Lundi soir,2026-12-07,,4,,19:00,21:00\n"  # overlaps
        "Lundi soir,2026-12-07,,4,,17:00,20:00\n"  # the first row again
        "Lundi soir,2026-12-07,,4,,soir,21:00\n"
        "Lundi soir,2026-12-07,,4,,21:00,20:00\n"
        "Lundi soir,2026-12-07,,4,,21:00,\n"
        "Lundi soir,2026-12-07,,4,,21:00,22:00,trop\n"
    )
    found = read(made, text)
    assert [(file, one.line) for file, one in found.problems] == [("schedules", line) for line in range(5, 18)]
    assert import_schedule(made, text) == 3
    assert cuts(made) == EVENINGS


def test_an_existing_schedule_is_matched_by_name_then_by_date(made: Inventory) -> None:
    import_schedule(made, WINTER)
    assert import_schedule(made, "event,tranche,from,to\nLundi soir,5,21:00,22:00\n") == 1
    import_schedule(made, "event,day,tranche,from,to\nLundi soir,2026-12-14,5,21:00,22:00\n")
    found = read(made, "event,tranche,from,to\nLundi soir,4,22:00,23:00\n")
    assert ([one.line for _file, one in found.problems], found.schedules) == ([2], [])


def test_cuts_may_name_services_of_the_same_import(made: Inventory) -> None:
    services = io.BytesIO(b"id,name,tranche\nnouveau,Nouveau poste,9\n")
    rows = io.BytesIO(
        b"event,day,tranche,service,from,to\nN,2026-12-01,9,,17:00,18:00\nN,2026-12-01,,nouveau,18:00,19:00\n"
    )
    found = parser.parse_files(made, services, None, "deux.csv", rows)
    taken = files_actions.import_files(inventory=made, user=dominos.manager(made), parsed=found)
    assert (len(taken.created["services"]), len(taken.created["cuts"]), found.problems) == (1, 2, [])


def test_a_file_without_hours_is_rejected_with_one_message() -> None:
    assert "début" in read(dominos.town(), "event;tranche\nx;4\n").error


def test_the_file_of_a_schedule_is_read_back_with_nothing_new(made: Inventory) -> None:
    row = inventory_queries.list_schedules(made).filter(slug=dominos.schedule(made).slug).first()
    assert row is not None
    found = read(made, downloads.render_schedule_csv(inventory_queries.get_town(made, is_whole=True), row))
    assert (found.problems, found.schedules, found.unchanged_cuts) == ([], [], 1)


# Pages


def send(client: Client, made: Inventory, text: str) -> str:
    file = SimpleUploadedFile("hiver.csv", text.encode())
    return str(client.post(reverse("dominos:import", args=[made.slug]), {"cuts": file})["Location"])


def test_the_page_previews_what_the_file_would_add() -> None:
    made, client = dominos.town(), Client()
    client.force_login(dominos.manager(made))
    checked = send(client, made, WINTER + "Lundi soir,2026-12-07,,8,,21:00,22:00\n")
    page = client.get(checked)
    assert import_pages.count(page) == {"new": 3, "left_out": 1}
    assert "dans la tranche" in page.text and "Mardi soir" in page.text
    assert Schedule.objects.count() == 0
    client.post(checked)
    assert cuts(made) == EVENINGS
    assert import_pages.count(client.get(send(client, made, WINTER))) == {"known": 3}


def test_a_stranger_cannot_import_a_schedule() -> None:
    made, client = dominos.town(), Client()
    client.force_login(accounts.stranger())
    file = SimpleUploadedFile("hiver.csv", WINTER.encode())
    assert client.post(reverse("dominos:import", args=[made.slug]), {"cuts": file}).status_code == 403
    assert Schedule.objects.count() == 0


def test_a_long_file_is_validated_in_few_queries(
    made: Inventory, django_assert_max_num_queries: DjangoAssertNumQueries
) -> None:
    rows = "".join(f"Jour {day},2026-12-{day:02},,4,,17:00,20:00\n" for day in range(1, 31))
    with django_assert_max_num_queries(4):
        read(made, WINTER + rows)


def test_dotted_times_are_clock_times_and_a_remark_cancels_the_cut_or_is_quoted(made: Inventory) -> None:
    header = "Horaire;Jour;Tranche;Début;Fin;Remarque\n"
    parsed = read(made, f"{header}Soir;2026-12-07;4;22.30;2.00;si gel\nSoir;2026-12-07;5;8h;9h;annulée\n")
    assert [(cut.start, cut.end) for cut in parsed.schedules[0].cuts] == [(1350, 1560)]
    report = " ".join(str(problem) for _file, problem in parsed.problems)
    assert "Remarque : si gel”: check" in report and "annulée”, so its cut is not imported" in report
    assert read(made, f"{header}Soir;2026-12-07;4;18.5;20.25;\n").schedules[0].cuts[0].end == 1215
