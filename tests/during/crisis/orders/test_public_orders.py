"""The public pages derive from the orders in force, and nothing on them contradicts one."""

import gzip
import math
import random
import re
from datetime import timedelta
from pathlib import Path
from unittest.mock import patch

import pytest
import shapely
from django.contrib.staticfiles import finders
from django.test import Client
from playwright.sync_api import expect

from boucle.during.crisis.alerts.actions import publication
from boucle.during.crisis.enums import ZoneKind
from boucle.during.crisis.models import PublicAlert, Shelter
from boucle.foundation.core import clock
from boucle.foundation.situations import actions as situations_actions
from boucle.foundation.situations.actions import invalidate_pages
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories.addresses import refresh
from tests import scenes
from tests.during.crisis.orders.public_orders import LEAVE, alert, end, give, post, read, start_crisis
from tests.during.crisis.people.town import BRON, HOUSES
from tests.factories import addresses, contributions
from tests.site import axe

pytestmark = pytest.mark.essential

COURT, GRIMAUD = "chemin de la Court", "route de Grimaud"
WAIT, HOME = "N’évacuez que sur ordre.", "Vous pouvez rentrer chez vous"
PAGES = ("/t/bron/", "/t/bron/alerts/", "/t/bron/s/feu/")


def build_room():
    place = territories_actions.open_territory(territory=contributions.commune())
    addresses.load(HOUSES)
    room = start_crisis(place, instructions=["Restez dans un bâtiment en dur.", WAIT])
    room.shelters.create(territory=place, name="Gymnase", lat=45.74, lon=4.92, opened_at=clock.now())
    return room


@scenes.scene
def room():
    return build_room()


def read_pages(urls=PAGES):
    return [read(Client().get(url)) for url in urls]


def close(room):
    Situation.objects.filter(pk=room.pk).update(closed_at=clock.now(), closed_by=room.situation.activated_by)
    invalidate_pages(room.situation)


def test_an_order_without_an_alert_gives_its_hazard_area_instruction_and_shelter(room):
    give(room, COURT, shelter=Shelter.objects.get())
    for page in read_pages():
        assert all(each in page for each in ("Feu de forêt", COURT, "Centre d’accueil ouvert : Gymnase"))
        assert page.count(LEAVE) == 1
        assert WAIT not in page and "Restez dans" not in page
    assert f"Feu de forêt : ordre d’évacuation Uniquement : {COURT}" in read(Client().get("/t/bron/list/"))


def test_an_order_names_another_shelter_once_its_own_has_closed(room):
    closed = room.shelters.create(
        territory=room.situation.territory, name="Salle Basse", opened_at=clock.now(), closed_at=clock.now()
    )
    give(room, COURT, shelter=closed)
    assert all("ouvert : Gymnase" in page and "Salle Basse" not in page for page in read_pages())


@scenes.scene
def zone(room):
    return give(room, COURT)


@pytest.mark.parametrize("is_linked", [True, False])
def test_an_order_is_shown_once_outlives_its_alert_and_ends_with_the_return(room, zone, is_linked):
    sent = alert(room, "Évacuation du bas", f"{LEAVE}.", zone=zone if is_linked else None, streets=[COURT])
    with clock.freeze(sent.expires_at + timedelta(hours=1)):
        for page in read_pages():
            assert (page.count(LEAVE), page.count("Évacuation du bas")) == (1, 1)
            assert "Feu de forêt" in page and "renouvelée" not in page
        end(zone)
        for page in read_pages():
            assert f"{HOME} : {COURT}" in page and LEAVE not in page
        assert "Évacuation du bas" not in read(Client().get("/t/bron/list/"))
    with clock.freeze(sent.expires_at + timedelta(days=10)):
        assert not any(HOME in page or LEAVE in page for page in read_pages())


def test_an_order_outlives_its_crisis(room):
    sent = alert(room, "Évacuation du bas", f"{LEAVE}.", zone=give(room, COURT), streets=[COURT])
    close(room)
    with clock.freeze(sent.expires_at + timedelta(hours=1)):
        for page in read_pages(PAGES[:2]):
            assert LEAVE in page and "Mon adresse" in page and "Fin de la crise" not in page
        assert "Évacuation du bas" in read(Client().get("/t/bron/list/"))
        assert 'name="what"' in Client().get("/t/bron/evacuation/").text


