"""The static copy renders once the pages that a group's communes share."""

import uuid

import pytest
from django.apps import apps

from boucle.during.crisis.enums import ZoneKind
from boucle.during.crisis.maps import actions as maps_actions
from boucle.during.mutual_aid.models import HelpRules
from boucle.foundation.core import stored_labels
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories.models import Territory
from boucle.site.static_copy import engine, exports, sharing
from boucle.site.static_copy.crawler import Crawler
from tests import scenes
from tests.during.crisis.alerts.alerts_helpers import LOUD, send
from tests.factories import addresses, contributions, initiatives, rooms

SHARED = "Cette page couvre tout le territoire"


@scenes.scene
def group():
    contributions.theme("recharge")
    contributions.commune("Bron")
    contributions.commune("Oullins")
    return territories_actions.open_territory(territory=contributions.metropole())


def list_own(group, page):
    shared = sharing.Sharing([group])
    shared.refresh()
    return [slug for slug in ("bron", "oullins") if slug in shared.get_canonical_url(f"/t/{slug}/{page}")]


def test_a_commune_with_nothing_of_its_own_answers_without_being_rendered(group, tmp_path, monkeypatch):
    requested = []
    request = Crawler._request
    monkeypatch.setattr(Crawler, "_request", lambda crawler, url: requested.append(url) or request(crawler, url))
    exports.export_site(group, tmp_path)
    assert [url for url in requested if "oullins" in url] == []
    for page in ("", "alerts/", "list/", "neighbours/"):
        file = tmp_path / f"t/oullins/{page}index.html"
        text = file.read_text()
        assert (SHARED in text, f'/t/oullins/{page}"' in text) == (True, True)
        links = engine.list_links(engine.parse_page(file.read_bytes()))
        assert [each for each in links if ":" not in each and not (file.parent / each.split("#")[0]).exists()] == []
    assert "t/oullins/index.html" in (tmp_path / "saved-search/index.html").read_text()


def test_an_alert_replaces_the_shared_pages_and_stays_off_the_neighbours(group, tmp_path):
    exports.export_alerts([group], tmp_path)
    assert SHARED in (tmp_path / "t/bron/alerts/index.html").read_text()
    send(rooms.crew(place=contributions.commune()))
    exports.export_alerts([group], tmp_path)
    for slug in ("bron", "oullins"):
        for page in sharing.NEWS_PAGES:
            text = (tmp_path / f"t/{slug}/{page}index.html").read_text()
            assert (LOUD in text, SHARED in text) == (slug == "bron", False)


def test_an_alert_for_the_whole_group_is_on_the_shared_pages(group, tmp_path):
    send(rooms.crew(place=group))
    exports.export_alerts([group], tmp_path)
    text = (tmp_path / "t/oullins/alerts/index.html").read_text()
    assert (LOUD in text, SHARED in text) == (True, True)


def test_a_listing_gives_a_commune_its_own_pages(group):
    initiatives.published(group)
    assert list_own(group, "") == list_own(group, "list/") == ["bron"]


@pytest.mark.parametrize("is_inherited", [False, True])
def test_a_phone_number_gives_a_commune_its_own_pages(group, is_inherited):
    owner = contributions.commune()
    if is_inherited:
        owner = territories_actions.save_basin(name="Rize", communes=[owner])
    HelpRules.objects.create(territory=owner, phone="04 65 71 00 01")
    assert list_own(group, "") == list_own(group, "neighbours/") == ["bron"]


def test_an_order_of_the_group_gives_its_own_pages_to_the_commune_that_it_touches(group):
    addresses.load([("1", "", "Rue du Moulin", "69500", "69029", "Bron", 45.733, 4.913)])
    crew = rooms.crew(place=Territory.objects.get(pk=group.pk))
    assert list_own(group, "alerts/") == []
    draft = maps_actions.ZoneDraft(uuid.uuid4(), ZoneKind.EVACUATED, "Moulin", ["Rue du Moulin"])
    maps_actions.create_zone(room=crew.room, user=crew.mayor, draft=draft, is_public=False)
    assert (list_own(group, "list/"), list_own(group, "alerts/")) == (["bron"], ["bron", "oullins"])


def test_the_neutral_tables_exist():
    assert sharing.NEUTRAL_MODELS - {stored_labels.get_label(model) for model in apps.get_models()} == set()
