"""Outages in a real browser."""

import os
from datetime import timedelta
from uuid import uuid4

import pytest
from playwright.sync_api import Browser, Page, expect
from pytest_django.live_server_helper import LiveServer

from boucle.during.crisis.models import LogEntry, Message
from boucle.during.crisis.shelters.actions import opening, register
from boucle.during.mutual_aid.models import Need
from boucle.foundation.core import clock
from boucle.foundation.offline import queries
from boucle.foundation.tasks import actions as tasks_actions
from boucle.site.static_copy import exports
from tests.before.plans.entries_journey_helpers import sign_in
from tests.during.crisis.log.offline_helpers import import_entries
from tests.factories import orders, rooms
from tests.factories.lesson_pages import client_for
from tests.factories.rooms import Crew
from tests.foundation.offline.journey_helpers import STORED, restore, wait_for, wait_for_banner, wait_until_saved
from tests.outages import Proxy
from tests.site import axe

PLAIN_HTTP = (
    "for (const [type, name] of [[Crypto, 'subtle'], [Navigator, 'serviceWorker']]) delete type.prototype[name]"
)
HAS_ORDER = "async path => (await (await caches.match(path)).text()).includes('Saules')"
# A line as the previous release stored it.
STORE_OLD_LINE = """async ([reader, key, log]) => {
    const bytes = Uint8Array.from(atob(key), one => one.charCodeAt(0)), iv = new Uint8Array(12);
    const secret = await crypto.subtle.importKey("raw", bytes, "AES-GCM", false, ["encrypt"]);
    const line = new TextEncoder().encode(JSON.stringify({ text: "Ancienne ligne", asked_roles: ["mayor"] }));
    const hidden = await crypto.subtle.encrypt({ name: "AES-GCM", iv }, secret, line);
    const uid = "0198a1b2-0000-7000-8000-000000000001", request = indexedDB.open("boucle-log", 1);
    request.onupgradeneeded = () => request.result.createObjectStore("lines", { keyPath: "uid" })
        .put({ uid, order: Date.now() - 3600000, reader, log, iv, hidden });
    await new Promise(done => { request.onsuccess = done; });
    localStorage.setItem("boucle:unsent", log); }"""


@pytest.fixture
def phone(page_with_worker: Page) -> Page:
    return page_with_worker


@pytest.fixture
def crew(transactional_db: None) -> Crew:
    return rooms.crew()


def write(page: Page, text: str) -> None:
    page.locator("#text").fill(text)
    page.keyboard.press("Enter")
    expect(page.locator("[data-unsent]").first).to_contain_text(text)
    page.evaluate("outboxStore.list()")


def test_lines_survive_a_502_a_lost_response_and_a_reload_and_arrive_once(
    phone: Page, live_server: LiveServer, proxy: Proxy, crew: Crew
) -> None:
    began, log = clock.now(), f"/room/{crew.room.pk}/log/"
    phone.add_init_script("{ const now = Date.now; Date.now = () => now() - 3 * 3600 * 1000; }")
    sign_in(phone, live_server, crew.phone)
    phone.goto(log)
    wait_until_saved(phone, log, "/tasks/", "/offline/")
    proxy.fault = "502"
    write(phone, "=Le pont ; « il » est coupé")
    wait_for(phone, lambda: phone.evaluate(STORED) != "[]")
    phone.reload()
    expect(phone.locator(".saved-copy")).to_contain_text("Hors ligne. Copie du")
    write(phone, "La rue aussi")
    wait_for_banner(phone, "En attente d’envoi : 2")
    assert phone.locator("#outbox").bounding_box()["height"] < 667 * 0.1
    axe.assert_accessible(phone)
    with phone.expect_download() as download:
        phone.get_by_role("button", name="dans un fichier").click()
    proxy.fault = "lost"
    phone.evaluate("window.dispatchEvent(new Event('online'))")
    wait_for(phone, LogEntry.objects.exists)
    restore(phone, proxy)
    wait_for(phone, lambda: phone.evaluate(STORED) == "[]")
    with download.value.path().open("rb") as file:
        imported = import_entries(room=crew.room, file=file, name="a.csv", user=crew.mayor, role="")
    assert [row.is_duplicate for row in imported] == [True, True]
    entries = LogEntry.objects.order_by("number")
    assert [entry.text for entry in entries] == ["=Le pont ; « il » est coupé", "La rue aussi"]
    assert all(began < entry.happened_at and entry.written_by == crew.phone for entry in entries)


