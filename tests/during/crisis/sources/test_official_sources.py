"""The sources offered to a territory, switched on through its pages and read from local servers."""

from datetime import datetime, timedelta

import pytest
from django.test import Client
from django.urls import reverse

from boucle.during.crisis.models import GaugeReading, LogEntry, Source
from boucle.during.crisis.sources import presets, queries
from boucle.during.crisis.sources.gauges import actions as gauges_actions
from boucle.foundation.accounts.enums import Right
from boucle.foundation.core import clock
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories.models import Territory
from tests.factories import accounts, contributions, situations, sources, territories
from tests.factories.official import PARIS, STATION, Ecowatt, HubEau, Vigicrues, build_json, poll
from tests.factories.web import Reply, Web

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("morning")]
SOURCES, GAUGES, UNCHECKED = "/t/bron/sources/", "/t/bron/sources/gauges/", "Nous ne pouvons pas vérifier"


@pytest.fixture
def bron(server: Web, client: Client, morning: datetime) -> Territory:
    place = territories_actions.open_territory(territory=contributions.commune())
    client.force_login(accounts.coordinator(place))
    return place


@pytest.fixture
def rte(server: Web, settings: object) -> Ecowatt:
    settings.BOUCLE = {**settings.BOUCLE, "ECOWATT_CLIENT_ID": "client", "ECOWATT_CLIENT_SECRET": "secret"}
    return Ecowatt(server)


def switch_on(client: Client, key: str, slug: str = "bron") -> None:
    assert client.post(f"/t/{slug}/sources/official/", {"preset": key}).status_code == 302
    poll()


def list_headlines(place: Territory) -> list[str]:
    return [each.headline.replace("\u00a0", " ") for each in queries.list_alerts_in_force(place)]


def get_page(client: Client, path: str) -> str:
    return client.get(path).text.replace("\u00a0", " ")


def test_sources_are_offered_and_nothing_is_called_until_one_is_on(
    bron: Territory, server: Web, client: Client
) -> None:
    home = reverse("moderation:queue")
    assert "Choisir les sources officielles" in get_page(client, home)
    page = get_page(client, SOURCES)
    assert all(name in page for name in ("MeteoAlarm", "Vigicrues", "Hub’Eau", "Ecowatt")) and "BE-Alert" not in page
    assert client.get(GAUGES).status_code == 200
    poll()
    assert server.asked == []
    switch_on(client, "meteoalarm")
    assert [asked.path for asked in server.asked] == ["/feeds/meteoalarm-legacy-atom-france"]
    assert "Choisir les sources officielles" not in get_page(client, home)


def test_overseas_france_is_not_offered_mainland_services() -> None:
    assert presets.list_presets(Territory(code="97411", country="FR", lat=-20.9, lon=55.4)) == []


def test_be_alert_is_asked_for_the_alerts_in_force(server: Web, client: Client) -> None:
    trooz = territories.open_belgian("BE-62122")
    client.force_login(accounts.coordinator(trooz))
    ring = [{"x": x, "y": y} for x, y in ((5.6, 50.5), (5.8, 50.5), (5.7, 50.7), (5.6, 50.5))]
    item = {"guid": "6a", "expirationDate": "2027-01-12T10:00:00Z", "area": [{"coordinates": [{"coordinates": ring}]}]}
    items = [item]
    server.pages["/CapGateway/feed"] = lambda asked: build_json(
        {"items": items if asked.query == {"outdated": "false"} else None}
    )
    area = "<area><areaDesc>Vesdre</areaDesc><polygon>50.5,5.6 50.5,5.8 50.7,5.7 50.5,5.6</polygon></area>"
    server.pages["/CapGateway/alert/6a"] = Reply(
        sources.alert("6a", info=[{"event": "Évacuez", "area": area}]).encode()
    )
    switch_on(client, "be-alert", trooz.slug)
    assert list_headlines(trooz) == ["Évacuez"]
    items.clear()
    poll()
    poll()
    assert list_headlines(trooz) == []


