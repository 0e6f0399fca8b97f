"""Backup and restore, on the engine under test."""

import errno
import json
import re
import tarfile
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager
from io import StringIO
from pathlib import Path

import pytest
from django.core import signing
from django.core.management import CommandError, call_command
from django.db import OperationalError, connection, connections
from pytest_django import Settings

from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.messages.models import MailboxMail
from boucle.foundation.server import schema
from boucle.foundation.server.backups import archive, dump, restore, staging, tables
from boucle.foundation.server.backups.archive import BackupError
from boucle.foundation.territories.models import Territory

pytestmark = pytest.mark.django_db(transaction=True)


def add_places(*codes: str) -> None:
    for code in codes:
        Territory.objects.create(code=code, slug=code.lower(), name=f"Lieu « {code} »\t\\ fin", level="commune")


@contextmanager
def edit_backup(copy: Path) -> Iterator[Path]:
    """Yield the unpacked backup's folder, and repack it with the test's changes."""
    folder = copy.parent / "opened"
    folder.mkdir()
    archive.extract_files(copy, folder)
    yield folder
    with tarfile.open(copy, "w:gz") as packed:
        for file in folder.iterdir():
            packed.add(file, file.name)


def test_a_restore_returns_the_backed_up_data_and_drops_later_data(tmp_path: Path, settings: Settings) -> None:
    settings.BOUCLE = {**settings.BOUCLE, "BACKUP_DIR": str(tmp_path / "kept")}
    add_places("A", "B")
    User.objects.create_user("ana@example.org", name="Ana")
    Territory.objects.update(is_open=True)
    for place in Territory.objects.all():
        place.outward.create(outside=place, distance=0)
    manifest = dump.create_backup(target=tmp_path / "copy.tar.gz")
    assert (manifest["rows"]["territories_territory"], manifest["engine"]) == (2, connection.vendor)
    assert (tmp_path / "copy.tar.gz").stat().st_mode & 0o077 == 0
    Territory.objects.filter(code="A").delete()
    add_places("C")
    restored = restore.restore_backup(source=tmp_path / "copy.tar.gz")
    assert list(Territory.objects.values_list("name", flat=True)) == ["Lieu « A »\t\\ fin", "Lieu « B »\t\\ fin"]
    assert list(User.objects.values_list("name", flat=True)) == ["Ana"]
    assert Territory.objects.filter(revision=0).count() == 0  # a page cached meanwhile must not look unchanged
    add_places("D")  # sequences continue
    with connection.cursor() as cursor:  # those of migrations too: the next version can be installed
        cursor.execute(
            f"INSERT INTO {tables.MIGRATIONS_TABLE} (app, name, applied) VALUES ('next', '0001', '2027-01-01')"
        )
        cursor.execute(f"DELETE FROM {tables.MIGRATIONS_TABLE} WHERE app = 'next'")
    assert restored.safety_backup is not None
    assert dump.verify_backup(source=restored.safety_backup)["rows"]["territories_territory"] == 2


def test_a_backup_to_another_disk_writes_nothing_in_the_data_folder(tmp_path: Path, settings: Settings) -> None:
    settings.DATA = tmp_path / "full"
    settings.DATA.touch()  # nothing can be created under a file
    add_places("A")
    assert dump.create_backup(target=tmp_path / "other" / "copy.tar.gz")["rows"]["territories_territory"] == 1


def test_a_stopped_site_is_backed_up_when_sqlite_has_no_room_to_open_it(tmp_path: Path) -> None:
    def refuse() -> None:
        raise OperationalError("disk I/O error")

    with staging.use_sqlite_file(tmp_path / "stopped.sqlite3"), pytest.MonkeyPatch.context() as patch:
        schema.migrate()
        add_places("A")
        connection.close()
        patch.setattr(connections["default"], "ensure_connection", refuse)
        manifest = dump.create_backup(target=tmp_path / "other" / "copy.tar.gz")
    assert manifest["rows"]["territories_territory"] == 1
    assert [path.name for path in (tmp_path / "other").iterdir()] == ["copy.tar.gz"]