@pytest.mark.main_journey
def test_a_resident_reads_dated_pages_and_is_told_that_nobody_has_their_request(
    phone: Page, proxy: Proxy, crew: Crew
) -> None:
    phone.goto("/t/bron/")
    wait_until_saved(phone, "/t/bron/alerts/", "/t/bron/neighbours/ask/", "/offline/")
    proxy.fault = "busy"
    phone.goto("/t/bron/alerts/")
    expect(phone.locator(".saved-copy")).to_contain_text("Le site est lent")
    proxy.fault = "hang"
    phone.goto("/t/bron/alerts/")
    expect(phone.locator(".saved-copy")).to_contain_text(str(clock.today().year))
    expect(phone.locator(".saved-copy")).to_contain_text("Le site est lent")
    proxy.fault = "redirect"
    proxy.released.set()
    phone.goto("/about/")
    phone.get_by_role("link", name="Prévenir la mairie").click()
    phone.get_by_label("Un autre besoin").check()
    phone.locator("[name=text]").fill("Il me faut de l’eau")
    phone.locator("[name=phone]").fill("06 00 00 00 01")
    phone.locator("[name=theme]").select_option(index=1)
    phone.get_by_role("button", name="Envoyer à la mairie").click()
    wait_for_banner(phone, "Personne n’a reçu votre message. En cas de danger, appelez le 112.")
    phone.goto("/t/bron/")
    wait_for_banner(phone, "Personne n’a reçu")
    assert not Need.objects.exists()
    restore(phone, proxy)
    wait_for_banner(phone, "Réponse à lire")
    phone.get_by_role("button", name="Lire la réponse").click()
    expect(phone.get_by_role("main")).to_contain_text(Need.objects.get().contribution.reference)


def test_old_lines_wait_for_their_author_and_signing_out_warns_then_clears(
    page: Page, live_server: LiveServer, crew: Crew
) -> None:
    log = f"/room/{crew.room.pk}/log/"
    page.goto("/about/")
    keys = [queries.compute_user_fingerprint(crew.phone), queries.derive_encryption_key(crew.phone)]
    page.evaluate(STORE_OLD_LINE, [*keys, log])
    sign_in(page, live_server, crew.checker)
    page.goto(log)
    wait_for_banner(page, "En attente de la connexion de leur auteur : 1")
    sign_in(page, live_server, crew.phone)
    page.goto(log)
    wait_for(page, lambda: LogEntry.objects.exists() and page.evaluate(STORED) == "[]")
    entry = LogEntry.objects.get()
    assert (entry.text, entry.asked_roles, entry.written_by) == ("Ancienne ligne", ["mayor"], crew.phone)
    assert entry.written_at - entry.happened_at > timedelta(minutes=59)
    page.context.clear_cookies()
    write(page, "Le pont est coupé")
    wait_for_banner(page, "Votre session a expiré. Se reconnecter")
    assert "pont" not in page.evaluate(STORED) != "[]"
    page.goto("about:blank")
    sign_in(page, live_server, crew.checker)
    page.goto("/account/")
    page.get_by_role("button", name="Se déconnecter").click()
    expect(page.get_by_role("link", name="Attendre leur envoi")).to_be_visible()
    page.get_by_role("button", name="Se déconnecter").click()
    page.wait_for_url("/")
    assert page.evaluate("indexedDB.databases()") == []
    assert LogEntry.objects.count() == 1


