"""A coordinator picks a list, tags a section, sees the count move; in a real browser, with JavaScript and without."""

from collections.abc import Iterator
from datetime import date, timedelta

import pytest
from django.conf import settings
from django.test import Client
from playwright.sync_api import Page, expect
from pytest_django.live_server_helper import LiveServer

from boucle.before.plans.enums import MilestoneType
from boucle.before.plans.models import Plan
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories.models import Territory
from tests.factories import accounts, contributions
from tests.factories import plan_law as plan_law_factories
from tests.factories import plans as plans_factories
from tests.site import axe


@pytest.fixture
def bron(transactional_db: None) -> Territory:
    return territories_actions.open_territory(territory=contributions.commune("Bron"))


def sign_in(page: Page, live_server: LiveServer, somebody: User) -> None:
    client = Client()
    client.force_login(somebody)
    value = client.cookies[settings.SESSION_COOKIE_NAME].value
    page.context.add_cookies([{"name": settings.SESSION_COOKIE_NAME, "value": value, "url": live_server.url}])


def choose_a_list(page: Page, plan: Plan) -> None:
    page.goto(f"/plans/{plan.slug}/law/")
    page.get_by_role("link", name="Choisir un référentiel").click()
    page.get_by_role("button", name="Utiliser ce référentiel").click()
    expect(page.get_by_role("alert")).to_contain_text("Choisissez un référentiel.")
    page.get_by_label("Référentiel et version").select_option("pgui:2019-07-07")
    page.get_by_role("button", name="Utiliser ce référentiel").click()
    expect(page.get_by_role("status")).to_contain_text("Le plan suit le référentiel PGUI.")
    expect(page.get_by_text("0 point sur 31 est couvert, 31 manquants")).to_be_visible()


def tag_a_section(page: Page) -> None:
    page.get_by_text("Points couverts par section").click()
    page.get_by_role("link", name="Annuaire inventé").click()
    page.get_by_label("Contacts des services de terrain").select_option("oui")
    page.get_by_label("Contacts des autorités concernées").select_option("oui")
    page.get_by_label("Schéma d’alerte").select_option("en partie")
    page.get_by_role("button", name="Enregistrer").click()
    expect(page.get_by_role("status")).to_contain_text("Les points couverts par cette section sont enregistrés")
    expect(
        page.get_by_text("0 point sur 31 est couvert, 3 en partie, 28 manquants")
    ).to_be_visible()  # the directory is still empty


def write_a_date(page: Page) -> None:
    page.get_by_role("link", name="Enregistrer une date").click()
    page.get_by_label("Ce qui s’est passé").select_option("contacts")
    page.get_by_label("Quand").fill(str(clock.today() - timedelta(days=170)))
    page.get_by_role("button", name="Enregistrer cette date").click()
    expect(page.get_by_role("region", name="Échéances légales")).to_contain_text(
        "Vérifier les contacts deux fois par an"
    )
    expect(page.get_by_role("region", name="Échéances légales")).to_contain_text("dans ")


def narrow(page: Page, plan: Plan) -> None:
    page.goto(f"/plans/{plan.slug}/law/")
    points = page.get_by_role("navigation", name="Points affichés")
    points.get_by_role("link", name="Manquant 28").click()
    expect(page.get_by_role("listitem").filter(has_text="Contacts des services de terrain")).to_have_count(0)
    expect(page.get_by_role("listitem").filter(has_text="Contacts des services spécialisés")).to_be_visible()


def run_journey(page: Page, live_server: LiveServer, place: Territory) -> None:
    Territory.objects.filter(pk=place.pk).update(country="BE")
    user = accounts.coordinator(place)
    plan = plans_factories.plan(place, user=user)
    plans_factories.section(plan, title="Annuaire inventé", content="directory")
    sign_in(page, live_server, user)
    choose_a_list(page, plan)
    tag_a_section(page)
    write_a_date(page)
    narrow(page, plan)


@pytest.mark.exhaustive  # the sweep of forms and the pages' tests send the same forms
def test_without_javascript(page_without_scripts: Page, live_server: LiveServer, bron: Territory) -> None:
    run_journey(page_without_scripts, live_server, bron)


def pages(plan: Plan) -> Iterator[str]:
    section = plan_law_factories.tagged(
        plans_factories.section(plan, content="cards"), "command-post", part=("means-own",), code="pcs"
    )
    yield f"/plans/{plan.slug}/law/"
    yield f"/plans/{plan.slug}/law/?show=missing"
    yield f"/plans/{plan.slug}/law/lists/"
    yield f"/plans/{plan.slug}/law/lists/pcs/{plan_law_factories.PCS[2]}/"
    yield f"/plans/{plan.slug}/law/dates/"
    yield f"/s/{section.contribution.reference}/points/"


@pytest.mark.look
def test_every_page_of_the_law_is_accessible_and_fits_a_telephone(
    page: Page, live_server: LiveServer, bron: Territory
) -> None:
    plan = plan_law_factories.plan_with_checklist(plans_factories.plan(bron), "pcs", plan_law_factories.PCS[1])
    plan_law_factories.stored(plan, "psc", date(2020, 1, 1))
    plan_law_factories.fact(plan, MilestoneType.ADOPTED, date(2020, 1, 1), "arrêté inventé")
    sign_in(page, live_server, plans_factories.manager(plan))
    for url in pages(plan):
        page.goto(url)
        axe.assert_accessible(page, dark=url.endswith("law/"))
        page.set_viewport_size({"width": 375, "height": 800})
        assert page.evaluate("document.documentElement.scrollWidth") <= 375
        page.set_viewport_size({"width": 1280, "height": 800})