def test_links_in_emails_work_after_a_restore_into_another_folder(tmp_path: Path, settings: Settings) -> None:
    link = signing.dumps("7Q4K2ZB")
    dump.create_backup(target=tmp_path / "copy.tar.gz")
    old, settings.SECRET_KEY, settings.DATA = settings.SECRET_KEY, "the key that a new folder made for itself", tmp_path
    with pytest.raises(signing.BadSignature):
        signing.loads(link)
    restore.restore_backup(source=tmp_path / "copy.tar.gz")
    stored = tmp_path / "secret_key"
    assert (stored.read_text(), stored.stat().st_mode & 0o077) == (old, 0)
    settings.SECRET_KEY = stored.read_text()  # as the next start reads it
    assert signing.loads(link) == "7Q4K2ZB"


def test_a_new_server_that_was_deployed_first_takes_the_settings_that_it_lacks(tmp_path, settings, monkeypatch) -> None:
    settings.DATA = tmp_path
    file = tmp_path / "boucle.env"
    file.write_text("BOUCLE_ORIGIN=https://old.example\nBOUCLE_NAME=Esneux\nBOUCLE_COPIES=/old")
    dump.create_backup(target=tmp_path / "copy.tar.gz")
    file.write_text("BOUCLE_ORIGIN=https://new.example")
    settings.SECRET_KEY = "the key that a new folder made for itself"
    monkeypatch.delenv("BOUCLE_COPIES", raising=False)
    assert restore.restore_backup(source=tmp_path / "copy.tar.gz").unset_folders == ("BOUCLE_COPIES",)
    assert file.read_text() == "BOUCLE_ORIGIN=https://new.example\nBOUCLE_NAME=Esneux\n"


def test_the_basemap_is_restored(tmp_path: Path, settings: Settings) -> None:
    settings.DATA = tmp_path / "here"
    settings.DATA.mkdir()
    streets = tmp_path / "here" / archive.BASEMAP_FILE
    streets.write_bytes(b"tiles")
    add_places("A")
    dump.create_backup(target=tmp_path / "copy.tar.gz")
    streets.write_bytes(b"other tiles")
    restore.restore_backup(source=tmp_path / "copy.tar.gz")
    assert streets.read_bytes() == b"tiles"


def test_a_backup_completes_under_continuous_writes(tmp_path: Path) -> None:
    now = clock.now()
    MailboxMail.objects.bulk_create(MailboxMail(html="x" * 2_000_000, sent_at=now) for _ in range(12))
    is_over = threading.Event()
    written = []

    def write() -> None:
        while not is_over.is_set():
            written.append(MailboxMail.objects.create(sent_at=now).pk)
            time.sleep(0.002)
        connection.close()

    writer = threading.Thread(target=write)
    copying = threading.Thread(target=back_up_and_close, args=[tmp_path / "copy.tar.gz"], daemon=True)
    writer.start()
    copying.start()
    copying.join(timeout=60)
    is_over.set()
    writer.join()
    assert (tmp_path / "copy.tar.gz").exists()
    assert len(written) > 5


def back_up_and_close(target: Path) -> None:
    dump.create_backup(target=target)
    connection.close()


@pytest.mark.only_on("sqlite", reason="PostgreSQL repairs its own files")
def test_a_damaged_database_is_set_aside_and_replaced_by_the_backup(tmp_path: Path, settings: Settings) -> None:
    settings.BOUCLE = {**settings.BOUCLE, "BACKUP_DIR": str(tmp_path / "kept")}
    add_places("A")
    dump.create_backup(target=tmp_path / "copy.tar.gz")
    damaged = b"not a database" * 500
    (tmp_path / "live.sqlite3").write_bytes(damaged)
    with staging.use_sqlite_file(tmp_path / "live.sqlite3"):
        restore.restore_backup(source=tmp_path / "copy.tar.gz")
        assert Territory.objects.get().code == "A"
    assert (tmp_path / "live.sqlite3.damaged").read_bytes() == damaged


