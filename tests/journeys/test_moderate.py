"""Moderate: a referent decides in a real browser, with JavaScript and without, by mouse and by keyboard alone."""

from collections.abc import Callable
from dataclasses import dataclass

import pytest
from playwright.sync_api import Browser, Page, expect
from pytest_django.live_server_helper import LiveServer

from boucle.foundation.accounts.models import User
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import rules
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import ContactReading, Contribution
from tests.conftest import open_page
from tests.factories import accounts, contributions
from tests.journeys.links_helpers import sign_in
from tests.site import axe

QUEUE = "File d’attente"
QUEUE_URL = "/moderation/pending/"
WIDE, NARROW = {"width": 1280, "height": 900}, {"width": 375, "height": 800}


@dataclass
class Scene:
    """A commune with two referents of meals, a coordinator, and three fiches that await them."""

    one: User
    other: User
    coordinator: User
    rows: list[Contribution]


@pytest.fixture
def scene(live_server: LiveServer) -> Scene:
    bron, food = contributions.commune(), contributions.theme()
    one = accounts.referent(bron, food, name="Référente repas", rights=accounts.EVERY_RIGHT)
    other = accounts.referent(bron, food, name="Référent voisin")
    coordinator = accounts.coordinator(bron)
    titles = ("Soupe populaire, quai de la Gare", "Soupe populaire du quai de la Gare", "Prêt de lampes frontales")
    details = lifecycle_actions.ContactDetails("Une voisine", "voisine@bron.example")
    rows = [contributions.contribution(territory=bron, title=title, contact=details) for title in titles]
    return Scene(one, other, coordinator, rows)


def sign_in_and_open_queue(page: Page, user: User) -> None:
    page.goto("/account/login/?next=/moderation/")
    page.fill("input[name=login]", user.email)
    page.fill("input[name=password]", accounts.PASSWORD)
    page.locator("main form").first.get_by_role("button").first.click()
    page.wait_for_url("**/moderation/")
    page.get_by_role("link", name="À modérer").first.click()
    expect(page.get_by_role("heading", level=1)).to_have_text("À modérer")


def state(row: Contribution) -> str:
    row.refresh_from_db()
    return row.state


def decide_them_all(page: Page, scene: Scene) -> None:
    """The whole round, by links and buttons."""
    soup, double, lamps = scene.rows
    sign_in_and_open_queue(page, scene.one)
    expect(page.get_by_role("main")).to_contain_text("3 fiches vous attendent")
    page.get_by_role("region", name=QUEUE).get_by_role("link", name=soup.title).click()
    page.get_by_role("button", name="Prendre").click()
    expect(page.get_by_role("complementary")).to_contain_text("Prise par vous, encore")
    page.get_by_role("button", name="Afficher les coordonnées").click()
    expect(page.get_by_text("voisine@bron.example")).to_be_visible()
    assert ContactReading.objects.filter(reader=scene.one).count() == 1
    page.locator("summary", has_text="Renvoyer avec une question").click()
    page.get_by_label("Votre question à l’auteur").fill("Peut-on venir en fauteuil ?")
    page.get_by_role("button", name="Envoyer la question").click()
    expect(page.get_by_role("status")).to_contain_text("Votre question est transmise")
    assert state(soup) == State.RETURNED
    expect(page.locator("#titre")).to_have_text(double.title)
    page.get_by_role("link", name="Suivante").click()
    page.locator("summary", has_text="Refuser avec un motif").click()
    page.get_by_label("Motif, communiqué à l’auteur").select_option("advertising")
    page.get_by_role("button", name="Refuser", exact=True).click()
    assert state(lamps) == State.REJECTED
    page.get_by_role("region", name=QUEUE).get_by_role("link", name=double.title).click()
    page.get_by_role("button", name="Publier").click()
    assert state(double) == State.PUBLISHED
    expect(page.get_by_text("Aucune fiche n’attend votre décision")).to_be_visible()


def test_a_referent_decides_on_everything_that_awaits_them(
    browser: Browser, live_server: LiveServer, scene: Scene
) -> None:
    with open_page(browser, live_server, viewport=WIDE) as page:
        decide_them_all(page, scene)


@pytest.mark.main_journey
def test_a_referent_decides_without_javascript(browser: Browser, live_server: LiveServer, scene: Scene) -> None:
    with open_page(browser, live_server, viewport=WIDE, java_script_enabled=False) as page:
        decide_them_all(page, scene)


def test_on_a_telephone_the_list_is_a_page_and_the_item_another(
    browser: Browser, live_server: LiveServer, scene: Scene
) -> None:
    with open_page(browser, live_server, viewport=NARROW) as page:
        sign_in(page, live_server, scene.one)
        page.goto(QUEUE_URL)
        expect(page.locator("#titre")).to_be_hidden()
        page.get_by_role("region", name=QUEUE).get_by_role("link", name=scene.rows[1].title).click()
        expect(page.get_by_role("region", name=QUEUE)).to_be_hidden()
        expect(page.locator("#titre")).to_have_text(scene.rows[1].title)
        assert page.evaluate("document.documentElement.scrollWidth") <= NARROW["width"]
        axe.assert_accessible(page)
        page.get_by_role("button", name="Publier").click()
        expect(page.get_by_role("status")).to_be_in_viewport()
        page.get_by_role("link", name="Toute la file (2)").click()
        expect(page.get_by_role("region", name=QUEUE)).to_be_visible()
        assert page.evaluate("document.documentElement.scrollWidth") <= NARROW["width"]
        axe.assert_accessible(page)


