"""A need, from a telephone without an account to a neighbour who came; in a real browser, with scripts and without."""

from uuid import uuid4

import pytest
from playwright.sync_api import Page, expect

from boucle.during.mutual_aid.enums import Stage
from boucle.during.mutual_aid.models import Application, InterestCall, Need
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.territories.models import Territory
from tests.factories import accounts
from tests.factories import mutual_aid as mutual_aid_factories
from tests.site import axe
from tests.site.form_delay import backdate_form

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture
def place() -> Territory:
    return mutual_aid_factories.place()


def send(page: Page, button: str) -> str:
    """Press the button and return the URL of the resulting private page."""
    page.locator("[name=email]").fill("quelqu-un@bron.example")
    backdate_form(page)
    page.get_by_role("button", name=button).click()
    page.get_by_role("main").get_by_role("link", name="Suivre").first.click()
    return page.url


def offer_help(page: Page, place: Territory) -> str:
    page.goto(f"/t/{place.slug}/neighbours/")
    page.get_by_role("link", name="Devenir bénévole").click()
    page.locator("[name=themes][value=manger]").check()
    page.get_by_label("J’ai 18 ans").check()
    return send(page, "Devenir bénévole")


def ask_for_help(page: Page, place: Territory) -> str:
    page.goto(f"/t/{place.slug}/neighbours/")
    page.get_by_role("link", name="Demander un coup de main").click()
    page.get_by_label("De quoi avez-vous besoin ?").fill("Monter mes courses au troisième")
    page.locator("[name=theme]").select_option("manger")
    page.locator("main form summary").click()
    page.get_by_label("aucun de ces cas").check()
    return send(page, "Demander un coup de main")


def sign_in(page: Page, dispatcher: User, path: str) -> None:
    page.goto(f"/account/login/?next={path}")
    page.fill("input[name=login]", dispatcher.email)
    page.fill("input[name=password]", accounts.PASSWORD)
    page.locator("main form").first.get_by_role("button").first.click()


def follow_need(page: Page, place: Territory, dispatcher: User) -> None:
    sign_in(page, dispatcher, f"/t/{place.slug}/neighbours/board/")
    page.get_by_role("region", name="Demandes").get_by_role("link").first.click()
    page.get_by_label("La demande n’implique rien").check()
    page.get_by_role("button", name="Mettre en relation").first.click()
    expect(page.get_by_text("C’est enregistré.")).to_be_visible()


def meet(page: Page, place: Territory) -> None:
    offered, asked = offer_help(page, place), ask_for_help(page, place)
    follow_need(page, place, accounts.coordinator(place))
    page.goto(offered)
    page.get_by_role("button", name="Oui, je peux").click()
    page.goto(asked)
    page.get_by_role("button", name="Oui, volontiers").click()
    page.get_by_role("button", name="J’ai reçu l’aide").click()
    assert Need.objects.get().stage == Stage.MET


@pytest.mark.main_journey
def test_a_neighbour_is_helped_on_a_telephone_without_scripts(page_without_scripts: Page, place: Territory) -> None:
    page_without_scripts.set_viewport_size({"width": 375, "height": 800})
    meet(page_without_scripts, place)
    axe.assert_accessible(page_without_scripts)


def test_enter_in_a_reason_decides_no_call_for_interest(page: Page, place: Territory) -> None:
    dispatcher = accounts.coordinator(place)
    call = InterestCall.objects.create(
        territory=place, title="Salles", text="…", criteria=["Accès"], closes_on=clock.today(), created_at=clock.now()
    )
    Application.objects.create(
        call=call, organisation="MJC", answers=["Oui"], marks=[0], sent_at=clock.now(), form_key=uuid4()
    )
    sign_in(page, dispatcher, f"/interest/{call.pk}/grid/")
    posts: list[str] = []
    page.on("request", lambda request: posts.append(request.url) if request.method == "POST" else None)
    page.get_by_label("Motif").fill("Trop loin")
    page.get_by_label("Motif").press("Enter")
    page.get_by_role("button", name="Enregistrer la grille").click()
    expect(page.get_by_text("C’est enregistré.")).to_be_visible()
    call.refresh_from_db()
    assert (len(posts), call.decided_at) == (1, None)