def test_over_plain_http_a_hang_queues_and_refusals_can_be_corrected_or_forced(
    phone: Page, live_server: LiveServer, proxy: Proxy, crew: Crew
) -> None:
    draft = tasks_actions.TaskDraft("Fermer le pont", role="voirie")
    task = tasks_actions.create_task(territory=crew.room.situation.territory, draft=draft, by=crew.mayor)
    phone.add_init_script(PLAIN_HTTP)
    sign_in(phone, live_server, crew.phone)
    phone.goto(f"/tasks/{task.uid}/")
    proxy.fault = "hang"
    phone.locator("[name=evidence]").fill("Barrières posées")
    phone.get_by_role("button", name="C’est fait").click()
    wait_for_banner(phone, "En attente d’envoi : 1")
    tasks_actions.assign_task(task=task, by=crew.mayor, to=crew.checker)
    proxy.released.set()
    restore(phone, proxy)
    wait_for_banner(phone, "Mayor a modifié cette action entre-temps")
    with phone.expect_navigation():
        phone.get_by_role("button", name="Appliquer quand même").click()
    task.refresh_from_db()
    assert (task.evidence, task.ended_by) == ("Barrières posées", crew.phone)
    phone.goto(f"/room/{crew.room.pk}/log/")
    phone.locator("#settles").evaluate("field => { field.value = 99; }")
    write(phone, "On évacue")
    wait_for_banner(phone, "99")
    phone.get_by_role("button", name="Corriger").click()
    phone.locator("#settles").fill("")
    phone.locator("#text").press("Enter")
    wait_for(phone, lambda: LogEntry.objects.filter(text="On évacue").exists() and phone.evaluate(STORED) == "[]")


def test_a_register_that_was_never_opened_works_offline_and_shows_its_queued_changes(
    phone: Page, live_server: LiveServer, proxy: Proxy, crew: Crew
) -> None:
    shelter, _is_new = opening.open_shelter(
        room=crew.room, user=crew.mayor, draft=opening.ShelterDraft("Gymnase"), form_key=uuid4()
    )
    drafts = [register.HouseholdDraft(name, 1) for name in ("Roux", "Blanc")]
    register.check_in(shelter=shelter, user=crew.mayor, drafts=drafts, form_key=uuid4())
    url = f"/room/{crew.room.pk}/shelters/{shelter.pk}/"
    sign_in(phone, live_server, crew.mayor)
    phone.goto(f"/room/{crew.room.pk}/")
    wait_until_saved(phone, url, f"/room/{crew.room.pk}/people/")
    proxy.fault = "502"
    phone.goto(url)
    phone.locator("[name=name]").fill("Morvan")
    phone.locator("[name=size]").fill("3")
    phone.keyboard.press("Enter")
    expect(phone.locator("li[data-pending]")).to_contain_text("Morvan")
    phone.get_by_role("listitem").filter(has_text="Roux").get_by_role("button").first.click()
    expect(phone.locator("form[data-pending]")).to_contain_text("Roux")
    restore(phone, proxy)
    wait_for(phone, lambda: {each.name for each in shelter.households.filter(left_at=None)} == {"Blanc", "Morvan"})


def test_a_new_order_renews_the_saved_pages_and_an_address_check_offline_shows_it(phone, proxy, crew):
    home = f"/t/{crew.room.situation.territory.slug}/"
    phone.goto(home)
    wait_until_saved(phone, home, f"{home}alerts/", "/offline/")
    orders.give_order(client_for(crew.mayor), crew.room, streets="rue des Saules")
    phone.goto(f"{home}alerts/")
    wait_for(phone, lambda: phone.evaluate(HAS_ORDER, home) and phone.evaluate(HAS_ORDER, f"{home}alerts/"))
    proxy.fault = "502"
    phone.get_by_role("textbox", name="Mon adresse").fill("4 rue des Saules")
    phone.keyboard.press("Enter")
    expect(phone.locator(".saved-copy")).to_be_visible()
    expect(phone.locator("main")).to_contain_text("Saules")


