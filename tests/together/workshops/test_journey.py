"""In real browsers: one who facilitates, three who take part, the wall."""

import re

import pytest
from playwright.sync_api import Browser, Page, expect
from pytest_django.live_server_helper import LiveServer

from boucle.together.workshops.cards.actions import cards
from boucle.together.workshops.models import Card, Table
from boucle.together.workshops.steps.actions import editing, running
from tests.conftest import open_page
from tests.factories import workshops
from tests.journeys.links_helpers import sign_in
from tests.together.workshops.decisions_helpers import Room

pytestmark = pytest.mark.django_db(transaction=True)
PHONE = {"width": 375, "height": 740}


def join(page: Page, code: str, nickname: str) -> None:
    page.goto("/w/")
    page.get_by_role("textbox", name="Mon code").fill(code)
    page.locator("main").get_by_role("button", name="Participer").click()
    page.get_by_label("Votre surnom").fill(nickname)
    page.locator("main").get_by_role("button", name="Participer").click()


def write(page: Page, text: str) -> None:
    page.get_by_label("Une idée par carte").fill(text)
    page.get_by_role("button", name="Ajouter au tableau").click()


@pytest.mark.main_journey
def test_cards_appear_on_every_screen_without_reloading(browser: Browser, live_server: LiveServer) -> None:
    made, user = workshops.workshop()
    with (
        open_page(browser, live_server) as dashboard,
        open_page(browser, live_server, viewport=PHONE) as heron,
        open_page(browser, live_server, viewport=PHONE) as gingko,
        open_page(browser, live_server, viewport=PHONE, java_script_enabled=False) as tilleul,
    ):
        sign_in(dashboard, live_server, user)
        dashboard.goto(f"/workshops/{made.contribution.reference}/lead/")
        join(heron, made.code, "Héron")
        expect(heron.get_by_role("heading", level=1)).to_have_text("Votre inscription est enregistrée")
        dashboard.get_by_role("button", name="Ouvrir la première étape").click()
        expect(heron.get_by_role("heading", level=1)).to_have_text("Recueillir les questions")  # by itself
        join(gingko, made.code, "Gingko")
        join(tilleul, made.code, "Tilleul")
        heron.get_by_label("Une idée par carte").fill("Qui prévient les sourds ?")
        heron.get_by_role("button", name="Ajouter au tableau").click()
        expect(dashboard.get_by_role("status").filter(has_text="dans la salle")).to_contain_text("1 carte au tableau")
        for window in (heron, gingko, dashboard):
            expect(window.locator(".board")).to_contain_text("Qui prévient les sourds ?")
        expect(heron.get_by_label("Une idée par carte")).to_have_value("")
        tilleul.get_by_label("Une idée par carte").fill("Et l’eau ?")
        tilleul.get_by_role("button", name="Ajouter au tableau").click()
        expect(tilleul.locator(".board")).to_contain_text("Et l’eau ?")
        expect(gingko.locator(".board")).to_contain_text("Et l’eau ?")
        # What somebody is writing stays when the step changes.
        gingko.get_by_label("Une idée par carte").fill("Je n’ai pas fini")
        dashboard.get_by_role("button", name="Passer à l’étape 2").click()
        expect(gingko.locator("#moved")).to_be_visible()
        gingko.get_by_role("button", name="Ajouter au tableau").click()
        expect(gingko.get_by_role("heading", level=1)).to_have_text("Regrouper par thème")
        expect(gingko.locator(".board")).to_contain_text("Je n’ai pas fini")


def test_cards_are_dragged_onto_one_another_and_into_columns(browser: Browser, live_server: LiveServer) -> None:
    made, user = workshops.workshop()
    workshops.written(workshops.step_under_way(made, user, 1), "Plus d’eau", "Qui prévient les sourds ?")
    workshops.step_under_way(made, user, 2)
    with open_page(browser, live_server) as dashboard:
        sign_in(dashboard, live_server, user)
        dashboard.goto(f"/workshops/{made.contribution.reference}/lead/")
        first, second = (dashboard.locator("[data-card]").nth(place) for place in (0, 1))
        second.drag_to(first)
        expect(dashboard.get_by_role("button", name="Dégrouper")).to_have_count(2)
        [card] = workshops.written(workshops.step_under_way(made, user, 5), "Le froid")
        dashboard.goto(f"/workshops/{made.contribution.reference}/lead/")
        dashboard.evaluate("document.body.dataset.loaded = 'once'")
        with dashboard.expect_response("**/move/"):
            dashboard.locator(f"#card-{card.pk}").drag_to(dashboard.locator(".lane").nth(2))
        expect(dashboard.locator("body")).to_have_attribute("data-loaded", "once")
        assert Card.objects.get(pk=card.pk).lane == 2