def test_lifting_an_alert_is_no_all_clear_while_its_order_holds(room, zone):
    sent = alert(room, "Évacuation du bas", f"{LEAVE}.", streets=[COURT])
    with patch.object(publication, "_prepare_order", return_value=None):  # as an earlier release did
        publication.cancel_alert(alert=sent, user=room.situation.activated_by, reason="Erreur")
    assert all(LEAVE in page and "Fin de l’alerte" not in page for page in read_pages())


def test_the_return_leaves_out_the_streets_that_another_order_holds(room):
    both = give(room, COURT, GRIMAUD)
    alert(room, "Évacuation du bas", f"{LEAVE}.", streets=[COURT, GRIMAUD])
    give(start_crisis(room.situation.territory, "Crue"), box=(4.919, 45.734, 4.921, 45.736))
    end(both)
    for page in read_pages():
        assert f"{HOME} : {COURT} ·" in page and "Évacuation du bas" not in page
        assert page.count(LEAVE) == 1


def test_an_alert_that_is_wider_than_the_ended_order_stays_and_says_what_has_ended(room, zone):
    alert(room, "Évacuation du bas", f"{LEAVE}.", streets=[COURT, GRIMAUD])
    end(zone)
    assert LEAVE in read_pages()[0] and f"{HOME} : {COURT}" in read_pages()[0]


def test_nobody_is_told_to_go_home_while_the_whole_commune_must_leave(room):
    end(give(room, COURT))
    alert(room, "Rupture de barrage", f"{LEAVE}.")
    assert not any(HOME in page for page in read_pages())


def test_instructions_that_staff_review_under_an_order_never_contradict_it(room, zone):
    situations_actions.update_texts(situation=room.situation, instructions=["Restez chez vous.", WAIT])
    for page in read_pages(PAGES[::2]):
        assert re.search("Hors de la zone évacuée ?Restez chez vous.", page) and WAIT not in page
    situations_actions.update_texts(situation=room.situation, instructions=[f"{LEAVE} du bas.", "Écoutez la radio."])
    end(zone)
    assert not any("Écoutez la radio." in page or LEAVE in page for page in read_pages(PAGES[::2]))
    situations_actions.update_texts(situation=room.situation, instructions=["Écoutez la radio."])
    assert all("Écoutez la radio." in page for page in read_pages(PAGES[::2]))


@pytest.mark.parametrize("is_order", [True, False])
def test_an_earlier_alert_stops_saying_to_await_the_order_once_it_is_given(room, is_order):
    zone = give(room, GRIMAUD, kind=ZoneKind.CONFINED) if is_order else None
    sent = alert(room, "Incendie", "Fermez tout. Évacuez seulement sur ordre.", WAIT, zone=zone)
    dutch = sent.texts[0] | {"language": "nl", "steps": ["Sluit alles.", "Evacueer alleen op bevel."]}
    PublicAlert.objects.update(texts=[sent.texts[0], dutch])
    assert all("seulement sur ordre" in page for page in read_pages(PAGES[:2]))
    give(room, COURT)
    pages = read_pages()
    assert all("Fermez tout." in page and "sur ordre" not in page for page in pages)
    assert "Sluit alles." in pages[1] and "op bevel" not in pages[1]


def test_advice_to_wait_that_says_more_is_kept_for_those_outside_the_evacuated_area(room):
    advice = "Coupez le gaz et n’évacuez que sur ordre."
    alert(room, "Incendie", advice)
    give(room, COURT)
    assert re.search(f"Hors de la zone évacuée ?{advice}", read_pages()[0])
    alert(room, "Pont coupé", "N’évacuez pas par le pont.")
    assert re.search("Pont coupé ?N’évacuez pas par le pont", read_pages()[0])


def test_whatever_says_to_stay_in_leaves_out_the_evacuated_area(room, zone):
    give(room, COURT, GRIMAUD, kind=ZoneKind.CONFINED)
    alert(room, "Fumées", "Restez chez vous.")
    page = read_pages()[0]
    assert page.index(LEAVE) < page.index("Mettez-vous à l’abri") < page.index("Restez chez vous.")
    assert page.count("Hors de la zone évacuée") == page.count("Sauf là où") == 1


