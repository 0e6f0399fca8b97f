"""Public pages say "no alert" only while official warnings are really being read."""

from datetime import timedelta

import pytest
from django.test import Client

from boucle.during.crisis.enums import SourceType
from boucle.during.crisis.models import Source
from boucle.during.crisis.sources.actions import poller
from boucle.foundation.core import clock
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories.models import Territory
from tests.factories import contributions, situations, sources
from tests.factories.web import Reply, Web

pytestmark = pytest.mark.django_db
NO_ALERT, UNCHECKED, NOT_FOLLOWED = "Aucune alerte", "Nous ne pouvons pas vérifier", "ne suit pas les vigilances"
ALERTS, HOME = "/t/bron/alerts/", "/t/bron/"
FEED = '<feed xmlns="http://www.w3.org/2005/Atom"><title>Vigilance</title>{}</feed>'
CALM = Reply(FEED.format("").encode())


@pytest.fixture
def bron(server: Web) -> Territory:
    place = territories_actions.open_territory(territory=contributions.commune())
    sources.watch(place, server.address("/cap"), SourceType.ALERTS)
    return place


def read(server: Web, reply: Reply) -> None:
    server.pages["/cap"] = reply
    Source.objects.update(next_at=clock.now())
    poller.poll_due_sources()


def test_no_alert_is_claimed_only_after_a_recent_fetch(bron: Territory, server: Web, client: Client) -> None:
    page = client.get(ALERTS).text
    assert NO_ALERT not in page and "aucune lecture réussie" in page
    read(server, CALM)
    page = client.get(ALERTS).text
    assert NO_ALERT in page and UNCHECKED not in page
    with clock.freeze(clock.now() + timedelta(hours=1)):  # the worker has stopped
        page = client.get(ALERTS).text
    assert NO_ALERT not in page and UNCHECKED in page and "dernière lecture réussie" in page


@pytest.mark.parametrize("reply", [Reply(b"", 503), Reply(b"", 410), Reply(b"<html>Maintenance</html>")])
def test_a_failure_is_shown_at_once(bron: Territory, server: Web, client: Client, reply: Reply) -> None:
    read(server, CALM)
    bron.refresh_from_db()
    read(server, reply)
    assert Territory.objects.get(pk=bron.pk).revision > bron.revision  # cached pages are dropped
    for url in (ALERTS, HOME):
        page = client.get(url).text
        assert NO_ALERT not in page and UNCHECKED in page


def test_a_listed_warning_that_cannot_be_fetched_is_a_failure(bron: Territory, server: Web, client: Client) -> None:
    server.pages["/red.xml"] = Reply(b"", 503)
    entry = f'<entry><id>1</id><title>Rouge</title><link href="{server.address("/red.xml")}"/></entry>'
    read(server, Reply(FEED.format(entry).encode()))
    assert UNCHECKED in client.get(ALERTS).text
    server.pages["/red.xml"] = Reply(sources.alert("red").encode())
    read(server, Reply(FEED.format(entry).encode()))
    assert UNCHECKED not in client.get(ALERTS).text


def test_an_official_warning_is_on_public_pages_here_and_around(bron: Territory, server: Web, client: Client) -> None:
    around = territories_actions.open_territory(territory=contributions.metropole())
    read(server, Reply(sources.alert("red", info=[{"event": "Vigilance rouge", "severity": "Extreme"}]).encode()))
    for url in (ALERTS, HOME, f"/t/{around.slug}/", f"/t/{around.slug}/alerts/", f"/t/{bron.slug}/search/"):
        page = client.get(url).text
        assert "Vigilance rouge" in page and NO_ALERT not in page, url


def test_without_a_source_the_page_says_what_it_does_not_cover(bron: Territory, client: Client) -> None:
    Source.objects.update(is_on=False)
    page = client.get(ALERTS).text
    assert NO_ALERT not in page and NOT_FOLLOWED in page and "vigilance.meteofrance.fr" in page


def test_during_a_crisis_the_page_names_it(bron: Territory, server: Web, client: Client) -> None:
    read(server, CALM)
    situations.situation(bron, name="Crue du Thier")
    page = client.get(ALERTS).text
    assert NO_ALERT not in page and "Crue du Thier" in page


@pytest.mark.parametrize("path", ["/cap", "/feeds/meteoalarm-legacy-atom-france"])
def test_meteoalarms_notice_goes_with_its_warnings_only(
    bron: Territory, server: Web, client: Client, path: str
) -> None:
    server.pages[path] = Reply(sources.alert("a").encode())
    Source.objects.update(address=server.address(path))
    poller.poll_due_sources()
    urls = [ALERTS, HOME, "/t/bron/search/", "/t/bron/embed/alerts/"]
    pages = [client.get(url).text for url in urls]
    situations.situation(bron)
    for page in [*pages, client.get(HOME).text]:
        assert "Vigilance orange" in page and "Météo" in page
        assert ('href="https://www.meteoalarm.org"' in page, "Un décalage est possible" in page) == (
            path != "/cap",
        ) * 2
