"""The directory in a real browser, without scripts: presented, moderated, suggested, introduced by two."""

import re

import pytest
from django.core import mail
from playwright.sync_api import Page, expect
from pytest_django.live_server_helper import LiveServer

from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import rules
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.messages import jobs as messages_jobs
from boucle.foundation.territories.models import Territory
from tests.factories import accounts, actors, contributions, search
from tests.site import axe
from tests.site.form_delay import backdate_form

pytestmark = pytest.mark.django_db(transaction=True)


def present(page: Page, place: Territory) -> None:
    """Somebody who seeks water, under the name that they chose."""
    page.goto(f"/t/{place.slug}/consultations/")
    page.get_by_role("main").get_by_role("link", name="Qui fait quoi").click()
    page.get_by_role("link", name="Se présenter").first.click()
    page.get_by_label("vous-même").check()
    page.get_by_label("Nom affiché").fill("Léa Pré")
    page.get_by_label("Type d’acteur").select_option(label="recherche")
    page.get_by_label("En quelques lignes").fill("J’étudie ce que les habitants savent de leur eau.")
    page.get_by_label("Ce que vous cherchez").fill("Un réservoir où mesurer.")
    page.get_by_text("Thèmes de vos besoins").click()
    page.get_by_role("group", name="Sur quels thèmes cherchez-vous").get_by_label("Trouver de l’eau").check()
    page.get_by_label("Votre adresse électronique").fill("lea@acteurs.example")
    page.get_by_label("J’accepte que ces informations").check()
    backdate_form(page)
    page.get_by_role("button", name="Envoyer").click()
    expect(page.get_by_role("heading", level=1)).to_have_text("Merci, nous avons bien reçu votre page")


def publish(place: Territory) -> None:
    row = Contribution.objects.get(title="Léa Pré")
    lifecycle_actions.publish(contribution=row, by=rules.Principal(user=accounts.coordinator(place)))
    search.work()


def find_email_link(live_server: LiveServer, word: str) -> str:
    messages_jobs.send_due()
    found = [re.search(rf"/{word}/[^/\s]+/", str(email.body)) for email in mail.outbox]
    return live_server.url + next(each[0] for each in reversed(found) if each is not None)


@pytest.mark.exhaustive  # the sweep of forms and the pages' tests send the same forms
def test_two_who_did_not_know_each_other_are_introduced(page_without_scripts: Page, live_server: LiveServer) -> None:
    page, place = page_without_scripts, actors.place()
    contributions.theme()
    actors.practitioner("Régie des eaux", email="regie@acteurs.example")
    present(page, place)
    page.get_by_role("link", name="Ma page privée").click()
    private = page.url
    publish(place)
    page.goto(f"/t/{place.slug}/actors/?cherche=eau")
    page.get_by_role("link", name="Léa Pré", exact=True).click()
    expect(page.get_by_text("Un réservoir où mesurer.")).to_be_visible()
    page.goto(private)
    expect(
        page.get_by_text("Vous cherchez : « Trouver de l’eau », « réservoir ». Régie des eaux le propose.")
    ).to_be_visible()
    page.get_by_role("link", name="Demander à être mis en relation").click()
    page.get_by_label("Votre message").fill("Pourrais-je mesurer la pression chez vous ?")
    backdate_form(page)
    page.get_by_role("button", name="Envoyer le message").click()
    expect(page.get_by_text("Votre message à Régie des eaux est en attente")).to_be_visible()
    page.goto(find_email_link(live_server, "meeting"))
    expect(page.get_by_text("Pourrais-je mesurer la pression chez vous ?")).to_be_visible()
    page.get_by_role("button", name="Accepter").click()
    expect(page.get_by_role("heading", level=1)).to_have_text("Vous voilà en relation")
    mail.outbox.clear()
    messages_jobs.send_due()
    bodies = {email.to[0]: str(email.body) for email in mail.outbox}
    assert "regie@acteurs.example" in bodies["lea@acteurs.example"]
    assert "lea@acteurs.example" in bodies["regie@acteurs.example"]


@pytest.mark.look
def test_every_directory_page_is_accessible(page: Page, live_server: LiveServer) -> None:
    place = actors.place()
    one, other = actors.researcher(), actors.practitioner("Régie intercommunale des eaux du plateau de la Sauvenière")
    actors.tied(one, other[0])
    actors.asked_meeting(other, one[0])
    search.work()
    page.set_viewport_size({"width": 375, "height": 800})
    for address in (
        f"/t/{place.slug}/actors/",
        f"/t/{place.slug}/actors/ties/",
        f"/t/{place.slug}/actors/present/",
        f"/a/{other[0].contribution.reference}/",
        f"/a/{other[0].contribution.reference}/meet/",
        f"/actor/{one[1]}/",
        f"/actor/{one[1]}/tie/{other[0].contribution.reference}/",
        find_email_link(live_server, "meeting"),
    ):
        page.goto(address)
        axe.assert_accessible(page)
        assert page.evaluate("document.documentElement.scrollWidth <= window.innerWidth"), address
