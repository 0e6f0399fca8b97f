"""A handover in a real browser."""

import pytest
from playwright.sync_api import Page, expect
from pytest_django.live_server_helper import LiveServer

from boucle.during.crisis.enums import EntryKind
from boucle.during.crisis.log.actions import entries as log_entries
from boucle.during.crisis.log.actions.entries import EntryDraft
from boucle.during.crisis.models import LogEntry
from tests.before.plans.entries_journey_helpers import sign_in
from tests.factories import rooms
from tests.site import axe


@pytest.mark.main_journey
def test_two_shifts_hand_over_on_a_telephone(page: Page, live_server: LiveServer) -> None:
    crew = rooms.crew()
    for text, kind in (("Rappeler Mme Roux", EntryKind.PROMISE), ("Le lycée a-t-il des lits ?", EntryKind.QUESTION)):
        log_entries.create_entry(room=crew.room, draft=EntryDraft(text, kind=kind), user=crew.phone, role="phone")
    page.set_viewport_size({"width": 375, "height": 800})
    sign_in(page, live_server, crew.checker)
    page.goto(f"/room/{crew.room.pk}/handover/")
    axe.assert_accessible(page)
    assert page.evaluate("document.documentElement.scrollWidth") == 375
    page.get_by_role("button", name="Je prends la relève : phone").click()
    expect(page.get_by_role("listitem").filter(has_text="phone, Checker")).to_contain_text("vous")
    entry = LogEntry.objects.order_by("number").last()
    assert entry is not None and "1 engagement, 1 question" in entry.text
