"""Propose, in a real browser: no account, with scripts and without; then the private link."""

import re
from pathlib import Path

import pytest
from django.core.cache import cache
from playwright.sync_api import Page, expect

from boucle.foundation.guard import actions, rules
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import rules as lifecycle_rules
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.messages.models import OutgoingEmail
from boucle.foundation.territories.models import Territory
from tests.factories import accounts
from tests.factories import initiatives as initiatives_factories
from tests.site import axe
from tests.site.form_delay import backdate_form

pytestmark = pytest.mark.django_db(transaction=True)
PROPOSE = "/t/metropole-de-lyon/propose/"


@pytest.fixture(autouse=True)
def lyon() -> Territory:
    cache.clear()
    return initiatives_factories.metropole()


def fill(page: Page) -> None:
    page.goto(PROPOSE)
    page.get_by_label("Un titre court").fill("Recharge de téléphones au garage")
    page.locator("select[name=theme]").select_option(label="Recharger un appareil")
    page.get_by_label("Description de l’aide").fill("Quatre prises sur batterie solaire, café offert.")
    page.get_by_label("Adresse").fill("4 impasse des Lampistes")
    page.get_by_label("Commune").fill("Bron")
    page.locator("summary").get_by_text("Horaires", exact=True).click()
    page.get_by_label("De (facultatif)", exact=True).fill("09:00")
    page.get_by_label("À (facultatif)", exact=True).fill("14:00")
    page.get_by_label("Courriel", exact=False).last.fill("lampistes@garage.example")
    page.get_by_label("J’accepte").check()
    backdate_form(page)


def propose_and_follow(page: Page) -> Contribution:
    fill(page)
    page.get_by_role("button", name="Envoyer ma fiche").click()
    expect(page.get_by_role("heading", level=1)).to_have_text("Merci, nous avons bien reçu votre fiche")
    row = Contribution.objects.get(title="Recharge de téléphones au garage")
    expect(page.get_by_text(row.reference)).to_be_visible()
    page.get_by_role("link", name="Suivre ma fiche").click()
    expect(page.get_by_text("Des référents la relisent.")).to_be_visible()
    page.get_by_role("link", name="Corriger").click()
    page.get_by_label("Un titre court").fill("Recharge au garage des Lampistes")
    page.get_by_role("button", name="Envoyer la correction").click()
    expect(page.get_by_role("heading", level=1)).to_have_text("Recharge au garage des Lampistes")
    page.get_by_role("link", name="Retirer", exact=True).click()
    page.get_by_role("button", name="Retirer", exact=True).click()
    expect(page.get_by_text("Vous l’avez retirée")).to_be_visible()
    row.refresh_from_db()
    assert row.state == State.WITHDRAWN
    return row


@pytest.mark.main_journey
def test_somebody_proposes_follows_corrects_and_withdraws_with_scripts(page: Page) -> None:
    propose_and_follow(page)


def test_somebody_proposes_follows_corrects_and_withdraws_without_scripts(page_without_scripts: Page) -> None:
    propose_and_follow(page_without_scripts)


def test_an_error_links_to_its_field_and_preserves_the_input(page_without_scripts: Page) -> None:
    page = page_without_scripts
    fill(page)
    page.get_by_label("À (facultatif)", exact=True).fill("08:00")
    page.get_by_role("button", name="Envoyer ma fiche").click()
    alert = page.get_by_role("alert")
    expect(alert).to_contain_text("Un champ est à corriger")
    alert.get_by_role("link").first.click()
    expect(page).to_have_url(re.compile("#id_closes$"))
    expect(page.get_by_label("Un titre court")).to_have_value("Recharge de téléphones au garage")
    page.get_by_label("À (facultatif)", exact=True).fill("14:00")
    page.get_by_role("button", name="Envoyer ma fiche").click()
    expect(page.get_by_role("heading", level=1)).to_have_text("Merci, nous avons bien reçu votre fiche")


def test_similar_fiches_appear_while_somebody_types(page: Page, lyon: Territory) -> None:
    other = initiatives_factories.published(lyon, title="Recharge de téléphones, garage des Lampistes")
    page.goto(PROPOSE)
    page.get_by_label("Un titre court").fill("Recharge de téléphones au garage")
    page.get_by_label("Description de l’aide").click()
    expect(page.locator("#proches").get_by_role("link", name=other.title)).to_be_visible()


def test_without_scripts_similar_fiches_are_shown_once_before_sending(
    page_without_scripts: Page, lyon: Territory
) -> None:
    initiatives_factories.published(lyon, title="Recharge de téléphones, garage des Lampistes")
    page = page_without_scripts
    fill(page)
    page.get_by_role("button", name="Envoyer ma fiche").click()
    expect(page.get_by_role("alert")).to_contain_text("Une fiche ressemble à la vôtre")
    expect(page.get_by_label("Un titre court")).to_have_value("Recharge de téléphones au garage")
    page.get_by_role("button", name="Envoyer quand même").click()
    expect(page.get_by_role("heading", level=1)).to_have_text("Merci, nous avons bien reçu votre fiche")


def test_a_draft_is_stored_on_the_device_only_on_request_and_cleared_once_sent(page: Page) -> None:
    fill(page)
    page.reload()
    expect(page.get_by_label("Un titre court")).to_have_value("")
    fill(page)
    page.get_by_role("button", name="Enregistrer le brouillon").click()
    page.goto(PROPOSE)
    expect(page.get_by_label("Un titre court")).to_have_value("Recharge de téléphones au garage")
    expect(page.locator("select[name=theme] option:checked")).to_have_text("Recharger un appareil")
    backdate_form(page)
    page.get_by_role("button", name="Envoyer ma fiche").click()
    expect(page.get_by_role("heading", level=1)).to_have_text("Merci, nous avons bien reçu votre fiche")
    page.goto(PROPOSE)
    expect(page.get_by_label("Un titre court")).to_have_value("")