def test_everything_is_done_by_keyboard_alone(browser: Browser, live_server: LiveServer, scene: Scene) -> None:
    soup, double, _lamps = scene.rows
    with open_page(browser, live_server, viewport=WIDE) as page:
        sign_in(page, live_server, scene.one)
        page.goto(QUEUE_URL)
        title = page.locator("#titre")
        expect(title).to_have_text(soup.title)
        press(page, "j", lambda: expect(title).to_have_text(double.title))
        press(page, "k", lambda: expect(title).to_have_text(soup.title))
        press(
            page, "t", lambda: expect(page.get_by_role("complementary").get_by_text("Prise par vous")).to_be_visible()
        )
        press(
            page, "t", lambda: expect(page.get_by_role("complementary").get_by_text("Prise par vous")).to_have_count(0)
        )
        page.keyboard.press("r")
        page.keyboard.type("Jusqu’à quelle heure, p j x t ?")
        page.keyboard.press("Tab")
        page.keyboard.press("Enter")
        expect(page.get_by_role("status")).to_contain_text("Votre question est transmise")
        line = soup.transitions.order_by("-number")[0]
        assert (state(soup), line.note) == (State.RETURNED, "Jusqu’à quelle heure, p j x t ?")
        expect(title).to_have_text(double.title)
        press(page, "p", lambda: expect(page.get_by_role("status")).to_contain_text("Publiée"))
        assert state(double) == State.PUBLISHED
        page.keyboard.press("x")
        expect(page.get_by_label("Motif, communiqué à l’auteur")).to_be_focused()


def press(page: Page, key: str, then: Callable[[], None]) -> None:
    page.keyboard.press(key)
    then()


def test_the_shortcuts_can_be_switched_off_for_good(browser: Browser, live_server: LiveServer, scene: Scene) -> None:
    with open_page(browser, live_server, viewport=WIDE) as page:
        sign_in(page, live_server, scene.one)
        page.goto(QUEUE_URL)
        page.get_by_role("button", name="Désactiver les raccourcis").click()
        page.reload()
        page.keyboard.press("p")
        expect(page.get_by_role("button", name="Activer les raccourcis")).to_be_visible()
        assert state(scene.rows[0]) == State.PROPOSED
        expect(page.locator("kbd").first).to_be_hidden()


def test_a_second_referent_sees_who_claimed_it_and_what_happened_meanwhile(
    browser: Browser, live_server: LiveServer, scene: Scene
) -> None:
    soup = scene.rows[0]
    with (
        open_page(browser, live_server, viewport=WIDE) as first,
        open_page(browser, live_server, viewport=WIDE) as second,
    ):
        sign_in(first, live_server, scene.one)
        sign_in(second, live_server, scene.other)
        second.goto(f"/moderation/{soup.reference}/")
        first.goto(f"/moderation/{soup.reference}/")
        first.get_by_role("button", name="Prendre").click()
        second.locator("summary", has_text="Renvoyer avec une question").click()
        second.get_by_label("Votre question à l’auteur").fill("Est-ce chauffé ?")
        second.get_by_role("button", name="Envoyer la question").click()
        expect(second.get_by_role("alert")).to_contain_text("Référente repas")
        expect(second.get_by_role("region", name=QUEUE)).to_contain_text("Prise par Référente repas, encore")
        first.get_by_role("button", name="Publier").click()
        expect(first.get_by_role("status")).to_contain_text("Publiée")
        second.goto("/moderation/?vue=perimetre")
        expect(second.get_by_role("region", name=QUEUE)).not_to_contain_text(soup.title)


def test_a_stale_decision_preserves_the_question_and_can_be_resubmitted(
    browser: Browser, live_server: LiveServer, scene: Scene
) -> None:
    bron = contributions.commune()
    owner = lifecycle_actions.ContactDetails(email="cafe@example.org")
    made = contributions.proposed(bron, title="Café chaud du quai", contact=owner)
    with open_page(browser, live_server, viewport=WIDE) as page:
        sign_in(page, live_server, scene.one)
        page.goto(f"/moderation/{made.contribution.reference}/")
        by = rules.Principal(secret=made.secret)
        lifecycle_actions.revise(contribution=made.contribution, content={"address": "12 quai de la Gare"}, by=by)
        page.locator("summary", has_text="Renvoyer avec une question").click()
        page.get_by_label("Votre question à l’auteur").fill("Est-ce chauffé ?")
        page.get_by_role("button", name="Envoyer la question").click()
        expect(page.get_by_role("alert")).to_contain_text("Entre-temps")
        expect(page.get_by_label("Votre question à l’auteur")).to_have_value("Est-ce chauffé ?")
        axe.assert_accessible(page)
        page.get_by_role("button", name="Envoyer la question").click()
        expect(page.get_by_role("status")).to_contain_text("Votre question est transmise")
        assert state(made.contribution) == State.RETURNED


