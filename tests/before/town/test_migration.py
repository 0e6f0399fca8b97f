"""The upgrade that gives a town the entries of its plans."""

import sqlite3
from contextlib import closing
from datetime import date

import pytest

from boucle.before.town.models import HazardZone, Holder, Refuge, Role
from boucle.before.town.review import queries
from boucle.foundation.server.backups import archive, staging, upgrade
from tests.conftest import SHARED
from tests.foundation.server.released_backups_helpers import BY_SQLITE

pytestmark = [
    pytest.mark.exhaustive,  # it runs every migration; CI checks the released demos' names and numbers
    pytest.mark.django_db(transaction=True),
    pytest.mark.only_on("sqlite", reason="uses its own SQLite file"),
]


def copy_row(database, table, key="id", **changes):
    """Insert a copy of the table's first row, and return its id."""
    row = dict(database.execute(f"SELECT * FROM {table} ORDER BY {key}").fetchone())
    row |= {name: None for name in ("id", "form_key") if name in row} | changes
    columns, marks = ", ".join(f'"{name}"' for name in row), ", ".join("?" * len(row))
    return database.execute(f"INSERT INTO {table} ({columns}) VALUES ({marks})", list(row.values())).lastrowid


def test_exact_duplicates_are_merged_and_similar_ones_are_listed(tmp_path, settings) -> None:
    settings.BOUCLE = {**settings.BOUCLE, "BACKUP_DIR": str(tmp_path / "copies")}
    archive.extract_files(BY_SQLITE, tmp_path)
    with closing(sqlite3.connect(tmp_path / "boucle.sqlite3")) as old, old:
        old.row_factory = sqlite3.Row
        old.execute("DELETE FROM plans_refuge WHERE id > (SELECT min(id) FROM plans_refuge)")
        old.execute("UPDATE plans_refuge SET contact_id = NULL")
        leaflet = copy_row(old, "plans_plan", slug="dicrim")
        query = "SELECT contribution_id FROM plans_section WHERE content = 'text' ORDER BY 1"
        section = old.execute(query).fetchone()[0]
        old.execute(
            "UPDATE plans_section SET plan_id = ?, content = 'refuges' WHERE contribution_id = ?", [leaflet, section]
        )
        copy_row(old, "plans_refuge", section_id=section)
        copy_row(old, "plans_refuge", section_id=section, seats=7)
        for function, phone in (("A", "06 39 98 00 01"), ("B", "+33 6 39 98 00 01"), ("C", "06 39 98 00 02")):
            contact = copy_row(old, "lifecycle_contact", name="Inès Morel", phone=phone, email="", contribution_id=None)
            copy_row(old, "plans_person", function=function, contact_id=contact)
    with staging.use_sqlite_file(tmp_path / "boucle.sqlite3"):
        upgrade.upgrade_database(lambda line: None)
        merged, different = Refuge.objects.order_by("pk")
        assert (merged.sections.count(), different.seats) == (2, 7)
        first, second, third = Role.objects.filter(contact__name="Inès Morel").order_by("function")
        assert first.contact == second.contact != third.contact
        assert set(Holder.objects.values_list("contact__keep_until", flat=True)) == {date.max}
        assert {each.name for each in queries.list_doubts(merged.town)} >= {"Inès Morel", merged.name}


@pytest.mark.shared
def test_a_zone_passes_to_the_town_once_and_stays_public(tmp_path, settings) -> None:
    settings.BOUCLE = {**settings.BOUCLE, "BACKUP_DIR": str(tmp_path / "copies")}
    archive.extract_files(SHARED / "data/released/demo-1c0b568.backup", tmp_path)
    with closing(sqlite3.connect(tmp_path / "boucle.sqlite3")) as old, old:
        old.row_factory = sqlite3.Row
        first, town = old.execute("SELECT id, territory_id FROM plans_plan ORDER BY id").fetchone()
        values = "(name, hazard, geometry, is_public, plan_id) VALUES ('Les berges', 'flood', '[1]', ?, ?)"
        for plan, is_public in ((first, False), (copy_row(old, "plans_plan", slug="second"), True)):
            old.execute(f"INSERT INTO plans_hazardzone {values}", [is_public, plan])
    with staging.use_sqlite_file(tmp_path / "boucle.sqlite3"):
        upgrade.upgrade_database(lambda line: None)
        zone = HazardZone.objects.get(name="Les berges")
        assert (zone.town_id, zone.geometry, zone.is_public) == (town, [1], True)
