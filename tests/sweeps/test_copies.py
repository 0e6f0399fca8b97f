"""During an outage, no copy of a page says that all is calm, and a phone shows the newest one that it can reach."""

import re
from unittest import mock

import pytest
from django.test import Client
from playwright.sync_api import expect

from boucle.foundation.accounts.enums import Access
from boucle.foundation.core.page_cache import fallback
from boucle.foundation.core.page_cache.pages import CachedPage
from boucle.site.static_copy import exports
from tests.factories import mutual_aid, orders, recovery, rooms
from tests.factories.lesson_pages import client_for
from tests.foundation.offline.journey_helpers import wait_until_saved
from tests.sweeps import routes
from tests.tiers import sample

CALM = re.compile(r"(?i)aucune? (alerte|ordre|crise|cellule de crise|vigilance)|pas d’alerte")
SAVES_ITSELF = '<meta name="offline"'
# The ledger of the pages that a phone saves: the others must give way to a newer copy on the proxy.
KEPT_BY_THE_PHONE = {
    "its form can be queued, and the static copy has none": """
        crisis:declare crisis:report_signal mutual_aid:ask recovery:declare
    """,
    "it lists what this phone holds": "offline:saved",
}


def read_public_pages(**values):
    """Return, by path, the page of each public route whose parameters are among `values`."""
    found = {}
    for route in routes.list_routes("GET").values():
        is_known = set(routes.PARAMETER.findall(route.path)) <= set(values)
        path = "/" + routes.PARAMETER.sub(lambda match: str(values.get(match[1])), route.path)
        if route.access == Access.PUBLIC and is_known and path.endswith("/"):
            found[path] = Client().get(path)
    return {path: page for path, page in found.items() if is_page(page)}


def is_page(response):
    return response.status_code == 200 and response.get("Content-Type", "").startswith("text/html")


def save_on_phone(phone, pages):
    paths = [path for path, page in pages.items() if SAVES_ITSELF in page.text]
    for path in paths:
        phone.goto(path)
        wait_until_saved(phone, path)
    return paths


def export_these_pages(place, folder, paths):
    """A whole export takes seconds."""
    with mock.patch.object(exports.queries, "list_alert_urls", return_value=paths):
        exports.export_alerts([place], folder)


def export_every_page(place, folder, paths):
    exports.export_site(place, folder)


def render_without_database(page):
    cached = CachedPage([], page.content, etag="", territory=0, revision=0, expires=0)
    return b"".join(fallback.serve(cached, None, {"REQUEST_METHOD": "GET"}, lambda *answer: None)).decode()


def says_calm(phone):
    return bool(CALM.search(phone.locator("body").inner_text()))


def list_calm(phone, paths):
    found = []
    for path in paths:
        phone.goto(path)
        if says_calm(phone):
            found.append(path)
    return found


def list_copied_calm(folder):
    """Return the URLs of the static pages that hold the words, shown or not. The staff's guides only quote them."""
    files = [each for each in folder.rglob("index.html") if CALM.search(each.read_text("utf-8"))]
    names = [each.relative_to(folder).as_posix() for each in files]
    return [f"/saved/{name}" for name in names if not name.startswith("guide/")]


def list_calm_without_database(phone, pages):
    found = []
    for path, page in pages.items():
        if "public" in page.get("Cache-Control", ""):
            phone.set_content(render_without_database(page))
            if says_calm(phone):
                found.append(path)
    return found


@pytest.mark.parametrize("export", sample([exports.export_alerts, exports.export_territories], [exports.export_alerts]))
def test_a_page_says_that_all_is_calm_and_none_of_its_copies_does(page_with_worker, proxy, tmp_path, export):
    phone, place = page_with_worker, mutual_aid.place()
    pages = {path: page for path, page in read_public_pages(slug=place.slug).items() if CALM.search(page.text)}
    assert pages
    assert list_calm(phone, pages) == list(pages)
    calm = {"page cache": list_calm_without_database(phone, pages)}
    saved = save_on_phone(phone, pages)
    proxy.fault = "502"
    calm["phone"] = list_calm(phone, saved)
    export([place], tmp_path)
    proxy.static_copy = tmp_path
    copied = list_copied_calm(tmp_path)
    calm["static copy"] = list_calm(phone, copied)
    assert saved and copied
    assert calm == {"page cache": [], "phone": [], "static copy": []}


@pytest.mark.parametrize("export", sample([export_these_pages, export_every_page], [export_these_pages]))
def test_each_page_that_a_phone_saved_gives_way_to_the_proxys_newer_copy(page_with_worker, proxy, tmp_path, export):
    phone, crew = page_with_worker, rooms.crew()
    crisis = crew.room.situation
    started = recovery.start_early(crisis, crew.mayor)
    pages = read_public_pages(slug=crisis.territory.slug, name=crisis.slug, number=started.pk)
    saved = save_on_phone(phone, pages)
    proxy.fault, proxy.static_copy = "redirect", tmp_path
    orders.give_order(client_for(crew.mayor), crew.room, streets="rue des Saules")
    export(crisis.territory, tmp_path, saved)
    kept = set()
    for path in saved:
        phone.goto(path)
        expect(phone.locator(".outage")).to_contain_text("un SMS ou un appel plus récent")
        if phone.locator("#saved-at").count():
            expect(phone.locator("body")).to_contain_text("Saules")
        else:
            kept.add(routes.find_route(path)[0])
    assert kept == routes.list_named(KEPT_BY_THE_PHONE)
    assert len(saved) > len(kept)
