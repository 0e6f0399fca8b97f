"""A mayor alone on a phone, without JavaScript, from "the river is rising" to the debrief."""

import pytest
from playwright.sync_api import expect

from boucle.before.town.enums import Content
from boucle.during.crisis.models import LogEntry
from boucle.during.mutual_aid.models import RegisteredPerson
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.territories import actions as territories_actions
from tests.before.plans.activation_journey_helpers import sign_in
from tests.conftest import open_page
from tests.factories import accounts, contributions, plan_active, plan_entries, plans

pytestmark = pytest.mark.django_db(transaction=True)
PHONE = {"width": 375, "height": 667}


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
        link = page.get_by_role("link", name=name)
        if not link.count():  # on a phone, the rest of the menu is under the tab bar's last link
            page.get_by_role("link", name="Plus", exact=True).click()
        link.first.click()


def open_menu(page):
    page.get_by_label("Autres actions").first.click()


def start_and_protect(page):
    follow(page, "Activer la cellule de crise")
    page.get_by_role("radio", name="Crise réelle").check()
    page.get_by_label("Que se passe-t-il").select_option(label="Crue du Rhône")
    page.get_by_label("Numéro de la commune").fill("04 65 71 00 00")
    press(page, "Activer et rappeler")
    page.get_by_label("Nouvelle entrée").fill("Le quai est sous l’eau")
    page.get_by_label("Nouvelle entrée").press("Enter")
    press(page, "Gymnase Léo-Lagrange")
    open_menu(page)
    follow(page, "Fermer une route")
    page.get_by_label("Rues, une par ligne").fill("quai Bas")
    press(page, "Publier et voir")
    expect(page.get_by_role("heading", level=1)).to_contain_text("quai Bas")
    follow(page, "Synthèse", "Alerter", "Se tenir informés")
    page.locator("[name=event]").select_option("flood")
    page.locator("[name=ready]").first.check()
    press(page, "Vérifier avant l’envoi")
    page.locator("[name=override_reason]").fill("Seul en mairie")
    page.locator("[name=approve]").click()


def take_an_urgent_call(page):
    follow(page, "Synthèse")
    follow(page, "Saisir un appel")
    page.locator("[name=text]").fill("Ma mère est coincée dans la cave, l’eau monte")
    press(page, "Enregistrer")
    follow(page, "Synthèse")
    for name in ("Ma mère est coincée", "Alerter"):
        expect(page.get_by_role("link", name=name).first).to_be_in_viewport(ratio=1)


def call_report_and_debrief(page):
    page.get_by_role("listitem").filter(has_text="Appeler les personnes vulnérables").get_by_role("button").last.click()
    page.get_by_role("radio", name="Va bien").check()
    press(page, "Enregistrer")
    follow(page, "Synthèse")
    open_menu(page)
    press(page, "Point de situation")
    page.locator("main textarea").first.fill("La crue est étale.")
    page.locator("button[value=ready]").click()
    press(page, "Signer")
    follow(page, "Synthèse")
    open_menu(page)
    follow(page, "Clôture")
    page.get_by_label("Il ferme maintenant").check()
    press(page, "Voir le récapitulatif")
    page.locator("button[value=close]").click()
    expect(page.get_by_label("Que s’est-il passé")).to_have_value("")
    page.get_by_label("Que s’est-il passé").fill("Le gymnase a ouvert en dix minutes.")
    press(page, "Enregistrer le débriefing")


def test_the_night_takes_few_screens_and_residents_get_help_on_the_first(browser, live_server, mayor):
    with open_page(browser, live_server, viewport=PHONE, java_script_enabled=False) as page:
        page.set_default_timeout(60_000)  # the first page imports every view
        sign_in(page, live_server, mayor)
        page.goto("/moderation/")
        start_and_protect(page)
        with open_page(browser, live_server, viewport=PHONE) as resident:
            resident.goto("/")
            for name in ("J’ai besoin d’aide", "Lieux ouverts", "Signaler un problème", "04 65 71 00 00"):
                expect(resident.get_by_role("link", name=name).first).to_be_in_viewport(ratio=1)
            expect(resident.get_by_role("main")).to_contain_text("Gymnase Léo-Lagrange")
        take_an_urgent_call(page)
        call_report_and_debrief(page)
        expect(page.get_by_text("Le gymnase a ouvert en dix minutes.").first).to_be_visible()
    log = "\n".join(f"{entry.text} {entry.reason}" for entry in LogEntry.objects.all())
    assert all(
        each in log for each in ("Déclenchement", "sous l’eau", "Gymnase", "quai Bas", "Campagne", "Seul en mairie")
    )
