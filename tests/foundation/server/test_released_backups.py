"""Backups from earlier releases are restored, migrated and counted, whichever engine made them.

`released/` holds one backup per release and engine, with some rows in every table. A release that changes the format
adds its own. CI restores each release on SQLite, and only the newest on PostgreSQL: a restore migrates an SQLite file
whichever the engine, so PostgreSQL always receives the same schema. `make test-all` runs the rest.
"""

import hashlib
import json
import re
import shutil
import sqlite3
from collections.abc import Collection
from contextlib import closing
from datetime import date
from pathlib import Path
from typing import Any

import pytest
from django.apps import apps
from django.db import DatabaseError, connection, transaction
from django.db.models import Q
from pytest_django import Settings

from boucle.after.recovery.models import VictimFile, Visit
from boucle.before.plans.models import Leaflet, Measure
from boucle.before.town.enums import MEETING_PLACES
from boucle.before.town.models import HELD_MODELS, Holder, Role, Site
from boucle.before.town.records import types
from boucle.during.cases.actions import status as cases_status
from boucle.during.cases.models import Case, Listing
from boucle.during.crisis.models import (
    AlertSubscriber,
    LogEntry,
    Message,
    PublicAlert,
    SituationReport,
    Stay,
    Strike,
    Team,
    Zone,
)
from boucle.during.mutual_aid.calls.in_crisis import actions as in_crisis
from boucle.during.mutual_aid.models import Callee, Match, Need
from boucle.during.mutual_aid.queries.callees import OPEN_CALLEE, select_callees
from boucle.foundation.core import clock, phones
from boucle.foundation.lifecycle.models import Contribution, Delivery
from boucle.foundation.messages.models import OutgoingEmail
from boucle.foundation.server.backups import archive, restore, staging, upgrade
from boucle.foundation.server.models import Heartbeat, StoredSetting
from boucle.foundation.server.queries import diagnostics, stored_settings
from boucle.foundation.territories.models import Territory
from tests import databases, tiers
from tests.conftest import SHARED
from tests.factories.open_items import list_differences
from tests.foundation.server.released_backups_helpers import BY_POSTGRESQL, BY_SQLITE, RELEASED

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]

# The demo of each release, in the shared data, from the oldest to the newest.
DEMOS = ("demo-2026-12", "demo-6cbb49f", "demo-c0bb95c", "demo-1c0b568", "demo-b1acaaf", "demo-bff5d39")
# The demo's exercise evening, played at 6cbb49f: log entries, a strike, attachments, an alert, signed reports.
EVENING = RELEASED / "release-6cbb49f-evening.backup"
MOVED_ON = {Heartbeat: {"at"}, Territory: {"revision"}}  # by every restore
MOVED_TABLES = {
    "plans_hazardzone": "town_hazardzone",
    "watch_party": "cases_case",
    "watch_statusupdate": "cases_statusupdate",
    "watch_partyaccess": "watch_caseaccess",
    "watch_doorteam": "watch_team",
    "watch_fieldmember": "watch_teammember",
}
ADDED = {"django_migrations", "django_content_type", "auth_permission"}  # to, by every version
ADDED |= {"live_event"}  # open pages are told that an order's streets were read
RESTORE_NOTICES = {stored_settings.RESTORED_TO, stored_settings.UNCHECKED_SINCE, stored_settings.LOST_PERIOD}
MIGRATING_CODE = (*databases.MIGRATIONS, "boucle/foundation/server/backups/staging.py")
# A backup's victim files and surveyed doors.
VICTIMS_BEFORE_0_6 = (
    "SELECT f.id, name, phone, street, email FROM recovery_file f JOIN lifecycle_contact c ON c.id = contact_id",
    "SELECT id, address, street, damage, team_id FROM recovery_door",
)
VICTIMS = (
    "SELECT f.id, h.name, display(h.phones), h.address, c.email FROM recovery_file f"
    " JOIN cases_case h ON h.id = f.case_id JOIN lifecycle_contact c ON c.id = f.contact_id",
    "SELECT d.id, h.address, h.street, d.damage, d.team_id FROM recovery_door d JOIN cases_case h ON h.id = d.door_id",
)
ONCE = pytest.mark.only_on("sqlite", reason="uses its own SQLite files, whichever the engine")


