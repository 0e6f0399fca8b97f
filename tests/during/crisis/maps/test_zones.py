"""The operational map: zones, their notices and their impact."""

import re
from datetime import timedelta
from uuid import uuid4

import pytest
from django.urls import reverse
from playwright.sync_api import expect

from boucle.before.dominos.power_cut import actions as power_cut_actions
from boucle.before.town.enums import Content
from boucle.commons.moderation.actions import close
from boucle.during.crisis import actions
from boucle.during.crisis.alerts.actions import outdated, publication
from boucle.during.crisis.geometry import shapes
from boucle.during.crisis.maps import actions as maps_actions
from boucle.during.crisis.maps.impact import Impact
from boucle.during.crisis.models import AlertSubscriber, Notice, PublicAlert, Zone
from boucle.during.crisis.workspace import queries as workspace_queries
from boucle.during.crisis.workspace.actions import closure
from boucle.during.mutual_aid.calls import actions as calls_actions
from boucle.during.mutual_aid.enums import Outcome
from boucle.during.mutual_aid.models import Campaign, RegisterAccess, RegisteredPerson
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import jobs
from boucle.foundation.tasks.models import Task
from tests import scenes
from tests.during.crisis.maps.zones_helpers import HOUSES, list_names, post_zone, register
from tests.factories import addresses, dominos, plan_entries, plans, rooms, situations

pytestmark = pytest.mark.django_db

SQUARE = "45.7297,4.9097 45.7297,4.9103 45.7303,4.9103 45.7303,4.9097"


@scenes.scene
def staff():
    return rooms.crew()


@pytest.fixture
def crew(staff, client):
    client.force_login(staff.mayor)
    return staff


def act(client, zone, **fields):
    return client.post(reverse("crisis:act_on_zone", args=[zone.room_id, zone.pk]), fields, follow=True)


def test_named_streets_are_published_and_ended_in_one_action_each_with_no_data(client, crew):
    assert "Les rues ne sont pas chargées" in client.get(reverse("crisis:map", args=[crew.room.pk])).text
    for _attempt in range(2):
        page = post_zone(client, crew, kind="road", streets="12 rue du Moulin, quai Bas", publish=1).text
    zone = Zone.objects.get()
    assert (
        zone.streets == ["rue du Moulin", "quai Bas"] and crew.room.entries.filter(text__contains="Moulin").count() == 1
    )
    assert all(words in page for words in ("registre est vide", "Aucun plan", "Aucun inventaire", "est inscrit"))
    assert "Concernés" not in page
    while jobs.process_outbox():
        pass
    assert "quai Bas" in client.get(reverse("crisis:notices", args=["bron"]), {"sujet": "road"}).text
    assert "faute de localisation" in client.get(reverse("crisis:map", args=[crew.room.pk])).text
    assert zone.notice.contribution.title in client.get(reverse("crisis:handover", args=[crew.room.pk])).text
    act(client, zone, end=1)
    act(client, zone, end=1)
    assert not Notice.objects.published().exists() and Notice.objects.get().until is not None
    assert crew.room.entries.filter(text__contains="Moulin").count() == 2


def test_the_map_links_to_another_crisiss_zone_that_it_cannot_draw(client, crew):
    post_zone(client, crew, kind="flood", streets="quai Bas")
    storm = actions.get_or_create_room(situations.situation(crew.room.situation.territory, by=crew.mayor))
    [item] = client.get(reverse("crisis:map", args=[storm.pk])).context["unlocated"]
    assert client.get(item.url).context["zone"] == Zone.objects.get()


def test_a_drawing_finds_people_sites_subscribers_and_failures_and_acts_on_them(client, crew):
    place = crew.room.situation.territory
    addresses.load(HOUSES)
    register(crew)
    dominos.town(place)
    section = plan_entries.section(Content.STAKES, plans.plan(place))
    plan_entries.entry(section, name="Ehpad du Moulin", address="3 rue du Moulin", lat=None, lon=None)
    plan_entries.entry(section, name="Camping", address="", lat=None, lon=None)
    for lat, lon in ((45.73, 4.91), (45.75, 4.95), (None, None)):
        times = {"created_at": clock.now(), "confirmed_at": clock.now()}
        AlertSubscriber.objects.create(territory=place, channel="sms", destination=str(lat), lat=lat, lon=lon, **times)
    page = post_zone(client, crew, drawing=SQUARE, publish=1).text
    zone = Zone.objects.get()
    impact = Impact(zone, crew.mayor)
    assert "Rue du Moulin" in zone.title and impact.addresses == {"Rue du Moulin": 2}
    assert (list_names(impact.people.inside), list_names(impact.people.unlocated)) == (["Ana", "Bob"], ["Eva", "Fred"])
    assert "Eva Inconnue" in page and "Dan Ailleurs" not in page
    assert RegisterAccess.objects.filter(action="view").get().count == 4
    assert [len(each) for each in (impact.sites.inside, impact.sites.unlocated)] == [1, 1]
    assert [len(each) for each in (impact.subscribers.inside, impact.subscribers.unlocated)] == [1, 1]
    minutes = {
        each.service.code: round((each.at - zone.created_at).total_seconds() / 60) for each in impact.cascade.failures
    }
    assert minutes == {"feeder": 0, "pump": 0, "mast": 30, "water": 70, "secret1": 120, "secret2": 120}
    for _attempt in range(2):
        act(client, zone, call=1, unlocated=1)
        client.post(reverse("crisis:zone", args=[crew.room.pk, zone.pk]), {"role": "Voirie"})
    assert Campaign.objects.get().callees.count() == 4 and Task.objects.count() == 6
    assert not crew.room.entries.filter(text__contains="cachée").exists()
    url = reverse("crisis:write_alert", args=[crew.room.pk]) + f"?zone={zone.pk}"
    initial = client.get(url).context["form"].initial
    client.post(url, {**initial, "expires_at": initial["expires_at"].isoformat()})
    assert PublicAlert.objects.get().polygon


