"""What the public gets while the database is down, and at an unknown host name."""

from contextlib import contextmanager
from datetime import timedelta

import pytest
from django.core.handlers.wsgi import WSGIHandler
from django.core.signals import request_finished, request_started
from django.db import OperationalError, close_old_connections, connection
from django.test import Client
from werkzeug.test import Client as WsgiClient

from boucle.foundation.core import clock, page_cache
from boucle.foundation.core.page_cache import middleware
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.territories.actions import bump_revision
from tests import scenes
from tests.factories import initiatives

HTML = {"Accept": "text/html"}


@scenes.scene
def fiche():
    return initiatives.published(initiatives.metropole(), title="Soupe du midi")


@pytest.fixture
def site(monkeypatch):
    monkeypatch.setattr(middleware, "RECHECK_SECONDS", -1)
    monkeypatch.setattr(connection, "close", lambda: None)  # it holds the test's transaction
    for signal in (request_started, request_finished):
        signal.disconnect(close_old_connections)
    yield WsgiClient(page_cache.PageCache(WSGIHandler(), max_bytes=10**7))
    for signal in (request_started, request_finished):
        signal.connect(close_old_connections)


@contextmanager
def database_down():
    def refuse(*arguments):
        raise OperationalError("connection refused")

    with connection.execute_wrapper(refuse):
        yield


def test_a_page_is_served_with_its_time_until_the_database_is_back(fiche, site):
    url = f"/f/{fiche.reference}/"
    site.get(url, headers={"Accept": "text/html,image/avif"})
    site.get(url, headers={"Accept": "text/html,image/avif"})
    with database_down():
        response = site.get(url, headers=HTML)
        assert site.get("/t/bron/list/", headers=HTML).status_code == 503
    assert (response.status_code, response.headers["Cache-Control"]) == (200, "no-store")
    assert "Soupe du midi" in response.text
    assert f"Cette page date du {clock.today().day} " in response.text
    assert "Cette page date" not in site.get(url, headers=HTML).text


def test_data_is_never_served_stale(fiche, site):
    url = f"/api/v1/fiches?territory={initiatives.metropole().code}"
    assert site.get(url, headers=HTML).status_code == 200
    with database_down():
        assert site.get(url, headers=HTML).status_code == 503


@pytest.mark.parametrize("is_seen_gone", [True, False])
def test_a_withdrawn_page_does_not_come_back(fiche, site, is_seen_gone):
    url, other = f"/f/{fiche.reference}/", f"/f/{initiatives.published(fiche.territory).reference}/"
    for each in (url, other):
        site.get(each, headers=HTML)
    Contribution.objects.filter(pk=fiche.pk).update(state=State.WITHDRAWN)
    bump_revision(territory_id=fiche.territory_id)
    site.get(url if is_seen_gone else other, headers=HTML)
    with database_down(), clock.freeze(clock.now() + timedelta(hours=0 if is_seen_gone else 2)):
        assert "Soupe du midi" not in site.get(url, headers=HTML).text


def test_a_form_sent_during_the_outage_is_not_said_to_be_kept(fiche):
    with database_down():
        response = Client(raise_request_exception=False).post("/t/bron/propose/", {"title": "Au secours"})
    assert response.status_code == 503
    assert "pas été enregistré" in response.text
    assert "<b>112</b>" in response.text


@pytest.mark.django_db
def test_an_unknown_host_name_is_explained(client, settings, caplog):
    settings.ALLOWED_HOSTS = ["localhost"]
    response = client.get("/", headers={"host": "mairie.example"})
    assert response.status_code == 400
    assert f'href="{settings.ORIGIN}/"' in response.text
    assert "BOUCLE_HOSTS" in caplog.text
