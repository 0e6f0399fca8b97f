"""On a phone, the main action is on the first screen."""

import pytest
from playwright.sync_api import Browser, Locator, Page
from pytest_django.live_server_helper import LiveServer

from boucle.foundation.situations.enums import Nature
from boucle.foundation.territories import actions as territories_actions
from tests.before.plans.activation_journey_helpers import sign_in
from tests.conftest import open_page
from tests.factories import contributions, plans
from tests.factories import plan_active as plan_active_factories

pytestmark = pytest.mark.django_db(transaction=True)
PHONE = {"width": 375, "height": 667}


def is_on_first_screen(page: Page, found: Locator) -> bool:
    box = found.first.bounding_box()
    assert box is not None and page.evaluate("scrollY") == 0
    return box["y"] + box["height"] <= PHONE["height"]


def test_a_resident_annotates_and_a_role_ticks_without_scrolling(browser: Browser, live_server: LiveServer) -> None:
    place = territories_actions.open_territory(territory=contributions.commune("Bron"))
    row = plan_active_factories.scenario(plans.plan(place, introduction="Pour les soirs d’hiver."))
    plan_active_factories.inject(row, minutes=0)
    section = plans.section(row.plan, title="Eau potable", text="Le réservoir tient une heure. " * 200)
    activation = plan_active_factories.activation(row, nature=Nature.REAL)  # displayed above every page
    with open_page(browser, live_server, viewport=PHONE) as page:
        page.goto(f"/s/{section.contribution.reference}/")
        assert is_on_first_screen(page, page.get_by_role("link", name="Annoter cette section"))
        sign_in(page, live_server, plans.manager(row.plan))
        page.goto(f"/activations/{activation.pk}/board/")
        assert is_on_first_screen(page, page.get_by_role("button", name="Fait"))