def test_without_an_inventory_a_flood_stops_the_sites_of_the_power_cut_test(client, crew):
    addresses.load(HOUSES)
    plan = plans.plan(crew.room.situation.territory)
    plan_entries.entry(
        plan_entries.section(Content.STAKES, plan), name="Forage", variety="network", lat=45.73, lon=4.91
    )
    answers = {"duration": 180, "water": "tower", "water_reserve": 60, "radio": "no", "devices": 0}
    power_cut_actions.save_answers(plan=plan, user=plan.created_by, answers=answers)
    assert "Eau du robinet" in post_zone(client, crew, drawing=SQUARE).text


def test_a_drawing_is_on_the_overview_and_its_public_map_shows_nothing_else(client, crew):
    place = crew.room.situation.territory
    addresses.load(HOUSES)
    dominos.town(place)
    section = plan_entries.section(Content.STAKES, plans.plan(place))
    plan_entries.entry(section, name="Ehpad du Moulin", address="3 rue du Moulin", lat=None, lon=None)
    post_zone(client, crew, drawing=SQUARE, publish=1)
    zone = Zone.objects.get()
    client.post(reverse("crisis:zone", args=[crew.room.pk, zone.pk]), {"role": "Voirie"})
    crew.room.shelters.create(territory=place, name="Gymnase", lat=45.731, lon=4.912, opened_at=clock.now())
    board = client.get(reverse("crisis:board", args=[crew.room.pk])).text
    assert all(f'class="{name}"' in board for name in ("street", "zone flood", "spot-task", "spot-shelter"))
    client.logout()
    public = client.get(reverse("crisis:notice", args=[zone.notice.contribution.reference])).text
    assert 'class="zone flood"' in public and "spot-" not in public


def test_a_zone_calls_again_only_those_who_were_safe(client, crew):
    register(crew)
    territory, people = crew.room.situation.territory, RegisteredPerson.objects.all()
    first = calls_actions.start_campaign(territory=territory, user=crew.mayor, name="Tous", script="", people=people)
    post_zone(client, crew, streets="rue du Moulin")
    act(client, Zone.objects.get(), call=1)
    assert Campaign.objects.get() == first
    calls_actions.record_call(callee=first.callees.get(contact__name__startswith="Ana"), outcome=Outcome.FINE)
    act(client, Zone.objects.get(), call=1)
    assert list_names(Campaign.objects.exclude(pk=first.pk).get().callees.all()) == ["Ana"]
    figure = client.get(reverse("crisis:board", args=[crew.room.pk])).context["figures"][0]
    assert (figure.label, figure.count) == ("À confirmer", len(people))


def test_a_named_street_matches_written_addresses_without_an_address_base(client, crew):
    register(crew)
    post_zone(client, crew, streets="rue du Moulin entre le pont et la gare")
    people = Impact(Zone.objects.get(), crew.mayor).people
    assert (list_names(people.inside), list_names(people.unlocated)) == (["Ana", "Cléo", "Fred"], ["Bob", "Dan", "Eva"])
    assert not Notice.objects.exists()


def test_a_service_that_is_down_shows_what_fails_next_and_stays_private(client, crew):
    pump = dominos.town(crew.room.situation.territory).services.get(code="pump")
    page = post_zone(client, crew, publish=1, **{"outage-service": pump.pk}).text
    assert "Eau du Thier" in page and "Relais du Ry" not in page and not Notice.objects.exists()


def test_reopening_a_road_asks_to_update_the_alert_that_names_it(client, crew):
    post_zone(client, crew, kind="road", streets="rue de Keralvé", publish=1)
    text = {"language": "fr", "event": "Crue", "headline": "Évitez la rue de Keralvé", "steps": ["Faites un détour."]}
    draft = publication.AlertDraft(uuid4(), [text], clock.now(), clock.now() + timedelta(hours=3), event="flood")
    alert = publication.create_alert(room=crew.room, user=crew.press, draft=draft)
    alert = publication.approve_alert(alert=alert, user=crew.mayor)
    maps_actions.end_zone(zone=Zone.objects.get(), user=crew.mayor)
    [question] = outdated.list_open_questions(alert)
    assert question.priority and "toujours publiée" in question.text
    publication.cancel_alert(alert=alert, user=crew.mayor, reason="Route rouverte")
    assert outdated.list_open_questions(alert) == []