@pytest.fixture(autouse=True)
def cached_migrations(monkeypatch: pytest.MonkeyPatch) -> None:
    """Migrate each staged file once for all tests and both engines: it takes most of a minute."""
    migrate = staging.migrate

    def migrate_once(path: Path, on_progress) -> None:
        content = hashlib.sha256(path.read_bytes()).hexdigest()[:16]
        kept = databases.CACHE_FOLDER / f"staged-{content}-{databases.fingerprint(MIGRATING_CODE)}.sqlite3"
        with databases.locked(f"staged-{content}"):
            if kept.exists():
                shutil.copyfile(kept, path)
            else:
                migrate(path, on_progress)
                shutil.copyfile(path, kept.with_suffix(".unfinished")).rename(kept)
            kept.touch()
        for old in databases.list_stale_templates(databases.CACHE_FOLDER.glob("staged-*.sqlite3")):
            old.unlink(missing_ok=True)

    monkeypatch.setattr(staging, "migrate", migrate_once)


def list_queued_by_migration() -> set[int]:
    """A migration has the worker index profiles and articles again."""
    jobs = Delivery.objects.filter(job__in=["index", "actor keywords"])
    return set(jobs.filter(transition__contribution__kind__in=["actor", "sheet"]).values_list("pk", flat=True))


def counts(tables: list[str], *, has_card_measures: bool) -> dict[str, int]:
    with connection.cursor() as cursor:
        found = {}
        for table in tables:
            cursor.execute(f'SELECT count(*) FROM "{MOVED_TABLES.get(table, table)}"')
            found[table] = cursor.fetchone()[0]
    if Holder._meta.db_table not in found:
        found |= count_before_merging(found)
    if is_before_0_6(tables):
        for table, count in count_added_by_0_6().items():
            if table in found:
                found[table] -= count
    if not has_card_measures:  # a migration derives them from the action cards
        found["plans_measure"] -= Measure.objects.exclude(card=None).count()
    if "watch_doorteam" in found:  # a migration adds the teams that only members or tasks named
        found["watch_doorteam"] -= Team.objects.filter(streets=[]).count()
    if "running_storedsetting" in found:
        found["running_storedsetting"] -= StoredSetting.objects.filter(name__in=RESTORE_NOTICES).count()
    if "lifecycle_delivery" in found:
        found["lifecycle_delivery"] -= len(list_queued_by_migration())
    return found


def is_before_0_6(tables: Collection[str]) -> bool:
    return Leaflet._meta.db_table not in tables


def count_added_by_0_6() -> dict[str, int]:
    """Its migrations make records of the meeting places and the duty line that plans gave as text, and give a case to
    each file and surveyed door that had none."""
    posts = Site.objects.filter(variety__in=MEETING_PLACES)
    lines = Role.objects.filter(function="Astreinte intercommunale", contact=None, is_open=False)
    return {
        "plans_stake": posts.count(),
        "plans_section_stakes": posts.filter(section__isnull=False).count(),
        "plans_person": lines.count(),
        "plans_section_persons": lines.filter(section__isnull=False).count(),
        "cases_case": Case.objects.filter(Q(kind="victim") | Q(visits__isnull=False, zone=None)).count(),
    }


def count_before_merging(found: dict[str, int]) -> dict[str, int]:
    """Exact duplicates are now one record, which each of their sections lists, and a person has one contact."""
    rows = {each.model._meta.db_table: each.objects.filter(section__isnull=False).count() for each in types.TYPES}
    named = sum(model.objects.filter(section__isnull=False, contact__isnull=False).count() for model in HELD_MODELS)
    rows["lifecycle_contact"] = found["lifecycle_contact"] - Holder.objects.count() + named
    return {table: count for table, count in rows.items() if table in found}


def read_directory(backup: Path, folder: Path) -> set[tuple[int, str, str, str, str]]:
    archive.extract_files(backup, folder)
    with closing(sqlite3.connect(folder / "boucle.sqlite3")) as old:
        columns = "section_id, function, name, phone, email"
        tables = "plans_person p JOIN lifecycle_contact c ON c.id = contact_id"
        if old.execute("SELECT 1 FROM sqlite_master WHERE name = 'plans_section_persons'").fetchone():
            tables += " LEFT JOIN plans_section_persons ON person_id = p.id"
        return set(old.execute(f"SELECT {columns} FROM {tables}"))


