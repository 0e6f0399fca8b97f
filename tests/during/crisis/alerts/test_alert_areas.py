"""An order keeps its area and its end: in the log, on the home page, in later alerts and at closing."""

from datetime import timedelta
from uuid import uuid4

import pytest
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from boucle.before.plans.activation.instructions import list_first_instructions
from boucle.during.crisis.alerts import public_orders
from boucle.during.crisis.alerts.actions import publication
from boucle.during.crisis.enums import AlertChannel, CapMessageType, ZoneKind
from boucle.during.crisis.instructions import responses
from boucle.during.crisis.models import PublicAlert, Shelter, Zone
from boucle.during.crisis.open_items.queries import list_open_items
from boucle.during.crisis.reports import citations, sections
from boucle.during.crisis.shelters.actions import opening
from boucle.during.crisis.workspace.actions import start
from boucle.foundation.core import clock
from boucle.foundation.situations.actions import invalidate_pages
from boucle.foundation.situations.enums import Hazard, Nature
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories.models import Territory, Within
from tests import scenes
from tests.during.crisis.alerts.alert_areas_helpers import EVACUATION, STREETS, publish, write
from tests.during.crisis.alerts.subscribers.helpers import call_next, subscribe, work
from tests.factories import accounts, contributions, orders, rooms
from tests.factories.lesson_pages import client_for
from tests.roles import read_main, read_page

FIRE = {"headline": "Mairie : incendie.", "steps": "Abritez-vous.\nÉvacuez seulement sur ordre.", "to": "all"}


@scenes.scene
def crew() -> rooms.Crew:
    return rooms.crew()


def read_first_screen(crew):
    """Return the home page's text down to the buttons that give help."""
    text = read_main(Client().get(f"/t/{crew.room.situation.territory.slug}/", follow=True)).text
    return text.partition("J’ai besoin d’aide")[0]


def evacuate_zone(crew, streets):
    zone = Zone.objects.create(
        uid=uuid4(), room=crew.room, kind=ZoneKind.EVACUATED, title="Zone", streets=streets, created_at=clock.now()
    )
    invalidate_pages(crew.room.situation)
    return zone


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("Mairie de Bron : évacuez le secteur indiqué.", {"Evacuate"}),
        ("Quittez immédiatement votre logement", {"Evacuate"}),
        ("Évacuation du camping", {"Evacuate"}),
        ("Évacuez. Si vous ne pouvez pas, appelez le 112.", {"Evacuate"}),
        ("Évacuez le quartier même si l’eau baisse", {"Evacuate"}),
        ("Abritez-vous dans un local en dur. Évacuez seulement sur ordre.", {"Shelter"}),
        ("N’évacuez que sur ordre", set()),
        ("Préparez-vous à un ordre d’évacuation", set()),
        ("L’ordre d’évacuation est levé", set()),
    ],
)
def test_an_order_is_read_in_the_words_of_an_alert(text, expected):
    assert responses.detect_responses([text]) == expected


def test_the_log_and_the_report_name_the_streets_the_instructions_and_the_time(crew):
    publish(crew, **EVACUATION)
    entry = crew.room.entries.order_by("number").last()
    quoted = sections.quote_entry(entry, citations.get_quotable_text(entry))
    assert quoted.startswith(f"- {timezone.localtime(entry.happened_at):%d/%m %H:%M} – ")
    assert STREETS in quoted and "Prenez vos papiers." in quoted


def test_a_later_alert_leaves_out_only_those_who_surely_live_in_the_evacuated_streets(crew, gateway):
    addresses = ["4 chemin de la Court", "2 rte de Grimaud", "9 rue de Grimaud", "1 chemin de la Cour", ""]
    for index, address in enumerate(addresses):
        subscribe(crew, f"+3363998000{index}", address=address)
    evacuation = publish(crew, **EVACUATION)
    work()
    gateway.sent.clear()
    fire = publish(crew, **FIRE, without=[f"alert-{evacuation.pk}"])
    work()
    assert sorted(number[-1] for number, _text in gateway.sent) == ["2", "3", "4"]
    assert all(STREETS in text for _number, text in gateway.sent)
    gateway.sent.clear()
    publication.cancel_alert(alert=fire, user=crew.mayor, reason="Feu fixé")
    work()
    assert sorted(number[-1] for number, _text in gateway.sent) == ["2", "3", "4"]


def test_a_draft_that_says_to_stay_in_leaves_out_the_evacuated_by_itself(crew):
    publish(crew, **EVACUATION)
    review = client_for(crew.mayor).get(write(crew, **FIRE).url).text
    assert "Consignes contradictoires" not in review
    assert PublicAlert.objects.get(sent_at=None).exclusions


def test_an_evacuation_and_its_streets_lead_the_home_page_after_a_later_alert(crew):
    publish(crew, **EVACUATION)
    publish(crew, **FIRE)
    screen = read_first_screen(crew)
    assert screen.index("évacuez") < screen.index(STREETS) < screen.index("incendie")
    assert "Uniquement" in screen
    assert STREETS in read_page(Client().get("/about/", follow=True)).get("region", "Alertes").text


def test_an_evacuated_zone_without_an_alert_stays_on_the_first_screen_and_can_be_left_out(crew):
    zone = evacuate_zone(crew, ["quai Bas"])
    publish(crew, **FIRE)
    assert "quai Bas" in read_first_screen(crew)
    assert publish(crew, **FIRE, without=f"zone-{zone.pk}").exclusions[0]["streets"] == ["quai Bas"]
    order, _headline, alert = read_first_screen(crew).partition("Mairie")
    assert "Quittez la zone" in order and (order.count("quai Bas"), alert.count("quai Bas")) == (1, 0)


