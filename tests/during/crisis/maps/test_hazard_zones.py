"""A town's hazard zone: who is in it, and its use as the area of an alert or an evacuation."""

import pytest
import shapely
from django.test import Client
from django.urls import reverse

from boucle.before.plans.models import Message
from boucle.before.town.enums import Content
from boucle.before.town.models import HazardZone, Refuge, Risk, Site
from boucle.during.cases.models import Case
from boucle.during.crisis.alerts import exports, initial_data
from boucle.during.crisis.alerts.actions import publication
from boucle.during.crisis.alerts.subscribers import audience
from boucle.during.crisis.alerts.subscribers.actions import dispatch, subscriptions
from boucle.during.crisis.alerts.subscribers.recipients import list_recipients
from boucle.during.crisis.geometry import areas
from boucle.during.crisis.maps.impact import Impact
from boucle.during.crisis.models import AlertCall, AlertSubscriber, PublicAlert, Zone
from boucle.during.crisis.workspace import key_figures
from boucle.foundation.core import clock
from boucle.foundation.territories.addresses.values import Address
from tests import scenes
from tests.during.crisis.maps.zones_helpers import HOUSES, list_names, post_zone, register
from tests.factories import accounts, addresses, plan_entries, plans, rooms
from tests.html_forms import submit

pytestmark = pytest.mark.django_db
# Two banks, with the rue du Moulin's last house between them.
PARTS = [shapely.box(4.9097, 45.7297, 4.9103, 45.7303), shapely.box(4.909, 45.749, 4.911, 45.751)]


@scenes.scene
def crew():
    return rooms.crew()


@pytest.fixture
def client(client, crew):
    client.force_login(crew.mayor)
    return client


@scenes.scene
def zone(crew):
    town = crew.room.situation.territory
    addresses.load(HOUSES)
    register(crew)
    Site.objects.create(town=town, variety="school", name="École du Moulin", lat=45.73, lon=4.91)
    Site.objects.create(town=town, variety="camp", name="Camping sans adresse")
    geometry = shapely.geometry.mapping(shapely.MultiPolygon(PARTS))
    return HazardZone.objects.create(town=town, name="Les berges", hazard="flood", geometry=geometry)


def write_alert(client, crew, zone):
    url = reverse("crisis:write_alert", args=[crew.room.pk])
    submit(client, url, event="flood", steps="Montez", to="hazard", hazard_zone=zone.pk)


def test_a_zone_gives_its_addresses_places_and_people_and_what_it_could_not_locate(client, zone):
    Risk.objects.create(town=zone.town, hazard="fire", label="Feu")
    page = client.get(reverse("town:zones", args=[zone.town.slug])).text.replace("\xa0", " ")
    for words in (
        "2 adresses",
        "Rue du Moulin (2)",
        "1 lieu (et peut-être 1 de plus)",
        "Non cartographié : feu de forêt",
    ):
        assert words in page
    assert "2 personnes inscrites au registre (et peut-être 2 de plus)" in page and "Ana" not in page
    listed = client.get(reverse("mutual_aid:register", args=[zone.town.slug]), {"zone": zone.pk}).context["page"]
    assert list_names(listed) == ["Ana", "Bob", "Eva", "Fred"]


def test_a_commune_without_a_zone_reads_not_mapped(client, crew):
    for name in ("town:overview", "town:zones"):
        assert "non cartographiées" in client.get(reverse(name, args=[crew.room.situation.territory.slug])).text


def test_a_zone_is_evacuated_without_drawing_it(client, crew, zone):
    assert post_zone(client, crew, kind="road", hazard_zone=zone.pk).status_code == 422
    post_zone(client, crew, kind="evacuated", hazard_zone=zone.pk)
    evacuated = Zone.objects.get()
    assert evacuated.title.endswith("Les berges") and list_names(Impact(evacuated).people.inside) == ["Ana", "Bob"]


