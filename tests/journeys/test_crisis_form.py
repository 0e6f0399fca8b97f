"""The crisis form in a browser: by keyboard alone for a dispatcher, and without JavaScript for a resident."""

import pytest
from playwright.sync_api import expect

from tests.before.plans.activation_journey_helpers import sign_in
from tests.conftest import open_page
from tests.during.crisis.people.news.helpers import INSIDE, build_flood, find, route
from tests.site import axe

pytestmark = pytest.mark.django_db(transaction=True)


def test_a_call_is_recorded_with_its_state_by_keyboard_in_one_submission(page, live_server):
    crew = build_flood()
    sign_in(page, live_server, crew.mayor)
    page.goto(route(crew, "call"))
    axe.assert_accessible(page)
    choice = page.locator("[name=what]").first
    position = choice.bounding_box()
    for words, key in ((INSIDE, "Tab"), ("", "ArrowDown"), ("", "Tab"), ("Dewez", "Tab"), ("2", "Enter")):
        page.keyboard.type(words)
        expect(page.get_by_text("zone à évacuer")).to_be_visible()
        assert words != INSIDE or choice.bounding_box() == position
        page.keyboard.press(key)
    expect(page.get_by_text("Consigne pour cette adresse")).to_contain_text("Évacuez maintenant")
    assert (find(crew, "Dewez").status, find(crew, "Dewez").headcount) == ("transport", 2)


def test_only_the_questions_of_the_first_answer_are_shown_without_javascript(browser, live_server):
    crew = build_flood()
    phone = {"width": 375, "height": 667}
    with open_page(browser, live_server, java_script_enabled=False, viewport=phone) as page:
        page.goto(f"/t/{crew.room.situation.territory.slug}/report/")
        shown = {"information": ["photo"], "need": ["theme", "size"], "safe": ["size", "whereabouts"]}
        for what, expected in shown.items():
            page.check(f"[name=what][value={what}]")
            assert [
                each for each in ("photo", "theme", "size", "whereabouts") if page.is_visible(f"#id_{each}")
            ] == expected
        assert page.evaluate("document.documentElement.scrollWidth") == phone["width"]
        page.get_by_label("À quelle adresse").fill(INSIDE)
        page.get_by_role("button", name="Envoyer à la commune").click()
        expect(page.get_by_text("Cette adresse est dans la zone à évacuer")).to_be_visible()
