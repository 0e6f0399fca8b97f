"""The legal checklist reference matches the files; the command lists them and rejects invalid ones."""

from collections.abc import Iterator
from io import StringIO
from pathlib import Path

import pytest
from django.core.management import CommandError, call_command

from boucle.before.plans.law import checklists


@pytest.fixture
def read_again() -> Iterator[None]:
    """Clear the file cache before and after a test that changes the folder."""
    checklists.load_regimes.cache_clear()
    yield
    checklists.load_regimes.cache_clear()


def test_the_page_matches_the_files() -> None:
    call_command("plans", "regimes", "--check")


def test_an_outdated_page_is_reported(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    (tmp_path / "docs/reference").mkdir(parents=True)
    with pytest.raises(CommandError, match="out of date: run boucle plans regimes --write"):
        call_command("plans", "regimes", "--check")
    call_command("plans", "regimes", "--write")
    call_command("plans", "regimes", "--check")


def test_the_command_lists_each_version_with_its_counts() -> None:
    said = StringIO()
    call_command("plans", "regimes", stdout=said)
    lines = [line.split("\t") for line in said.getvalue().splitlines()]
    assert [line[:3] for line in lines] == [
        [regime.code, regime.country, str(version.since)]
        for regime in checklists.load_regimes().values()
        for version in regime.versions
    ]
    assert lines[4][3:] == ["37", "5", "6", "Plan communal de sauvegarde"]


def test_a_wrong_file_is_refused_in_one_line(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, read_again: None) -> None:
    (tmp_path / "bad.json").write_text('{"code": "bad"}', encoding="utf-8")
    monkeypatch.setattr(checklists, "REGIMES_DIR", tmp_path)
    with pytest.raises(CommandError, match="bad: KeyError: 'country'"):
        call_command("plans", "regimes")
