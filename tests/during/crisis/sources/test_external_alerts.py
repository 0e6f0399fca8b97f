"""External alerts: parsed, shown where they apply, expired on time."""

from datetime import timedelta
from pathlib import Path

import orjson
import pytest
from django.utils import translation

from boucle.during.crisis.enums import SourceType
from boucle.during.crisis.models import ExternalAlert, LogEntry, Source
from boucle.during.crisis.sources import queries
from boucle.during.crisis.sources.actions import external_alerts, poller
from boucle.during.crisis.sources.engine import areas, cap, feeds
from boucle.foundation.core import clock
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.factories import contributions, rooms, sources
from tests.factories.rooms import Crew
from tests.factories.sources import BREST, BRON
from tests.factories.web import Reply, Web

FILES = sources.SHARED / "alertes-cap"
REAL = {  # a place where each real alert applies, and where none of the others does
    "canada-fr-en.xml": (42.2, -82.9, "CA"),
    "dwd-mise-a-jour.xml": (51.4377, 13.325, "DE"),
    "etats-unis-orage.xml": (38.5, -119.8, "US"),
    "gdacs-seisme-2025.xml": (-22.1, -179.4, "FJ"),
    "irlande-mer-2025.xml": (53.4, -6.0, "EI"),
    "macao-mousson-2025.xml": (22.17, 113.55, "MO"),
    "meteo-france-orages-2022-08-10.xml": (43.7, 7.26, "FR"),
    "suisse-eboulement-2025.xml": (46.052, 9.012, "CH"),
}


@scenes.scene
def crew() -> Crew:
    return rooms.crew()


def import_alerts(crew: Crew, server: Web, *alerts: str) -> list[ExternalAlert]:
    """Serve each alert in turn from one source; return all stored alerts, oldest first."""
    source = Source.objects.filter(type=SourceType.ALERTS).first() or sources.watch(
        crew.room.situation.territory, server.address("/cap"), SourceType.ALERTS
    )
    for text in alerts:
        server.pages["/cap"] = Reply(text.encode())
        Source.objects.update(next_at=clock.now())
        poller.poll_due_sources()
    source.refresh_from_db()
    assert source.error_type == ""
    return list(ExternalAlert.objects.order_by("sent_at", "id"))


def list_headlines(territory: Territory) -> list[str]:
    return [said.headline for said in queries.list_alerts_in_force(territory)]


# Real files


@pytest.mark.shared
@pytest.mark.parametrize("name", REAL)
def test_every_real_alert_is_parsed_and_applies_to_its_area(name: str) -> None:
    [alert] = cap.parse_alerts((FILES / name).read_bytes())
    assert alert.identifier and alert.sender and alert.infos and all(info.event for info in alert.infos)
    if name != "irlande-mer-2025.xml":  # zones of the sea, whose outlines nobody gave
        lat, lon, country = REAL[name]
        assert areas.filter_relevant_infos(
            alert.infos, areas.Footprint(areas.build_circle(lon, lat, 2), frozenset(), country, frozenset({"FR-06"}))
        )
    bron = areas.Footprint(areas.build_circle(4.913, 45.733, 2), frozenset({"bron", "rhone", "france"}), "FR")
    assert areas.filter_relevant_infos(alert.infos, bron) == []


@pytest.mark.shared
@pytest.mark.parametrize("name", REAL)
def test_every_real_alert_is_imported_with_its_text(crew: Crew, server: Web, name: str) -> None:
    [kept] = [each for each in import_alerts(crew, server, (FILES / name).read_text("utf-8")) if each.texts]
    assert (kept.is_here, kept.is_over, kept.status) == (False, True, "Actual")
    with translation.override("fr"):
        said = queries.localize_alert(kept)
    assert said.headline and said.sender
    if name == "meteo-france-orages-2022-08-10.xml":
        assert (said.headline, said.sender, said.language) == ("Vigilance jaune orages", "METEO-FRANCE", "fr-fr")
        with translation.override("en"):
            assert queries.localize_alert(kept).headline == "Moderate thunderstorm warning"


