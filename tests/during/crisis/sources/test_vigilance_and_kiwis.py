"""Météo-France's vigilance API and the Belgian river gauges, switched on through the pages, against local servers."""

from datetime import datetime, timedelta

import pytest
from django.test import Client
from django.urls import reverse

from boucle.before.plans.models import Scenario
from boucle.during.crisis.models import ExternalAlert, GaugeReading, Proposal, Source
from boucle.during.crisis.sources import clients, coverage, fetchers, presets, queries
from boucle.during.crisis.sources.engine import kiwis
from boucle.during.crisis.sources.proposals import queries as proposals_queries
from boucle.foundation.core import clock
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories.models import Territory
from tests.factories import accounts, contributions, plan_active, plans, territories, web
from tests.factories.official import Kiwis, Vigilance, build_json, poll
from tests.factories.sources import SHARED
from tests.factories.web import Reply, Web

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("morning")]
SOURCES = "/t/bron/sources/"


@pytest.fixture
def bron(server: Web, client: Client, morning: datetime) -> Territory:
    place = territories_actions.open_territory(territory=contributions.commune())
    client.force_login(accounts.coordinator(place))
    return place


@pytest.fixture
def weather(bron: Territory, server: Web, client: Client) -> Vigilance:
    enter_key(client, Vigilance.KEY)
    return Vigilance(server)


@pytest.fixture
def scenario(server: Web, client: Client, morning: datetime) -> Scenario:
    made = plan_active.scenario(name="Crue")
    client.force_login(plans.manager(made.plan))
    return made


@pytest.fixture
def gauges_url(server: Web, client: Client, morning: datetime) -> str:
    trooz = territories.open_belgian("BE-62122")
    client.force_login(accounts.coordinator(trooz))
    return reverse("crisis:choose_gauge", args=[trooz.slug])


def enter_key(client: Client, key: str, slug: str = "bron") -> str:
    return client.post(f"/t/{slug}/sources/official/", {"preset": "vigilance", "api_key": key}, follow=True).text


def list_warnings(place: Territory) -> list[str]:
    poll()
    return [" ".join(each.headline.split()) for each in queries.list_alerts_in_force(place)]


def test_a_warning_of_the_departement_is_public_with_its_hours_until_it_is_lifted(
    bron: Territory, weather: Vigilance
) -> None:
    weather.colours["69"]["2"] = [(2, 0, 2), (3, 2, 24), (2, 24, 30), (1, 30, 42)]
    weather.colours["29"]["1"] = weather.colours["FRA"]["1"] = [(4, 0, 42)]
    assert list_warnings(bron) == ["Vigilance orange : pluie-inondation", "Vigilance jaune : pluie-inondation"]
    orange = queries.list_alerts_in_force(bron)[0]
    assert (orange.begins_at, orange.ends_at) == tuple(weather.start + timedelta(hours=each) for each in (2, 24))
    page = Client().get("/t/bron/alerts/").text
    assert "pluie-inondation" in page and "meteoalarm" not in page
    weather.colours["69"]["2"] = [(3, 2, 20), (2, 20, 30)]
    poll()
    assert queries.list_alerts_in_force(bron)[0].ends_at == weather.start + timedelta(hours=20)
    assert ExternalAlert.objects.count() == 1
    weather.colours["69"].clear()
    assert list_warnings(bron) == [] and coverage.get_coverage(bron).is_reliable


@pytest.mark.parametrize(
    ("domain", "number", "names"), [("69", "4", ["flood"]), ("6910", "9", ["coast"]), ("69", "12", [])]
)
def test_floods_coasts_and_new_phenomena_are_warnings_too(
    bron: Territory, weather: Vigilance, domain: str, number: str, names: list[str]
) -> None:
    weather.colours.setdefault(domain, {})[number] = [(4, 0, 18)]
    poll()
    assert [(each.severity, each.phenomena) for each in queries.list_warnings(bron)] == [("Extreme", names)]


@pytest.mark.parametrize("trouble", ["null", "absent", "html", "old"])
def test_an_unreadable_map_is_never_taken_for_green(
    bron: Territory, weather: Vigilance, server: Web, trouble: str
) -> None:
    weather.colours["69"]["3"] = [(4, 0, 18)]
    poll()
    weather.colours["69"]["3"] = [(None, 0, 18)] if trouble == "null" else []
    if trouble == "absent":
        del weather.colours["69"]
    elif trouble == "html":
        server.pages[Vigilance.PATH] = Reply(b"<html>Maintenance")
    elif trouble == "old":
        weather.start -= timedelta(days=1)
    assert list_warnings(bron) == ["Vigilance rouge : orages"] and not coverage.get_coverage(bron).is_reliable


def test_an_expired_key_is_replaced_and_no_key_is_shown_or_logged(
    bron: Territory, weather: Vigilance, client: Client, caplog: pytest.LogCaptureFixture
) -> None:
    assert 'name="api_key"' not in client.get(SOURCES).text
    weather.key = "a-renewed-key"
    poll()
    refused = client.get(SOURCES).text
    assert "refuse cette clé" in refused and 'name="api_key"' in refused
    renewed = enter_key(client, " a-renewed\n-key ")
    poll()
    assert Source.objects.get().error_type == ""
    assert not any(key in refused + renewed + caplog.text for key in (Vigilance.KEY, weather.key))


