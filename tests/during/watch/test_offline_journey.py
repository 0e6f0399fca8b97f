"""The network is cut in the middle of a crisis, in a real browser: nothing is lost, and nothing is written twice."""

from collections.abc import Callable
from datetime import timedelta
from pathlib import Path

import pytest
from playwright.sync_api import Browser, Page, Route, expect
from pytest_django.live_server_helper import LiveServer

from boucle.during.watch.enums import EntryKind
from boucle.during.watch.log.actions import entries as log_entries
from boucle.during.watch.log.actions.entries import EntryDraft
from boucle.during.watch.models import LogEntry
from boucle.foundation.accounts.enums import Post
from boucle.foundation.accounts.models import Invitation, User
from boucle.foundation.core import clock, ids
from tests.before.plans.test_entries_journey import sign_in
from tests.conftest import open_page
from tests.factories import watch
from tests.factories.watch import Crew
from tests.site import axe

# The keys that the browser stores for each entry: none of its text.
RAW = """() => new Promise(done => { indexedDB.open("boucle-log").onsuccess = event => {
    event.target.result.transaction("lines").objectStore("lines").getAll().onsuccess = ({ target }) =>
        done(target.result.map(row => Object.keys(row).sort())); }; })"""
# Started disk writes finish and no new one begins, as when a page is closed right after its form is cleared.
STOPS_AT_ONCE = """document.querySelector("#line").addEventListener("reset", () => {
    keptLines.list = () => new Promise(() => {}); })"""
SLOW_DISK = """() => { const { put } = keptLines, ready = new Promise(done => { window.endWriting = done; });
    keptLines.put = row => ready.then(() => put(row)); }"""
TEN = [f"Ligne {number}" for number in range(1, 11)]


@pytest.fixture
def crew(transactional_db: None) -> Crew:
    return watch.crew()


def enter(page: Page, live_server: LiveServer, crew: Crew, user: User) -> None:
    """Sign in and open the log page, which the device then caches."""
    page.context.set_default_timeout(60_000)  # the first pages of a server take their time
    sign_in(page, live_server, user)
    page.goto(f"/room/{crew.room.pk}/log/")
    wait_for(lambda: page.evaluate("caches.match(location.pathname).then(Boolean)"), page)


def write(page: Page, text: str) -> None:
    page.locator("#text").fill(text)
    page.locator("#line button.button").first.click()
    expect(page.locator("#text")).to_have_value("")


def wait_for(check: Callable[[], bool], page: Page) -> None:
    for _turn in range(100):
        if check():
            return
        page.wait_for_timeout(100)
    pytest.fail("it did not come true within ten seconds")


def test_ten_offline_entries_survive_a_reload_and_arrive_once_in_order(
    page: Page, live_server: LiveServer, crew: Crew
) -> None:
    enter(page, live_server, crew, crew.phone)
    page.context.set_offline(True)
    for text in TEN[:5]:
        write(page, text)
    expect(page.get_by_role("status")).to_contain_text("5 lignes attendent")
    page.reload()
    expect(page.get_by_role("status")).to_contain_text("Hors ligne")
    for text in TEN[5:]:
        write(page, text)
    expect(page.locator("[data-kept]")).to_have_count(10)
    axe.assert_accessible(page)
    assert not LogEntry.objects.exists()
    moments = page.evaluate("keptLines.list().then(kept => kept.own.map(row => row.order))")
    page.context.set_offline(False)
    wait_for(lambda: LogEntry.objects.count() == 10, page)
    entries = list(LogEntry.objects.order_by("number"))
    assert [entry.text for entry in entries] == TEN
    assert [round(entry.happened_at.timestamp() * 1000) for entry in entries] == moments
    expect(page.locator("#kept")).to_be_hidden()
    page.reload()
    expect(page.locator("#lines > li")).to_have_count(10)


def test_an_entry_whose_response_was_lost_is_resent_and_written_once(
    page: Page, live_server: LiveServer, crew: Crew
) -> None:
    enter(page, live_server, crew, crew.phone)
    lost = []

    def lose(route: Route) -> None:
        route.fetch()
        lost.append(route.request.post_data)
        route.abort()

    page.route("**/log/lines/", lose, times=1)
    write(page, "Le pont est coupé")
    expect(page.locator("#ligne-1")).to_contain_text("Le pont est coupé")
    expect(page.locator("#lines > li")).to_have_count(1)
    assert len(lost) == 1
    assert LogEntry.objects.count() == 1