@pytest.mark.shared
@pytest.mark.parametrize(("name", "count"), [("flux-etats-unis.atom.xml", 2), ("flux-omm-australie.rss.xml", 1)])
def test_real_feeds_of_alerts_lead_to_their_alerts(name: str, count: int) -> None:
    feed = feeds.parse_feed((FILES / name).read_bytes(), "https://example.org/")
    assert feed is not None
    assert len([entry.alert_url for entry in feed.entries if entry.alert_url and entry.area.description]) == count


# What applies here


def test_an_alert_is_shown_where_it_applies_and_logged(crew: Crew, server: Web) -> None:
    place = crew.room.situation.territory
    before = Territory.objects.get(pk=place.pk).revision
    import_alerts(crew, server, sources.alert("a"), sources.alert("b", info=[{"area": BREST, "event": "Vent"}]))
    assert list_headlines(place) == ["Vigilance orange orages"]
    assert list_headlines(contributions.commune("Oullins")) == []
    assert Territory.objects.get(pk=place.pk).revision > before  # cached public pages are invalidated
    assert [entry.text for entry in LogEntry.objects.all()] == ["Alerte\u00a0: Vigilance orange orages. Bron"]


def test_an_alert_for_a_metropole_invalidates_the_pages_of_its_communes(crew: Crew, server: Web) -> None:
    around = contributions.metropole()
    sources.watch(around, server.address("/cap"), SourceType.ALERTS)
    server.pages["/cap"] = Reply(sources.alert("a").encode())
    place = crew.room.situation.territory
    before = Territory.objects.get(pk=place.pk).revision
    poller.poll_due_sources()
    assert Territory.objects.get(pk=place.pk).revision > before
    assert list_headlines(place) == ["Vigilance orange orages"]


def test_only_the_parts_that_concern_us_are_stored(crew: Crew, server: Web) -> None:
    parts = [{"severity": "Extreme", "area": BREST, "event": "Tempête"}, {"severity": "Minor", "event": "Vent"}]
    [alert] = import_alerts(crew, server, sources.alert("a", info=parts))
    assert (alert.severity, queries.localize_alert(alert).event, alert.area) == ("Minor", "Vent", "Bron")


def test_each_period_of_an_alert_is_shown_with_its_own_severity_until_it_ends(crew: Crew, server: Web) -> None:
    place, soon = crew.room.situation.territory, clock.now() + timedelta(hours=1)
    parts = [{"severity": "Extreme", "event": "Tempête", "expires": soon.isoformat()}, {"event": "Vent"}]
    import_alerts(crew, server, sources.alert("a", info=parts))
    shown = queries.list_alerts_in_force(place)
    assert [(each.event, each.alert.severity) for each in shown] == [("Tempête", "Extreme"), ("Vent", "Severe")]
    assert shown[0].ends_at == soon
    before = Territory.objects.get(pk=place.pk).revision
    with clock.freeze(soon):
        external_alerts.expire_alerts()
        assert [each.severity for each in queries.list_warnings(place)] == ["Severe"]
    assert Territory.objects.get(pk=place.pk).revision > before


def test_an_alert_without_an_area_concerns_everybody_whom_it_reaches(crew: Crew, server: Web) -> None:
    [alert] = import_alerts(crew, server, sources.alert("a", info=[{"area": ""}]))
    assert (alert.is_here, alert.area) == (True, "")


