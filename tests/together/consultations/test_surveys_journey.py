"""A field survey on a phone without network."""

from datetime import timedelta

from playwright.sync_api import expect

from boucle.foundation.core import clock
from boucle.together.consultations.models import Interview, Passage
from boucle.together.consultations.surveys import actions
from tests.before.plans.entries_journey_helpers import sign_in
from tests.factories import accounts, mutual_aid
from tests.foundation.offline.journey_helpers import STORED, wait_for, wait_for_banner, wait_until_saved
from tests.site import axe

NOTES = "Plus d'eau.\n\nToujours pas d'eau"
A_WEEK_LATER = "{ const now = Date.now; Date.now = () => now() + 7 * 24 * 3600 * 1000; }"
RECORD_MANY = """async count => {
    const form = document.querySelector("form[data-draft]");
    for (let number = 0; number < count; number++) {
        form.querySelector("[name=site]").click();
        form.elements.name.value = `Personne ${number}`;
        const cleared = new Promise(done => form.addEventListener("reset", () => setTimeout(done), { once: true }));
        // Or the tab could close while drafts are still being written and deleted.
        const stored = new Promise(done => form.addEventListener("outbox:queued", e => done(e.detail.waitFor)));
        form.requestSubmit();
        await cleared;
        await stored;
    } }"""
COUNT_STORED = "async () => [(await outboxStore.list()).own.length, (await outboxStore.listDrafts()).length]"
SELECT_LAST_WORD = (
    """({ lastChild: text }) => getSelection().setBaseAndExtent(text, text.length - 3, text, text.length)"""
)


def reopen(page, path, script=""):
    """Close the tab, and with it all that is not on the device's disk."""
    page.close()
    other = page.context.new_page()
    other.add_init_script(script or ";")
    other.goto(path)
    return other


def test_a_phone_keeps_a_draft_and_fifty_interviews_for_a_week_and_sends_each_once(
    page_with_worker, live_server, proxy, transactional_db
):
    page, place = page_with_worker, mutual_aid.place()
    user = accounts.coordinator(place)
    survey = actions.create_survey(
        territory=place, user=user, title="Coupure", purpose="Comprendre", sites=["Centre"], questions=["Racontez"]
    )
    interviews = f"/surveys/{survey.pk}/interviews/"
    grid = f"{interviews}new/"
    sign_in(page, live_server, user)
    page.goto(interviews)
    wait_until_saved(page, grid, "/offline/")
    assert not page.evaluate("path => caches.match(path).then(Boolean)", interviews)

    proxy.fault = "502"
    page.goto(grid)
    page.get_by_label("Centre").check()
    page.locator("[name=has_consent]").check()
    page.get_by_label("Racontez").fill(NOTES)
    wait_for(page, lambda: "Toujours" in str(page.evaluate("outboxStore.listDrafts()")))
    assert "Toujours" not in page.evaluate(STORED)
    page = reopen(page, grid)
    expect(page.get_by_label("Racontez")).to_have_value(NOTES)
    axe.assert_accessible(page)
    page.get_by_role("button", name="Enregistrer", exact=True).click()
    expect(page.get_by_label("Mode de recueil")).to_be_focused()
    page.keyboard.type("Oral\n")
    expect(page.get_by_label("Racontez")).to_be_empty()
    page.evaluate(RECORD_MANY, 49)
    wait_for(page, lambda: page.evaluate(COUNT_STORED) == [50, 0])

    page = reopen(page, grid, A_WEEK_LATER)
    wait_for_banner(page, "50")
    proxy.fault = "lost"
    page.evaluate("outbox.flush()")
    wait_for(page, Interview.objects.exists)
    page = reopen(page, interviews, A_WEEK_LATER)
    proxy.fault = ""
    page.evaluate("outbox.flush()")
    wait_for(page, lambda: page.evaluate(COUNT_STORED) == [0, 0])
    assert Interview.objects.count() == len(set(Interview.objects.values_list("name"))) == 50
    first = Interview.objects.get(consent_at__isnull=False)
    assert first.consent_at < clock.now() - timedelta(days=6)

    page.goto(f"{interviews}{first.pk}/")
    page.locator("[data-passage]").evaluate(SELECT_LAST_WORD)
    expect(page.get_by_label("Passage")).to_have_value("eau")
    page.get_by_label("Code").fill("Eau")
    page.get_by_role("button", name="Appliquer le code").click()
    expect(page.locator("mark")).to_have_text("eau")
    assert Passage.objects.get().start == NOTES.rindex("eau")
