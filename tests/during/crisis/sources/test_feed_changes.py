"""Area codes, colours and dates as issuers write them, and feeds whose items change or leave."""

from datetime import UTC, datetime

import pytest

from boucle.during.crisis.enums import SourceType
from boucle.during.crisis.models import LogEntry, Message, Source
from boucle.during.crisis.sources import discovery, footprints, queries
from boucle.during.crisis.sources.engine import areas, cap, feeds
from boucle.foundation.core import clock
from boucle.foundation.territories.models import Territory
from tests.factories import contributions, situations, sources, territories
from tests.factories.official import poll
from tests.factories.web import Reply, Web

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("morning")]
ATOM = '<feed xmlns="http://www.w3.org/2005/Atom" xmlns:cap="urn:oasis:names:tc:emergency:cap:1.2">{}</feed>'
ENTRY = '<entry><id>a</id><title>{}</title><link type="application/cap+xml" href="/a"/>{}</entry>'
GEOCODE = "<cap:geocode><valueName>{}</valueName><value>{}</value></cap:geocode>"
EMPTY = Reply(ATOM.format("").encode())


@pytest.fixture
def bron(server: Web) -> Territory:
    place = contributions.commune()
    sources.watch(place, server.address("/feed"), SourceType.ALERTS)
    return place


def publish(server: Web, event: str = "Vent", *, level: str = "3; orange; Severe", entry: str = "") -> None:
    parameter = f"<parameter><valueName>awareness_level</valueName><value>{level}</value></parameter>"
    info = {"event": event, "severity": "Moderate", "area": parameter + sources.BRON}
    server.pages["/a"] = Reply(sources.alert("a", info=[info]).encode())
    read(server, Reply(ATOM.format(ENTRY.format(event, entry)).encode()))


def read(server: Web, reply: Reply) -> None:
    server.pages["/feed"] = reply
    poll()


def list_warnings(place: Territory) -> list[tuple[str, str]]:
    return [(each.headline, each.alert.severity) for each in queries.list_alerts_in_force(place)]


@pytest.mark.parametrize(
    ("place", "system", "here", "elsewhere"),
    [
        ("BE-44021", "NUTS2", "BE23", "BE25"),
        ("BE-11002", "NUTS2", "BE21", "BE23"),
        ("BE-21004", "NUTS2", "BE10", "BE24"),
        ("BE-62122", "NIS", "62122", "62063"),
        ("BE-62122", "NIS-code", "62000", "63000"),
        ("BE-62122", "INS", "3000", "2000"),
        ("69029", "INSEE", "69029", "69266"),
        ("69029", "INSEE", "69", "01"),
        ("69123", "code_insee", "69383", "75101"),
        ("01015", "INSEE", "1015", "1373"),
    ],
)
def test_official_codes_decide_whatever_the_area_is_called(place: str, system: str, here: str, elsewhere: str) -> None:
    territory = territories.open_belgian(place) if place.startswith("BE") else territories.load()[place]
    footprint = footprints.load_footprint(territory)
    assert areas.may_touch_territory(cap.Area("Zone", codes=((system, here),)), footprint) is True
    assert areas.may_touch_territory(cap.Area(territory.name, codes=((system, elsewhere),)), footprint) is False


@pytest.mark.parametrize(
    "entry",
    [
        "<cap:areaDesc>Rive gauche</cap:areaDesc>",
        GEOCODE.format("SECTEUR", "12"),
        GEOCODE.format("NUTS3", "FR716") + GEOCODE.format("NUTS3", "FR522"),
    ],
)
def test_an_entry_is_fetched_unless_it_is_surely_elsewhere(bron: Territory, server: Web, entry: str) -> None:
    publish(server, entry=entry)
    assert list_warnings(bron) == [("Vent", "Severe")]


def test_an_alert_edited_in_place_follows_its_colour(bron: Territory, server: Web) -> None:
    situations.situation(bron)
    publish(server, "Vert", level="1; green; Minor")
    assert list_warnings(bron) == []
    publish(server, "Jaune", level="2; yellow; Moderate")
    assert list_warnings(bron) == [("Jaune", "Moderate")]
    publish(server, "Rouge", level="4; red; Extreme")
    assert list_warnings(bron) == [("Rouge", "Extreme")]
    assert LogEntry.objects.count() == 2
    publish(server, "Vert", level="1; green; Minor")
    assert list_warnings(bron) == []


@pytest.mark.parametrize("identifier", ["b", "a"])
@pytest.mark.parametrize("status", ["Test", "Exercise"])
def test_a_test_cancellation_ends_nothing(bron: Territory, server: Web, status: str, identifier: str) -> None:
    read(server, Reply(sources.alert("a", sent="2027-01-12T08:00:00+01:00").encode()))
    references = "vigilance@example.org,a,2027-01-12T08:00:00+01:00"
    read(server, Reply(sources.alert(identifier, status=status, type="Cancel", references=references).encode()))
    assert len(list_warnings(bron)) == 1