@pytest.mark.parametrize(
    ("area", "is_here"),
    [
        ("<areaDesc>Rhône</areaDesc><geocode><valueName>NUTS3</valueName><value>FR716</value></geocode>", True),
        ("<areaDesc>Finistère</areaDesc><geocode><valueName>NUTS3</valueName><value>FR522</value></geocode>", False),
        ("<areaDesc>Mer</areaDesc><geocode><valueName>EMMA_ID</valueName><value>EI807</value></geocode>", False),
        ("<areaDesc>Ville de Bron</areaDesc><geocode><valueName>X</valueName><value>1</value></geocode>", True),
        ("<areaDesc>Brest, Quimper</areaDesc>", False),
        ("<areaDesc>France</areaDesc>", True),
        ("<areaDesc>x</areaDesc><polygon>45.6,4.8 45.6,5.0 45.8,5.0 45.8,4.8 45.6,4.8</polygon>", True),
        ("<areaDesc>x</areaDesc><polygon>45.733,4.913</polygon>", True),
    ],
)
def test_an_area_is_known_by_its_shape_its_codes_or_its_names(
    crew: Crew, server: Web, area: str, is_here: bool
) -> None:
    [alert] = import_alerts(crew, server, sources.alert("a", info=[{"area": f"<area>{area}</area>"}]))
    assert alert.is_here is is_here


def test_external_exercises_and_non_public_alerts_are_not_shown(crew: Crew, server: Web) -> None:
    import_alerts(crew, server, sources.alert("a", status="Exercise"), sources.alert("b", scope="Restricted"))
    assert list_headlines(crew.room.situation.territory) == []
    assert LogEntry.objects.count() == 0


# Expiry


def test_an_alert_expires_on_time_and_its_pages_are_invalidated(crew: Crew, server: Web) -> None:
    soon = (clock.now() + timedelta(hours=1)).isoformat()
    import_alerts(crew, server, sources.alert("a", info=[{"expires": soon}]))
    place = crew.room.situation.territory
    assert external_alerts.expire_alerts() == 0
    with clock.freeze(clock.now() + timedelta(hours=2)):
        assert list_headlines(place) == []
        before = Territory.objects.get(pk=place.pk).revision
        assert external_alerts.expire_alerts() == 1
        assert Territory.objects.get(pk=place.pk).revision > before


def test_an_update_replaces_what_it_names_in_whatever_order_they_come(crew: Crew, server: Web) -> None:
    now = clock.now()
    first, second = ((now - timedelta(minutes=minutes)).isoformat() for minutes in (20, 10))
    update = sources.alert(
        "b", type="Update", sent=second, references=f"vigilance@example.org,a,{first}", info=[{"event": "Rouge"}]
    )
    import_alerts(crew, server, update, sources.alert("a", sent=first))
    assert list_headlines(crew.room.situation.territory) == ["Rouge"]


@pytest.mark.parametrize("identifier", ["a", "b"])
def test_an_update_to_a_minor_level_logs_the_end_of_the_warning(crew, server, identifier):
    earlier = (clock.now() - timedelta(minutes=1)).isoformat()
    Situation.objects.update(activated_at=clock.now() - timedelta(hours=1))
    import_alerts(crew, server, sources.alert("a", sent=earlier))
    fields = {"type": "Update", "references": f"vigilance@example.org,a,{earlier}", "info": [{"severity": "Minor"}]}
    import_alerts(crew, server, sources.alert(identifier, sent=clock.now().isoformat(), **fields))
    assert LogEntry.objects.order_by("number").last().text == "Fin de l’alerte\u00a0: Vigilance orange orages. Bron"


def test_a_cancellation_without_other_content_ends_the_alert(crew: Crew, server: Web) -> None:
    now = clock.now()
    cancel = sources.alert("b", type="Cancel", references=f"vigilance@example.org,a,{now.isoformat()}", info=[])
    import_alerts(crew, server, sources.alert("a", sent=now.isoformat()), cancel)
    assert list_headlines(crew.room.situation.territory) == []
    assert LogEntry.objects.order_by("number").last().text == "Fin de l’alerte\u00a0: Vigilance orange orages. Bron"


def test_an_update_under_the_same_identifier_takes_the_place_of_the_alert(crew: Crew, server: Web) -> None:
    now = clock.now()
    later = sources.alert(
        "a",
        type="Update",
        sent=(now + timedelta(seconds=1)).isoformat(),
        references=f"vigilance@example.org,a,{now.isoformat()}",
        info=[{"event": "Rouge"}],
    )
    import_alerts(crew, server, sources.alert("a", sent=now.isoformat()), later, later)
    assert list_headlines(crew.room.situation.territory) == ["Rouge"]


