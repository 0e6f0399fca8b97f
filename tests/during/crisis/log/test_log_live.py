"""The log in a real browser: written by keyboard alone, read at once on another open page."""

from datetime import timedelta

import pytest
from playwright.sync_api import Browser, Page, expect
from pytest_django.live_server_helper import LiveServer

from boucle.during.crisis.enums import EntryKind
from boucle.during.crisis.log.actions import entries
from boucle.during.crisis.models import LogEntry
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from tests.before.plans.entries_journey_helpers import sign_in
from tests.conftest import open_page
from tests.factories import rooms
from tests.factories.rooms import Crew
from tests.site import axe


@pytest.fixture
def crew(transactional_db: None) -> Crew:
    return rooms.crew()


def enter(page: Page, live_server: LiveServer, crew: Crew, user: User) -> None:
    page.context.set_default_timeout(60_000)  # the first pages of a server take their time
    sign_in(page, live_server, user)
    page.goto(f"/room/{crew.room.pk}/log/")


def test_entries_written_by_keyboard_alone_appear_on_another_open_page(
    browser: Browser, live_server: LiveServer, crew: Crew
) -> None:
    narrow = {"width": 375, "height": 700}
    with open_page(browser, live_server) as desk, open_page(browser, live_server, viewport=narrow) as telephone:
        enter(desk, live_server, crew, crew.phone)
        enter(telephone, live_server, crew, crew.mayor)
        desk.keyboard.type("Le pont est coupé <b>")  # the cursor is there
        desk.keyboard.press("Alt+u")
        desk.keyboard.press("Enter")
        line = telephone.locator("#ligne-1")
        expect(line).to_contain_text("Le pont est coupé <b>")
        expect(line.get_by_text("urgent", exact=True)).to_be_visible()
        decide(desk)
        expect(telephone.locator("#ligne-2")).to_contain_text("décidé par Maire")
        telephone.locator("#ligne-2 a[data-settles]").click()
        telephone.keyboard.type("C’est fait")
        telephone.keyboard.press("Enter")
        expect(desk.locator("#ligne-2")).to_contain_text("réglée par la ligne 3")
        axe.assert_accessible(telephone)
        assert telephone.evaluate("document.documentElement.scrollWidth") <= narrow["width"]
    decision = LogEntry.objects.get(number=2)
    assert (decision.kind, decision.reason, decision.sender) == (EntryKind.DECISION, "L’eau monte", "Maire")
    assert LogEntry.objects.get(number=3).settles == decision


def decide(page: Page) -> None:
    """A decision asks who and why: the cursor goes there by itself."""
    page.keyboard.type("On évacue la rue basse")
    page.keyboard.press("Alt+d")
    page.keyboard.press("Enter")
    expect(page.locator("#sender")).to_be_focused()
    page.keyboard.type("Maire")
    page.keyboard.press("Tab")
    page.keyboard.press("Tab")
    page.keyboard.type("L’eau monte")
    page.keyboard.press("Enter")
    expect(page.locator("#text")).to_have_value("")


def test_an_open_wall_catches_up_after_each_event(page: Page, live_server: LiveServer, crew: Crew) -> None:
    sign_in(page, live_server, crew.mayor)
    page.goto(f"/room/{crew.room.pk}/")
    for text in ("Rappeler la préfecture", "Rappeler l’école"):
        entries.create_entry(room=crew.room, draft=entries.EntryDraft(text, kind=EntryKind.PROMISE))
        page.get_by_role("region", name="À traiter").get_by_text(text).wait_for()


def test_unsent_input_survives_a_page_refresh(page: Page, live_server: LiveServer, crew: Crew) -> None:
    enter(page, live_server, crew, crew.phone)
    page.keyboard.type("Le pont est")
    page.keyboard.press("Alt+q")
    page.reload()
    expect(page.locator("#text")).to_have_value("Le pont est")
    expect(page.locator("[name=kind][value=question]")).to_be_checked()


def test_an_open_page_renews_its_ticket_without_losing_input(
    page: Page, live_server: LiveServer, transactional_db: None, monkeypatch: pytest.MonkeyPatch
) -> None:
    crew = rooms.crew()
    sign_in(page, live_server, crew.phone)
    page.goto(f"/room/{crew.room.pk}/log/")
    page.locator("#text").fill("Une phrase à moitié")
    later = clock.now() + timedelta(minutes=11)
    monkeypatch.setattr(clock, "now", lambda: later)  # for the server's threads too
    entries.create_entry(room=crew.room, draft=entries.EntryDraft("Plus tard"))
    expect(page.locator("#ligne-1")).to_contain_text("Plus tard", timeout=30_000)
    expect(page.locator("#text")).to_have_value("Une phrase à moitié")