def test_an_alert_goes_after_two_polls_without_it_and_can_come_back(bron: Territory, server: Web) -> None:
    situations.situation(bron)
    publish(server)
    read(server, EMPTY)
    assert len(list_warnings(bron)) == 1
    read(server, Reply(status=304))
    assert list_warnings(bron) == []
    assert LogEntry.objects.latest("number").text.startswith("Fin de l’alerte")
    publish(server)
    assert len(list_warnings(bron)) == 1


@pytest.mark.parametrize("reply", [Reply(status=304), Reply(ATOM.format("<title>Coupé</title>")[:-7].encode())])
def test_an_unchanged_or_truncated_feed_withdraws_nothing(bron: Territory, server: Web, reply: Reply) -> None:
    publish(server)
    for _time in range(3):
        read(server, reply)
    assert len(list_warnings(bron)) == 1


def test_a_withdrawn_alert_stays_withdrawn_when_its_url_is_reused(bron: Territory, server: Web) -> None:
    publish(server, level="4; red; Extreme")
    for _time in range(2):
        read(server, EMPTY)
    server.pages["/a"] = Reply(sources.alert("b", info=[{"event": "Pluie", "area": sources.BRON}]).encode())
    read(server, Reply(ATOM.format(ENTRY.format("Pluie", "").replace("<id>a<", "<id>b<")).encode()))
    assert [headline for headline, _severity in list_warnings(bron)] == ["Pluie"]


def test_an_empty_feed_of_alerts_is_recognised(server: Web) -> None:
    server.pages |= {"/feed": EMPTY, "/CapGateway/feed": Reply(b'{"items": []}')}
    assert {discovery.discover_source(server.address(path)).type for path in server.pages} == {SourceType.ALERTS}


def test_a_feed_taken_for_news_is_corrected_by_its_first_alert(bron: Territory, server: Web) -> None:
    situations.situation(bron)
    Source.objects.update(type=SourceType.FEED)
    publish(server)
    assert list_warnings(bron) == [("Vent", "Severe")]
    assert not Message.objects.exists()


def test_each_change_of_a_news_item_is_imported_once(bron: Territory, server: Web) -> None:
    situations.situation(bron)
    Source.objects.update(type=SourceType.FEED)
    titles = ["Rhône : jaune", "Rhône : rouge", "Rhône : jaune"]
    for title in titles:
        for _time in range(2):
            read(server, sources.rss(("rhone", title)))
    assert list(Message.objects.order_by("id").values_list("text", flat=True)) == titles


@pytest.mark.parametrize(
    ("written", "expected"),
    [
        ("Tue, 12 Jan 2027 06:15:00 CET", "2027-01-12 05:15"),
        ("Tue, 13 Jul 2027 06:15:00 CEST", "2027-07-13 04:15"),
        ("Tue, 13 Jul 2027 06:15:00 CET", "2027-07-13 05:15"),
        ("Tue, 13 Jul 2027 06:15:00", "2027-07-13 04:15"),
        ("Tue, 12 Jan 2027 06:15:00 GMT", "2027-01-12 06:15"),
        ("Tue, 12 Jan 2027 06:15:00 -0000", "2027-01-12 06:15"),
        ("Tue, 12 Jan 2027 06:15:00 EST", "2027-01-12 11:15"),
        ("2027-01-12T06:15:00", "2027-01-12 05:15"),
        ("2027-01-12T06:15:00-00:00", "2027-01-12 06:15"),
        ("mardi 12 janvier 2027 à 6h15", "2027-01-12 05:15"),
    ],
)
def test_a_date_is_local_unless_it_names_its_zone(written: str, expected: str) -> None:
    feed = feeds.parse_feed(sources.rss(("a", "A"), date=f"<pubDate>{written}</pubDate>").content, "https://a.example/")
    [alert] = cap.parse_alerts(sources.alert("a", sent=written).encode())
    assert feed.entries[0].said_at == alert.sent_at == datetime.fromisoformat(expected).replace(tzinfo=UTC)


@pytest.mark.parametrize("stored", ["sécheresse", "s%C3%A9cheresse"])
def test_an_accented_hashtag_is_encoded_once(server: Web, stored: str) -> None:
    server.pages["/api/v1/timelines/tag/s%C3%A9cheresse"] = Reply(b"[]")
    found = discovery.discover_source(server.address("/tags/s%C3%A9cheresse"))
    assert found.query == "sécheresse" and found.name.startswith("#sécheresse")
    sources.watch(situations.situation().territory, found.address, SourceType.MASTODON, stored)
    poll()
    assert Source.objects.get().read_at == clock.now()
