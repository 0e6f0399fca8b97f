"""The page for whoever runs a site names what is there. `python -m tests.examples` tries its servers."""

import re
from pathlib import Path

from django.core.management import get_commands

from config import environment
from tests import examples
from tests.docs.test_reference import named_in
from tests.journeys import test_installed

TEXT = examples.PAGE.read_text(encoding="utf-8")


def test_it_names_settings_and_commands_that_are_there() -> None:
    assert set(re.findall(r"\b(?:BOUCLE_[A-Z_]+|DATABASE_URL)\b", TEXT)) <= named_in("settings.md")
    typed = re.findall(r"(?:`|bin/|^)boucle ([a-z]+)", TEXT, re.M)
    assert len(typed) > 5 and set(typed) <= set(get_commands())


def test_its_settings_are_read_as_they_are_written(tmp_path: Path) -> None:
    file = tmp_path / "boucle.env"
    file.write_text(examples.example("/var/lib/boucle/boucle.env"))
    kept = environment.read_env_file(file)
    assert kept["BOUCLE_SMTP_PASSWORD"] == "the password of that mailbox"
    assert kept["BOUCLE_MAIL_FROM"] == "Entraide <entraide@entraide.example>"


def test_a_container_is_built_from_what_the_package_is_built_from() -> None:
    copied = re.findall(r"^COPY (.+) /sources", (examples.PAGE.parents[2] / "Containerfile").read_text(), re.M)
    assert {name for line in copied for name in line.split()} == set(test_installed.TAKEN)