def dump_rows() -> dict[str, list[Any]]:
    """Every value of every row, as the product reads it."""
    content = {}
    for model in apps.get_models(include_auto_created=True):
        names = [each.attname for each in model._meta.concrete_fields if each.name not in MOVED_ON.get(model, ())]
        content[model._meta.db_table] = [
            tuple(bytes(value) if isinstance(value, memoryview) else value for value in row)
            for row in model._base_manager.order_by("pk").values_list(*names)
        ]
    # A migration adds rows here, and their ids follow each backup's own sequence.
    derived = set(Measure.objects.exclude(card=None).values_list("pk", flat=True))
    content["plans_measure"] = [row[1:] if row[0] in derived else row for row in content["plans_measure"]]
    queued = list_queued_by_migration()
    content["lifecycle_delivery"] = [row for row in content["lifecycle_delivery"] if row[0] not in queued]
    content["running_storedsetting"] = [
        row for row in content["running_storedsetting"] if RESTORE_NOTICES.isdisjoint(row)
    ]
    return content


def check_restored(restored: restore.RestoreResult, *, has_card_measures: bool = False) -> None:
    """Check that every row is present, the hash chains are valid and the schema is current."""
    rows = restored.manifest["rows"]
    found = counts(list(rows), has_card_measures=has_card_measures)
    assert {table: found[table] for table in rows if table not in ADDED} == {
        table: count for table, count in rows.items() if table not in ADDED
    }
    assert all(found[table] >= rows[table] for table in rows if table in ADDED)
    assert (restored.broken, diagnostics.list_missing_migrations()) == ([], [])
    check_cases(had_cases=Listing._meta.db_table in rows)
    check_addresses()


def check_victims(backed_up: Path, tables: Collection[str]) -> None:
    """Each file keeps its name, number and address, and the survey its doors."""
    with closing(sqlite3.connect(backed_up)) as old:
        files_sql, doors_sql = VICTIMS_BEFORE_0_6 if is_before_0_6(tables) else VICTIMS
        old.create_function("display", 1, lambda number: phones.format_for_display(number, "FR"))
        files = set(old.execute(files_sql))
        doors = set(old.execute(doors_sql))
    kept = {(each.pk, each.title, each.phones, each.household.address, each.email) for each in VictimFile.objects.all()}
    assert kept == files != set()
    assert set(Visit.objects.values_list("pk", "door__address", "door__street", "damage", "team")) == doors != set()


def check_addresses() -> None:
    """Every stored address and street has been read."""
    for model in (Case, AlertSubscriber, Stay):
        assert not model.objects.filter(address_parts__isnull=True).exclude(**{model.WORDS: ""}).exists()
    assert not Zone.objects.filter(stretches__isnull=True).exists()


def check_cases(*, had_cases: bool = False) -> None:
    """Each stay and each welfare call of a crisis refers to its case, whose history still gives its status."""
    assert not Stay.objects.filter(case=None).exclude(name="").exists()
    columns = ("pk", "status", "place", "headcount")
    stored = list(Case.objects.values_list(*columns))
    lapsed = set(Case.objects.filter(status="arrived", expires_at__lte=clock.now()).values_list("pk", flat=True))
    # A release that had cases left a callee's own column as it was, and wrote the outcome on the case.
    outcomes = dict(select_callees().values_list("pk", "current" if had_cases else "outcome"))
    with transaction.atomic():
        in_crisis.follow_crises()
        assert not Callee.objects.filter(OPEN_CALLEE, case=None).exclude(campaign__situation=None).exists()
        assert dict(select_callees().values_list("pk", "current")) == outcomes
        cases_status.refresh(row[0] for row in stored)
        # These backups are old, so the worker would now let the stays of their shelters lapse.
        expected = [(pk, "to_warn" if pk in lapsed else status, *rest) for pk, status, *rest in stored]
        assert list(Case.objects.values_list(*columns)) == expected
        transaction.set_rollback(True)


@pytest.fixture
def staged_rows(monkeypatch: pytest.MonkeyPatch) -> dict[str, list[Any]]:
    """Filled during a restore, with the rows of the backup's migrated file."""
    staged: dict[str, list[Any]] = {}
    take_key = restore.restore_secret_key

    def read_staged(key: Path) -> str:
        with staging.use_sqlite_file(key.with_name("boucle.sqlite3")):
            staged.update(dump_rows())
        return take_key(key)

    monkeypatch.setattr(restore, "restore_secret_key", read_staged)
    return staged


