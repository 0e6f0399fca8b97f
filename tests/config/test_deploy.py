"""`boucle deploy`. tests/journeys/test_production.py runs what it writes."""

import os
import re
import sys
from types import SimpleNamespace

import pyrage
import pytest
from django.core.management import CommandError, call_command

from boucle.foundation.server import deployment
from config import environment


@pytest.fixture
def data(tmp_path, settings, monkeypatch):
    for name in ("data", "backups", "public"):
        (tmp_path / name).mkdir()
    settings.DATA = tmp_path / "data"
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(deployment, "HIDDEN_FOLDERS", (tmp_path / "home",))
    return settings.DATA


def deploy(domain="mairie.example", *arguments):
    call_command("deploy", domain, "--backups=backups", "--static-copy=public", *arguments)


def test_other_settings_are_kept_and_so_is_the_previous_file(data):
    before = "BOUCLE_SMTP_PASSWORD=a $ecret\nBOUCLE_ORIGIN = http://old.example"
    (data / "boucle.env").write_text(before)
    for _ in range(2):
        deploy("https://Guéret.example/")
    values = environment.read_env_file(data / "boucle.env")
    assert values["BOUCLE_ORIGIN"] == "https://xn--guret-csa.example"
    assert values["BOUCLE_SMTP_PASSWORD"] == "a $ecret"
    assert values["BOUCLE_COPIES"] == str(data.parent / "backups")
    assert (data / "boucle.env").stat().st_mode & 0o077 == 0
    assert [file.read_text() for file in data.glob("boucle.env.*")] == [before]


def test_the_private_key_is_printed_once_and_stored_nowhere(data, settings, capsys):
    deploy("mairie.example", "--encrypt")
    [key] = re.findall(r"^AGE-SECRET-KEY-.*", capsys.readouterr().out, re.M)
    public_key = environment.read_env_file(data / "boucle.env")["BOUCLE_BACKUP_PUBLIC_KEY"]
    assert public_key == str(pyrage.x25519.Identity.from_str(key).to_public())
    settings.BOUCLE = {**settings.BOUCLE, "BACKUP_PUBLIC_KEY": public_key}  # as the next command reads it
    deploy("mairie.example", "--encrypt")
    deploy("mairie.example")
    assert "AGE-SECRET-KEY" not in capsys.readouterr().out
    assert list(data.glob("boucle.env.*")) == []  # it did not change
    assert [file for file in data.parent.rglob("*") if file.is_file() and key in file.read_text()] == []


def test_a_key_that_could_not_be_printed_is_not_used(data, monkeypatch):
    def fail():
        raise BrokenPipeError

    with monkeypatch.context() as patch, pytest.raises(BrokenPipeError):
        patch.setattr(sys, "stdout", SimpleNamespace(write=len, flush=fail))
        deploy("mairie.example", "--encrypt")
    assert list(data.iterdir()) == []


@pytest.mark.parametrize(
    ("arguments", "reason"),
    [
        (["mairie.example/alertes"], "nom de domaine"),
        (["mairie..example"], "nom de domaine"),
        (["mairie.example", "--port=80"], "1024"),
        (["mairie.example", "--backups=my disk"], "sans espaces"),
        (["mairie.example", "--backups=home/me"], "ne voit pas"),
        (["mairie.example", "--backups=public/backups"], "est publique"),
        (["mairie.example", "--static-copy=."], "est publique"),
        (["mairie.example", "--backups=missing"], "install -d"),
    ],
)
def test_what_would_not_work_is_refused_before_anything_is_written(data, arguments, reason):
    with pytest.raises(CommandError, match=reason):
        deploy(*arguments)
    assert list(data.iterdir()) == []


def test_the_cluster_unit_allows_the_folders_of_its_settings():
    values = environment.read_env_file(environment.ROOT / "deploy/cluster.env")
    (allowed,) = re.findall(r"^ReadWritePaths=(.*)", deployment.read_shipped_file("boucle-cluster@.service"), re.M)
    assert allowed.split() == [f"-{values['BOUCLE_COPIES']}", f"-{values['BOUCLE_STATIC_COPY']}"]


def test_a_read_only_disk_is_not_blamed_on_permissions(data, monkeypatch):
    monkeypatch.setattr(os, "statvfs", lambda path: SimpleNamespace(f_flag=os.ST_RDONLY))
    with pytest.raises(CommandError, match="lecture seule"):
        deploy("mairie.example", "--backups=missing")