def test_entries_imported_by_file_elsewhere_are_not_duplicated_by_the_browser(
    browser: Browser, page: Page, live_server: LiveServer, crew: Crew, tmp_path: Path
) -> None:
    enter(page, live_server, crew, crew.phone)
    page.context.set_offline(True)
    write(page, "Le pont ; « il » est coupé")
    write(page, "=La rue Pasteur aussi")
    with page.expect_download() as download:
        page.get_by_role("button", name="Enregistrer dans un fichier").click()
    file = tmp_path / download.value.suggested_filename
    download.value.save_as(file)
    with open_page(browser, live_server, java_script_enabled=False) as other:
        sign_in(other, live_server, crew.mayor)
        other.goto(f"/room/{crew.room.pk}/log/file/")
        other.get_by_label("Fichier").set_input_files(file)
        other.get_by_role("button", name="Importer ces lignes").click()
        expect(other.get_by_role("status")).to_contain_text("2 lignes importées")
    page.context.set_offline(False)
    expect(page.locator("#kept")).to_be_hidden()
    entries = LogEntry.objects.order_by("number")
    assert [(entry.text, entry.role) for entry in entries] == [
        ("Le pont ; « il » est coupé", "phone"),
        ("=La rue Pasteur aussi", "phone"),
    ]


def test_after_a_session_ends_entries_wait_for_their_author_and_stay_private(
    page: Page, live_server: LiveServer, crew: Crew
) -> None:
    enter(page, live_server, crew, crew.phone)
    page.context.clear_cookies()
    write(page, "Le pont est coupé")
    expect(page.get_by_role("status")).to_contain_text("Vous n’êtes plus connecté")
    page.get_by_role("link", name="Se connecter").click()
    wait_for(lambda: not page.evaluate("caches.keys().then(names => names.length)"), page)
    enter(page, live_server, crew, crew.checker)
    expect(page.get_by_role("status")).to_contain_text("Une ligne d’une autre personne")
    assert "pont" not in page.content()
    assert page.evaluate(RAW) == [["hidden", "iv", "log", "order", "reader", "room", "uid"]]
    assert not LogEntry.objects.exists()
    page.context.clear_cookies()
    enter(page, live_server, crew, crew.phone)
    wait_for(lambda: LogEntry.objects.count() == 1, page)
    assert LogEntry.objects.get().written_by == crew.phone


def invite_somebody_else(crew: Crew) -> str:
    """Return the URL in their invitation email."""
    secret, now = ids.generate_secret(), clock.now()
    Invitation.objects.create(
        email="nouvelle@bron.example",
        secret_hash=ids.hash_secret(secret),
        territory=crew.room.situation.territory,
        post=Post.REFERENT,
        invited_by=crew.mayor,
        invited_at=now,
        expires_at=now + timedelta(days=1),
    )
    return f"/account/invitation/{secret}/"


def test_signing_out_first_warns_about_unsent_entries(page: Page, live_server: LiveServer, crew: Crew) -> None:
    enter(page, live_server, crew, crew.phone)
    page.context.set_offline(True)
    expect(page.get_by_role("status")).to_contain_text("Hors ligne")
    page.evaluate(STOPS_AT_ONCE)
    write(page, "Le pont est coupé")
    page.goto("about:blank")
    page.context.set_offline(False)
    for address in ("/account/", "/account/logout/", invite_somebody_else(crew)):
        page.goto(address)
        page.get_by_role("button", name="déconnecter").click()
        expect(page.get_by_role("link", name="Attendre leur envoi")).to_be_visible()
    page.get_by_role("link", name="Attendre leur envoi").click()
    page.wait_for_url("**/log/")
    wait_for(lambda: page.evaluate(RAW) == [], page)
    assert LogEntry.objects.get().text == "Le pont est coupé"
    page.goto("/account/")
    page.get_by_role("button", name="Se déconnecter").click()
    expect(page.get_by_role("button", name="Se déconnecter")).to_have_count(0)
    assert page.evaluate("caches.keys().then(names => names.length)") == 0