def test_the_exception_of_an_alert_follows_the_evacuation(crew):
    zone = evacuate_zone(crew, ["quai Bas"])
    publish(crew, **FIRE, without=f"zone-{zone.pk}")
    crew.room.zones.update(streets=["rue Neuve"])
    invalidate_pages(crew.room.situation)
    banner = read_page(Client().get("/about/", follow=True)).get("region", "Alertes").text
    for text in (read_first_screen(crew), banner):
        assert "rue Neuve" in text and "quai Bas" not in text
        assert text.partition("incendie")[2].count("zone évacuée") == 1
    crew.room.zones.update(ended_at=clock.now())
    invalidate_pages(crew.room.situation)
    screen = read_first_screen(crew)
    assert "incendie" in screen and "zone évacuée" not in screen


def test_an_alert_keeps_its_exception_in_a_commune_that_does_not_show_the_order(crew):
    zone = evacuate_zone(crew, ["quai Bas"])
    alert = publish(crew, **FIRE, without=f"zone-{zone.pk}")
    neighbour = Territory(name="Chassieu", level="commune")
    [shown] = public_orders.merge(neighbour, [public_orders.PublicOrder(zone, None)], [alert])
    assert "zone évacuée" in shown.scope


def test_the_approver_of_a_return_sees_the_alert_that_awaits_at_home(crew):
    client = client_for(crew.mayor)
    order = orders.approve(client, orders.draft_order(client, crew.room, streets="quai Bas"))
    publish(crew, **FIRE, without=f"alert-{order.pk}")
    draft = orders.draft_return(client, order.zone)
    page = read_main(client.get(reverse("crisis:alert", args=[crew.room.pk, draft.pk]))).text
    assert "Une autre alerte" in page and "Abritez-vous." in page


def test_the_choice_of_recipients_decides_which_area_fields_count(crew):
    assert write(crew, **{**FIRE, "to": "streets"}).status_code == 422
    assert publish(crew, **FIRE, streets="rue oubliée", polygon="illisible").streets == []


def test_the_first_screen_names_the_open_shelter_once_the_named_one_closes(crew):
    for name in ("Salle des fêtes", "Gymnase Nord"):
        client_for(crew.mayor).post(f"/room/{crew.room.pk}/shelters/", {"name": name})
    publish(crew, **{**FIRE, "steps": "Centre d’accueil ouvert\u00a0: Salle des fêtes"})
    opening.close_shelter(shelter=Shelter.objects.get(name="Salle des fêtes"), user=crew.mayor)
    screen = read_first_screen(crew)
    assert "Gymnase Nord" in screen and screen.count("Salle des fêtes") == 1


def test_a_person_not_reached_stays_open_after_the_alert_expires_until_it_is_lifted(crew):
    subscribe(crew, "+33465710004", AlertChannel.CALL, name="Odette Arnaud")
    alert = publish(crew, **EVACUATION)
    work()
    silent = publish(crew, f"?after={alert.pk}", is_silent="on")
    with clock.freeze(clock.now() + timedelta(hours=9)):
        work()
        assert [group.count for group in list_open_items(kind="alert_calls")] == [1]
        page = call_next(client_for(crew.mayor), crew.room)
        assert "Odette Arnaud" in read_page(page).names("heading")[0]
        publication.cancel_alert(alert=silent, user=crew.mayor, reason="Fin")
        assert not list_open_items(kind="alert_calls")


def test_closing_offers_the_all_clear_of_an_expired_alert(crew, gateway):
    subscribe(crew, "+33639980001")
    alert, situation = publish(crew, **FIRE), crew.room.situation
    work()
    url = reverse("moderation:situation_close", args=[situation.territory.slug, situation.slug])
    with clock.freeze(clock.now() + timedelta(hours=9)):
        client = client_for(crew.mayor)
        assert "incendie" in read_main(client.get(url)).text
        assert "sans fin d’alerte" in client.post(url, {"step": "close_if_unchanged"}).text
        client.post(url, {"step": "close", "end_alerts": alert.pk})
        work()
    assert alert.followed_by.get().type == CapMessageType.CANCEL and "Fin" in gateway.sent[-1][1]


@pytest.mark.parametrize("hazard", Hazard.values)
def test_every_hazard_has_public_instructions(crew, hazard):
    found = list_first_instructions(territory=crew.room.situation.territory, template=None, hazard=hazard, name="")
    assert len(found) >= 3 and "{" not in "".join(found)


def test_a_wildfire_starts_with_its_instructions(crew):
    draft = start.CrisisDraft("Feu de forêt", Nature.REAL, uuid4(), distinct_from=crew.room.pk)
    situation = start.start_crisis(territory=crew.room.situation.territory, user=crew.mayor, draft=draft)
    assert "Restez dans un bâtiment en dur" in situation.instructions[1]


def test_a_commune_of_a_wider_open_territory_shows_its_own_crisis(db):
    commune = contributions.commune()
    wider = Within.objects.get(inside=commune, distance=1).outside
    territories_actions.open_territory(territory=wider)
    draft = start.CrisisDraft("Feu de forêt", Nature.REAL, uuid4())
    start.start_crisis(territory=commune, user=accounts.coordinator(wider), draft=draft)
    page = read_main(Client().get(f"/t/{commune.slug}/", follow=True))
    assert page.all("link", "J’ai besoin d’aide") and "Restez dans un bâtiment en dur" in page.text
