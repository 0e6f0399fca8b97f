"""After a corrected list, each field is what a first import would give, or the report says that it was kept."""

import io
import re
from functools import partial

import pytest
from django.db import transaction
from django.utils.translation import gettext

from boucle.before.dominos.files import actions as dominos_actions
from boucle.before.dominos.files import parser as dominos_parser
from boucle.before.plans.entries import types
from boucle.before.plans.entries.sets import SectionEntries
from boucle.before.town.enums import Content
from boucle.during.crisis.alerts.subscribers.actions import importer as importer_actions
from boucle.during.crisis.models import AlertSubscriber
from boucle.during.mutual_aid.models import RegisteredPerson
from boucle.during.mutual_aid.register import actions as register_actions
from boucle.during.mutual_aid.register import parser as register_parser
from boucle.foundation.lifecycle.models import Contribution
from boucle.together.consultations.budget import actions as budget_actions
from boucle.together.consultations.budget import import_report, spreadsheets
from boucle.together.consultations.enums import Method
from boucle.together.consultations.panel import imports as panel_imports
from tests import import_pages
from tests.before.plans.entries_import_helpers import import_entries
from tests.commons.opendata import import_helpers
from tests.factories import accounts, consultations, dominos, mutual_aid, panels, plan_entries, plans

CONTACT = ("contact__name", "contact__phone", "contact__email")
KEPT = re.compile(r"conserv")


def directory():
    user = accounts.coordinator(place := mutual_aid.place())

    def run(file):
        import_helpers.run_import(started := import_helpers.read(place, file.read(), user=user))
        return Contribution.objects.values("title", "text"), import_helpers.list_row_messages(started)

    return run


def plan_list(content):
    section, type_ = plan_entries.section(content), types.BY_CONTENT[content]
    user = plans.manager(section.plan)

    def run(file):
        report = import_entries(entry_set=SectionEntries(section), user=user, file=file, is_dry_run=False)
        assert report.unused_columns == []
        return type_.model.objects.values(*type_.labels, *CONTACT), [row.sentence for row in report.rows]

    return run


def register():
    user = accounts.coordinator(place := mutual_aid.place())

    def run(file):
        people = register_parser.parse_register(file, "a.csv").people
        [row] = register_actions.import_people(territory=place, user=user, people=people)
        said = [*row.changes, *(f"conservé : {each}" for each in row.kept)]
        return RegisteredPerson.objects.values("phones", "remarks"), said

    return run


def subscribers():
    user = accounts.coordinator(place := mutual_aid.place())

    def run(file):
        report = import_pages.import_as_guessed(importer_actions.SubscriberImporter(place, user), file)
        return AlertSubscriber.objects.values("language", "remarks", "other_numbers"), import_pages.list_warnings(
            report
        )

    return run


def panel():
    row = consultations.consultation()

    def run(file):
        people = panels.parse_people(file)
        [invited] = panel_imports.invite_many(consultation=row, user=row.facilitator, people=people)
        return row.panel.values("group__name"), invited.notes

    return run


def projects():
    row = consultations.consultation(Method.BUDGET, rule={"ballot": "knapsack", "budget": 9000, "allocation": "greedy"})

    def run(file):
        sheet = spreadsheets.read_projects(file)
        columns, rows = sheet.table.columns, sheet.rows
        parsed = spreadsheets.parse_projects(rows, spreadsheets.guess_project_mapping(columns), needs_cost=True)
        [saved] = budget_actions.import_projects(consultation=row, user=row.facilitator, projects=parsed, images={})
        return row.items.values("detail", "settings"), [import_report.describe_changes(saved)]

    return run


def services():
    user = accounts.coordinator((inventory := dominos.inventory()).territory)

    def run(file):
        parsed = dominos_parser.parse_files(inventory, file, None, "liste")
        dominos_actions.import_files(inventory=inventory, user=user, parsed=parsed)
        said = [gettext(each.sentence) % each.values for _file, each in parsed.problems]
        return inventory.services.values("people", "is_open"), said

    return run


PHONES = ("06 39 98 00 01", "06 39 98 00 02")
# The cells that identify the row, then the first and the corrected value of the other cells.
IMPORTERS = {
    "directory": (directory, {"id": "a1", "Nom": "Soupe", "Thème": "manger"}, {"Description": ("Chaude", "Froide")}),
    "contacts": (partial(plan_list, Content.DIRECTORY), {"Fonction": "Maire", "Nom": "Ida Roux"}, {"Portable": PHONES}),
    "means": (
        partial(plan_list, Content.MEANS),
        {"Désignation": "Pompe"},
        {"Quantité": ("4", "6"), "Responsable": ("Ida Roux", "Luc Noir"), "Téléphone": PHONES},
    ),
    "stakes": (partial(plan_list, Content.STAKES), {"Nom": "École Ferry"}, {"Effectif": ("40", "60")}),
    "refuges": (partial(plan_list, Content.REFUGES), {"Nom": "Gymnase"}, {"Couchages": ("40", "60")}),
    "register": (register, {"Nom": "Ida Roux", "Adresse": "1 rue Neuve"}, {"Portable": PHONES}),
    "subscribers": (
        subscribers,
        {"Nom": "Ida Roux", "Portable": PHONES[0]},
        {"Langue": ("anglais", "français"), "Fixe": ("0465710001", "0465710002"), "Remarque": ("sourde", "alitée")},
    ),
    "panel": (panel, {"Nom": "Ida Roux", "Courriel": "ida@example.org"}, {"Groupe": ("Élus", "Habitants")}),
    "projects": (projects, {"Nom": "Verger", "Coût": "800"}, {"Description": ("Pommes", "Poires")}),
    "services": (services, {"Nom": "Poste", "Type": "other"}, {"Nb de personnes": ("40", "60")}),
}


def import_versions(run, *versions):
    """Import each one-row version in turn, and return the stored rows and the last report. Nothing stays saved."""
    with transaction.atomic():
        for cells in versions:
            stored, said = run(io.BytesIO(f"{';'.join(cells)}\n{';'.join(cells.values())}\n".encode()))
        stored = list(stored)
        transaction.set_rollback(True)
    return stored, " ".join(said)


@pytest.mark.parametrize("name", IMPORTERS)
def test_a_corrected_cell_is_applied_or_reported_as_kept(db, name):
    prepare, key, cells = IMPORTERS[name]
    run, first = prepare(), key | {column: old for column, (old, _new) in cells.items()}
    for column, (_old, new) in cells.items():
        for cell in (new, "", "néant"):
            second = first | {column: cell}
            (fresh, _said), (stored, said) = import_versions(run, second), import_versions(run, first, second)
            assert len(stored) == 1 and (stored == fresh or KEPT.search(said)), (column, cell, stored, fresh, said)
