"""In real browsers: one who facilitates, three who take part, the wall."""

import pytest
from playwright.sync_api import Browser, Page, expect
from pytest_django.live_server_helper import LiveServer

from boucle.together.workshops.models import Card
from tests.conftest import open_page
from tests.factories import accounts, workshops

pytestmark = pytest.mark.django_db(transaction=True)
PHONE = {"width": 375, "height": 740}


def sign_in(page: Page, email: str) -> None:
    page.goto("/account/login/")
    page.fill("input[name=login]", email)
    page.fill("input[name=password]", accounts.PASSWORD)
    page.locator("main form").first.get_by_role("button").first.click()
    page.wait_for_url(lambda address: "login" not in address)


def join(page: Page, code: str, nickname: str) -> None:
    page.goto("/w/")
    page.get_by_label("Le code affiché au mur").fill(code)
    page.locator("main").get_by_role("button", name="Participer").click()
    page.get_by_label("Votre surnom").fill(nickname)
    page.locator("main").get_by_role("button", name="Participer").click()


def test_cards_appear_on_every_screen_without_reloading(browser: Browser, live_server: LiveServer) -> None:
    made, user = workshops.workshop()
    with (
        open_page(browser, live_server) as dashboard,
        open_page(browser, live_server, viewport=PHONE) as heron,
        open_page(browser, live_server, viewport=PHONE) as gingko,
        open_page(browser, live_server, viewport=PHONE, java_script_enabled=False) as tilleul,
    ):
        sign_in(dashboard, user.email)
        dashboard.goto(f"/workshops/{made.contribution.reference}/lead/")
        join(heron, made.code, "Héron")
        expect(heron.get_by_role("heading", level=1)).to_have_text("Vous y êtes")
        dashboard.get_by_role("button", name="Ouvrir la première étape").click()
        expect(heron.get_by_role("heading", level=1)).to_have_text("Recueillir les questions")  # by itself
        join(gingko, made.code, "Gingko")
        join(tilleul, made.code, "Tilleul")
        heron.get_by_label("Une idée par carte").fill("Qui prévient les sourds ?")
        heron.get_by_role("button", name="Mettre au tableau").click()
        for window in (heron, gingko, dashboard):
            expect(window.locator(".board")).to_contain_text("Qui prévient les sourds ?")
        expect(heron.get_by_label("Une idée par carte")).to_have_value("")
        tilleul.get_by_label("Une idée par carte").fill("Et l’eau ?")
        tilleul.get_by_role("button", name="Mettre au tableau").click()
        expect(tilleul.locator(".board")).to_contain_text("Et l’eau ?")
        expect(gingko.locator(".board")).to_contain_text("Et l’eau ?")
        # What somebody is writing stays when the step changes.
        gingko.get_by_label("Une idée par carte").fill("Je n’ai pas fini")
        dashboard.get_by_role("button", name="Passer à l’étape 2").click()
        expect(gingko.get_by_role("heading", level=1)).to_have_text("Regrouper ce qui se ressemble")
        gingko.goto(f"/w/{made.code}/?step=1")
        expect(gingko.get_by_label("Une idée par carte")).to_have_value("Je n’ai pas fini")


def test_cards_are_dragged_onto_one_another_and_into_columns(browser: Browser, live_server: LiveServer) -> None:
    made, user = workshops.workshop()
    workshops.written(workshops.step_under_way(made, user, 1), "Plus d’eau", "Qui prévient les sourds ?")
    workshops.step_under_way(made, user, 2)
    with open_page(browser, live_server) as dashboard:
        sign_in(dashboard, user.email)
        dashboard.goto(f"/workshops/{made.contribution.reference}/lead/")
        first, second = (dashboard.locator("[data-card]").nth(place) for place in (0, 1))
        second.drag_to(first)
        expect(dashboard.get_by_role("button", name="retirer")).to_have_count(2)
        [card] = workshops.written(workshops.step_under_way(made, user, 5), "Le froid")
        dashboard.goto(f"/workshops/{made.contribution.reference}/lead/")
        dashboard.locator(f"#card-{card.pk}").drag_to(dashboard.locator(".lane").nth(2))
        expect(dashboard.locator("[data-lane='2']")).to_contain_text("Le froid")


def test_a_card_written_offline_is_sent_when_the_network_is_back(browser: Browser, live_server: LiveServer) -> None:
    made, user = workshops.workshop("debrief")
    workshops.step_under_way(made, user, 1)
    with open_page(browser, live_server, viewport=PHONE) as heron:
        join(heron, made.code, "Héron")
        heron.get_by_label("Une idée par carte").fill("Écrite dans le tunnel")
        heron.context.set_offline(True)
        heron.get_by_role("button", name="Mettre au tableau").click()
        expect(heron.locator(".said")).to_contain_text("En attente d’envoi")
        expect(heron.locator("#stale")).to_be_visible()
        heron.context.set_offline(False)
        expect(heron.locator(".said")).to_contain_text("C’est au tableau")
        assert [card.text for card in Card.objects.all()] == ["Écrite dans le tunnel"]
