"""A resident asks whether an address is concerned."""

import logging
from uuid import uuid4

import pytest
import shapely
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from lxml import html

from boucle.during.cases.models import Case
from boucle.during.crisis import actions
from boucle.during.crisis.enums import ZoneKind
from boucle.during.crisis.maps import actions as maps_actions
from boucle.during.crisis.maps.impact import Impact
from boucle.during.crisis.orders.address_check import check_address
from boucle.foundation.core import clock
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories.addresses import actions as addresses_actions
from boucle.foundation.territories.addresses import reader
from boucle.foundation.territories.engine.places import Place
from boucle.foundation.territories.models import Territory
from boucle.foundation.territories.queries import revision_cache
from tests import scenes
from tests.during.crisis.orders.public_orders import LEAVE, alert, ask, end, give, post, read, start_crisis
from tests.during.crisis.people import town
from tests.factories import accounts, addresses, rooms, situations, territories
from tests.factories.lesson_pages import client_for
from tests.html_forms import read_form, submit
from tests.town import checks, world

pytestmark = pytest.mark.essential

COURT, GRIMAUD = "chemin de la Court", "route de Grimaud"
TO_EVACUATE = "Cette adresse est dans la zone à évacuer"
TO_STAY = "Cette adresse est visée par un ordre de mise à l’abri"
TO_CHECK = "Cette adresse est peut-être visée par un ordre\u00a0: vérifiez-la"
AROUND_NUMBER_1 = (4.9095, 45.7290, 4.9105, 45.7296)  # with its margin, it holds the first house of the street


@scenes.scene
def room():
    return town.build().room


@pytest.fixture
def bron(room):
    return room.situation.territory


@scenes.scene
def group():
    """Lecques and Salinelles each have a rue du Pont. Villevieille has no address base."""
    territories_actions.load_territories(places=(territories.FRANCE, world.GROUP, *world.COMMUNES))
    addresses.load(
        [
            ("1", "", "Rue du Pont", "30250", "30144", "Lecques", 43.838, 4.066),
            ("1", "", "Rue du Pont", "30250", "30306", "Salinelles", 43.812, 4.066),
            ("2", "", "Rue du Lavoir", "30250", "30306", "Salinelles", 43.813, 4.067),
        ]
    )
    return territories_actions.open_territory(territory=Territory.objects.get(code=world.GROUP.code))


def list_communes():
    return [Territory.objects.get(code=each.code) for each in world.COMMUNES]


@scenes.scene
def court_order(room):
    return give(room, COURT)


def ask_as_staff(room, address):
    url = reverse("crisis:offers", args=[room.pk])
    return client_for(room.situation.activated_by).post(url, {"address": address}).json()["order"]


def test_the_call_form_gives_the_verdict_of_the_public_check(room, bron, court_order):
    give(start_crisis(bron, "Fumées"), COURT, GRIMAUD, kind=ZoneKind.CONFINED)
    homes = ("3 ch. de la Court", "2 rte de Grimaud", "2 rue des Tilleuls", "la ferme du pont")
    assert [(ask(bron, each), ask_as_staff(room, each)) for each in homes] == [
        ("leave", TO_EVACUATE),
        ("stay", TO_STAY),
        ("none", ""),
        ("unknown", TO_CHECK),
    ]


def test_the_call_form_knows_that_a_whole_commune_must_leave(room, bron):
    alert(room, "Évacuez la commune")
    assert (ask(bron, "2 rue des Tilleuls"), ask_as_staff(room, "2 rue des Tilleuls")) == ("leave", TO_EVACUATE)


def test_the_call_form_of_an_exercise_knows_only_its_own_orders(room, bron, court_order):
    played = actions.get_or_create_room(situations.exercise(bron, by=room.situation.activated_by))
    give(played, GRIMAUD)
    homes = ("3 ch. de la Court", "2 rte de Grimaud")
    assert [ask_as_staff(played, each) for each in homes] == ["", TO_EVACUATE]
    assert [ask_as_staff(room, each) for each in homes] == [TO_EVACUATE, ""]


def test_the_gravest_order_wins_across_crises_then_the_return_is_given(room, bron, court_order):
    leave = court_order
    stay = give(start_crisis(bron, "Fumées"), COURT, GRIMAUD, kind=ZoneKind.CONFINED)
    homes = ("3 ch. de la Court", "2 rte de Grimaud", "2 rue des Tilleuls")
    assert [ask(bron, each) for each in homes] == ["leave", "stay", "none"]
    end(leave)
    assert [ask(bron, each) for each in homes] == ["stay", "stay", "none"]
    end(stay)
    assert [ask(bron, each) for each in homes] == ["return", "return", "none"]


@pytest.mark.parametrize(
    "address", ["", "chez moi", "4 rue Inconnue", "2 rue des Tilleuls Oullins", "\x00<b>'%_\ud7ff", "9" * 5000]
)
def test_an_unknown_or_doubtful_address_gets_the_list_of_streets(room, bron, address):
    give(room, COURT, GRIMAUD)
    assert ask(bron, address) == "unknown"
    page = read(post(bron, address))
    assert f"{COURT}, {GRIMAUD}" in page and "Aucun ordre" not in page