def test_cards_written_offline_are_all_sent_when_the_network_is_back(browser: Browser, live_server: LiveServer) -> None:
    made, user = workshops.workshop("debrief")
    workshops.step_under_way(made, user, 1)
    with open_page(browser, live_server, viewport=PHONE) as heron:
        join(heron, made.code, "Héron")
        expect(heron.get_by_label("Une idée par carte")).to_be_in_viewport()
        heron.context.set_offline(True)
        for text in ("Écrite dans le tunnel", "Et une autre"):
            write(heron, text)
        expect(heron.locator(".write .said")).to_contain_text("En attente d’envoi")
        expect(heron.locator("#stale")).to_be_visible()
        heron.context.set_offline(False)
        expect(heron.locator(".write .said")).to_contain_text("Enregistré")
        heron.get_by_text("Modifier ma carte").first.click()
        heron.get_by_label("Texte de la carte").first.fill("Écrite dans le train")
        heron.get_by_role("button", name="Enregistrer").click()
        expect(heron.locator(".card .text")).to_have_text(["Écrite dans le train", "Et une autre"])
        assert Card.objects.count() == 2
        workshops.step_under_way(made, user, 3)
        heron.get_by_role("link", name="Nouvelle fiche").click()
        heron.get_by_label("Nom du projet").fill("Un SMS la veille")
        heron.context.set_offline(True)
        heron.get_by_role("button", name="Enregistrer la fiche").click()
        expect(heron.locator("#outbox")).to_contain_text("Un SMS la veille")
        heron.context.set_offline(False)
        expect(heron.get_by_role("heading", name="Un SMS la veille")).to_be_visible()


def test_the_cnfpt_process_leads_from_a_vote_to_a_table_and_back(browser: Browser, live_server: LiveServer) -> None:
    made, user = workshops.workshop("cnfpt")
    workshops.written(
        workshops.step_under_way(made, user, 2), "Partager le pouvoir", "Assumer l’erreur", "Faire simple"
    )
    workshops.step_under_way(made, user, 3)
    with open_page(browser, live_server) as desk, open_page(browser, live_server, viewport=PHONE) as phone:
        sign_in(desk, live_server, user)
        desk.goto(f"/workshops/{made.contribution.reference}/lead/")
        join(phone, made.code, "Héron")
        for _ in range(2):
            phone.get_by_role("button", name=re.compile(r"^2\. Assumer l’erreur")).click()
        expect(phone.locator(".remaining")).to_contain_text(re.compile(r"0 / 2\s+Enregistré"))
        desk.get_by_role("button", name="Passer à l’étape 4").click()
        phone.get_by_role("button", name="Rejoindre cette table").first.click()
        expect(phone.locator(".topic")).to_have_text("Assumer l’erreur")
        write(phone, "Le droit à l’erreur")
        expect(phone.locator(".board")).to_contain_text("Le droit à l’erreur")
        phone.goto(f"/w/{made.code}/")
        phone.get_by_role("button", name="Être rapporteur").click()
        phone.get_by_role("link", name="Piloter ma table").click()
        phone.get_by_role("button", name="Retenir pour la plénière").click()
        phone.get_by_label("Synthèse pour la plénière").fill("Oser tester")
        phone.get_by_role("button", name="Enregistrer la synthèse").click()
        desk.get_by_role("button", name="Passer à l’étape 5").click()
        expect(desk.locator(".work-table").first).to_contain_text(re.compile("Oser tester.*Le droit à l’erreur", re.S))


