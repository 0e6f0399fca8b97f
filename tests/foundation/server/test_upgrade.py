"""`boucle upgrade`: every migration or none."""

import re
import sys
from collections.abc import Iterator
from io import StringIO
from pathlib import Path

import pytest
from django.core.management import CommandError, call_command
from django.db import IntegrityError, connection
from django.db.migrations.loader import MigrationLoader
from pytest_django import Settings

from boucle.foundation.core import clock, progress
from boucle.foundation.server import migrations
from boucle.foundation.server.backups import atomic_migrate, dump, retention
from boucle.foundation.server.models import Heartbeat
from boucle.foundation.server.queries import diagnostics

NEXT = """
from django.db import migrations, models

def change(apps, schema_editor):
    apps.get_model("running", "Heartbeat").objects.all().delete()

def fail(apps, schema_editor):
    raise ValueError("this town has 3 coordinators")

class Migration(migrations.Migration):
    dependencies = [("running", "{last}")]
    operations = [
        migrations.CreateModel("Moon", [("id", models.BigAutoField(primary_key=True))]),
        migrations.AddField("heartbeat", "moon", models.ForeignKey("running.moon", models.CASCADE, null=True)),
        migrations.RunPython(change),
        migrations.RunPython(fail),
    ]
"""


@pytest.fixture
def next_release(tmp_path: Path, settings: Settings, monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    """This release with one more migration, which fails after it changed tables and rows."""
    [(_, last)] = MigrationLoader(None).graph.leaf_nodes("running")
    package = tmp_path / "next_release"
    package.mkdir()
    (package / "__init__.py").write_text(f"__path__.append({str(migrations.__path__[0])!r})")
    (package / "m9999_moon.py").write_text(NEXT.replace("{last}", last))
    monkeypatch.syspath_prepend(tmp_path)
    settings.MIGRATION_MODULES = {"running": "next_release"}
    yield
    for name in [name for name in sys.modules if name.startswith("next_release")]:
        del sys.modules[name]


@pytest.mark.django_db(transaction=True)
def test_an_upgrade_that_fails_leaves_everything_as_it_was(
    tmp_path: Path, settings: Settings, next_release: None
) -> None:
    settings.BOUCLE = {
        **settings.BOUCLE,
        "BACKUP_DIR": str(tmp_path / "copies"),
        "MAINTENANCE": tmp_path / "maintenance",
    }
    Heartbeat.objects.create(name="worker", at=clock.now())
    before = connection.introspection.table_names()
    assert diagnostics.diagnose_migrations().remedy.endswith("boucle upgrade")
    with pytest.raises(CommandError, match=r"est comme avant.*this town has 3 coordinators"):
        call_command("upgrade")
    assert connection.introspection.table_names() == before
    assert Heartbeat.objects.get().name == "worker"
    assert len(diagnostics.list_missing_migrations()) == 1
    [copy] = retention.list_backups()
    assert dump.verify_backup(source=copy.path)["rows"]["running_heartbeat"] == 1
    assert not (tmp_path / "maintenance").exists()


@pytest.mark.django_db(transaction=True)
def test_an_upgrade_does_not_start_without_a_backup(tmp_path: Path, settings: Settings, next_release: None) -> None:
    (tmp_path / "copies").write_text("a file where the folder should be")
    settings.BOUCLE = {
        **settings.BOUCLE,
        "BACKUP_DIR": str(tmp_path / "copies"),
        "MAINTENANCE": tmp_path / "maintenance",
    }
    with pytest.raises(CommandError, match=r"rien n’a changé\. .*copies est inutilisable"):
        call_command("upgrade")


@pytest.mark.django_db(transaction=True)
def test_a_migration_that_breaks_a_foreign_key_is_undone(tmp_path: Path, next_release: None) -> None:
    migration = tmp_path / "next_release" / "m9999_moon.py"
    orphan = 'RunSQL("UPDATE running_heartbeat SET moon_id = 7")'
    migration.write_text(re.sub(r"RunPython\(\w+\)", orphan, migration.read_text()))
    Heartbeat.objects.create(name="worker", at=clock.now())
    with pytest.raises(IntegrityError, match="moon_id"):
        atomic_migrate.migrate_atomically(progress.ignore)
    assert len(diagnostics.list_missing_migrations()) == 1


@pytest.mark.django_db
def test_a_database_of_this_version_needs_nothing() -> None:
    output = StringIO()
    call_command("upgrade", stdout=output)
    assert output.getvalue() == "La base de données est à jour.\n"


def test_every_migration_can_be_undone_with_the_others() -> None:
    """An upgrade is one transaction: a migration that refuses to be in one needs another way back."""
    migrations_ = MigrationLoader(None).disk_migrations
    assert [key for key, migration in migrations_.items() if not migration.atomic] == []
