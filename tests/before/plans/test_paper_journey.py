"""The offline copy in a real browser: saved, read without a network, deleted on sign-out; accessibility."""

from datetime import timedelta

import pytest
from playwright.sync_api import Page, expect
from pytest_django.live_server_helper import LiveServer

from boucle.before.plans.models import Plan
from boucle.before.town.enums import Content
from boucle.foundation.core import clock
from boucle.foundation.territories import actions as territories_actions
from tests.before.plans.entries_journey_helpers import sign_in
from tests.before.plans.paper_journey_helpers import becomes_true
from tests.factories import contributions, plan_entries, plan_paper, plans
from tests.outages import Proxy
from tests.site import axe

PHONE = plan_entries.SOMEBODY.phone


@pytest.fixture
def plan(transactional_db: None) -> Plan:
    return plan_paper.full_plan(plans.plan(territories_actions.open_territory(territory=contributions.commune("Bron"))))


def save_offline_copy(page: Page, live_server: LiveServer, plan: Plan) -> None:
    sign_in(page, live_server, plans.manager(plan))
    page.goto(f"/plans/{plan.slug}/offline/")
    expect(page.get_by_role("status")).to_contain_text("Aucune copie de ce plan")
    page.get_by_role("button", name="Enregistrer une copie sur cet appareil").click()
    expect(page.get_by_role("status")).to_contain_text("Les coordonnées y sont conservées jusqu’au")


def test_the_plan_is_read_while_the_network_is_cut(
    page_with_worker: Page, live_server: LiveServer, plan: Plan, proxy: Proxy
) -> None:
    page = page_with_worker
    save_offline_copy(page, live_server, plan)
    axe.assert_accessible(page)
    proxy.fault = "502"
    page.goto(f"/plans/{plan.slug}/offline/copy/")
    main = page.get_by_role("main")
    expect(main).to_contain_text("Pour la cellule de crise : ne pas publier")
    expect(main).to_contain_text("Foyers sous appareil")
    expect(main.get_by_role("link", name=PHONE).first).to_have_attribute("href", "tel:0600000001")
    assert page.locator("input, button, form").count() == 0
    assert page.evaluate("getComputedStyle(document.querySelector('main')).maxWidth") == "736px"
    axe.assert_accessible(page)
    page.set_viewport_size({"width": 375, "height": 800})
    assert page.evaluate("document.documentElement.scrollWidth") == 375
    page.goto(f"/plans/{plan.slug}/")  # the target of the printed QR code
    expect(page.get_by_role("main")).to_contain_text("Foyers sous appareil")


def test_the_offline_copy_is_refreshed_when_online(
    page_with_worker: Page, live_server: LiveServer, plan: Plan, proxy: Proxy
) -> None:
    page = page_with_worker
    save_offline_copy(page, live_server, plan)
    plan_entries.entry(plan.sections.get(content=Content.REFUGES), name="Gymnase des Peupliers")
    page.goto(f"/plans/{plan.slug}/offline/copy/")
    expect(page.get_by_role("main")).to_contain_text("Gymnase des Peupliers")
    stored = f"caches.match('/plans/{plan.slug}/offline/copy/').then(found => found.text())"
    assert becomes_true(page, f"{stored}.then(text => text.includes('Peupliers'))")
    proxy.fault = "502"
    page.reload()
    expect(page.get_by_role("main")).to_contain_text("Gymnase des Peupliers")


def test_after_seven_days_people_are_deleted_and_the_plan_stays(
    page_with_worker: Page, live_server: LiveServer, plan: Plan, proxy: Proxy, monkeypatch: pytest.MonkeyPatch
) -> None:
    page = page_with_worker
    with monkeypatch.context() as patch:
        past = clock.now() - timedelta(days=8)
        patch.setattr(clock, "now", lambda: past)
        sign_in(page, live_server, plans.manager(plan))
        page.goto(f"/plans/{plan.slug}/offline/")
        page.get_by_role("button", name="Enregistrer une copie sur cet appareil").click()
        expect(page.get_by_role("status")).to_contain_text("Les coordonnées ont expiré")
    proxy.fault = "502"
    page.goto(f"/plans/{plan.slug}/offline/copy/")
    main = page.get_by_role("main")
    expect(main).to_contain_text("L’annuaire et les coordonnées ne sont plus dans cette copie")
    expect(main).to_contain_text("Maison des Aulnes")
    expect(main).not_to_contain_text(PHONE)
    assert becomes_true(page, f"caches.match('/plans/{plan.slug}/offline/copy/').then(found => !found)")


def test_a_copy_is_deleted_by_its_button(page_with_worker: Page, live_server: LiveServer, plan: Plan) -> None:
    page = page_with_worker
    save_offline_copy(page, live_server, plan)
    page.get_by_role("button", name="Supprimer la copie").click()
    expect(page.get_by_role("status")).to_contain_text("Aucune copie de ce plan")
    assert page.evaluate("caches.match(location.href + 'copy/').then(found => found === undefined)")


def test_signing_out_deletes_the_copy(page_with_worker: Page, live_server: LiveServer, plan: Plan) -> None:
    page = page_with_worker
    save_offline_copy(page, live_server, plan)
    page.goto("/account/")
    page.get_by_role("button", name="Se déconnecter").click()
    page.wait_for_url("/")
    assert becomes_true(page, "caches.has('boucle-plans').then(found => !found)")


def test_the_offline_copy_is_deleted_when_access_is_revoked(
    page_with_worker: Page, live_server: LiveServer, plan: Plan
) -> None:
    page = page_with_worker
    save_offline_copy(page, live_server, plan)
    page.context.clear_cookies()  # the session has ended, nobody signed out
    page.goto(f"/plans/{plan.slug}/offline/copy/")
    expect(page).to_have_url(f"{live_server.url}/account/login/?next=/plans/{plan.slug}/offline/copy/")
    assert becomes_true(page, f"caches.match('/plans/{plan.slug}/offline/copy/').then(found => !found)")


def test_without_javascript_the_page_explains_how_to_save_it_by_hand(
    page_without_scripts: Page, live_server: LiveServer, plan: Plan
) -> None:
    page = page_without_scripts
    sign_in(page, live_server, plans.manager(plan))
    page.goto(f"/plans/{plan.slug}/offline/")
    expect(page.get_by_role("status")).to_contain_text("enregistrez la page manuellement")
    expect(page.get_by_role("button", name="Enregistrer une copie sur cet appareil")).to_be_hidden()
    page.get_by_role("link", name="Plan complet sur une page, à enregistrer").click()
    expect(page.get_by_role("main")).to_contain_text("Foyers sous appareil")


@pytest.mark.look
def test_the_documents_page_is_accessible_to_the_public_and_to_the_staff(
    page: Page, live_server: LiveServer, plan: Plan
) -> None:
    address = f"/plans/{plan.slug}/paper/"
    page.goto(address)
    axe.assert_accessible(page)
    expect(page.get_by_role("main")).not_to_contain_text("ne pas publier")
    sign_in(page, live_server, plans.manager(plan))
    page.goto(address)
    expect(page.get_by_role("main")).to_contain_text("ne pas publier")
    axe.assert_accessible(page)
    page.set_viewport_size({"width": 375, "height": 800})
    assert page.evaluate("document.documentElement.scrollWidth") == 375