def test_a_revision_is_compared_and_published(browser: Browser, live_server: LiveServer, scene: Scene) -> None:
    made = contributions.proposed(title="Salle chauffée", text="Ouvert tous les soirs, soupe et pain.")
    row = contributions.advance_to_state(
        made.contribution, State.PUBLISHED, rules.Principal(secret=made.secret), scene.coordinator
    )
    row = contributions.with_revision(
        row,
        rules.Principal(secret=made.secret),
        text="Ouvert tous les soirs, soupe et fruits.",
        address="rue du Ruisseau",
    )
    with open_page(browser, live_server, viewport=WIDE) as page:
        sign_in(page, live_server, scene.one)
        page.goto(f"/moderation/{row.reference}/")
        expect(page.get_by_role("heading", name="Modifications : 2 champs")).to_be_visible()
        expect(page.locator("ins").first).to_contain_text("fruits.")
        page.keyboard.press("d")
        expect(page.get_by_role("columnheader", name="Aujourd’hui")).to_be_visible()
        axe.assert_accessible(page)
        page.get_by_role("link", name="Afficher la fiche complète").click()
        expect(page.get_by_role("heading", name="Fiche complète")).to_be_visible()
        page.get_by_role("button", name="Publier la révision").click()
        expect(page.get_by_role("status")).to_contain_text("Publiée")
    row.refresh_from_db()
    assert (row.address, row.has_waiting_revision) == ("rue du Ruisseau", False)


def test_two_duplicates_are_merged(browser: Browser, live_server: LiveServer, scene: Scene) -> None:
    soup, double, _ = scene.rows
    with open_page(browser, live_server, viewport=WIDE) as page:
        sign_in(page, live_server, scene.one)
        page.goto(f"/moderation/{soup.reference}/")
        page.get_by_role("link", name=f"Fusionner : {double.title}").click()
        expect(page.get_by_role("heading", level=1)).to_have_text("Quelle fiche conserver ?")
        axe.assert_accessible(page)
        page.get_by_label(soup.title).check()
        page.get_by_role("button", name="Fusionner").click()
        expect(page.get_by_role("status")).to_contain_text("Fusionnées")
    double.refresh_from_db()
    assert (double.state, double.merged_into) == (State.ARCHIVED, soup)


def test_several_are_decided_at_once(browser: Browser, live_server: LiveServer, scene: Scene) -> None:
    with open_page(browser, live_server, viewport=WIDE, java_script_enabled=False) as page:
        sign_in(page, live_server, scene.one)
        page.goto(QUEUE_URL)
        page.get_by_role("link", name="Traitement par lot").click()
        for row in scene.rows[1:]:
            page.get_by_label(f"Choisir « {row.title} »").check()
        page.get_by_role("button", name="Publier").click()
        expect(page.get_by_role("heading", level=1)).to_have_text("Résultat du traitement")
        expect(page.get_by_role("main")).to_contain_text("2 fiches traitées")
    assert [state(row) for row in scene.rows] == [State.PROPOSED, State.PUBLISHED, State.PUBLISHED]


@pytest.mark.look
def test_the_pages_of_moderation_are_accessible(browser: Browser, live_server: LiveServer, scene: Scene) -> None:
    soup, double, _ = scene.rows
    with open_page(browser, live_server, viewport=WIDE) as page:
        sign_in(page, live_server, scene.one)
        pages = ("", f"{soup.reference}/", f"{soup.reference}/merge/{double.reference}/", "bulk/", "?vue=prises")
        for path in pages:
            page.goto(f"/moderation/{path}")
            axe.assert_accessible(page)
            for viewport in (NARROW, WIDE):
                page.set_viewport_size(viewport)
                assert page.evaluate("document.documentElement.scrollWidth") <= viewport["width"], path


def test_a_stranger_is_refused_with_a_message(browser: Browser, live_server: LiveServer, scene: Scene) -> None:
    with open_page(browser, live_server) as page:
        page.goto("/account/login/?next=/moderation/")
        page.fill("input[name=login]", accounts.stranger().email)
        page.fill("input[name=password]", accounts.PASSWORD)
        page.locator("main form").first.get_by_role("button").first.click()
        expect(page.locator("main")).to_contain_text("votre compte n’a pas encore de périmètre")


@pytest.mark.parametrize("screen", [{"width": 375, "height": 500}, {"width": 1280, "height": 400}])
def test_publish_is_on_the_first_screen_of_a_long_listing(page: Page, scene: Scene, screen) -> None:
    sign_in_and_open_queue(page, scene.one)
    page.set_viewport_size(screen)
    page.goto(f"/moderation/{scene.rows[0].reference}/")
    expect(page.get_by_role("heading", name="Votre décision")).not_to_be_in_viewport()
    expect(page.get_by_role("button", name="Publier")).to_be_in_viewport(ratio=1)