def test_a_doubtful_address_is_confirmed_in_one_click(room, bron, court_order):
    [suggestion] = html.fromstring(post(bron, "2 rue des Tilleuls Oullins").text).xpath("//button[@name='spot']/@value")
    assert suggestion == "2 Rue des Tilleuls, 69500 Bron"
    assert check_address(bron, "2 rue des Tilleuls Oullins", suggestion).verdict == "none"
    assert suggestion in read(post(bron, "2 rue des tilleuls"))


def test_a_drawing_cuts_a_street_and_a_house_that_the_base_lacks_may_be_on_either_side(room, bron):
    give(room, box=AROUND_NUMBER_1)
    homes = (f"1 {COURT}", f"5 {COURT}", f"41 {COURT}", COURT, f"40 {GRIMAUD}")
    assert [ask(bron, each) for each in homes] == ["leave", "none", "unknown", "unknown", "none"]
    assert "Chemin de la Court" in read(post(bron, "ailleurs"))


def test_nobody_is_cleared_of_a_district_that_the_base_lacks(room, bron):
    give(room, "lotissement des Genêts")
    assert [ask(bron, each) for each in ("2 rue des Tilleuls", "4 lotissement des Genêts")] == ["unknown", "leave"]


@pytest.mark.parametrize("area", [[COURT], ["rue de la Court"], ["impasse Neuve", "Grimaud"], AROUND_NUMBER_1])
def test_it_agrees_with_the_list_of_people(room, bron, area):
    zone = give(room, *area) if isinstance(area, list) else give(room, box=area)
    doors = Case.objects.filter(zone=zone, kind="address").values_list("address", flat=True)
    assert {check_address(bron, each).verdict for each in doors} == {"leave"}
    streets = (COURT, "ch de la Cour", GRIMAUD, "Grimaud", "rue des Tilleuls", "impasse Neuve", "rue de la Court")
    for address in (f"{number} {street}".strip() for number in ("", 1, 2, 5, 7) for street in streets):
        if Impact(zone).judge(reader.read_address(address, bron)) is not False:
            assert check_address(bron, address).verdict != "none", address


def test_alerts_without_an_order_are_given_to_the_addresses_that_they_cover(room, bron):
    alert(room, "Tempête", "Restez chez vous.")
    alert(room, "Eau trouble", "Ne buvez pas l’eau.", streets=[GRIMAUD])
    alert(room, "Fuite", f"{LEAVE}.", circle="45.73,4.91 0.1")
    found = [read(post(bron, each)) for each in (f"1 {COURT}", f"2 {GRIMAUD}", "2 rue des Tilleuls")]
    words = (LEAVE, "Ne buvez pas", "Restez chez vous")
    assert [[each for each in words if each in page] for page in found] == [[LEAVE], [*words[1:]], [words[2]]]
    assert not any("Aucun ordre" in page for page in found)


def test_the_shelter_is_the_nearest_that_has_room_outside_every_evacuated_zone(room, bron, court_order):
    give(start_crisis(bron, "Crue"), box=(4.909, 45.733, 4.911, 45.735))
    for name, lat, fields in (
        ("Plein", 45.731, {"is_declared_full": True}),
        ("Fermé", 45.732, {"closed_at": clock.now()}),
        ("Inondé", 45.734, {}),
        ("Loin", 45.76, {}),
        ("Stade", 45.7381, {}),
    ):
        room.shelters.create(territory=bron, name=name, lat=lat, lon=4.91, opened_at=clock.now(), **fields)
    assert "Stade Centre d’accueil ouvert le plus proche, à 900 m" in read(post(bron, f"1 {COURT}"))


@pytest.mark.parametrize("status", ["left", "transport"])
def test_the_declaration_gets_the_address_without_a_url(room, bron, court_order, status):
    visitor = Client(enforce_csrf_checks=True)
    answer = post(bron, "3 ch de la court", visitor)
    listed = Case.objects.count()
    page = submit(visitor, answer, status=status)
    values = read_form(page, "what")
    assert (page.wsgi_request.get_full_path(), values["address"], values["what"]) == (
        "/t/bron/evacuation/",
        ["3 Chemin de la Court"],
        [status.replace("left", "safe")],
    )
    assert Case.objects.count() == listed and "À corriger" not in page.text
    submit(visitor, page, name="Mme Neuve")
    assert Case.objects.get(name="Mme Neuve").status == status


def test_the_address_is_kept_nowhere_and_the_answer_names_nobody(room, bron, caplog):
    give(room, COURT)
    caplog.set_level(logging.DEBUG)
    with CaptureQueriesContext(connection) as queries:
        page = post(bron, f"1 {COURT} zzsecret", Client(enforce_csrf_checks=True))
    assert {each["sql"].split()[0] for each in queries} == {"SELECT"}
    assert "no-store" in page["Cache-Control"] and not page.cookies
    tree = html.fromstring(page.text)
    kept = [caplog.text, repr(list(revision_cache.entries)), repr(page.headers), tree.findtext(".//title")]
    assert not any("zzsecret" in each for each in [*kept, *tree.xpath("//@href | //@action | //@src")])
    assert "Feraud" not in page.text
    listed, unlisted = (read(post(bron, f"{number} {COURT}")) for number in (5, 7))  # a care home, and nobody
    assert listed.replace("5 Chemin", "7 Chemin") == unlisted
    assert Client().get("/t/bron/alerts/address/?address=x")["Location"] == "/t/bron/alerts/"


