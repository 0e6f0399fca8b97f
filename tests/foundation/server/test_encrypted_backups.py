"""Backups in the age format."""

import errno
import getpass
import io
import os
import shutil
import subprocess
import sys
import tarfile
from pathlib import Path
from types import SimpleNamespace

import pytest
from django.core.management import CommandError, call_command
from django.urls import reverse

from boucle.foundation.accounts.models import User
from boucle.foundation.core import background
from boucle.foundation.server.backups import age, archive, dump, monitor, retention, state
from boucle.foundation.server.management import private_keys
from config import environment

PRIVATE_KEY, PUBLIC_KEY = age.generate_keys()
DEBIAN_FOLDER = Path(sys.prefix) / "age/root/usr/bin"  # unpacked by tests/run.sh
commits = pytest.mark.django_db(transaction=True)


@pytest.fixture(autouse=True)
def folder(tmp_path, settings, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(sys, "stdin", io.StringIO())
    Path("key").write_text(PRIVATE_KEY)
    settings.DATA = tmp_path / "data"
    settings.DATA.mkdir()
    settings.BOUCLE = {**settings.BOUCLE, "BACKUP_DIR": str(tmp_path / "backups"), "BACKUP_PUBLIC_KEY": PUBLIC_KEY}
    (tmp_path / "backups").mkdir()
    return tmp_path / "backups"


@pytest.fixture
def encrypted(tmp_path):
    """Three chunks of 64 KiB. A test that uses it has no database, so a refusal cannot have changed any."""
    Path("clear").write_bytes(bytes(3 << 16))
    age.encrypt(Path("clear"), tmp_path / "monday", [PUBLIC_KEY])
    return tmp_path / "monday"


@commits
def test_debians_age_decrypts_a_downloaded_backup(client, settings):
    program = shutil.which("age", path=DEBIAN_FOLDER) or shutil.which("age")
    if not program and not os.environ.get("CI"):
        pytest.skip("age is not installed")
    assert program
    client.force_login(User.objects.create_superuser("ana@example.org"))
    assert "sont chiffrées" in client.post(reverse("site:backups"), follow=True).text
    [backup] = retention.list_backups()
    assert (backup.path.suffixes, backup.path.stat().st_mode & 0o077) == ([".tar", ".gz", ".age"], 0)
    content = client.get(reverse("site:backup", args=[backup.path.name])).getvalue()
    subprocess.run([program, "--decrypt", "-i", "key", "-o", "clear"], input=content, check=True)
    with tarfile.open("clear") as packed:
        assert packed.extractfile("secret_key").read().decode() == settings.SECRET_KEY
    assert dump.verify_backup(source=Path("clear"))["rows"]["accounts_user"] == 1


@commits
def test_a_new_server_restores_with_the_key_and_goes_on_encrypting(settings):
    User.objects.create_user("ana@example.org", name="Ana")
    call_command("backup", "move.tar.gz")
    assert age.is_encrypted(Path("move.tar.gz"))
    User.objects.update(name="Later")
    settings.BOUCLE = {**settings.BOUCLE, "BACKUP_DIR": "", "BACKUP_PUBLIC_KEY": ""}
    settings.SECRET_KEY = "the key that a new folder made for itself"
    (settings.DATA / "boucle.env").write_text("BOUCLE_BEHIND_PROXY=1")
    call_command("restore", "move.tar.gz", "--yes", "--key=key")
    assert User.objects.get().name == "Ana"
    assert environment.read_env_file(settings.DATA / "boucle.env")[age.SETTING] == PUBLIC_KEY
    assert list(settings.DATA.glob(f"{archive.TEMP_PREFIX}*")) == []


@commits
def test_a_backup_is_verified_before_anything_reaches_the_backup_disk(folder, monkeypatch):
    def refuse(source, scratch):
        assert list(folder.iterdir()) == []
        raise archive.BackupError("corrupt")

    monkeypatch.setattr(archive, "extract_and_verify", refuse)
    with pytest.raises(CommandError, match="corrupt"):
        call_command("backup")
    assert list(folder.iterdir()) == []


@commits
def test_another_scratch_folder_replaces_a_full_data_disk(settings, capsys):
    settings.DATA = Path("key")  # nothing can be created under a file
    call_command("backup", "copy", "--scratch=.")
    call_command("backup", "copy", "--scratch=.", "--prove", "--key=key")
    assert capsys.readouterr().out.count("est chiffrée") == 2


@commits
def test_the_worker_encrypts_older_backups_and_rehearses_without_the_key(folder, monkeypatch):
    monkeypatch.setattr("boucle.foundation.server.backups.staging.convert_to_sqlite", lambda *_: None)  # it is slow
    older = folder / "before-upgrade-2026-01-01-030000.tar.gz"
    older.write_bytes(b"in clear")
    assert "encore en clair" in state.diagnose_encryption().what
    for _pass in range(2):
        monitor.check_backups()
        background.join_all()
    assert {age.is_encrypted(path) for path in folder.iterdir()} == {True}
    assert (state.diagnose_encryption().level, state.diagnose_backups().level) == ("ok", "ok")
    latest = retention.list_backups()[0]
    assert state.get_rehearsed() >= latest.made_at
    assert dump.verify_backup(source=latest.path, keys=[PRIVATE_KEY])["rows"]
    age.decrypt(Path(f"{older}.age"), Path("clear"), [PRIVATE_KEY])
    assert Path("clear").read_bytes() == b"in clear"


def test_the_doctor_says_when_backups_are_in_clear(settings, db):
    settings.BOUCLE = {**settings.BOUCLE, "BACKUP_PUBLIC_KEY": ""}
    assert any("--encrypt" in check().remedy for check in state.list_checks())


@commits
def test_a_mistyped_public_key_stops_backups_and_restores(settings):
    User.objects.create_user("ana@example.org")
    encrypted = retention.create_pre_restore_backup()
    assert age.is_encrypted(encrypted)
    settings.BOUCLE = {**settings.BOUCLE, "BACKUP_PUBLIC_KEY": PUBLIC_KEY[:-1]}
    assert state.diagnose_encryption().level == "problem"
    for command in (["backup"], ["restore", encrypted, "--yes", "--key=key"]):
        with pytest.raises(CommandError, match=age.SETTING):
            call_command(*command)


@pytest.mark.parametrize(
    ("content", "options", "reason"),
    [
        pytest.param("", [], "monday est chiffrée", id="none"),
        pytest.param(age.generate_keys()[0], ["--key=key"], "Mauvaise clé.*monday", id="wrong"),
        pytest.param(PRIVATE_KEY[:-1], ["--key=key"], "mal recopiée", id="mistyped"),
        pytest.param(PUBLIC_KEY, ["--key=key"], "Aucune clé privée", id="public"),
        pytest.param("", [f"--key={PRIVATE_KEY}"], "attend un fichier", id="as an argument"),
        pytest.param("", ["--key=lost"], "lost", id="no file"),
    ],
)
def test_a_bad_key_is_refused_before_anything_changes(encrypted, settings, content, options, reason):
    Path("key").write_text(content)
    with pytest.raises(CommandError, match=reason):
        call_command("restore", encrypted, "--yes", *options)
    assert list(settings.DATA.iterdir()) == []


@pytest.mark.parametrize("end", [30, 100, 70_000, -(65_536 + 16), -1])  # in the header, in a chunk, between two
def test_a_truncated_backup_is_refused_before_anything_changes(encrypted, settings, end):
    encrypted.write_bytes(encrypted.read_bytes()[:end])
    with pytest.raises(CommandError, match="monday est tronquée"):
        call_command("restore", encrypted, "--yes", "--key=key")
    assert list(settings.DATA.iterdir()) == []


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16", "cp1252"])
def test_a_key_is_found_among_notes_on_standard_input(encrypted, monkeypatch, encoding):
    notes = f"Clé : « {PRIVATE_KEY.lower()} »\r\n".encode(encoding)
    monkeypatch.setattr(sys, "stdin", io.TextIOWrapper(io.BytesIO(notes)))
    assert private_keys.load("-", encrypted) == [PRIVATE_KEY]


def test_a_terminal_asks_for_the_key_only_if_it_is_needed(encrypted, monkeypatch):
    monkeypatch.setattr(sys, "stdin", SimpleNamespace(isatty=lambda: True))
    monkeypatch.setattr(getpass, "getpass", lambda prompt: PRIVATE_KEY)
    assert (private_keys.load(None, encrypted), private_keys.load(None, Path("clear"))) == ([PRIVATE_KEY], [])


@pytest.mark.parametrize("size", [10, 200_000])  # pyrage's last write, and an earlier one
def test_a_full_backup_disk_is_named_and_leaves_no_file(folder, monkeypatch, size):
    class Full(io.FileIO):
        def write(self, chunk):
            raise OSError(errno.ENOSPC, "")

    Path("clear").write_bytes(bytes(size))
    with monkeypatch.context() as patch, pytest.raises(OSError) as raised:
        patch.setattr(Path, "open", lambda path, mode: Full(path, mode))
        age.encrypt(Path("clear"), folder / "copy", [PUBLIC_KEY])
    assert f"{folder} est plein" in archive.format_filesystem_error(raised.value)
    assert list(folder.iterdir()) == []