def test_on_a_slow_phone_two_clicks_write_one_entry_and_later_input_stays(
    page: Page, live_server: LiveServer, crew: Crew
) -> None:
    enter(page, live_server, crew, crew.phone)
    page.evaluate(SLOW_DISK)
    page.keyboard.type("Le pont est coupé\n\nLa rue")
    page.evaluate("endWriting()")
    expect(page.locator("#text")).to_have_value("La rue")
    page.keyboard.type(" aussi\n")
    expect(page.locator("#ligne-2")).to_be_visible()
    assert [entry.text for entry in LogEntry.objects.order_by("number")] == ["Le pont est coupé", "La rue aussi"]


def test_a_rejected_entry_shows_why_and_returns_to_the_form(page: Page, live_server: LiveServer, crew: Crew) -> None:
    enter(page, live_server, crew, crew.phone)
    page.evaluate(
        """keptLines.put({ uid: "0198a1b2-0000-7000-8000-000000000001", order: Date.now(),
        line: { text: "On évacue", kind: "decision" } })"""
    )
    page.reload()
    line = page.locator("[data-kept]")
    expect(line).to_contain_text("Une décision doit préciser son auteur et son motif.")
    line.get_by_role("button", name="Corriger").click()
    page.locator("#line [name=kind][value=note]").check()
    page.locator("#line button.button").first.click()
    expect(page.locator("#ligne-1")).to_contain_text("On évacue")
    expect(line).to_have_count(0)
    assert LogEntry.objects.get().text == "On évacue"


def test_server_errors_lose_nothing(browser: Browser, live_server: LiveServer, crew: Crew) -> None:
    with browser.new_context(base_url=live_server.url, locale="fr-FR") as context:
        page = context.new_page()
        enter(page, live_server, crew, crew.phone)
        page.route("**/log/lines/", lambda route: route.fulfill(status=502, body="Bad gateway"))
        write(page, "Le pont est coupé")
        expect(page.get_by_role("status")).to_contain_text("Le serveur ne répond pas correctement. Rien n’est perdu")
        page.unroute("**/log/lines/")
        page.get_by_role("button", name="Envoyer maintenant").click()
        wait_for(lambda: LogEntry.objects.count() == 1, page)


def test_two_shifts_hand_over_on_a_telephone(page: Page, live_server: LiveServer, crew: Crew) -> None:
    for text, kind in (("Rappeler Mme Roux", EntryKind.PROMISE), ("Le lycée a-t-il des lits ?", EntryKind.QUESTION)):
        log_entries.create_entry(room=crew.room, draft=EntryDraft(text, kind=kind), user=crew.phone, role="phone")
    page.set_viewport_size({"width": 375, "height": 800})
    sign_in(page, live_server, crew.checker)
    page.goto(f"/room/{crew.room.pk}/handover/")
    axe.assert_accessible(page)
    assert page.evaluate("document.documentElement.scrollWidth") == 375
    page.get_by_role("button", name="Je prends la relève : phone").click()
    expect(page.get_by_role("listitem").filter(has_text="phone, Checker")).to_contain_text("vous")
    entry = LogEntry.objects.order_by("number").last()
    assert entry is not None and "1 engagement, 1 question" in entry.text


def test_an_entry_of_a_closed_page_is_sent_later_and_corrected_for_clock_skew(
    page: Page, live_server: LiveServer, crew: Crew
) -> None:
    began, context = clock.now(), page.context
    context.add_init_script("{ const now = Date.now; Date.now = () => now() - 3 * 3600 * 1000; }")
    enter(page, live_server, crew, crew.phone)
    context.set_offline(True)
    write(page, "Le pont est coupé")
    page.close()
    context.set_offline(False)
    again = context.new_page()
    again.goto(f"/room/{crew.room.pk}/log/")
    expect(again.locator("#ligne-1")).to_be_visible(timeout=30_000)
    assert abs((LogEntry.objects.get().happened_at - began).total_seconds()) < 600
