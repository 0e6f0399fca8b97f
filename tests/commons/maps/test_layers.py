"""The town's hazard zones and places on interactive maps, and aerial photos for staff."""

import gzip
from urllib.parse import urlsplit

import pytest
import shapely
from django.test import Client
from django.urls import reverse
from playwright.sync_api import Browser, Route, expect
from pytest_django import Settings
from pytest_django.live_server_helper import LiveServer

from boucle.before.plans.models import Plan
from boucle.before.town.enums import Content
from boucle.before.town.exposure import actions as zones_actions
from boucle.before.town.models import HazardZone, Refuge, Site
from boucle.foundation.accounts.models import User
from boucle.foundation.territories.basemap import photos
from tests.factories import accounts, contributions, initiatives, plan_entries, plans

HERE = {"lat": 45.735, "lon": 4.91}
SQUARE = shapely.box(4.9, 45.73, 4.92, 45.74).__geo_interface__
PIXEL = '<svg xmlns="http://www.w3.org/2000/svg"/>'


@pytest.fixture
def plan(db: None) -> Plan:
    made = plans.plan(contributions.commune("Bron"))
    for name, is_public in (("Crue", True), ("Secret", False)):
        HazardZone.objects.create(town=made.territory, name=name, hazard="flood", geometry=SQUARE, is_public=is_public)
    shelters = plan_entries.section(Content.REFUGES, made)
    plan_entries.entry(shelters, name="Gymnase", **HERE)
    plan_entries.entry(shelters, name="Secret", is_open=False, **HERE)
    return made


def read(client: Client, plan: Plan, route: str) -> list[set[str]]:
    urls = (reverse(route, args=[plan.territory.slug, name]) for name in ("zones", "places"))
    return [{item["name"] for item in client.get(url).json()["items"]} for url in urls]


def sign_in(user: User) -> Client:
    client = Client()
    client.force_login(user)
    return client


def test_only_the_towns_staff_see_what_is_not_published(client: Client, plan: Plan) -> None:
    Refuge.objects.create(town=plan.territory, name="In no plan", is_open=True, **HERE)
    Site.objects.create(town=plan.territory, name="A home", variety="vulnerable", is_open=False, **HERE)
    staff, public = sign_in(plans.manager(plan)), [{"Crue"}, {"Gymnase"}]
    everything = [{"Crue", "Secret"}, {"Gymnase", "Secret", "In no plan"}]
    assert read(staff, plan, "maps:staff_layer") == everything
    assert read(staff, plan, "maps:layer") == public  # staff ask first, and fill the caches
    assert read(client, plan, "maps:layer") == public
    assert read(sign_in(accounts.coordinator(contributions.commune("Oullins"))), plan, "maps:staff_layer") == public
    url = reverse("maps:staff_layer", args=[plan.territory.slug, "zones"])
    assert "no-store" in staff.get(url)["Cache-Control"]
    assert client.get(url).status_code == 302
    assert client.get(reverse("maps:layer", args=[plan.territory.slug, "people"])).status_code == 404


def test_a_withdrawn_zone_leaves_the_caches_at_once(client: Client, plan: Plan) -> None:
    assert read(client, plan, "maps:layer")[0] == {"Crue"}
    zone = HazardZone.objects.get(name="Crue")
    zones_actions.update_zone(zone=zone, user=plans.manager(plan), is_public=False)
    assert read(client, plan, "maps:layer")[0] == set()


def test_a_plan_that_is_not_public_shows_no_place(client: Client, plan: Plan) -> None:
    Plan.objects.update(opened_at=None)
    assert read(client, plan, "maps:layer")[1] == set()


def test_a_zone_of_20000_points_is_sent_light_and_whole(client: Client, plan: Plan) -> None:
    centres = [(4.89 + column / 811, 45.72 + row / 797) for column in range(30) for row in range(20)]
    puddles = shapely.MultiPolygon([shapely.Point(centre).buffer(0.0003, quad_segs=8) for centre in centres])
    HazardZone.objects.filter(name="Crue").update(geometry=puddles.__geo_interface__)
    response = client.get(reverse("maps:layer", args=[plan.territory.slug, "zones"]))
    assert len(gzip.compress(response.content)) < 50_000
    assert shapely.geometry.shape(response.json()["items"][0]["geometry"]).buffer(0.00002).contains(puddles)


def test_the_photos_host_is_admitted_only_once_allowed_and_only_on_staff_maps(client: Client, plan: Plan) -> None:
    administrator = plans.manager(plan)
    User.objects.filter(pk=administrator.pk).update(is_staff=True)
    staff, host = sign_in(administrator), photos.PROVIDERS["ign"].host
    public_map = f"/f/{initiatives.published(initiatives.metropole()).reference}/"
    staff_map = reverse("town:add", args=[plan.territory.slug, "refuges"])

    def names_host(visitor: Client, url: str) -> tuple[bool, bool]:
        response = visitor.get(url)
        assert response.status_code == 200
        return host in response.text, host in response["Content-Security-Policy"]

    assert names_host(staff, staff_map) == names_host(client, reverse("site:rights")) == (False, False)
    assert staff.post(reverse("site:settings", args=["photos"]), {"photos": "ign"}).status_code == 302
    assert names_host(staff, staff_map) == (True, True)
    assert names_host(staff, public_map) == names_host(client, public_map) == (False, False)
    assert names_host(client, reverse("site:rights")) == names_host(client, reverse("site:about")) == (True, False)


def test_staff_tick_layers_and_photos(
    browser: Browser, live_server: LiveServer, plan: Plan, settings: Settings
) -> None:
    settings.BOUCLE = {**settings.BOUCLE, "PHOTOS": "wallonia"}
    asked: list[str] = []

    def answer(route: Route) -> None:
        asked.append(route.request.url)
        route.fulfill(body=PIXEL, content_type="image/svg+xml")

    with browser.new_context(base_url=live_server.url, locale="fr-FR", service_workers="block") as context:
        context.route(lambda url: not url.startswith((live_server.url, "data:")), answer)
        session = sign_in(plans.manager(plan)).cookies[settings.SESSION_COOKIE_NAME]
        context.add_cookies([{"name": session.key, "value": session.value, "url": live_server.url}])
        page = context.new_page()
        page.goto(reverse("town:zones", args=[plan.territory.slug]))
        expect(page.locator(".hazard")).to_have_count(2)
        page.goto(reverse("town:add", args=[plan.territory.slug, "refuges"]))
        page.get_by_role("button", name="Placer sur une carte").click()
        page.get_by_label("Zones de risque").check()
        page.get_by_label("Lieux de la commune").check()
        expect(page.locator(".hazard")).to_have_count(2)
        expect(page.locator(".town-place")).to_have_count(2)
        page.locator(".hazard").last.click(position={"x": 8, "y": 8})
        expect(page.locator("#id_point")).not_to_have_value("")  # a zone does not swallow the click
        assert asked == []
        page.get_by_label("Photos aériennes").check()
        expect(page.locator(".has-photos")).to_be_visible()
    assert {urlsplit(url).netloc for url in asked} == {photos.PROVIDERS["wallonia"].host}
    assert "ORTHO_LAST" in asked[0] and "EPSG%3A3857" in asked[0]
