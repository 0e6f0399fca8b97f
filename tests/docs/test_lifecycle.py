"""The lifecycle reference page matches the transition table."""

import pytest
from django.core.management import CommandError, call_command

from boucle.foundation.lifecycle import transitions
from boucle.foundation.lifecycle.management.commands import lifecycle


def test_the_page_matches_the_table() -> None:
    call_command("lifecycle", "--check")


def test_the_page_has_one_line_per_transition() -> None:
    lines = [line for line in lifecycle.render_page().splitlines() if line.startswith("| `")]
    assert len(lines) == len(transitions.MOVES)


def test_an_outdated_page_is_reported(tmp_path: object, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(str(tmp_path))
    with pytest.raises(CommandError, match="out of date"):
        call_command("lifecycle", "--check")
    call_command("lifecycle")
    call_command("lifecycle", "--check")