def test_a_crossing_outline_keeps_both_of_its_parts(client, crew):
    page = post_zone(client, crew, streets="Le Bas", drawing="45.73,4.91 45.74,4.92 45.73,4.92 45.74,4.91").text
    shape = shapes.load_shape(Zone.objects.get().geometry)
    assert "se croise" in page and len(shape.geoms) == 2 and shapes.format_alert_polygon(shape)


@pytest.mark.parametrize("drawing", ["45.7,4.9 45.8,4.9", "1,1 2,2 3,3", "nan,1 2,2 3,1", "x", SQUARE])
def test_a_bad_or_unnamed_drawing_is_returned_with_its_input(client, crew, drawing):
    response = post_zone(client, crew, drawing=drawing)
    assert response.status_code == 422 and f'value="{drawing}"' in response.text and not Zone.objects.exists()


def test_an_exercise_publishes_names_and_calls_nobody(client):
    crew = rooms.crew(is_exercise=True)
    client.force_login(crew.mayor)
    register(crew)
    page = post_zone(client, crew, streets="rue du Moulin", publish=1).text
    act(client, Zone.objects.get(), call=1)
    assert not re.search(r"\bAna\b", page) and not Notice.objects.exists() and not Campaign.objects.exists()


def test_only_those_who_may_publish_change_what_the_public_reads(client, crew):
    post_zone(client, crew, streets="rue du Moulin", publish=1)
    client.force_login(crew.phone)
    assert post_zone(client, crew, streets="quai Bas", publish=1).status_code == 403
    assert act(client, Zone.objects.get(), end=1).status_code == 403
    client.force_login(crew.outsider)
    assert client.get(reverse("crisis:zone", args=[crew.room.pk, Zone.objects.get().pk])).status_code == 403


def test_closing_ends_only_the_chosen_zones_and_the_others_can_be_ended_later(client, crew):
    for name in ("rue du Moulin", "quai Bas"):
        post_zone(client, crew, kind="road", streets=name, publish=1)
    first, second = Zone.objects.all()
    situation = crew.room.situation
    assert len(workspace_queries.load_open_inventory(crew.room).notices) == 2
    choices = closure.ClosingChoices(notice_ids=frozenset({first.notice_id}))
    situation = closure.close_situation(situation=situation, user=crew.mayor, choices=choices)
    close.process_closing(situation=situation)
    assert [notice.zone for notice in Notice.objects.published()] == [second]
    assert Zone.objects.get(ended_at=None) == second
    page = client.get(reverse("moderation:situation_reopen", args=[situation.territory.slug, situation.slug])).text
    assert reverse("crisis:act_on_zone", args=[crew.room.pk, second.pk]) in page
    act(client, second, end=1)
    assert not Notice.objects.published().exists()


@pytest.mark.browser
def test_a_zone_is_drawn_on_a_phone(page, client, crew, live_server):
    addresses.load(HOUSES)
    page.context.add_cookies(
        [{"name": name, "value": each.value, "url": live_server.url} for name, each in client.cookies.items()]
    )
    page.goto(reverse("crisis:map", args=[crew.room.pk]))
    page.get_by_label("Zone inondée").check()
    page.get_by_role("button", name="Tracer sur la carte").click()
    for x, y in ((100, 80), (220, 80), (220, 200), (100, 200)):
        page.locator(".leaflet-container").click(position={"x": x, "y": y})
    page.get_by_label("Rues, une par ligne").fill("Le Bas")
    page.get_by_role("button", name="Publier et voir").click()
    page.get_by_role("link", name="Visible du public", exact=True).wait_for()
    assert len(Zone.objects.get().geometry["coordinates"][0]) == 5
    page.goto(reverse("crisis:map", args=[crew.room.pk]))
    expect(page.locator(".leaflet-container .zone.flood")).to_be_visible()
    page.get_by_role("checkbox", name="Zone inondée").uncheck()
    expect(page.locator(".leaflet-container :is(.zone.flood, .spot-flood)")).to_have_count(0)
    expect(page.get_by_role("button", name="Tracer sur la carte")).to_be_hidden()
    page.get_by_role("link", name="Fermer une route ou une zone").click()
    expect(page.get_by_role("button", name="Tracer sur la carte")).to_be_visible()


@pytest.mark.parametrize("kind", ["road", "flood"])
def test_a_drawing_outside_the_territory_is_refused(client, crew, kind):
    response = post_zone(client, crew, kind=kind, streets="Le Bas", drawing="14.6,-61.1 14.7,-61.1 14.7,-61.0")
    assert response.status_code == 422 and not Zone.objects.exists()
