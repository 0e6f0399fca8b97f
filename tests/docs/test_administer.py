"""The administration guide names things that exist."""

import re
from pathlib import Path

from django.core.management import get_commands

from config import environment
from tests import container
from tests.docs.reference_helpers import named_in
from tests.journeys import installed_helpers

TEXT = container.PAGE.read_text(encoding="utf-8")


def test_the_documented_settings_and_commands_exist() -> None:
    assert set(re.findall(r"\b(?:BOUCLE_[A-Z_]+|DATABASE_URL)\b", TEXT)) <= named_in("settings.md")
    typed = re.findall(r"(?:`|bin/|^ *)boucle ([a-z]+)", TEXT, re.M)
    assert len(typed) > 5 and set(typed) <= set(get_commands())


def test_the_documented_settings_parse_as_written(tmp_path: Path) -> None:
    file = tmp_path / "boucle.env"
    file.write_text(TEXT.partition("# /var/lib/boucle/boucle.env")[2].partition("```")[0])
    kept = environment.read_env_file(file)
    assert kept["BOUCLE_SMTP_PASSWORD"] == "the password of that mailbox"
    assert kept["BOUCLE_MAIL_FROM"] == "Entraide <entraide@entraide.example>"


def test_a_container_is_built_from_what_the_package_is_built_from() -> None:
    copied = re.findall(r"^COPY (.+) /sources", (container.PAGE.parents[2] / "Containerfile").read_text(), re.M)
    assert {name for line in copied for name in line.split()} == set(installed_helpers.TAKEN)


def test_the_container_gets_the_scripts_backups_and_static_copy() -> None:
    _build, deploy, *others, _copy = container.read_commands()
    scripts = re.search(r"^ +(boucle deploy .*)$", TEXT, re.M)[1]
    assert deploy.endswith(scripts) and "--encrypt" in scripts
    folders = [scripts.split("--backups ")[1].split()[0], "/var/www/saved"]
    assert all(f"-v {folder}:{folder} " in command for folder in folders for command in (deploy, *others))
    user = re.search(r"--uid (\d+)", (container.PAGE.parents[2] / "Containerfile").read_text())[1]
    assert all(re.search(rf"install -d -o {user} .*{folder}$", TEXT, re.M) for folder in folders)
