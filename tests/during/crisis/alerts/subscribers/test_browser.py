"""On a phone: a resident signs up, and staff draw an alert's area."""

import re

import pytest

from boucle.during.crisis.models import PublicAlert
from tests.during.crisis.alerts.subscribers.helpers import work
from tests.factories import rooms

pytestmark = pytest.mark.browser


def test_a_resident_signs_up_without_scripts_in_two_fields(page_without_scripts, gateway):
    rooms.crew()
    page = page_without_scripts
    page.goto("/t/bron/alerts/")
    page.get_by_role("main").get_by_role("link", name="Recevoir les alertes").click()
    page.get_by_label("Votre numéro de portable").fill("06 39 98 00 01")
    page.get_by_role("button", name="Recevoir le code").click()
    page.get_by_role("heading", name="Saisissez votre code").wait_for()
    work()
    page.get_by_label("Code à six chiffres").fill(re.search(r"\d{6}", gateway.sent[0][1])[0])
    page.get_by_role("button", name="Confirmer").click()
    assert "est confirmée" in page.get_by_role("heading", level=1).inner_text()


def test_an_area_is_drawn_on_the_map(page, client, live_server):
    crew = rooms.crew()
    client.force_login(crew.mayor)
    page.context.add_cookies(
        [{"name": name, "value": each.value, "url": live_server.url} for name, each in client.cookies.items()]
    )
    page.goto(f"/room/{crew.room.pk}/alerts/new/")
    page.get_by_role("radio", name="Une zone dessinée").check()
    page.get_by_role("button", name="Dessiner la zone").click()
    drawing = page.locator(".leaflet-container")
    box = drawing.bounding_box()
    for x, y in ((0.4, 0.4), (0.6, 0.4), (0.5, 0.6), (0.3, 0.7)):
        drawing.click(position={"x": box["width"] * x, "y": box["height"] * y})
    page.get_by_role("button", name="Retirer le dernier sommet").click()
    page.locator("[name=event]").select_option("flood")
    page.locator("[name=ready]").first.check()
    page.get_by_role("button", name="Vérifier avant l’envoi").click()
    page.get_by_role("heading", name="Destinataires").wait_for()
    assert len(set(PublicAlert.objects.get().polygon.split())) == 3
