"""No importer loses a cell silently: it is stored, or the report names its column or quotes it."""

import io
from functools import partial

import pytest

from boucle.before.dominos.files import actions as dominos_actions
from boucle.before.dominos.files import parser as dominos_parser
from boucle.before.plans.entries import types
from boucle.before.town.enums import Content
from boucle.during.crisis.alerts.subscribers.actions import importer
from boucle.during.crisis.models import AlertSubscriber
from boucle.during.mutual_aid.models import RegisteredPerson
from boucle.during.mutual_aid.register import actions as register_actions
from boucle.during.mutual_aid.register import parser as register_parser
from boucle.foundation.lifecycle.models import Contact, Contribution
from boucle.together.consultations.budget import actions as budget_actions
from boucle.together.consultations.budget import ballot_files, import_report, spreadsheets
from boucle.together.consultations.enums import Method
from boucle.together.consultations.models import Item
from boucle.together.consultations.panel import imports as panel_imports
from tests import import_pages
from tests.before.plans import entries_import_helpers
from tests.commons.opendata import import_helpers
from tests.factories import accounts, consultations, dominos, mutual_aid, panels, plan_entries

COMMON = ["Adresse", "Description", "Remarques", "Étage", "Âge", "Nb de personnes", "Date de visite", "Divers"]


def build_rows(required):
    """Return a row of words, one of bare numbers and one of dates. `required` gives the cells that need a format."""
    columns = ["N°", *COMMON]
    markers = (
        [f"mot{letter}x" for letter in "abcdefghi"],
        [str(7310 + index) for index in range(9)],
        [f"{13 + index}/03/2031" for index in range(9)],
    )
    return [
        {**dict(zip(columns, cells, strict=True)), **{name: cell.format(at) for name, cell in required.items()}}
        for at, cells in enumerate(markers, start=1)
    ]


def dump(*querysets):
    return str([list(each.values()) for each in (*querysets, Contact.objects)])


def import_directory(text):
    run = import_helpers.read(mutual_aid.place(), text)
    import_helpers.run_import(run)
    unused = [column for column in run.columns if not run.mapping.get(column)]
    return dump(Contribution.objects), [*unused, *import_helpers.list_row_messages(run)]


def import_plan_list(content, text):
    report = entries_import_helpers.run_import(plan_entries.section(content), text)
    assert report.saved_count == 3
    said = [*report.unused_columns, *report.notes, *(row.sentence for row in report.rows)]
    return dump(types.BY_CONTENT[content].model.objects), said


def import_register(text):
    place, parsed = mutual_aid.place(), register_parser.parse_register(io.BytesIO(text.encode()), "a.csv")
    register_actions.import_people(territory=place, user=accounts.coordinator(place), people=parsed.people)
    return dump(RegisteredPerson.objects), parsed.warnings


def import_subscribers(text):
    place, file = mutual_aid.place(), io.BytesIO(text.encode())
    user = accounts.coordinator(place)
    report = import_pages.import_as_guessed(importer.SubscriberImporter(place, user), file)
    return dump(AlertSubscriber.objects), import_pages.list_warnings(report)


def import_panel(text):
    row, notes = consultations.consultation(), []
    people = panels.parse_people(io.BytesIO(text.encode()), notes)
    panel_imports.invite_many(consultation=row, user=row.facilitator, people=people)
    return dump(row.groups), notes


def import_projects(text):
    row = consultations.consultation(Method.BUDGET, rule={"ballot": "knapsack", "budget": 9000, "allocation": "greedy"})
    sheet = spreadsheets.read_projects(io.BytesIO(text.encode()))
    columns, rows = sheet.table.columns, sheet.rows
    mapping = spreadsheets.guess_project_mapping(columns)
    projects = spreadsheets.parse_projects(rows, mapping, needs_cost=True)
    saved = budget_actions.import_projects(consultation=row, user=row.facilitator, projects=projects, images={})
    return dump(row.items), import_report.list_warnings(row, saved, mapping)


def import_services(text):
    inventory = dominos.inventory()
    parsed = dominos_parser.parse_files(inventory, io.BytesIO(text.encode()), None, "liste")
    dominos_actions.import_files(inventory=inventory, user=accounts.coordinator(inventory.territory), parsed=parsed)
    assert inventory.services.count() == 3
    return dump(inventory.services), [str(problem) for _file, problem in parsed.problems]


def import_dominos_links(is_schedule, text):
    inventory, file = dominos.inventory(), io.BytesIO(text.encode())
    for code in ("Nomx1", "Nomx2", "Nomx3", "Postex"):
        dominos.service(inventory, code)
    parsed = dominos_parser.parse_files(
        inventory, None, None if is_schedule else file, "liste", file if is_schedule else None
    )
    days = [str(each.day) for each in parsed.schedules]
    return str([parsed.needs, parsed.schedules, days]), [str(problem) for _file, problem in parsed.problems]


def import_ballots(text):
    items, notes = [Item(pk=1, number=1, text="Verger")], []
    sheet = ballot_files.read_sheet(io.BytesIO(text.encode()), items)
    columns, rows = sheet.table.columns, sheet.rows
    guessed = ballot_files.guess_mapping(columns, items)
    mapping = {column: name if name in ("code", "1") else "" for column, name in guessed.items()}
    return str(ballot_files.parse_ballots(rows, mapping, items, notes)), notes


NAME = {"Nom": "Nomx{}"}
PERSON = {**NAME, "Portable": "063998000{}"}
IMPORTERS = {
    "directory": (import_directory, {**NAME, "Thème": "manger"}),
    "contacts": (partial(import_plan_list, Content.DIRECTORY), {**NAME, "Fonction": "Postex{}", "N°": "{}"}),
    "means": (partial(import_plan_list, Content.MEANS), {**NAME, "Quantité": "852{}"}),
    "stakes": (partial(import_plan_list, Content.STAKES), {"Nom": "École x{}"}),
    "refuges": (partial(import_plan_list, Content.REFUGES), {**NAME, "Lits": "852{}"}),
    "register": (import_register, PERSON),
    "subscribers": (import_subscribers, PERSON),
    "panel": (import_panel, {**NAME, "Courriel": "x{}@example.org", "Groupe": "Groupex{}"}),
    "projects": (import_projects, {**NAME, "Coût": "852{}"}),
    "services": (import_services, {**NAME, "Type": "other", "Nb de personnes": "852{}"}),
    "dependencies": (partial(import_dominos_links, False), {"Service": "Nomx{}", "Fournisseur": "Postex"}),
    "schedules": (
        partial(import_dominos_links, True),
        {"Service": "Nomx{}", "Horaire": "Soirx", "Jour": "2031-03-01", "Début": "1", "Fin": "2"},
    ),
    "ballots": (import_ballots, {"Code": "Codex{}", "Verger": "852{}"}),
}


@pytest.mark.parametrize("name", IMPORTERS)
def test_every_cell_is_stored_or_reported(db, name):
    run, required = IMPORTERS[name]
    rows = build_rows(required)
    stored, said = run("\n".join(";".join(cells) for cells in (rows[0], *(row.values() for row in rows))))
    stored, report = stored.replace("+33", "0"), " ".join(said)
    cells = [(column, cell) for row in rows for column, cell in row.items() if column != "Thème"]
    assert [(column, cell) for column, cell in cells if cell not in stored + report and column not in report] == []
    assert rows[0][next(iter(required))] in stored
