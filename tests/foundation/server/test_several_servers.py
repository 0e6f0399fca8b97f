"""Servers that share one PostgreSQL database."""

from datetime import timedelta
from io import StringIO

import pytest
from django.core.management import call_command
from django.core.management.base import CommandError
from django.db import connection
from django.db.utils import ConnectionHandler
from psycopg.conninfo import conninfo_to_dict, make_conninfo

from boucle.foundation.core import clock
from boucle.foundation.server.actions import servers
from boucle.foundation.server.models import Heartbeat
from boucle.foundation.territories.basemap import sharing, tilefile
from config import environment
from tests import postgresql
from tests.journeys.servers import free_port

on_postgresql = pytest.mark.only_on("postgresql", reason="SQLite serves one machine")


def test_a_url_may_list_several_hosts(monkeypatch, tmp_path):
    monkeypatch.setenv("DATABASE_URL", "postgresql://me:p%40ss@db1:5433,[::1],db3:5435/site?connect_timeout=2")
    found = environment.configure_database(tmp_path)
    parsed = conninfo_to_dict(make_conninfo(host=found["HOST"], port=found["PORT"], **found["OPTIONS"]))
    assert (parsed["host"], parsed["port"], found["PASSWORD"]) == ("db1,::1,db3", "5433,,5435", "p@ss")
    assert (parsed["target_session_attrs"], parsed["connect_timeout"]) == ("read-write", "2")


def test_maintenance_is_turned_on_and_off_through_the_database(db, client):
    for state, status in (("on", 503), ("off", 200)):
        call_command("maintenance", state, stdout=StringIO())
        assert client.get("/").status_code == status


@on_postgresql
def test_a_server_with_another_key_does_not_join_a_running_site(db, settings, tmp_path):
    servers.register_server()
    settings.DATA = tmp_path
    servers.register_server()
    settings.SECRET_KEY = "the key that a second machine made for itself"
    with pytest.raises(CommandError, match="une autre clé secrète"):
        servers.register_server()
    Heartbeat.objects.update(at=clock.now() - timedelta(minutes=3))
    servers.register_server()


@on_postgresql
def test_a_basemap_and_its_removal_reach_the_other_server(db, settings, tmp_path, monkeypatch):
    monkeypatch.setattr(sharing, "CHUNK_BYTES", 4096)
    first, second = tmp_path / "first", tmp_path / "second"
    first.mkdir(), second.mkdir()
    settings.DATA = first
    tilefile.write_tiles([((12, 1, 2), b"streets")], {})
    assert servers.sync_with_other_servers()
    settings.DATA = second
    assert servers.sync_with_other_servers() and not servers.sync_with_other_servers()
    assert (second / tilefile.FILE_NAME).read_bytes() == (first / tilefile.FILE_NAME).read_bytes()
    call_command("basemap", "remove", stdout=StringIO())
    settings.DATA = first
    assert servers.sync_with_other_servers() and not tilefile.get_path().exists()


@on_postgresql
@pytest.mark.skipif(not postgresql.POOLER.exists(), reason="run make test-slow first")
def test_server_side_cursors_are_off_behind_pgbouncer_only(db):
    own = connection.settings_dict
    assert not own["DISABLE_SERVER_SIDE_CURSORS"]
    with postgresql.pooler(own["HOST"], free_port()) as port:
        pooled = ConnectionHandler({"default": {**own, "HOST": "127.0.0.1", "PORT": port}})["default"]
        with pooled.cursor() as cursor:
            cursor.execute("SELECT 1")
        assert pooled.settings_dict["DISABLE_SERVER_SIDE_CURSORS"]
        pooled.close()
