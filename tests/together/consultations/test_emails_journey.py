"""The first and the last email of a vote, opened in a real browser, on a phone."""

import re

import pytest
from django.core import mail
from playwright.sync_api import Locator, Page, ViewportSize, expect

from boucle.foundation.core import clock
from boucle.foundation.messages import jobs
from boucle.together.consultations.decisions import actions as decisions_actions
from boucle.together.consultations.enums import Access, ItemType, Method
from tests.factories import consultations as consultations_factories
from tests.site import axe
from tests.together.consultations.participants import link

pytestmark = pytest.mark.django_db(transaction=True)
PHONE: ViewportSize = {"width": 375, "height": 800}


def opened(page: Page, address: str) -> None:
    """The link of the last mail to somebody."""
    jobs.send_due()
    emails = [one for one in mail.outbox if one.to == [address]]
    page.goto(link(str(emails[-1].body)))


def press_on_first_screen(found: Locator) -> None:
    box = found.bounding_box()
    assert box is not None and box["y"] + box["height"] < 667, box
    found.click()


def test_a_vote_from_its_invitation_to_its_decision(page: Page) -> None:
    row = consultations_factories.consultation(Method.VOTE, access=Access.PANEL)
    somebody = consultations_factories.invited(row, 2)[0].panellist.contact
    assert somebody is not None
    item = consultations_factories.item(row, ItemType.PROPOSAL, "Ouvrir la salle le dimanche ?")
    consultations_factories.open_round(row, [item])
    page.set_viewport_size(PHONE)
    opened(page, somebody.email)
    expect(page.get_by_role("heading", level=1)).to_contain_text("Ouvrir la salle le dimanche")
    page.get_by_role("radio").first.check()
    page.get_by_role("button", name="Envoyer mon vote").click()
    expect(page.get_by_text("Votre feuille compte")).to_be_visible()
    page.goto("/take-part/lost/")
    page.get_by_label("Votre adresse électronique").fill(somebody.email)
    page.get_by_role("button", name="M’envoyer un nouveau lien").click()
    expect(page.get_by_role("heading", level=1)).to_have_text("Consultez votre messagerie")
    opened(page, somebody.email)  # the device finds the answer by the new link
    expect(page.get_by_text("Votre feuille compte")).to_be_visible()
    axe.assert_accessible(page)
    consultations_factories.close(row)
    outcomes = {item: decisions_actions.ItemOutcome(True, "Le vote le demande.")}
    review = clock.today().replace(year=clock.today().year + 1, day=1)
    decisions_actions.publish_decision(
        consultation=row,
        user=consultations_factories.facilitator(row),
        text="Elle ouvre.",
        review_on=review,
        outcomes=outcomes,
    )
    opened(page, somebody.email)
    expect(page.get_by_text("Elle ouvre.")).to_be_visible()
    page.get_by_role("link", name=re.compile("Voir les résultats")).first.click()
    expect(page.get_by_text("une réponse par personne invitée")).to_be_visible()


def test_one_browser_joins_an_open_vote_once(page: Page) -> None:
    """Its cookies go back to the pages that read them, and to no other."""
    row = consultations_factories.consultation(Method.VOTE)
    consultations_factories.open_round(
        row, [consultations_factories.item(row, ItemType.PROPOSAL, "Ouvrir la salle le dimanche ?")]
    )
    page.set_viewport_size(PHONE)
    for visit in range(2):
        page.goto(f"/c/{row.contribution.reference}/")
        press_on_first_screen(page.get_by_role("button", name="Participer maintenant"))
        if visit == 0:
            press_on_first_screen(page.get_by_role("link", name="Commencer"))
            page.get_by_role("radio").first.check()
            page.get_by_role("button", name="Envoyer mon vote").click()
            expect(page.get_by_text("Votre feuille compte")).to_be_visible()
    expect(page.get_by_role("heading", level=1)).to_have_text("Cet appareil participe déjà")
    page.get_by_role("link", name="Revenir à mes réponses").click()
    expect(page.get_by_text("Votre feuille compte")).to_be_visible()
    assert row.participants.count() == 1
