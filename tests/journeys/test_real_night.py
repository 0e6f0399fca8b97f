"""A mayor alone on a phone, without JavaScript, from "the river is rising" to the debrief."""

from urllib.parse import urlsplit

import pytest
from django.urls import resolve
from playwright.sync_api import expect

from boucle.before.plans.enums import Content
from boucle.during.exchange.models import RegisteredPerson
from boucle.during.watch.models import LogEntry
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.territories import actions as territories_actions
from tests.before.plans.test_activation_journey import sign_in
from tests.conftest import open_page
from tests.factories import accounts, contributions, plan_active, plan_entries, plans

pytestmark = pytest.mark.django_db(transaction=True)
PHONE = {"width": 375, "height": 667}
MAX_SCREENS = 12


@pytest.fixture
def mayor():
    contributions.theme("hebergement")
    place = territories_actions.open_territory(territory=contributions.commune("Bron"))
    user = accounts.coordinator(place)
    plan = plans.plan(place, user=user)
    plan_active.scenario(plan, name="Crue du Rhône")
    plan_entries.entry(plan_entries.section(Content.REFUGES, plan), None, name="Gymnase Léo-Lagrange")
    contact = Contact.objects.create(
        purpose="directory", name="Odile", consent_at=clock.now(), keep_until=clock.today()
    )
    RegisteredPerson.objects.create(territory=place, contact=contact, phones=["0465710001"], confirmed_on=clock.today())
    return user


def press(page, name):
    page.get_by_role("button", name=name).first.click()
    assert page.evaluate("document.documentElement.scrollWidth") <= PHONE["width"]


def follow(page, *names):
    for name in names:
        page.get_by_role("link", name=name).first.click()


def start_and_protect(page):
    follow(page, "Activer la cellule de crise")
    page.get_by_role("radio", name="Réelle").check()
    page.get_by_label("Que se passe-t-il").select_option(label="Crue du Rhône")
    page.get_by_label("Numéro de la commune").fill("04 65 71 00 00")
    press(page, "Activer et rappeler")
    page.get_by_label("Nouvelle entrée").fill("Le quai est sous l’eau")
    page.get_by_label("Nouvelle entrée").press("Enter")
    press(page, "Gymnase Léo-Lagrange")
    page.get_by_text("Fermer une route").click()
    page.locator("#close-road [name=streets]").fill("quai Bas")
    page.locator("#close-road [name=publish]").click()
    expect(page.get_by_text("Publié").first).to_contain_text("quai Bas")
    for name in ("Carte opérationnelle", "Débriefing"):
        expect(page.get_by_role("link", name=name).first).to_be_in_viewport(ratio=1)
    follow(page, "Alerter la population")
    page.locator("[name=event]").select_option("flood")
    page.locator("[name=ready]").first.check()
    page.locator(".alert-form > .actions button").click()
    page.locator("[name=override_reason]").fill("Seul en mairie")
    page.locator("[name=approve]").click()


def take_an_urgent_call(page):
    follow(page, "Vue d’ensemble")
    page.get_by_text("Saisir un appel").click()
    page.locator(".quick-call textarea").fill("Ma mère est coincée dans la cave, l’eau monte")
    page.locator(".quick-call button").first.click()
    follow(page, "Vue d’ensemble")
    for name in ("Ma mère est coincée", "Alerte en cours", "cellule disponibles", "Alerter la population"):
        expect(page.get_by_role("link", name=name).first).to_be_in_viewport(ratio=1)


def call_report_and_debrief(page):
    press(page, "Appeler les personnes vulnérables")
    press(page, "Tout va bien")
    follow(page, "Vue d’ensemble")
    press(page, "Point de situation")
    page.locator("main textarea").first.fill("La crue est étale.")
    page.locator("button[value=ready]").click()
    press(page, "Signer")
    follow(page, "Vue d’ensemble", "Clôture")
    press(page, "Voir le récapitulatif")
    page.locator("button[value=close]").click()
    expect(page.get_by_label("Que s’est-il passé")).to_have_value("")
    page.get_by_label("Que s’est-il passé").fill("Le gymnase a ouvert en dix minutes.")
    press(page, "Enregistrer le débriefing")


def test_the_night_takes_few_screens_and_residents_get_help_on_the_first(browser, live_server, mayor):
    screens = set()
    with open_page(browser, live_server, viewport=PHONE, java_script_enabled=False) as page:
        page.on("framenavigated", lambda frame: screens.add(resolve(urlsplit(frame.url).path).view_name))
        page.set_default_timeout(60_000)  # the first page imports every view
        sign_in(page, live_server, mayor)
        page.goto("/moderation/")
        start_and_protect(page)
        with open_page(browser, live_server, viewport=PHONE) as resident:
            resident.goto("/")
            for name in ("J’ai besoin d’aide", "Lieux ouverts", "Signaler un problème", "04 65 71 00 00"):
                expect(resident.get_by_role("link", name=name).first).to_be_in_viewport(ratio=1)
            expect(resident.locator(".shelter")).to_contain_text("Gymnase Léo-Lagrange")
        take_an_urgent_call(page)
        call_report_and_debrief(page)
        expect(page.get_by_text("Le gymnase a ouvert en dix minutes.").first).to_be_visible()
    assert len(screens) + 1 <= MAX_SCREENS, screens  # the closing page has two steps
    log = "\n".join(f"{entry.text} {entry.reason}" for entry in LogEntry.objects.all())
    assert all(
        each in log for each in ("Déclenchement", "sous l’eau", "Gymnase", "quai Bas", "Campagne", "Seul en mairie")
    )