# Feeds that lead to alerts


def build_index(server: Web, *zones: tuple[str, str]) -> Reply:
    """Build a MeteoAlarm index: one entry per zone (path and code), several of which lead to one alert."""
    entries = "".join(
        f"""<entry><cap:geocode><valueName>NUTS3</valueName><value>{code}</value></cap:geocode>
        <link href="https://meteoalarm.org?geocode={code}" hreflang="en"/><cap:areaDesc>Zone</cap:areaDesc>
        <cap:identifier>{path}</cap:identifier><link type="application/cap+xml" href="{server.address(path)}"/>
        <id>{server.address(path)}?index_geocode={code}</id><title>Yellow Wind Warning</title></entry>"""
        for path, code in zones
    )
    namespaces = 'xmlns="http://www.w3.org/2005/Atom" xmlns:cap="urn:oasis:names:tc:emergency:cap:1.2"'
    return Reply(f"<feed {namespaces}><title>MeteoAlarm</title>{entries}</feed>".encode())


def test_only_alerts_of_our_zones_are_read_and_each_once(crew: Crew, server: Web) -> None:
    place = crew.room.situation.territory
    source = sources.watch(place, server.address("/flux"), SourceType.ALERTS)
    server.pages["/flux"] = build_index(server, ("/1", "FR716"), ("/1", "FR715"), ("/2", "FR522"), ("/3", "FR716"))
    server.pages["/1"] = Reply(sources.alert("1", info=[{"area": BRON}]).encode())
    server.pages["/3"] = Reply(b"<html>Maintenance</html>")
    for _time in range(2):
        Source.objects.update(next_at=clock.now())
        poller.poll_due_sources()
    assert [asked.path for asked in server.asked] == ["/flux", "/1", "/3", "/flux", "/3"]
    assert list_headlines(place) == ["Vigilance orange orages"]
    source.refresh_from_db()
    assert source.error_type == "partial", "a listed alert that cannot be read may be the red one"


def test_the_list_of_be_alert_leads_to_its_alerts(crew: Crew, server: Web) -> None:
    place = crew.room.situation.territory
    sources.watch(place, server.address("/CapGateway/feed"), SourceType.ALERTS)
    points = [{"x": 4.8, "y": 45.6}, {"x": 5.0, "y": 45.6}, {"x": 5.0, "y": 45.8}, {"x": 4.8, "y": 45.6}]
    area = [{"type": "Polygon", "coordinates": [{"type": "LineString", "coordinates": points}]}]
    item = {"guid": "6a80", "title": "Incendie", "expirationDate": "2030-01-01T00:00:00Z", "area": area}
    far = {**item, "guid": "6a81", "area": [{"type": "Polygon", "coordinates": []}]}
    server.pages["/CapGateway/feed"] = Reply(orjson.dumps({"items": [item, far]}))
    server.pages["/CapGateway/alert/6a80"] = Reply(sources.alert("6a80", info=[{"event": "Incendie"}]).encode())
    poller.poll_due_sources()
    assert list_headlines(place) == ["Incendie"]


def test_xml_entities_in_an_alert_are_not_expanded(crew: Crew, server: Web, tmp_path: Path) -> None:
    secret = tmp_path / "secret.txt"
    secret.write_text("secret")
    declared = f'?><!DOCTYPE alert [<!ENTITY x SYSTEM "{secret.as_uri()}"><!ENTITY y "yyy">]><alert'
    text = sources.alert("a", info=[{"event": "Vent &x;&y;"}]).replace("?><alert", declared)
    [alert] = import_alerts(crew, server, text)
    assert queries.localize_alert(alert).event == "Vent &x;&y;"


def test_alerts_of_other_places_are_purged_some_time_after_they_end(crew: Crew, server: Web) -> None:
    import_alerts(crew, server, sources.alert("a"), sources.alert("b", info=[{"area": BREST}]))
    with clock.freeze(clock.now() + timedelta(days=500)):
        external_alerts.expire_alerts()
        assert external_alerts.purge_alerts() == 1
