"""Signing out and deleting the account erase the device's data, but keep its push subscription."""

import threading

import pytest
from django.test import Client
from django.urls import reverse
from playwright.sync_api import Page, Response, expect
from pytest_django.live_server_helper import LiveServer

from tests.before.plans.entries_journey_helpers import sign_in
from tests.before.plans.paper_journey_helpers import becomes_true
from tests.factories import accounts
from tests.outages import Proxy

# A real subscription needs the browser maker's servers.
SUBSCRIBED = """
Object.defineProperty(Notification, "permission", { value: "granted" });
PushManager.prototype.getSubscription = async () => ({});
"""
STORE = """async () => {
  await navigator.serviceWorker.ready;
  await (await caches.open("boucle-plans")).put("/secret/", new Response("secret"));
  localStorage.setItem("draft", "secret");
  sessionStorage.setItem("draft", "secret");
  await new Promise(done => { indexedDB.open("boucle-log").onsuccess = ({ target }) => done(target.result.close()); });
}"""
LEFT = """async () => [
  await caches.match("/secret/"), localStorage.draft, sessionStorage.draft,
  (await indexedDB.databases()).find(({ name }) => name === "boucle-log"),
].filter(Boolean).length"""


@pytest.mark.parametrize("route", ["account_logout", "accounts:delete"])
@pytest.mark.parametrize(("erased", "header"), [("", '"storage"'), ("0", '"storage"'), ("1", None)])
def test_the_storage_is_cleared_unless_the_page_has_erased_it(
    client: Client, db: None, route: str, erased: str, header: str | None
) -> None:
    client.force_login(accounts.user())
    response = client.post(reverse(route), {"sure": "on", "storage_erased": erased})
    assert response.get("Clear-Site-Data") == header
    assert "_auth_user_id" not in client.session


def open_with_data(page: Page, live_server: LiveServer, path: str, script: str = SUBSCRIBED) -> None:
    page.add_init_script(script)
    sign_in(page, live_server, accounts.user())
    page.goto(path)
    page.evaluate(STORE)


def press(page: Page, name: str) -> Response:
    with page.expect_navigation(), page.expect_response(lambda each: each.request.method == "POST") as answer:
        page.get_by_role("button", name=name).click()
    return answer.value


@pytest.mark.parametrize(
    ("script", "erased"),
    [
        (SUBSCRIBED, True),
        (SUBSCRIBED.replace("({})", "null"), False),
        (SUBSCRIBED + "caches.delete = () => Promise.reject(new Error());", False),
    ],
    ids=["subscribed", "not subscribed", "erasing fails"],
)
def test_signing_out_erases_the_data_and_spares_a_subscribed_worker(
    page_with_worker: Page, live_server: LiveServer, transactional_db: None, script: str, erased: bool
) -> None:
    page = page_with_worker
    open_with_data(page, live_server, "/account/", script)
    page.evaluate("navigator.serviceWorker.ready.then(each => each.navigationPreload.setHeaderValue('same'))")
    assert ("storage_erased=1" in press(page, "Se déconnecter").request.post_data) == erased
    assert page.evaluate(LEFT) == 0
    mark = page.evaluate("navigator.serviceWorker.ready.then(each => each.navigationPreload.getState())")
    assert (mark["headerValue"] == "same") == erased  # a new registration has lost the mark


def test_the_data_is_erased_only_once_the_deletion_is_confirmed(
    page_with_worker: Page, live_server: LiveServer, transactional_db: None
) -> None:
    page = page_with_worker
    open_with_data(page, live_server, reverse("accounts:delete"))
    press(page, "Supprimer mon compte")
    assert page.evaluate(LEFT) == 4
    page.locator("[name=sure]").check()
    assert "storage_erased=1" in press(page, "Supprimer mon compte").request.post_data
    expect(page.get_by_role("heading", level=1)).to_contain_text("supprimé")
    assert page.evaluate(LEFT) == 0


def test_a_page_that_arrives_after_signing_out_is_not_saved(
    page_with_worker: Page, live_server: LiveServer, transactional_db: None, proxy: Proxy
) -> None:
    page, site, asked = page_with_worker, proxy.application, threading.Event()

    def serve_late(environ, start):
        if environ["PATH_INFO"] != "/late/":
            return site(environ, start)
        asked.set()
        proxy.released.wait(60)
        start("200 OK", [("Content-Type", "text/html")])
        return [b'<meta name="offline">']

    open_with_data(page, live_server, "/account/")
    live_server.thread.httpd.set_app(serve_late)
    other = page.context.new_page()
    other.goto("/")
    other.evaluate("""navigator.serviceWorker.ready.then(({ active }) => {
      const { port1, port2 } = new MessageChannel();
      port1.onmessage = ({ data }) => { window.saved = data; };
      active.postMessage({ save: ["/late/"] }, [port2]);
    })""")
    assert asked.wait(10)
    press(page, "Se déconnecter")
    live_server.thread.httpd.set_app(proxy)
    proxy.released.set()
    assert becomes_true(other, "'saved' in window")
    assert other.evaluate("caches.match('/late/').then(found => !found)")