@pytest.mark.exhaustive  # CI restores the demo of the same release, and the newest one row by row
def test_a_backup_of_the_first_release_is_restored_row_by_row(staged_rows: dict[str, list[Any]]) -> None:
    """On SQLite and on PostgreSQL, the restored values are those of the backup."""
    restored = restore.restore_backup(source=BY_SQLITE)
    check_restored(restored)
    assert min(restored.manifest["rows"].values()) > 0
    assert (restored.histories, restored.key) == (Contribution.objects.count(), "lacking")
    assert dump_rows() == staged_rows
    Territory.objects.create(code="new", slug="new", name="New", level="commune")


@ONCE
@pytest.mark.exhaustive
def test_a_postgresql_backup_is_restored_into_sqlite(tmp_path: Path, settings: Settings) -> None:
    """The same rows were backed up on both engines; they are restored into an SQLite database of that release, and
    into an empty folder."""
    with staging.use_sqlite_file(tmp_path / "empty" / "boucle.sqlite3"):
        check_restored(restore.restore_backup(source=BY_SQLITE))
        expected = dump_rows()
    assert read_schema(tmp_path / "empty" / "boucle.sqlite3") == read_schema(databases.ensure_sqlite_template())
    archive.extract_files(BY_SQLITE, tmp_path)
    with staging.use_sqlite_file(tmp_path / "boucle.sqlite3"):
        check_restored(restore.restore_backup(source=BY_POSTGRESQL))
        assert dump_rows() == expected


@ONCE
@pytest.mark.exhaustive  # the restores run the same migrations
def test_a_database_of_the_first_release_is_upgraded(tmp_path: Path, settings: Settings) -> None:
    settings.BOUCLE = {**settings.BOUCLE, "BACKUP_DIR": str(tmp_path / "copies")}
    archive.extract_files(BY_SQLITE, tmp_path)
    with staging.use_sqlite_file(tmp_path / "boucle.sqlite3"):
        check_upgrade(tmp_path / "boucle.sqlite3")


def check_upgrade(path: Path) -> None:
    before = len(diagnostics.list_missing_migrations())
    lines: list[str] = []
    done = upgrade.upgrade_database(lines.append)
    counted = [f"Migrations de la base de données\xa0: {number} sur {before}" for number in (1, before)]
    assert lines[:2] == ["Sauvegarde des données actuelles…", counted[0]] and counted[1] in lines
    assert lines[-1].startswith("Adresses enregistrées relues")
    assert (done.migrations, diagnostics.list_missing_migrations()) == (before, [])
    assert (done.backup is not None) == (before > 0)
    assert read_schema(path) == read_schema(databases.ensure_sqlite_template())


@ONCE
def test_an_upgrade_brings_pending_items_to_the_attention_of_staff(tmp_path: Path, settings: Settings) -> None:
    settings.BOUCLE = {**settings.BOUCLE, "BACKUP_DIR": str(tmp_path / "copies")}
    archive.extract_files(EVENING, tmp_path)
    with closing(sqlite3.connect(tmp_path / "boucle.sqlite3")) as old, old:
        old.execute("UPDATE exchange_match SET is_reported = 1, reported_by_helper = 0")
        old.execute(
            "UPDATE outgoing_letter SET template = 'help', sent_at = NULL, context = ?, once = ?",
            [json.dumps({"event": "asked"}), json.dumps({"words": "code 4521B"})],
        )
    with staging.use_sqlite_file(tmp_path / "boucle.sqlite3"):
        check_upgrade(tmp_path / "boucle.sqlite3")
        assert {match.offer.suspended_at is not None for match in Match.objects.all()} == {True}
        assert {len(once) for once in OutgoingEmail.objects.values_list("once", flat=True)} == {0}
        assert {need.attention_at is not None for need in Need.objects.filter(ended_at=None)} == {True}
        untouched = Message.objects.filter(
            signal__is_sorted=False, signal__verification_level="reported", signal__ended_at=None
        )
        assert set(untouched.filter(room__situation__closed_at=None).values_list("is_unread", flat=True)) == {True}
        check_evening()


