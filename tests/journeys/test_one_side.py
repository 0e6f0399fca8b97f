"""A new site with Bondy's real addresses evacuates one side of a street."""

import csv
import random

import pytest
from playwright.sync_api import expect

from boucle.during.cases.models import Case
from boucle.foundation.territories.addresses import actions as addresses_actions
from tests.before.plans.activation_journey_helpers import sign_in
from tests.conftest import SHARED, open_page
from tests.during.crisis.alerts.subscribers.helpers import work
from tests.factories import accounts, address_towns, rooms, situations, spellings, territories
from tests.foundation.offline.journey_helpers import wait_until_saved
from tests.site import axe

pytestmark = pytest.mark.django_db(transaction=True)
BASE = SHARED / "data/adresses-bondy-ban/adresses-93010.csv"
BONDY = territories.commune("93010", "Bondy", "93140", 50_000, 48.902, 2.483, ("FR",))
STREET = "Rue des 5 Ormes"


def list_houses(street):
    rows = csv.DictReader(BASE.read_text(encoding="utf-8").splitlines(), delimiter=";")
    return [
        spellings.House(int(row["numero"]), row["rep"], street, "93140", "Bondy")
        for row in rows
        if row["nom_voie"] == street
    ]


def import_subscribers(page, slug, homes):
    lines = ["Nom;Portable;Adresse", *(f"Foyer Essai;{phone};{address}" for phone, address in homes.items())]
    page.goto(f"/t/{slug}/alerts/subscribers/#import")
    form = page.locator("form:has([name=list])")
    form.locator("[name=list]").set_input_files(
        {"name": "a.csv", "mimeType": "text/csv", "buffer": "\n".join(lines).encode()}
    )
    form.locator("[name=have_agreed]").check()
    form.locator("[name=preview]").click()
    expect(page.get_by_text("adresse non localisée")).to_have_count(1)
    page.get_by_role("button", name="Importer").first.click()


def order_even_side(page):
    page.goto("/moderation/")
    page.get_by_role("link", name="Activer la cellule de crise").first.click()
    page.get_by_role("radio", name="Crise réelle").check()
    page.get_by_label("Que se passe-t-il").select_option("inondation")
    page.get_by_role("button", name="Activer").first.click()
    page.get_by_role("link", name="Alerter").first.click()
    page.get_by_role("link", name="Évacuer").first.click()
    row = page.get_by_role("group", name="Rue 1")
    row.get_by_label("Rue").fill("5 orm")
    page.get_by_role("option", name=STREET).click()
    axe.assert_accessible(page)
    row.get_by_label("Côté").select_option("even")
    page.get_by_role("button", name="Voir qui est concerné").click()
    page.locator("[name=override_reason]").fill("Seul en mairie")
    page.locator("[name=approve]").click()
    page.wait_for_load_state()


@pytest.mark.shared
def test_one_side_is_texted_and_listed_with_those_who_cannot_be_placed(browser, live_server, gateway):
    situations.loaded()
    bondy = address_towns.open_commune(territories.FRANCE, BONDY)
    addresses_actions.load_addresses(paths=[BASE])
    rng = random.Random(1)
    houses = list_houses(STREET)
    sample = {
        f"+336399800{at:02}": each
        for at, each in enumerate([*rng.sample(houses, 10), *list_houses("Villa Carnot")[:2]])
    }
    homes = {phone: spellings.write(house, rng) for phone, house in sample.items()} | {
        "+33639980099": "la péniche bleue"
    }
    even = [house for house in houses if house.number % 2 == 0]
    expected = {"+33639980099", *(phone for phone, house in sample.items() if house in even)}
    with open_page(browser, live_server) as page:
        sign_in(page, live_server, accounts.coordinator(bondy))
        import_subscribers(page, bondy.slug, homes)
        order_even_side(page)
        work()
        assert 1 < len(expected) < 11
        assert {number for number, _text in gateway.sent} == expected
        assert set(Case.objects.filter(kind="household").values_list("phones", flat=True)) == expected
        assert {case.address for case in Case.objects.filter(kind="address")} == {f"{h.plate} {STREET}" for h in even}
        page.goto(f"/room/{Case.objects.first().situation_id}/people/")
        page.get_by_role("link", name="1 adresse à localiser").click()
        page.get_by_role("link", name="Localiser", exact=True).click()
        page.get_by_label("Adresse", exact=True).fill(f"{even[0].plate} rue des cinq ormes")
        page.keyboard.press("Tab")
        expect(page.locator(".badge.is-success")).to_contain_text(STREET)
        axe.assert_accessible(page)
        page.get_by_role("button", name="Enregistrer").click()
        expect(page.get_by_text("Aucune adresse à localiser")).to_be_visible()


def test_a_saved_form_suggests_streets_without_a_network(page_with_worker, proxy):
    url = f"/t/{rooms.crew(place=address_towns.trooz()).room.situation.territory.slug}/evacuation/"
    page_with_worker.goto(url)
    wait_until_saved(page_with_worker, url)
    proxy.fault = "502"
    page_with_worker.goto(url)
    page_with_worker.locator("[name=address]").fill("8 fend")
    page_with_worker.get_by_role("option").click()
    expect(page_with_worker.locator("[name=address]")).to_have_value("8 Rue de la Fenderie")