@pytest.mark.exhaustive  # CI leads the other process through the same steps
def test_the_liege_process_compares_four_models_at_one_of_three_tables(
    browser: Browser, live_server: LiveServer
) -> None:
    made, user = workshops.workshop("liege")
    workshops.participant(made, "Geai")
    workshops.step_under_way(made, user, 7)
    workshops.step_under_way(made, user, 8)
    table = Table.objects.get(name="Atelier-scénarios")
    with (
        open_page(browser, live_server, viewport={"width": 1920, "height": 1080}) as wall,
        open_page(browser, live_server, viewport=PHONE) as phone,
    ):
        wall.goto(f"/w/{made.code}/screen/?step=7")
        for number in range(1, 5):
            expect(wall.locator("#pager span")).to_have_text(f"{number} / 4")
            expect(wall.locator(".criterion:visible")).to_have_count(6)
            expect(wall.locator(".criterion:visible").last).to_be_in_viewport(ratio=0.99)
            wall.keyboard.press("ArrowRight")
        wall.goto(f"/w/{made.code}/screen/?table={table.pk}")
        join(phone, made.code, "Héron")  # seated at the emptiest table
        phone.get_by_label("Modèle").select_option(label="Démarche Living Lab")
        write(phone, "Le citoyen coproducteur")
        expect(wall.get_by_role("row", name="Enjeux").get_by_role("cell").last).to_contain_text("coproducteur")
        last_row = wall.get_by_role("rowheader", name="Inconvénients")
        expect(last_row).to_be_in_viewport()
        assert wall.locator(".card .text").evaluate("node => parseFloat(getComputedStyle(node).fontSize)") >= 28
        workshops.written(table.steps.filter(type="grid").first(), *["Une grille pleine tourne ses pages"] * 7)
        wall.get_by_role("button", name="Page précédente").click()
        expect(last_row).to_be_in_viewport()
        plane = table.steps.filter(type="plane").first()
        running.go_to_table_step(step=plane, user=user)
        phone.get_by_label("linéaire circulaire").last.fill("92")
        expect(wall.locator("header")).to_contain_text("1 personne a répondu")
        running.set_vote_closed(step=plane, user=user, is_closed=True)
        expect(wall.locator(".ranking")).to_contain_text("92 à l’horizontale, 50 à la verticale")


def test_an_objection_counts_without_pressing_its_own_button(browser: Browser, live_server: LiveServer) -> None:
    room = Room(people=0)
    with open_page(browser, live_server, viewport=PHONE) as phone:
        join(phone, room.made.code, "Héron")
        first, second = (phone.locator(f"#card-{card.pk}") for card in room.cards[:2])
        second.get_by_role("radio").first.check()
        second.get_by_role("radio").last.check()
        expect(second.get_by_role("status")).to_contain_text("Indiquez son motif")
        expect(second.get_by_role("textbox")).to_be_focused()
        second.get_by_role("textbox").fill("Trop cher")
        first.get_by_role("radio").first.check()
        for form in (first, second):
            expect(form.get_by_role("status")).to_have_text(phone.locator("#workshop").get_attribute("data-sent"))
    assert sorted(room.step.marks.values_list("value", "reason")) == [(-1, "Trop cher"), (1, "")]


def test_the_overview_shows_33_cards_on_one_screen(browser: Browser, live_server: LiveServer) -> None:
    made, user = workshops.workshop("free")
    text = "Les habitants connaissent leur quartier, mais personne ne les appelle avant la coupure"
    workshops.written(workshops.step_under_way(made, user, 1), *[text] * 33)
    sheets, grid = (editing.add_step(workshop=made, user=user, kind=kind) for kind in ("sheets", "models"))
    models = cards.create_cards_from_paper(
        step=sheets, user=user, text="Normes\nOuverture\nCoopération\nLiving lab", place=cards.Place()
    )
    grid = workshops.step_under_way(made, user, grid.number)
    for number in range(33):
        cards.create_card(step=grid, text=text, place=cards.Place(number // 4 % len(grid.lanes), models[number % 4]))
    with open_page(browser, live_server) as wall:
        for step in (1, grid.number):
            wall.goto(f"/w/{made.code}/screen/?step={step}")
            wall.get_by_role("link", name="Tout voir sur un écran").click()
            for width, height in ((1280, 720), (1920, 1080)):
                wall.set_viewport_size({"width": width, "height": height})
                expect(wall.get_by_text(text)).to_have_count(33)
                expect(wall.get_by_text(text).last).to_be_in_viewport()
                expect(wall.get_by_role("button", name="Page suivante")).to_be_hidden()