def test_only_a_member_who_decides_switches_a_source_on(bron: Territory, client: Client) -> None:
    assert client.post(f"{SOURCES}official/", {"preset": "be-alert"}).status_code == 404
    assert (
        client.post(f"{SOURCES}add/", {"name": "x", "address": "https://a.example/", "variety": "ecowatt"}).status_code
        == 422
    )
    client.force_login(accounts.referent(bron, rights=frozenset({Right.SEE, Right.OPERATE})))
    assert client.post(f"{SOURCES}official/", {"preset": "vigicrues"}).status_code == 403
    assert client.post(GAUGES, {"search": "1"}).status_code == 403
    assert not Source.objects.exists()


# Vigicrues


def test_a_river_section_nearby_is_followed_through_its_colours(bron: Territory, server: Web, client: Client) -> None:
    service, _situation = Vigicrues(server), situations.situation(bron)
    service.levels["BT2"] = 4
    switch_on(client, "vigicrues")
    assert list_headlines(bron) == []
    assert "Tronçons suivis : Rhône à Lyon." in get_page(client, SOURCES)
    for level, colour in ((2, "jaune"), (4, "rouge"), ("4", "rouge"), (2, "jaune")):
        service.levels["RS1"] = level
        poll()
        page = get_page(Client(), "/t/bron/")
        assert list_headlines(bron) == [f"Vigilance {colour} crues"]
        assert f"Vigilance {colour} crues" in page and "Rhône à Lyon" in page and "© VIGICRUES" in page
    assert "À partir du mardi 12 janvier 2027, 9 h 15" in page
    service.levels["RS1"] = 1
    poll()
    assert "Vigilance jaune" not in get_page(Client(), "/t/bron/")
    assert LogEntry.objects.count() == 4


def test_a_new_bulletin_prolongs_a_flood_warning_and_keeps_its_onset(
    bron: Territory, server: Web, client: Client, morning: datetime
) -> None:
    service = Vigicrues(server)
    service.levels["RS1"] = 3
    switch_on(client, "vigicrues")
    with clock.freeze(morning + timedelta(hours=20)):
        service.issued_at = clock.now()
        poll()
    with clock.freeze(morning + timedelta(hours=30)):
        assert [each.begins_at for each in queries.list_alerts_in_force(bron)] == [morning]


@pytest.mark.parametrize("fault", ["level", "missing", "html", "empty", "old"])
def test_an_unreadable_bulletin_is_never_taken_for_green(
    bron: Territory, server: Web, client: Client, fault: str
) -> None:
    service = Vigicrues(server)
    service.levels["RS1"] = 3
    switch_on(client, "vigicrues")
    service.levels["RS1"] = None if fault == "level" else 1
    if fault == "old":
        service.issued_at -= timedelta(days=2)
    elif fault == "missing":
        del service.levels["RS1"]
    elif fault != "level":
        server.pages[Vigicrues.PATH] = Reply(b"<html>" if fault == "html" else b'{"features": []}')
    poll()
    assert list_headlines(bron) == ["Vigilance orange crues"]
    assert UNCHECKED in get_page(Client(), "/t/bron/alerts/")


def test_vigicrues_alone_does_not_allow_saying_no_alert(bron: Territory, server: Web, client: Client) -> None:
    Vigicrues(server)
    switch_on(client, "vigicrues")
    assert "Aucune alerte" not in get_page(Client(), "/t/bron/alerts/")


# Ecowatt


def test_ecowatt_needs_credentials(bron: Territory, server: Web, client: Client) -> None:
    assert "saisir l’accès à Ecowatt" in get_page(client, SOURCES)
    switch_on(client, "ecowatt")
    assert not Source.objects.exists() and server.asked == []


def test_strained_hours_become_warnings(bron: Territory, rte: Ecowatt, client: Client) -> None:
    rte.hours = {(0, 7): 3, (0, 18): 2, (0, 19): 2, (1, 23): 3}
    switch_on(client, "ecowatt")
    assert [(each.alert.severity, each.begins_at, each.ends_at) for each in queries.list_alerts_in_force(bron)] == [
        ("Extreme", datetime(2027, 1, 13, 23, tzinfo=PARIS), datetime(2027, 1, 14, tzinfo=PARIS)),
        ("Severe", datetime(2027, 1, 12, 18, tzinfo=PARIS), datetime(2027, 1, 12, 20, tzinfo=PARIS)),
    ]
    assert "À partir du mercredi 13 janvier 2027, 23 h" in get_page(
        Client(), reverse("initiatives:list", args=["bron"])
    )


