"""Live pages in a real browser while the network or the server fails. The browser's clock is advanced."""

from collections.abc import Callable, Iterator

import pytest
from playwright.sync_api import Browser, Page, Route, expect
from pytest_django.live_server_helper import LiveServer

from boucle.before.plans.models import Activation
from boucle.commons.moderation.actions.close import close_situation
from boucle.during.crisis.log.actions import entries
from boucle.foundation.tasks import actions as tasks_actions
from boucle.foundation.territories import actions as territories_actions
from tests.before.plans.activation_journey_helpers import PHONE, sign_in
from tests.factories import contributions, plan_active, plans, rooms


class Network:
    """Stands between a page and the server; `fault` handles the requests of scripts while it is set."""

    def __init__(self, page: Page) -> None:
        self.fault: Callable[[Route], None] | None = None
        page.route(lambda url: "/static/" not in url, lambda route: self.handle(route))

    def handle(self, route: Route) -> None:
        if self.fault and route.request.resource_type == "fetch":
            self.fault(route)
        else:
            route.continue_()


FAULTS: dict[str, Callable[[Route], None]] = {
    "offline": lambda route: route.abort(),
    "502": lambda route: route.fulfill(status=502, body="Bad Gateway"),
    "captive portal": lambda route: route.fulfill(body="<html><body>Wi-Fi</body></html>"),
    "hang": lambda route: None,
}


@pytest.fixture
def phone(browser: Browser, live_server: LiveServer) -> Iterator[Page]:
    """Unlike `page`, it tolerates server errors."""
    errors: list[str] = []
    with browser.new_context(
        base_url=live_server.url, locale="fr-FR", viewport=PHONE, service_workers="block"
    ) as context:
        page = context.new_page()
        page.on("pageerror", lambda error: errors.append(str(error)))
        page.clock.install()
        yield page
    assert errors == []


@pytest.fixture
def activation(phone: Page, live_server: LiveServer) -> Activation:
    plan = plans.plan(territories_actions.open_territory(territory=contributions.commune("Bron")))
    activation = plan_active.activation(plan_active.scenario(plan))
    sign_in(phone, live_server, activation.started_by)
    phone.goto(f"/activations/{activation.pk}/board/")
    return activation


def advance_until(page: Page, condition: Callable[[], object]) -> None:
    for attempt in range(40):
        if condition():
            return
        page.clock.fast_forward(7000)
        page.wait_for_timeout(30 * (attempt + 1))  # longer and longer: a busy server must respond before the timeout
    raise AssertionError(page.locator("body").inner_text())


def test_a_tick_stays_pending_through_every_outage_and_then_arrives(phone: Page, activation: Activation) -> None:
    network, stale, writes = Network(phone), phone.locator("#stale"), phone.locator("#outbox li:has-text(' · ')")
    for task, fault in zip(plan_active.tasks(activation), FAULTS.values(), strict=True):
        network.fault = fault
        phone.locator(f"#fait-{task.pk}").click()
        advance_until(phone, stale.is_visible)
        expect(writes).to_contain_text(f"C’est fait : {task.title}")
        network.fault = None
        advance_until(phone, phone.get_by_role("button", name=f"Décocher : {task.title}").is_visible)
        advance_until(phone, stale.is_hidden)
        assert (writes.count(), task.steps.filter(target="done").count()) == (0, 1)


def test_a_pending_tick_survives_a_reload_and_its_refusal_is_shown(phone: Page, activation: Activation) -> None:
    network, task = Network(phone), plan_active.tasks(activation)[0]
    network.fault = FAULTS["502"]
    phone.locator(f"#fait-{task.pk}").click()
    phone.reload()
    tasks_actions.drop_task(task=task, by=activation.started_by, reason="Route coupée")
    network.fault = None
    advance_until(phone, phone.locator("#outbox summary", has_text="Non enregistré").is_visible)


def test_a_tick_made_while_signed_out_arrives_after_signing_in(
    phone: Page, live_server: LiveServer, activation: Activation
) -> None:
    task = plan_active.tasks(activation)[0]
    phone.context.clear_cookies()
    phone.locator(f"#fait-{task.pk}").click()
    advance_until(phone, phone.get_by_text("Votre session a expiré.").is_visible)
    sign_in(phone, live_server, activation.started_by)
    advance_until(phone, phone.get_by_role("button", name=f"Décocher : {task.title}").is_visible)


def test_the_wall_and_the_queue_refresh_without_events_and_show_outages(phone: Page, live_server: LiveServer) -> None:
    crew, network = rooms.crew(), Network(phone)
    sign_in(phone, live_server, crew.mayor)
    for path, fault in (("", "hang"), ("signals/", "502")):
        phone.goto(f"/room/{crew.room.pk}/{path}")
        phone.locator("[data-live]").evaluate("element => { element.textContent = 'outdated'; }")
        with phone.expect_request("**/*part=1"):
            phone.clock.fast_forward(30_000)
        advance_until(phone, phone.get_by_text("outdated").is_hidden)
        advance_until(phone, phone.locator("#stale").is_hidden)
        network.fault = FAULTS[fault]
        advance_until(phone, phone.locator("#stale").is_visible)
        network.fault = None
        advance_until(phone, phone.locator("#stale").is_hidden)


def test_the_log_shows_an_outage_and_catches_up(phone: Page, live_server: LiveServer) -> None:
    crew, network = rooms.crew(), Network(phone)
    sign_in(phone, live_server, crew.mayor)
    phone.goto(f"/room/{crew.room.pk}/log/")
    network.fault = FAULTS["502"]
    advance_until(phone, phone.locator("#stale").is_visible)
    entries.create_entry(room=crew.room, draft=entries.EntryDraft("La digue a cédé"))
    network.fault = None
    advance_until(phone, phone.locator("#lines").get_by_text("La digue a cédé").is_visible)
    advance_until(phone, phone.locator("#stale").is_hidden)


def test_an_open_overview_updates_its_menu_and_shows_the_closing(phone: Page, live_server: LiveServer) -> None:
    crew = rooms.crew()
    sign_in(phone, live_server, crew.mayor)
    phone.goto(f"/room/{crew.room.pk}/")
    rooms.signal(crew.room, "Une personne est coincée, elle ne respire plus")
    advance_until(phone, phone.locator(".tab-bar .count.is-danger", has_text="1").is_visible)
    close_situation(situation=crew.room.situation, by=crew.mayor)
    advance_until(phone, phone.locator(".page-header .badge", has_text="Crise clôturée").is_visible)


@pytest.mark.parametrize(("before", "after"), [("", "#menu"), ("#menu", "#contenu")])
def test_a_reload_follows_a_menu_that_opens_or_closes_meanwhile(
    phone: Page, live_server: LiveServer, before: str, after: str
) -> None:
    crew = rooms.crew()
    sign_in(phone, live_server, crew.mayor)
    phone.goto(f"/room/{crew.room.pk}/{before}")
    phone.evaluate("after => { window.isOld = true; livePage.reload(); location.hash = after }", after)
    phone.wait_for_function("() => !window.isOld")
    assert phone.url.endswith(after)