@pytest.mark.parametrize("key", ["", "clé"])
def test_the_source_is_not_added_without_a_usable_key(bron: Territory, client: Client, key: str) -> None:
    assert "Collez la clé" in enter_key(client, key) and not Source.objects.exists()


def test_the_key_does_not_follow_a_redirect_to_another_server(
    weather: Vigilance, server: Web, monkeypatch: pytest.MonkeyPatch
) -> None:
    with web.serve() as other:
        monkeypatch.setattr(fetchers, "is_allowed_address", lambda *to: server.allows(*to) or other.allows(*to))
        server.pages[Vigilance.PATH] = Reply(status=302, headers={"Location": other.address()})
        poll()
    assert ["apikey" in asked.headers for asked in other.asked] == [False]


def test_a_weather_warning_proposes_a_scenario(scenario: Scenario, server: Web, client: Client) -> None:
    enter_key(client, Vigilance.KEY, scenario.plan.territory.slug)
    url = reverse("crisis:triggers", args=[scenario.plan.slug, scenario.pk])
    client.post(url, {"do": "warning", "phenomenon": "wind", "level": "3"})
    Vigilance(server).colours["69"]["1"] = [(2, 0, 20), (3, 20, 30)]
    poll()
    assert Proposal.objects.get().level == 3
    assert [has_data for _trigger, has_data in proposals_queries.list_triggers(scenario)] == [True]


def test_a_search_lists_nearby_belgian_gauges_in_service_even_if_a_network_fails(
    gauges_url: str, server: Web, client: Client
) -> None:
    Kiwis(server)
    server.pages["/HIC/KiWIS"] = build_json({"code": "DatasourceError"})
    assert "SPW, VMM, HIC" in client.get(gauges_url.removesuffix("gauges/")).text and server.asked == []
    page = client.post(gauges_url, {"search": "1"})
    assert [each.code for each in page.context["stations"]] == ["SPW:6228", "VMM:L11_047"]
    assert [network for network, _error in page.context["errors"]] == ["HIC"]


@pytest.mark.parametrize(
    ("code", "series", "name"),
    [
        ("spw 6228", "11", "Chaudfontaine"),
        ("VMM:L11_047", "21", "Moelingen/Berwijn"),
        ("HIC:zes57a-1066", "31", "Melle/Zeeschelde"),
    ],
)
def test_belgian_heights_are_read_in_metres_and_local_time(
    gauges_url: str, server: Web, client: Client, code: str, series: str, name: str
) -> None:
    earlier = clock.now() - timedelta(minutes=15)
    Kiwis(server).heights[series] = [(earlier, 1.234), (clock.now(), None)]
    client.post(gauges_url, {"station": code})
    poll()
    poll()
    assert list(GaugeReading.objects.values_list("measured_at", "height_mm")) == [(earlier, 1234)]
    assert list(Source.objects.values_list("name", "error_type")) == [(name, "")]
    assert [each.query["request"] for each in server.asked].count("getTimeseriesValueLayer") == 1
    assert f"({code[:3].upper()})" in client.get(f"{gauges_url}{Source.objects.get().pk}/").text


@pytest.mark.parametrize(("code", "trouble"), [("SPW:L0001", "no station"), ("SPW:6228", "outdated")])
def test_a_closed_or_silent_belgian_gauge_fails(
    gauges_url: str, server: Web, client: Client, code: str, trouble: str
) -> None:
    Kiwis(server)
    client.post(gauges_url, {"station": code})
    poll()
    assert Source.objects.get().error_type == trouble


@pytest.mark.shared
def test_a_tidal_station_is_listed_although_it_has_no_timestamp() -> None:
    content = (SHARED / "cases" / "round5" / "outside" / "hic-layer.json").read_bytes()
    found = kiwis.parse_series(content, "HIC", datetime.fromisoformat("2026-12-30T09:00+01:00"))
    assert {each.id for each in found} == {"1001", "1002"}


def test_a_flemish_token_is_exchanged_once_and_goes_to_its_network_only(server, settings, monkeypatch) -> None:
    Kiwis(server)
    settings.BOUCLE = {**settings.BOUCLE, "HIC_TOKEN": "aWQ6c2VjcmV0"}
    monkeypatch.setattr(clients, "_bearers", {})
    monkeypatch.setitem(presets.KIWIS_AUTH_URLS, "HIC", server.address("/auth"))
    server.pages["/auth"] = build_json({"access_token": "day", "token_type": "Bearer", "expires_in": 86400})
    for station in ("HIC:zes57a-1066", "HIC:zes57a-1066", "VMM:L11_047"):
        clients.fetch_series(station)
    sent = [each.headers.get("authorization") for each in server.asked]
    assert sent == ["Basic aWQ6c2VjcmV0", "Bearer day", "Bearer day", None]


def test_a_belgian_gauge_proposes_a_scenario_at_its_threshold(scenario: Scenario, server: Web, client: Client) -> None:
    Kiwis(server).heights["31"] = [(clock.now(), 6.5)]
    client.post(reverse("crisis:choose_gauge", args=[scenario.plan.territory.slug]), {"station": "HIC:zes57a-1066"})
    url = reverse("crisis:triggers", args=[scenario.plan.slug, scenario.pk])
    client.post(url, {"do": "gauge", "station": "HIC:zes57a-1066", "height": "6,40"})
    poll()
    assert "6,50" in Proposal.objects.get().reason