def test_an_exercise_never_shows(db):
    room = rooms.crew(is_exercise=True).room
    addresses.load(town.HOUSES)
    give(room, COURT)
    assert ask(room.situation.territory, f"1 {COURT}") == "none"
    assert not any(LEAVE in Client().get(url).text for url in ("/t/bron/", "/t/bron/alerts/"))


def test_a_group_s_order_holds_one_commune_s_street_and_not_its_namesake(group):
    lecques, salinelles, villevieille = list_communes()
    give(start_crisis(group), "rue du Pont, Lecques")
    questions = {
        (lecques, "1 rue du Pont"): "leave",
        (salinelles, "1 rue du Pont"): "none",
        (salinelles, "1 rue du Pont, Lecques"): "leave",
        (lecques, "1 rue du Pont, 30250 Salinelles"): "none",
        (villevieille, "1 rue du Pont"): "none",
        (group, "1 rue du Pont"): "unknown",
        (group, "2 rue du Lavoir"): "unknown",  # Villevieille may have one too
        (group, "2 rue du Lavoir, Salinelles"): "none",
    }
    assert {each: ask(*each) for each in questions} == questions
    with checks.without_caches():
        assert {each: ask(*each) for each in questions} == questions
    assert [LEAVE in Client().get(f"/t/{each.slug}/").text for each in (group, lecques, salinelles)] == [1, 1, 0]
    assert 'action="/t/lecques/evacuation/"' in post(salinelles, "1 rue du Pont, Lecques").text


def test_a_commune_s_order_spares_its_neighbour_and_needs_no_address_base(group):
    lecques, _salinelles, villevieille = list_communes()
    zone = give(start_crisis(villevieille), "rue du Pont")
    homes = ((villevieille, "1 rue du Pont"), (villevieille, "1 rue Haute"), (lecques, "1 rue du Pont"))
    assert [ask(*each) for each in homes] == ["leave", "unknown", "none"]
    assert ask(group, "1 rue du Pont") == "unknown"
    end(zone)
    assert [ask(*each) for each in homes] == ["return", "return", "none"]


def test_belgian_addresses_put_the_number_last(db, tmp_path):
    trooz = Place("BE-62122", "Trooz", "commune", "BE", within=("BE",), lat=50.57, lon=5.69)
    territories_actions.load_territories(places=[Place("BE", "Belgique", "country", "BE"), trooz])
    place = territories_actions.open_territory(territory=Territory.objects.get(code=trooz.code))
    houses = [(50.57, 12, 1, "Rue de la Vesdre"), (50.58, 3, 2, "Grand'Rue"), (50.59, 7, 3, "Kerkstraat")]
    lines = [
        f"0,0,{lat},5.69,{n},,{n},62122,,Trooz,,4870,,,{key},,{name},,BE-WAL,current" for lat, n, key, name in houses
    ]
    path = tmp_path / "best.csv"
    path.write_text("\n".join([addresses.BEST_HEADER, *lines, ""]), encoding="utf-8")
    addresses_actions.load_addresses(paths=[path])
    give(start_crisis(place), "rue de la Vesdre", "Kerkstraat")
    homes = ("Rue de la Vesdre 12, 4870 Trooz", "rue de la Vesdre, 12 bte 3", "Kerkstraat 7", "Grand'Rue 3")
    assert [ask(place, each) for each in homes] == ["leave", "leave", "leave", "none"]


@pytest.mark.parametrize("is_public", [True, False])
def test_a_flood_and_a_closed_road_are_shown_only_while_they_are_public(room, bron, is_public):
    give(room, GRIMAUD)
    user = accounts.coordinator(bron)
    line = {"type": "LineString", "coordinates": [[4.915, 45.733], [4.917, 45.734]]}
    drafts = (
        maps_actions.ZoneDraft(uuid4(), ZoneKind.FLOOD, COURT, streets=[COURT]),
        maps_actions.ZoneDraft(uuid4(), ZoneKind.ROAD, "le pont", shape=shapely.geometry.shape(line)),
    )
    zones = [maps_actions.create_zone(room=room, user=user, draft=each, is_public=is_public) for each in drafts]
    signs = ('class="zone flood" d="M', 'class="zone road" d="M', "est en zone inondée")
    page = post(bron, f"1 {COURT}").text
    assert [each in page for each in signs] == [is_public] * 3
    assert "est en zone inondée" not in post(bron, "2 rue des Tilleuls").text
    for zone in zones:
        maps_actions.end_zone(zone=zone, user=user)
    page = post(bron, f"1 {COURT}").text
    assert not any(each in page for each in signs)