def test_a_photo_is_sent_with_its_description(page: Page, tmp_path: Path) -> None:
    file = tmp_path / "porte.jpg"
    file.write_bytes(initiatives_factories.build_image())
    fill(page)
    page.get_by_text("Pour qui, âge des enfants, photo").click()
    page.get_by_label("Une photo").set_input_files(file)
    page.get_by_label("Description de la photo").fill("Une porte verte")
    page.get_by_role("button", name="Envoyer ma fiche").click()
    expect(page.get_by_role("heading", level=1)).to_have_text("Merci, nous avons bien reçu votre fiche")
    assert Contribution.objects.get().initiative.photo_key


def test_on_a_busy_network_the_browser_solves_a_proof_of_work_even_over_http(page: Page) -> None:
    insecure = "delete Crypto.prototype.subtle;"  # localhost is a secure context; a server on a local network is not
    page.add_init_script(insecure)
    page.context.route(
        "**/proof.js", lambda route: route.fulfill(body=insecure + route.fetch().text(), content_type="text/javascript")
    )
    for _ in range(rules.PROOF_THRESHOLD):
        actions.record_submission(network=rules.hash_network("127.0.0.1"))
    fill(page)
    page.get_by_role("button", name="Envoyer ma fiche").click()
    expect(page.get_by_role("heading", level=1)).to_have_text("Merci, nous avons bien reçu votre fiche", timeout=60_000)


def test_on_a_busy_network_without_scripts_an_email_link_confirms(page_without_scripts: Page) -> None:
    for _ in range(rules.PROOF_THRESHOLD):
        actions.record_submission(network=rules.hash_network("127.0.0.1"))
    page = page_without_scripts
    fill(page)
    page.get_by_role("button", name="Envoyer ma fiche").click()
    expect(page.get_by_role("heading", level=1)).to_have_text("Dernière étape : ouvrez votre courriel")
    page.goto(OutgoingEmail.objects.get().once["private_path"])
    page.get_by_role("button", name="Envoyer ma fiche").click()
    expect(page.get_by_role("heading", level=1)).to_have_text("Merci, nous avons bien reçu votre fiche")


def test_a_referents_question_is_answered(page_without_scripts: Page, lyon: Territory) -> None:
    made = initiatives_factories.proposed(lyon)
    by = lifecycle_rules.Principal(user=accounts.coordinator(lyon))
    lifecycle_actions.return_to_author(contribution=made.contribution, by=by, question="À quelle heure ouvrez-vous ?")
    page = page_without_scripts
    page.goto(f"/follow/{made.secret}/")
    expect(page.get_by_text("À quelle heure ouvrez-vous ?").first).to_be_visible()
    page.get_by_role("link", name="Répondre et corriger").click()
    page.get_by_label("Message aux référents").fill("De midi à deux heures.")
    page.get_by_role("button", name="Envoyer la correction").click()
    expect(page.get_by_text("Des référents la relisent.")).to_be_visible()


def test_one_click_confirms_that_a_fiche_is_still_true(page_without_scripts: Page, lyon: Territory) -> None:
    made = initiatives_factories.proposed(lyon)
    initiatives_factories.publish(made, lyon)
    page = page_without_scripts
    page.goto(f"/follow/{made.secret}/verify/")
    page.get_by_role("button", name="Oui, toujours d’actualité").click()
    expect(page.get_by_text("votre fiche est notée comme vérifiée aujourd’hui")).to_be_visible()


@pytest.mark.look
def test_pages_of_proposing_are_accessible_wide_narrow_and_dark(page: Page, lyon: Territory) -> None:
    made = initiatives_factories.proposed(lyon)
    row = initiatives_factories.publish(made, lyon)
    private, public = f"/follow/{made.secret}/", f"/f/{row.reference}/"
    for path in (private, f"{private}revise/", f"{private}erase/", f"{public}message/", f"{public}claim/", PROPOSE):
        page.goto(path)
        axe.assert_accessible_and_fits_a_phone(page)
    page.get_by_role("button", name="Envoyer ma fiche").click()
    expect(page.get_by_role("alert")).to_be_visible()
    axe.assert_accessible_and_fits_a_phone(page)
    fill(page)
    page.get_by_label("Un titre court").fill("Quatre prises au garage")  # unlike the published fiche
    page.get_by_role("button", name="Envoyer ma fiche").click()
    expect(page.get_by_role("heading", level=1)).to_have_text("Merci, nous avons bien reçu votre fiche")
    axe.assert_accessible_and_fits_a_phone(page)


def test_a_point_is_put_on_a_map_by_a_press_or_by_keyboard(page: Page, lyon: Territory) -> None:
    page.goto(PROPOSE)
    page.get_by_text("Dates, position sur la carte, accès").click()
    page.get_by_role("button", name="Placer sur une carte").click()
    place = page.get_by_role("application")
    expect(place).to_be_focused()
    page.keyboard.press("Enter")
    expect(page.get_by_label("Point précis")).to_have_value(re.compile(r"^45\.\d{5}, 4\.\d{5}$"))
    before = page.get_by_label("Point précis").input_value()
    place.click(position={"x": 120, "y": 120})
    expect(page.get_by_label("Point précis")).not_to_have_value(before)
