"""The site's time zone comes from its open territories."""

from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime
from zoneinfo import ZoneInfo

import pytest
from django import forms
from django.template import Context, Template
from django.urls import reverse
from django.utils import timezone

from boucle.foundation.server.actions import bootstrap
from boucle.foundation.server.actions.settings import save_local_defaults
from boucle.foundation.server.queries import diagnostics, stored_settings
from boucle.foundation.territories import actions
from boucle.foundation.territories.models import Territory, Within
from boucle.foundation.territories.queries import time_zones

pytestmark = pytest.mark.django_db


def add(code, level="commune", within=None, **fields):
    territory = Territory.objects.create(code=code, slug=f"t{code}".lower(), name=code, level=level, **fields)
    Within.objects.create(inside=territory, outside=territory, distance=0)
    if within:
        Within.objects.create(inside=territory, outside=within, distance=1)
    return territory


def test_times_are_entered_and_shown_on_the_clock_of_an_overseas_town():
    actions.open_territory(territory=add("97209"))
    end = forms.DateTimeField().clean("2026-12-27T10:28")
    assert end == datetime(2026, 12, 27, 14, 28, tzinfo=UTC)
    assert Template("{{ end|date:'H:i O' }}").render(Context({"end": end.astimezone(UTC)})) == "10:28 -0400"


def test_another_process_and_its_threads_read_the_stored_zone():
    department = add("FR-974", "department")
    add("97411", within=department)
    actions.open_territory(territory=department)
    stored_settings.apply({})
    assert timezone.get_current_timezone_name() == "Europe/Paris"
    stored_settings.refresh()
    with ThreadPoolExecutor() as pool:
        assert pool.submit(timezone.get_current_timezone_name).result() == "Indian/Reunion"


def test_a_territory_opened_by_an_earlier_version_sets_the_zone_at_start():
    add("97302", is_open=True)
    save_local_defaults()
    assert diagnostics.diagnose_time_zone().what.endswith("America/Cayenne")


def test_an_explicit_zone_wins(monkeypatch):
    monkeypatch.setenv("BOUCLE_TIME_ZONE", "Europe/Paris")
    actions.open_territory(territory=add("97209"))
    assert timezone.get_current_timezone_name() == "Europe/Paris"
    assert diagnostics.diagnose_time_zone().level == "advice"


@pytest.mark.parametrize(("code", "level"), [("69029", "advice"), ("BE-62063", "advice"), ("97105", "ok")])
def test_a_second_territory_keeps_the_zone_and_the_doctor_warns_if_its_clock_differs(code, level):
    actions.open_territory(territory=add("97209"))
    actions.open_territory(territory=add(code))
    assert timezone.get_current_timezone_name() == "America/Martinique"
    assert diagnostics.diagnose_time_zone().level == level


def test_the_checklist_names_the_zone(client):
    client.force_login(bootstrap.configure_site(territory=add("97209"), email="mairie@example.org"))
    assert "America/Martinique" in client.get(reverse("site:setup")).text


def test_every_zone_exists_and_archipelagos_have_their_own():
    assert all(ZoneInfo(zone) for zone in time_zones.OVERSEAS.values())
    assert time_zones.get_commune_time_zone("98731") == "Pacific/Marquesas"
    assert time_zones.get_commune_time_zone("98735") == "Pacific/Tahiti"
