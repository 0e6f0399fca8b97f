"""Docs are tests: every setting, command and route is in the reference, and nothing else is."""

import re

from django.core.management import call_command

from tests.docs.reference_helpers import REFERENCE, ROOT, named_in


def test_every_setting_is_documented() -> None:
    text = "".join(path.read_text(encoding="utf-8") for path in (ROOT / "config").glob("*.py"))
    used = set(re.findall(r'environment\.\w+\(\s*"([A-Z_]+)"', text)) | set(
        re.findall(r'(?:get_str|get_list|get_bool)\("([A-Z_]+)"', text)
    )
    assert named_in("settings.md") == used


def test_documented_routes_and_commands_match_the_code() -> None:
    call_command("reference", "--check")


def test_every_command_has_help_text() -> None:
    commands = (REFERENCE / "commands.md").read_text(encoding="utf-8").splitlines()
    assert [line for line in commands if line.startswith("| `") and line.endswith("|  |")] == []