def test_ecowatt_is_called_once_in_15_minutes_whatever_members_do(
    bron: Territory, rte: Ecowatt, client: Client, morning: datetime
) -> None:
    switch_on(client, "ecowatt")
    rte.hours = {(1, 8): 2}
    for action in ("on", "off", "remove"):
        client.post(f"/source/{Source.objects.get().pk}/", {"do": action})
        poll()
    switch_on(client, "ecowatt")
    oullins = contributions.commune("Oullins")
    client.force_login(accounts.coordinator(oullins))
    switch_on(client, "ecowatt", oullins.slug)
    assert list_headlines(bron) == []
    with clock.freeze(morning + timedelta(minutes=16)):
        poll()
        assert list_headlines(bron) == list_headlines(oullins) == ["Ecowatt orange : système électrique tendu"]
    assert rte.refusals == 0


def test_a_429_from_rte_is_waited_out(bron: Territory, rte: Ecowatt, client: Client, morning: datetime) -> None:
    rte.called_at = morning + timedelta(minutes=30)
    switch_on(client, "ecowatt")
    with clock.freeze(morning + timedelta(minutes=20)):
        poll()
    assert rte.refusals == 1


def test_refused_credentials_are_explained(bron: Territory, rte: Ecowatt, client: Client, settings: object) -> None:
    settings.BOUCLE = {**settings.BOUCLE, "ECOWATT_CLIENT_SECRET": "mistyped"}
    switch_on(client, "ecowatt")
    page = get_page(client, SOURCES)
    assert "RTE refuse les identifiants" in page and "mistyped" not in page


# Hub'Eau


def test_stations_nearby_are_listed_nearest_first(bron: Territory, server: Web, client: Client) -> None:
    assert "rien à cette adresse" in client.post(GAUGES, {"search": "1"}).text  # the service is missing
    HubEau(server)
    page = client.post(GAUGES, {"search": "1"}).text
    assert page.index("Pont Morand") < page.index("Ternay") and "Odet" not in page
    assert client.post(GAUGES, {"station": "Lyon"}).status_code == 422


def test_a_gauge_is_charted_in_metres_and_shown_in_the_room(bron: Territory, server: Web, client: Client) -> None:
    service = HubEau(server)
    for minutes, height in ((600, -120), (20, 2310.0), (10, 2340.0), (0, None)):
        service.measure(height, minutes_ago=minutes)
    client.post(GAUGES, {"station": "v300 0020 01", "name": "Pont Morand"})
    poll()
    service.measure(2350, minutes_ago=10)  # a correction
    poll()
    assert list(GaugeReading.objects.values_list("height_mm", flat=True)) == [-120, 2310, 2350]
    page = get_page(client, f"{GAUGES}{Source.objects.get().pk}/")
    assert "2,35 m le 12/01 09:05" in page and "<svg" in page and "-0,12 m" in page
    assert "2,35&nbsp;m" in get_page(client, reverse("crisis:board", args=[situations.exercise(bron).pk]))
    with clock.freeze(clock.now() + timedelta(days=31)):
        assert gauges_actions.purge_readings() == 3


def test_a_page_of_measurements_that_is_not_the_last_is_accepted(bron: Territory, server: Web, client: Client) -> None:
    service = HubEau(server)
    for minutes in range(2100):
        service.measure(1000, minutes_ago=minutes)
    client.post(GAUGES, {"station": STATION})
    poll()
    assert (Source.objects.get().error_type, GaugeReading.objects.latest("measured_at").measured_at) == (
        "",
        clock.now(),
    )


def test_a_silent_gauge_says_so(bron: Territory, server: Web, client: Client) -> None:
    HubEau(server).measure(900, minutes_ago=300)
    client.post(GAUGES, {"station": STATION})
    poll()
    assert "Aucune mesure récente" in get_page(client, f"{GAUGES}{Source.objects.get().pk}/")
    assert "aucune donnée récente" in get_page(client, SOURCES)