def test_an_alert_for_a_zone_names_it_and_spares_the_land_between_its_parts(client, crew, zone):
    write_alert(client, crew, zone)
    alert = PublicAlert.objects.get()
    area = areas.parse_polygon(alert.polygon)
    assert all(map(area.contains, PARTS)) and not area.contains(shapely.Point(4.91, 45.74))
    assert alert.texts[0]["headline"].endswith("Les berges")
    assert len(exports._build_area(alert).findall("polygon")) == 2
    publication.approve_alert(alert=alert, user=accounts.coordinator(zone.town))
    assert "<p>Rue du Moulin</p>" in Client().get(f"/t/{zone.town.slug}/alerts/").text
    initial = initial_data.build_edit_initial(alert)
    assert (initial["hazard_zone"], initial["headline"]) == (zone.pk, "")


def test_a_subscriber_who_came_before_the_address_base_is_located_by_it(crew):
    fields = {"territory": crew.room.situation.territory, "channel": "sms", "created_at": clock.now()}
    AlertSubscriber.objects.create(**fields, destination="+33639980001", address="91 rue du Moulin")
    addresses.load(HOUSES)
    assert AlertSubscriber.objects.get().lat == 45.74


def test_a_street_without_a_number_that_crosses_the_zone_is_never_taken_to_be_outside(client, crew, zone):
    far = {"lat": 45.74, "lon": 4.91}  # where the address base puts both addresses
    fields = {"territory": zone.town, "created_at": clock.now(), "confirmed_at": clock.now(), **far}
    for number, (name, address) in enumerate({"Vague": "93 rue du Moulin", "Exact": "91 rue du Moulin"}.items()):
        for channel, destination in (("sms", f"+3363998005{number}"), ("email", f"{name}@example.org")):
            AlertSubscriber.objects.create(
                **fields, name=name, address=address, channel=channel, destination=destination
            )
        Site.objects.create(town=zone.town, variety="care", name=f"Foyer {name}", address=address, **far)
    post_zone(client, crew, kind="evacuated", hazard_zone=zone.pk)
    listed = Case.objects.filter(name__regex="Vague|Exact").values_list("name", "is_unlocated")
    assert sorted(listed) == [("Foyer Vague", True), ("Vague", True)]
    write_alert(client, crew, zone)
    recipients = list_recipients(AlertSubscriber.objects.filter(name__regex="Vague|Exact"))
    assert {each.name for each in filter(audience.Audience(PublicAlert.objects.get()).includes, recipients)} == {
        "Vague"
    }


def test_a_shelter_inside_the_evacuated_zone_is_not_offered_as_ready(client, crew, zone):
    for name, lat in (("Gymnase bas", 45.73), ("Gymnase haut", 45.74)):
        Refuge.objects.create(town=zone.town, name=name, lat=lat, lon=4.91)
    post_zone(client, crew, kind="evacuated", hazard_zone=zone.pk)
    assert [each.name for each, _warning in key_figures.get_first_steps(crew.room).refuges] == ["Gymnase haut"]


def test_a_call_passes_to_the_numbers_other_address_when_one_is_removed(client, crew, zone):
    shared = {"territory": zone.town, "channel": "call", "destination": "+33465710012", "language": "fr", "name": "Noé"}
    for number in (1, 3):
        details = subscriptions.Details(**shared, location=Address(f"{number} rue du Moulin", pin=(45.73, 4.91)))
        subscriptions.enrol(details, user=crew.mayor)
    write_alert(client, crew, zone)
    publication.approve_alert(alert=PublicAlert.objects.get(), user=accounts.coordinator(zone.town))
    dispatch.queue_current_alerts(AlertSubscriber.objects.earliest("pk").pk)
    subscriptions.remove_subscribers(AlertSubscriber.objects.filter(address="1 rue du Moulin"))
    assert AlertCall.objects.get().subscriber.address == "3 rue du Moulin"


def test_the_message_of_the_crisiss_own_hazard_comes_first_even_if_it_was_added_last(crew, monkeypatch):
    section = plan_entries.section(Content.MESSAGES, plans.plan(crew.room.situation.territory))
    for position, hazard in enumerate(("", "flood", "", "", "dam"), 1):
        Message.objects.create(
            section=section, position=position, title=hazard or "Abri", text=str(position), hazard=hazard, channel="sms"
        )
    monkeypatch.setattr(initial_data, "find_hazard", lambda room: "dam")
    assert [each.title for _key, each in initial_data.list_preset_messages(crew.room)][:3] == ["dam", "Abri", "flood"]
