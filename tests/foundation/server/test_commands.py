"""Command-line errors are one line."""

import os
import subprocess
import sys
from pathlib import Path

import pytest

pytestmark = pytest.mark.slow


def run(folder: Path, *entered: str) -> subprocess.CompletedProcess[str]:
    environment = {**os.environ, "BOUCLE_DATA": str(folder), "DJANGO_SETTINGS_MODULE": "config.settings"}
    environment.pop("DATABASE_URL", None)
    command = [sys.executable, "-m", "config.cli", *entered]
    return subprocess.run(command, env=environment, capture_output=True, text=True, check=False)


def test_help_lists_our_commands_with_what_they_do(tmp_path: Path) -> None:
    output = run(tmp_path, "--help").stdout
    assert "  start        Start Boucle." in output
    assert not list(tmp_path.iterdir())
    assert "collectstatic" not in output and "collectstatic" in run(tmp_path, "help", "--commands").stdout


@pytest.mark.parametrize("entered", [("start", "--help"), ("help", "start")])
def test_the_help_of_a_command_creates_no_data_folder(tmp_path: Path, entered: tuple[str, ...]) -> None:
    assert "--port" in run(tmp_path / "data", *entered).stdout
    assert not list(tmp_path.iterdir())


def test_a_command_before_the_tables_exist_says_what_to_do(tmp_path: Path) -> None:
    done = run(tmp_path, "territories", "open", "19272")
    assert done.returncode == 1
    assert done.stderr.count("\n") == 1
    assert done.stderr.endswith("boucle doctor\n")
    assert "boucle start" in run(tmp_path, "doctor").stdout
