"""The `boucle` command: its error output."""

import os
import signal
import subprocess
import sys
from importlib import metadata
from pathlib import Path

import pytest
from django.core.management import BaseCommand, get_commands, load_command_class
from pytest_django import Settings

from boucle.foundation.server.backups import archive
from config import cli
from config.translations import insert_no_break_spaces


@pytest.fixture(autouse=True)
def surroundings(monkeypatch: pytest.MonkeyPatch) -> None:
    """Restore the Django command attributes that the CLI overrides, and preserve the suite's logging."""
    monkeypatch.setattr("django.setup", lambda: None)
    monkeypatch.setattr(cli, "_apply_stored_settings", lambda: None)  # these tests have no database
    monkeypatch.setattr(BaseCommand, "requires_system_checks", BaseCommand.requires_system_checks)


def get_exit_code(monkeypatch: pytest.MonkeyPatch, *arguments: str) -> int | str | None:
    monkeypatch.setattr("sys.argv", ["boucle", *arguments])
    with pytest.raises(SystemExit) as end:
        cli.main()
    return end.value.code


def test_an_error_prints_only_its_message(monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]) -> None:
    assert get_exit_code(monkeypatch, "letter", "nobody") == 1
    assert capsys.readouterr().err == "Saisissez une adresse de courriel valide.\n"


def test_django_errors_are_passed_through(monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]) -> None:
    monkeypatch.setattr("sys.argv", ["boucle", "help", "--commands"])
    cli.main()
    assert "undelivered" in capsys.readouterr().out.splitlines()


def test_a_restore_stopped_by_sigterm_leaves_no_copy_of_secrets(
    monkeypatch: pytest.MonkeyPatch, settings: Settings, tmp_path: Path
) -> None:
    def extract_then_stop(source: Path, folder: Path) -> None:
        (folder / archive.KEY_FILE).write_text("secret")
        assert callable(signal.getsignal(signal.SIGTERM))  # or the signal would end the test run
        signal.raise_signal(signal.SIGTERM)

    settings.DATA = tmp_path
    monkeypatch.setattr(archive, "extract_and_verify", extract_then_stop)
    handlers = {each: signal.signal(each, signal.SIG_DFL) for each in (signal.SIGTERM, signal.SIGHUP)}
    try:
        assert get_exit_code(monkeypatch, "restore", "backup.tar.gz", "--yes") == 128 + signal.SIGTERM
    finally:
        for each, handler in handlers.items():
            signal.signal(each, handler)
    assert not list(tmp_path.iterdir())


def test_a_non_numeric_setting_is_reported_by_name(tmp_path: Path) -> None:
    """No language is active yet when settings fail to load."""
    given = {**os.environ, "BOUCLE_DATA": str(tmp_path), "BOUCLE_SMTP_PORT": "abc", "DJANGO_SETTINGS_MODULE": ""}
    del given["DJANGO_SETTINGS_MODULE"]
    ended = subprocess.run([sys.executable, "-m", "config.cli", "doctor"], env=given, capture_output=True, text=True)
    assert (ended.returncode, ended.stderr) == (
        1,
        insert_no_break_spaces("BOUCLE_SMTP_PORT doit être un nombre, et vaut « abc ».\n"),
    )


def test_a_terminal_that_lacks_some_characters_prints_the_rest(tmp_path: Path) -> None:
    given = {**os.environ, "BOUCLE_DATA": str(tmp_path), "PYTHONIOENCODING": "ascii"}
    ended = subprocess.run([sys.executable, "-m", "config.cli", "letter", "nobody"], env=given, capture_output=True)
    assert (ended.returncode, ended.stderr) == (1, b"Saisissez une adresse de courriel valide.\n")
    ended = subprocess.run([sys.executable, "-m", "config.cli", "serve"], env=given, capture_output=True)
    assert ended.stderr.startswith(b"Il n?y a pas encore de site")


def test_files_of_another_account_are_named(monkeypatch: pytest.MonkeyPatch) -> None:
    def run(arguments: list[str]) -> None:
        raise PermissionError(13, "Permission denied", "/var/lib/boucle/boucle.env")

    monkeypatch.setattr(cli, "run_command", run)
    assert str(get_exit_code(monkeypatch, "doctor")).startswith("Ce compte n’a pas accès à /var/lib/boucle/boucle.env")


def test_the_version_is_that_of_boucle(monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]) -> None:
    monkeypatch.setattr("sys.argv", ["boucle", "--version"])
    cli.main()
    assert capsys.readouterr().out == f"{metadata.version('boucle')}\n"


@pytest.mark.parametrize(("entered", "meant"), [("backpu", "boucle backup"), ("sauvegarde", "boucle help")])
def test_an_unknown_command_suggests_an_existing_one(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str], entered: str, meant: str
) -> None:
    assert get_exit_code(monkeypatch, entered) == 1
    output = capsys.readouterr().err
    assert insert_no_break_spaces(f"La commande « {entered} » n’existe pas.") in output and output.endswith(
        f"{meant}\n"
    )


@pytest.mark.parametrize(("former", "name"), [("letter", "testemail"), ("closeness", "embeddings")])
def test_a_former_command_name_works_but_is_not_listed(capsys, former, name):
    cli.run_command(["help"])
    listed = [line.split()[0] for line in capsys.readouterr().out.splitlines() if line]
    assert (name in listed, former in listed) == (True, False)
    app = get_commands()[name]
    assert isinstance(load_command_class(app, former), type(load_command_class(app, name)))


def test_help_groups_every_command_from_start_to_the_generators(capsys):
    cli.run_command(["--help"])
    listed = dict(line.split(maxsplit=1) for line in capsys.readouterr().out.splitlines() if line.startswith(" "))
    ours = {name: load_command_class(app, name).help for name, app in get_commands().items() if "boucle." in app}
    assert listed == {name: summary for name, summary in ours.items() if summary}
    assert (next(iter(listed)), list(listed)[-3:]) == ("start", ["reference", "lifecycle", "plans"])