def read_schema(path: Path) -> list[str]:
    """Return the SQL of each table, index and trigger."""
    with closing(sqlite3.connect(path)) as database:
        made = database.execute("SELECT sql FROM sqlite_master WHERE name NOT LIKE 'sqlite_%'")
        return sorted(_spell_booleans_alike(str(sql)) for (sql,) in made)


def _spell_booleans_alike(sql: str) -> str:
    """Older tables' checks say `NOT "x"` for `"x" = 0`. An index's words are kept: they decide whether it is used."""
    if not sql.startswith("CREATE TABLE"):
        return sql
    return re.sub(r'("\w+") = 0\b', r"NOT \1", re.sub(r'("\w+") = 1\b', r"\1", sql))


@pytest.mark.exhaustive  # CI restores the demo of the same release, and checks this evening after an upgrade
def test_a_played_exercise_is_restored_with_its_log_still_append_only() -> None:
    check_restored(restore.restore_backup(source=EVENING))
    check_evening()


def check_evening() -> None:
    strike = Strike.objects.get()
    assert (strike.entry.text, strike.correction.text) == ("Niveau au pont : 3,10 m", "Niveau au pont : 3,70 m")
    assert bytes(strike.entry.files.get(name="niveaux.csv").content) == b"heure;niveau\n22:00;3,10\n"
    assert PublicAlert.objects.get().texts[0]["headline"] == "La Vesdre déborde, évitez la N61"
    assert list(SituationReport.objects.values_list("number", flat=True)) == [2, 1]
    check_append_only(LogEntry, text="x")
    check_append_only(Strike, reason="x")
    check_append_only(SituationReport, sentences={})


def check_append_only(model, **change) -> None:
    with pytest.raises(DatabaseError), transaction.atomic():
        model.objects.update(**change)


@pytest.mark.shared
@tiers.exhaustive_on("postgresql")
@pytest.mark.parametrize("name", DEMOS[:-1])
def test_the_whole_demo_of_each_earlier_release_is_restored(name: str, tmp_path: Path) -> None:
    restore_and_check_demo(name, tmp_path)


@pytest.mark.shared
def test_the_whole_demo_of_the_newest_release_is_restored_row_by_row(
    staged_rows: dict[str, list[Any]], tmp_path: Path
) -> None:
    restore_and_check_demo(DEMOS[-1], tmp_path)
    assert dump_rows() == staged_rows
    check_append_only(LogEntry, text="x")
    check_append_only(SituationReport, sentences={})
    Territory.objects.create(code="new", slug="new", name="New", level="commune")


def restore_and_check_demo(name: str, tmp_path: Path) -> None:
    folder = SHARED / "data" / "released"
    expected = json.loads((folder / f"{name}.counts.json").read_text(encoding="utf-8"))
    has_card_measures = DEMOS.index(name) >= DEMOS.index("demo-c0bb95c")
    check_restored(restore.restore_backup(source=folder / f"{name}.backup"), has_card_measures=has_card_measures)
    assert list_differences() == []
    tables = {table: count for table, count in expected["tables"].items() if table not in ADDED}
    assert counts(list(tables), has_card_measures=has_card_measures) == tables
    held = Role.objects.filter(contact__keep_until=date.max)
    listed = set(held.values_list("section", "function", "contact__name", "contact__phone", "contact__email"))
    assert listed == read_directory(folder / f"{name}.backup", tmp_path) != set()
    if "recovery_file" in tables:
        check_victims(tmp_path / "boucle.sqlite3", tables)
    kinds = Contribution.objects.values_list("kind", "state").order_by("kind", "state")
    found: dict[str, int] = {}
    for kind, state in kinds:
        found[f"{kind} {state}"] = found.get(f"{kind} {state}", 0) + 1
    assert found == expected["kinds"]


def test_only_the_tables_of_the_backed_up_version_are_created(tmp_path: Path) -> None:
    """An older PostgreSQL backup, with no database of that version at hand."""
    path = tmp_path / "boucle.sqlite3"
    staging.create_schema_by_migrations(path, {("contenttypes", "0001_initial"), ("sessions", "0001_initial")})
    made = sqlite3.connect(path)
    tables = {name for (name,) in made.execute("SELECT name FROM sqlite_master WHERE type = 'table'")}
    made.close()
    assert tables == {"django_content_type", "django_session", "django_migrations", "sqlite_sequence"}