def test_in_an_outage_a_phone_shows_the_newest_copy_keeps_it_and_still_queues_forms(phone, proxy, crew, tmp_path):
    alerts, form, warning = "/t/bron/alerts/", "/t/bron/report/", "un SMS ou un appel plus récent"
    for path in (form, alerts):
        phone.goto(path)
    wait_until_saved(phone, alerts, form, "/t/bron/", "/offline/")
    expect(phone.get_by_text("ne publie pas d’alerte")).to_be_visible()
    proxy.fault, proxy.static_copy = "redirect", tmp_path
    orders.give_order(client_for(crew.mayor), crew.room, streets="rue des Saules")
    exports.export_alerts([crew.room.situation.territory], tmp_path)
    file = tmp_path / "t/bron/alerts/index.html"
    (tmp_path / "t/bron/report").mkdir()
    (tmp_path / "t/bron/report/index.html").write_bytes(file.read_bytes())  # newer too, and without the form
    phone.goto(form)
    phone.locator("[name=what][value=danger]").check()
    phone.locator("[name=text]").fill("Mon père est bloqué")
    phone.locator("[name=address]").fill("3 rue Haute")
    phone.locator("[name=text]").evaluate("field => field.form.requestSubmit()")
    wait_for_banner(phone, "Personne n’a reçu")
    os.utime(file, (1, 1))
    phone.goto(alerts)
    expect(phone.locator("main")).not_to_contain_text("Saules")  # the phone's own copy is the newer
    expect(phone.get_by_text("ne publie pas d’alerte")).to_be_hidden()
    file.touch()
    phone.reload()
    expect(phone.locator("main")).to_contain_text("Saules")
    expect(phone.locator(".outage")).to_contain_text(warning)
    wait_for(phone, lambda: phone.evaluate(HAS_ORDER, alerts))
    proxy.fault, proxy.static_copy = "502", None
    phone.reload()
    expect(phone.locator("main")).to_contain_text("Saules")
    expect(phone.locator(".outage")).to_have_css("font-weight", "600")
    wait_for_banner(phone, "Personne n’a reçu")
    phone.locator(".outage").get_by_role("link", name="Pages disponibles hors ligne").click()
    expect(phone.locator(".saved-copy")).to_contain_text(warning)
    restore(phone, proxy)
    wait_for(phone, Message.objects.exists)


def test_a_form_that_a_busy_server_postpones_waits_its_turn_and_holds_up_no_emergency(
    browser: Browser, live_server: LiveServer, crew: Crew
) -> None:
    page = browser.new_page(base_url=live_server.url, locale="fr-FR", service_workers="block")
    url, attempts, pauses = f"/t/{crew.room.situation.territory.slug}/report/", [], [600]

    def postpone(route):
        if route.request.method != "POST":
            return route.continue_()
        attempts.append("danger" if "what=danger" in route.request.post_data else "routine")
        return route.fulfill(status=503, json={"pause": pauses.pop()}) if pauses else route.continue_()

    def send(what, text):
        page.locator(f"[name=what][value={what}]").check()
        page.locator("[name=text]").fill(text)
        page.locator("[name=address]").fill("3 rue Haute")
        page.locator("[name=text]").evaluate("field => field.form.requestSubmit()")

    page.route(f"**{url}", postpone)
    page.goto(url)
    send("information", "Une branche est tombée")
    wait_for_banner(page, "votre message partira à son tour")
    wait_for_banner(page, "Votre message n’est pas encore parti. En cas de danger, appelez le 112.")
    assert page.locator("#outbox .help").count() == 0
    send("danger", "Mon père est bloqué")
    wait_for(page, Message.objects.exists)
    assert attempts == ["routine", "danger"]
    pauses.append(1)
    page.evaluate("outbox.sendNow()")
    wait_for(page, lambda: Message.objects.count() == 2)
    assert attempts == ["routine", "danger", "routine", "routine"]
    page.close()
