"""An alert that may concern a territory is shown, and says when that is not certain."""

import json

import pytest
import shapely
from django.test import Client
from django.urls import reverse

from boucle.during.crisis.enums import SourceType
from boucle.during.crisis.sources import queries
from boucle.during.crisis.sources.engine import areas
from boucle.foundation.territories.actions import borders
from boucle.foundation.territories.models import Territory
from tests.factories import accounts, sources, territories
from tests.factories.official import poll
from tests.factories.web import Reply, Web

pytestmark = pytest.mark.django_db


@pytest.fixture
def rochefort(server: Web) -> Territory:
    place = territories.open_belgian("BE-91114")
    sources.watch(place, server.address("/cap"), SourceType.ALERTS)
    return place


def publish(server: Web, name: str, west: float) -> None:
    corners = f"50.15,{west} 50.17,{west} 50.17,{west + 0.03} 50.15,{west + 0.03} 50.15,{west}"
    area = f"<area><areaDesc>{name}</areaDesc><polygon>{corners}</polygon></area>"
    body = sources.alert("a", info=[{"event": "Évacuez", "severity": "Extreme", "area": area}]).encode()
    server.pages["/cap"] = lambda asked: (
        Reply(b"", 304) if "if-none-match" in map(str.lower, asked.headers) else Reply(body, headers={"ETag": '"1"'})
    )
    poll()


@pytest.mark.parametrize(("name", "is_uncertain"), [("Rochefort (Jemelle)", False), ("Jemelle", True)])
def test_a_village_is_alerted_without_borders(
    rochefort: Territory, server: Web, client: Client, name: str, is_uncertain: bool
) -> None:
    publish(server, name, 5.25)
    page = client.get(f"/t/{rochefort.slug}/alerts/").text
    assert "Évacuez" in page and ("par précaution" in page) == is_uncertain
    client.force_login(accounts.referent(rochefort))
    assert "ne sont pas chargées" in client.get(reverse("crisis:sources", args=[rochefort.slug])).text


def test_loading_borders_reveals_an_alert_in_force(rochefort: Territory, server: Web) -> None:
    publish(server, "Hameau", 5.5)
    assert not queries.list_warnings(rochefort)
    geometry = shapely.geometry.mapping(shapely.box(5.1, 50.1, 5.6, 50.2))
    feature = {"properties": {"nis": "91114"}, "geometry": json.loads(json.dumps(geometry))}
    borders.import_outlines(features=[feature])
    poll()
    assert [each.is_uncertain for each in queries.list_warnings(rochefort)] == [False]


def test_the_staff_home_shows_warnings_and_failing_sources(rochefort: Territory, server: Web, client: Client) -> None:
    publish(server, "Rochefort", 5.25)
    server.pages["/cap"] = Reply(b"", 503)
    poll()
    client.force_login(accounts.referent(rochefort))
    page = client.get(reverse("moderation:queue")).text
    assert "Évacuez" in page and "Nous ne pouvons pas vérifier" in page


@pytest.mark.parametrize(("name", "expected"), [("Marne", "here"), ("Seine-et-Marne", "neighbour"), ("Vallée", "here")])
def test_another_departements_warning_is_a_neighbours(name: str, expected: str) -> None:
    footprint = areas.Footprint(areas.build_circle(3.5, 48.8, 2), frozenset({"marne"}), "FR")
    zone = dict(shapely.geometry.mapping(shapely.box(2.5, 48, 3.5, 49)))
    zones = {areas.normalize_place_name(each) for each in ("Marne", "Seine-et-Marne")}
    assert areas.assess_stored_area(zone, [], name, footprint, zones) == expected
