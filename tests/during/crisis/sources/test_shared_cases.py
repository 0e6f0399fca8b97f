"""A morning of Belgian warnings and news, from the shared cases, as Trooz and Bruges receive it."""

from datetime import datetime

import pytest
from django.test import Client
from django.urls import reverse

from boucle.during.crisis.enums import SourceType
from boucle.during.crisis.models import Message, Source
from boucle.during.crisis.sources import discovery, queries
from boucle.foundation.territories.models import Territory
from tests.factories import accounts, situations, sources, territories
from tests.factories.official import PARIS, poll
from tests.factories.web import Reply, Web

pytestmark = [pytest.mark.django_db, pytest.mark.shared, pytest.mark.usefixtures("morning")]
CASES = sources.SHARED / "cases" / "outside"
RED, TONIGHT = "Alerte rouge pluie", "Alerte orange neige"


def serve(server: Web, name: str) -> None:
    server.pages["/feed"] = Reply((CASES / name).read_bytes())
    poll()


def list_headlines(place: Territory) -> list[str]:
    return [each.headline for each in queries.list_alerts_in_force(place)]


@pytest.fixture
def trooz(server: Web) -> Territory:
    """Pastes the feed on a calm day; then the warnings come."""
    server.pages |= {f"/{path.name}": Reply(path.read_bytes()) for path in CASES.glob("cap-*.xml")}
    serve(server, "alerts-0.atom")
    place = territories.open_belgian("BE-62122")
    sources.watch(place, server.address("/feed"), discovery.discover_source(server.address("/feed")).type)
    serve(server, "alerts-1.atom")
    return place


def test_a_feed_pasted_on_a_calm_day_gives_the_local_alerts_but_no_green_one(trooz: Territory) -> None:
    assert Source.objects.get().type == SourceType.ALERTS
    assert sorted(list_headlines(trooz)) == [TONIGHT, RED, "Eau non potable", "Quittez les berges"]


def test_the_red_alert_comes_first_everywhere_even_in_a_room_opened_later(trooz: Territory, client: Client) -> None:
    mayor = accounts.coordinator(trooz)
    situation = situations.situation(trooz, by=mayor)
    pages = [client.get(f"/t/{trooz.slug}/{path}").text for path in ("", "alerts/")]
    client.force_login(mayor)
    for page in [*pages, client.get(reverse("crisis:board", args=[situation.pk])).text]:
        assert page.index(RED) < page.index(TONIGHT)
        assert "Liège" in page and "alertes@example.org" in page and "Aucune alerte" not in page


def test_an_alert_is_shown_with_its_onset_and_its_area(trooz: Territory, client: Client) -> None:
    page = client.get(f"/t/{trooz.slug}/alerts/").text.replace("\u00a0", " ")
    assert "Du mardi 12 janvier 2027, 22 h au" in page
    assert "Réseau du bas" in page and "Rive gauche" in page


@pytest.mark.parametrize("watcher", ["BE-31005", "BE"])
def test_a_province_s_alert_is_shown_in_its_communes_only(trooz: Territory, server: Web, watcher: str) -> None:
    bruges = territories.open_belgian("BE-31005")
    sources.watch(Territory.objects.get(code=watcher), server.address("/feed"), SourceType.ALERTS)
    poll()
    assert list_headlines(bruges) == ["Alerte orange vent"]
    assert "Alerte orange vent" not in list_headlines(trooz)


def test_an_alert_that_leaves_the_feed_goes_and_an_exercise_cancels_nothing(trooz: Territory, server: Web) -> None:
    for _time in range(3):
        serve(server, "alerts-2.atom")
    assert sorted(list_headlines(trooz)) == [RED, "Eau non potable", "Quittez les berges"]


def test_a_failing_feed_ends_nothing_and_the_page_says_since_when(
    trooz: Territory, server: Web, client: Client
) -> None:
    server.pages["/feed"] = Reply(status=500)
    for _time in range(4):
        poll()
    assert len(list_headlines(trooz)) == 4
    page = client.get(f"/t/{trooz.slug}/alerts/").text.replace("\u00a0", " ")
    assert "Nous ne pouvons pas vérifier" in page and "lecture réussie : mardi 12 janvier 2027, 9 h 15" in page


def test_news_keeps_its_local_times_and_a_changed_item_is_one_more(server: Web) -> None:
    place = territories.open_belgian("BE-62122")
    situations.situation(place)
    sources.watch(place, server.address("/feed"))
    serve(server, "news-1.rss")
    times = dict(Message.objects.values_list("text", "said_at"))
    assert len(times) == 3
    assert times["École fermée demain"] == datetime(2027, 1, 12, 6, 15, tzinfo=PARIS)
    assert times["Soupe à la salle des fêtes"] == datetime(2027, 1, 12, 6, 45, tzinfo=PARIS)
    for _time in range(2):
        serve(server, "news-2.rss")
    assert list(Message.objects.order_by("id").values_list("text", flat=True)[3:]) == ["Le pont est fermé"]