def test_the_map_shows_the_orders_and_the_open_shelters_on_cached_pages(room, zone):
    for url in PAGES[:2]:
        page = Client().get(url)
        assert 'class="zone evacuated"' in page.text and "<title>Gymnase</title>" in page.text
        assert "public" in page["Cache-Control"] and not page.cookies and "csrf" not in page.text


def test_pages_stay_light_with_a_large_hazard_zone_and_sixty_streets(room):
    rng, names = random.Random(1), [f"Rue du Général Marie-Joseph {i:03}e Régiment" for i in range(450)]
    starts = {name: (rng.uniform(45.71, 45.76), rng.uniform(4.88, 4.95)) for name in names}
    addresses.load(
        (str(n), "", name, *BRON, lat + rng.uniform(0, 0.002), lon + n * 0.0004)
        for name, (lat, lon) in starts.items()
        for n in range(1, 12, 2)
    )
    reaches = [(step * math.tau / 4000, rng.uniform(0.03, 0.04)) for step in range(4000)]
    give(room, shape=shapely.Polygon([(4.91 + r * math.cos(a), 45.73 + r * math.sin(a)) for a, r in reaches]))
    give(room, *names[:60])
    for page in (*map(Client().get, PAGES[:2]), post(room.situation.territory, "nulle part")):
        files = [Path(finders.find(each)).read_bytes() for each in re.findall(r'="/static/([^"]+)"', page.text)]
        assert 'class="zone evacuated"' in page.text and len(page.sent_content) < 50_000
        assert sum(len(gzip.compress(each)) for each in (page.sent_content, *files)) < 50_000


@pytest.mark.django_db(transaction=True)
def test_two_crises_both_start_on_the_first_phone_screen(page):
    room = build_room()
    streets = [COURT, GRIMAUD, "avenue des Grands Pins", "allée des Bruyères", "chemin du Baganais"]
    steps = [f"{LEAVE} tout de suite.", "Emportez vos papiers et vos médicaments.", "Coupez le gaz.", "Fermez à clé."]
    zone = give(room, *streets, shelter=Shelter.objects.get())
    alert(room, f"Feu de forêt : évacuez {', '.join(streets)}"[:120], *steps, zone=zone, streets=streets)
    storm = start_crisis(room.situation.territory, "Tempête", instructions=["Restez chez vous."])
    page.set_viewport_size({"width": 375, "height": 667})
    expect_both_crises(page)
    alert(storm, "Tempête : vents violents sur toute la commune", "Restez chez vous.")
    expect_both_crises(page)
    page.get_by_role("textbox", name="Mon adresse").fill("1 chemin de la Court")
    page.get_by_role("button", name="Vérifier").click()
    expect(page.get_by_role("button", name="Nous sommes partis")).to_be_visible()
    axe.assert_accessible(page)


def expect_both_crises(page):
    for url in PAGES[:2]:
        page.goto(url)
        for words in (LEAVE, "Restez chez vous."):
            expect(page.get_by_text(words)).to_be_in_viewport(ratio=1)
    page.goto(PAGES[0])
    expect(page.locator("a[href='#address']")).to_be_in_viewport(ratio=1)
    instruction = page.get_by_text("Restez chez vous.").bounding_box()
    for name in ("J’ai besoin d’aide", "112"):
        link = page.locator(".tiles").get_by_role("link", name=name)
        expect(link).to_be_in_viewport(ratio=1)
        assert link.bounding_box()["y"] >= instruction["y"] + instruction["height"]


def test_an_upgrade_links_an_old_alert_only_to_the_order_in_force_that_has_its_area(room):
    end(give(room, GRIMAUD))
    zone = give(room, COURT)
    sent = [alert(room, "Feu", step) for step in (LEAVE, LEAVE, WAIT)]
    for each, street in zip(sent, (COURT, GRIMAUD, COURT), strict=True):
        room.alerts.filter(pk=each.pk).update(streets=[street], stretches=None)
    room.zones.update(stretches=None)
    refresh.read_missing()
    assert [each.zone for each in room.alerts.order_by("pk")] == [zone, None, None]
