"""A new site with no address base gives two opposite orders, and suggests streets without reading numbers."""

import pytest
from playwright.sync_api import expect

from boucle.during.cases.models import Case
from boucle.during.crisis.models import Room
from boucle.during.mutual_aid.register.actions import import_people
from boucle.during.mutual_aid.register.parser import ListedPerson
from tests.before.plans.activation_journey_helpers import sign_in
from tests.conftest import open_page
from tests.during.crisis.alerts.subscribers.helpers import work
from tests.factories import accounts, address_towns, rooms, situations
from tests.site import axe
from tests.sweeps import channels

pytestmark = pytest.mark.django_db(transaction=True)
HOMES = {
    "Ana": ("+33639980001", "2 rue du Lavoir", "leave"),
    "Bob": ("+33639980002", "3 r. du four", "stay"),
    "Cléo": ("+33639980003", "derrière l’église", "unsure"),
}
SUGGESTIONS = {
    "12 rue du 8 mai 19": "12 Rue du 8 Mai 1945",
    "12 rue du 8": "12 Rue du 8 Mai 1945",
    "12 B rue du Bo": "12 B Rue du Bois",
    "bd pasteur": "Boulevard Pasteur",
    "st roch": "Place Saint-Roch",
    "soeurs": "Rue des Sœurs",
}


def import_subscribers(page, town, lines):
    page.goto(f"/t/{town.slug}/alerts/subscribers/#import")
    form = page.locator("form:has([type=file])")
    content = "\n".join(["Nom;Téléphone;Adresse", *lines]).encode()
    form.locator("[type=file]").set_input_files({"name": "a.csv", "mimeType": "text/csv", "buffer": content})
    form.locator("[name=have_agreed]").check()
    form.locator("[name=preview]").click()
    page.get_by_role("button", name="Importer").first.click()


def give_order(page, action, street):
    page.goto(f"/room/{Room.objects.get().pk}/")
    page.get_by_role("link", name="Alerter").first.click()
    page.get_by_role("link", name=action).first.click()
    page.get_by_role("group", name="Rue 1").get_by_label("Rue").fill(street)
    axe.assert_accessible(page)
    page.get_by_role("button", name="Voir qui est concerné").click()
    page.locator("[name=override_reason]").fill("Seul en mairie")
    page.locator("[name=approve]").click()
    page.wait_for_load_state()


def test_each_subscriber_script_and_public_check_gives_one_answer(browser, live_server, gateway):
    situations.loaded()
    town = address_towns.nantua(has_base=False)
    mayor = accounts.coordinator(town)
    with open_page(browser, live_server) as page:
        sign_in(page, live_server, mayor)
        lines = [f"{name};{phone};{address}" for name, (phone, address, _answer) in HOMES.items()]
        import_subscribers(page, town, lines)
        import_people(territory=town, user=mayor, people=[ListedPerson("Bob", HOMES["Bob"][1], ("0639980002",))])
        page.goto("/moderation/")
        page.get_by_role("link", name="Activer la cellule de crise").first.click()
        page.get_by_role("radio", name="Crise réelle").check()
        page.get_by_label("Que se passe-t-il").select_option(label="Feu de forêt")
        page.get_by_role("button", name="Activer").first.click()
        give_order(page, "Évacuer", "rue du Lavoir")
        work()
        give_order(page, "à l’abri", "rue du Four")
        work()
        for name, (phone, address, answer) in HOMES.items():
            texts = [channels.read(text) for number, text in gateway.sent if number == phone]
            assert texts[-1] == answer and set(texts) <= {answer, "unsure"}, name
            page.goto(f"/t/{town.slug}/alerts/")
            page.locator("[name=address]").fill(address)
            page.get_by_role("button", name="Vérifier").click()
            assert channels.read(page.locator("section[data-order]").inner_text()) == answer, name
            case = Case.objects.get(name=name, merged_into=None)
            page.goto(f"/room/{case.situation_id}/people/{case.pk}/")
            script = page.locator("section", has=page.get_by_role("heading", name="À dire")).last
            assert channels.read(script.inner_text()) == answer, name


def test_a_suggestion_completes_the_street_and_leaves_the_number_as_typed(browser, live_server):
    town = rooms.crew(place=address_towns.nantua(has_base=False)).room.situation.territory
    names = ("Rue du 8 Mai 1945", "Rue du Bois", "Boulevard Pasteur", "Place Saint-Roch", "Rue des Sœurs")
    address_towns.load_nantua([(name, "", "", "12 45", 46.16, 5.61) for name in names])
    with open_page(browser, live_server) as page:
        page.goto(f"/t/{town.slug}/evacuation/")
        field = page.locator("[name=address]")
        for typed, offered in SUGGESTIONS.items():
            field.fill(typed)
            expect(page.locator(".suggestions [role=option]")).to_have_text([offered])
        for typed in ("rue du 8 mai 45", "12 rue du 8 mai 1945"):
            field.fill(typed)
            expect(page.locator(".suggestions [role=option]")).to_have_count(0)