def test_a_damaged_backup_is_rejected_and_nothing_changes(tmp_path: Path) -> None:
    add_places("A")
    path = tmp_path / "copy.tar.gz"
    dump.create_backup(target=path)
    whole = path.read_bytes()
    add_places("B")
    path.write_bytes(whole[: len(whole) // 2])
    with pytest.raises(BackupError, match="pas une sauvegarde complète"):
        restore.restore_backup(source=path)
    path.write_bytes(whole)
    with edit_backup(path) as folder:
        content = next(file for file in folder.iterdir() if file.suffix in {".sqlite3", ".copy"})
        content.write_bytes(content.read_bytes() + b"x")
    with pytest.raises(BackupError, match="corrompue"):
        restore.restore_backup(source=path)
    assert Territory.objects.count() == 2


@pytest.mark.parametrize(
    ("fact", "value", "output"),
    [
        ("engine", "another", "vient de another"),
        ("format", 9, "version plus récente"),
        ("rows", 3, "sauvegarde complète"),
    ],
)
def test_a_backup_that_this_version_cannot_read_gives_the_reason(
    tmp_path: Path, fact: str, value: object, output: str
) -> None:
    path = tmp_path / "copy.tar.gz"
    dump.create_backup(target=path)
    with edit_backup(path) as folder:
        manifest = json.loads((folder / "manifest.json").read_text())
        (folder / "manifest.json").write_text(json.dumps({**manifest, fact: value}))
    with pytest.raises(BackupError, match=output):
        restore.restore_backup(source=path)


def test_a_backup_of_a_later_version_names_what_is_unknown(tmp_path: Path) -> None:
    with connection.cursor() as cursor:
        cursor.execute(
            f"INSERT INTO {tables.MIGRATIONS_TABLE} (app, name, applied) VALUES ('moon', '0001', '2027-01-01')"
        )
        dump.create_backup(target=tmp_path / "copy.tar.gz")
        cursor.execute(f"DELETE FROM {tables.MIGRATIONS_TABLE} WHERE app = 'moon'")
    with pytest.raises(BackupError, match=r"version plus récente.*moon 0001"):
        restore.restore_backup(source=tmp_path / "copy.tar.gz")


def test_the_commands_report_what_they_did(tmp_path: Path, settings: Settings) -> None:
    add_places("A")
    output = StringIO()
    call_command("backup", tmp_path / "copy.tar.gz", stdout=output)
    whole, private = output.getvalue().splitlines()
    assert re.fullmatch(rf"Sauvegarde vérifiée et complète\s: {tmp_path}/copy.tar.gz \(\d+,\d Mo, \d+ lignes\)", whole)
    assert private.endswith("conservez-la en lieu sûr.")
    with pytest.raises(CommandError, match="--yes"):
        call_command("restore", tmp_path / "copy.tar.gz")
    call_command("restore", tmp_path / "copy.tar.gz", "--yes", stdout=output)
    assert re.search(r"La sauvegarde du \S+ \d\d:\d\d est restaurée\s: \d+ lignes\.", output.getvalue())
    with pytest.raises(CommandError, match=r"nothing\.tar\.gz n’existe pas"):
        call_command("restore", tmp_path / "nothing.tar.gz", "--yes")
    settings.BOUCLE = {**settings.BOUCLE, "BACKUP_DIR": str(tmp_path / "kept")}
    with pytest.raises(CommandError, match="Aucune sauvegarde dans"):
        call_command("restore")
    call_command("backup", stdout=output)
    call_command("restore", stdout=output)
    stored, how = output.getvalue().splitlines()[-2:]
    assert stored.endswith("Mo  sauvegarde courante") and how.endswith("boucle restore FICHIER --yes")


def test_an_operating_system_error_is_reported_in_one_message(tmp_path: Path) -> None:
    (tmp_path / "file").touch()
    with pytest.raises(CommandError, match=rf"^{tmp_path}/file est inutilisable\s: "):
        call_command("backup", tmp_path / "file" / "copy.tar.gz")
    denied = PermissionError(errno.EACCES, "Permission denied", str(tmp_path / ".boucle-copy-x"))
    assert archive.format_filesystem_error(denied).startswith(f"Ce compte n’a pas accès à {tmp_path}")
    full = OSError(errno.ENOSPC, "No space left on device", str(tmp_path))
    assert archive.format_filesystem_error(full).startswith(f"Le disque où se trouve {tmp_path} est plein")
