"""The SMS, the list of people, the doors and the residents' check read one address in one way."""

import zlib

import pytest
from django.apps import apps
from django.test import Client
from django.urls import reverse
from lxml import html

from boucle.before.town.models import Site
from boucle.during.cases import queries, tally
from boucle.during.cases.actions import erasure
from boucle.during.cases.models import Case
from boucle.during.crisis.alerts.subscribers.actions import dispatch
from boucle.during.crisis.instructions.areas import build_zone_area
from boucle.during.crisis.models import AlertSubscriber, PublicAlert, Team, Zone
from boucle.during.crisis.people import doors, timeline
from boucle.during.crisis.people.actions import mentions, new_cases
from boucle.during.mutual_aid.models import Need
from boucle.during.mutual_aid.register import actions as register_actions
from boucle.during.mutual_aid.register.parser import ListedPerson
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.personal_data.actions import columns
from boucle.foundation.sms.models import OutgoingSms
from boucle.foundation.territories.addresses import reader, refresh, stored
from tests import scenes
from tests.during.crisis.alerts.subscribers.helpers import subscribe
from tests.during.crisis.orders.public_orders import ask
from tests.factories import address_towns, orders, rooms
from tests.factories.lesson_pages import client_for
from tests.html_forms import submit

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("gateway")]
HOMES = {"Ana": "2 rue du Lavoir", "Bob": "r. du lavoir 3", "Cléo": "2 rue du Four appt 3", "Dan": "5 route du Col"}
DRAWING = "46.148,5.598 46.152,5.598 46.152,5.608 46.148,5.608"


def build(place, homes):
    crew = rooms.crew(place=place)
    for at, (name, address) in enumerate(homes.items()):
        subscribe(crew, f"+3363998000{at}", name=name, address=address)
    return crew


@scenes.scene
def crew():
    return build(address_towns.nantua(), HOMES)


def route(crew, name, *args):
    return reverse(f"crisis:{name}", args=[crew.room.pk, *args])


def list_texted(alert=None):
    dispatch.queue_next_chunks()
    sent = OutgoingSms.objects.filter(batch=f"alert:{(alert or PublicAlert.objects.first()).pk}")
    return sorted(AlertSubscriber.objects.filter(destination__in=sent.values("number")).values_list("name", flat=True))


def list_ordered():
    """A question mark follows those who are only perhaps inside."""
    cases = Case.objects.filter(instruction="leave").exclude(name="")
    return sorted(case.name + "?" * case.is_unlocated for case in cases)


def ask_all(crew, homes=None):
    return [ask(crew.room.situation.territory, each) for each in homes or HOMES.values()]


def list_unplaced(crew):
    return [case.name for case in queries.select_unplaced(crew.room.situation)]


def list_rows(crew, street):
    found = doors.list_doors(list(queries.select_doors(crew.room.situation, [street])))
    return {door.title: [each.flat_title for each in door.flats] for door in found}


@pytest.mark.parametrize(
    ("line", "inside", "door_count"),
    [
        ("rue du Lavoir côté pair", ["Ana"], 3),
        ("rue du Lavoir entre le pont et la mairie", ["Ana", "Bob"], 5),
        ("rue du Lavoir - rue du Four", ["Ana", "Bob", "Cléo"], 8),
        ("route de la Cluse", [], 6),
    ],
)
def test_an_order_texts_lists_and_tells_the_same_people(crew, mayor, line, inside, door_count):
    orders.give_order(mayor, crew.room, streets=line)
    assert list_texted() == [*inside, "Dan"]
    assert list_ordered() == [*inside, "Dan?"]
    assert ask_all(crew) == [*("leave" if name in inside else "none" for name in list(HOMES)[:3]), "unknown"]
    assert Case.objects.filter(kind="address").count() == door_count


@pytest.mark.parametrize("area", [{"streets": "rue Longue côté pair"}, {"to": "polygon", "polygon": DRAWING}])
def test_the_shortcuts_for_large_towns_agree_with_the_one_test(crew, mayor, area):
    for address in ("52 rue Longue", "3 rue Longue", "rue Longue", "", "le moulin"):
        subscribe(crew, "+33639980050", address=address)
        subscribe(crew, "+33639980051", address=address, lat=46.15, lon=5.604)
        subscribe(crew, "+33639980052", address=address, lat=46.17, lon=5.63)
    AlertSubscriber.objects.filter(name="Dan").update(address_parts=None)
    zone = build_zone_area(orders.give_order(mayor, crew.room, **area))
    rows = AlertSubscriber.objects.all()
    expected = {each.pk: zone.contains(each.location) for each in rows}
    assert set(expected.values()) == {True, False, None}
    assert dict.fromkeys(expected, False) | dict(zone.judge_rows(rows, "pk", zone.contains)) == expected
    near = rows.exclude(zone.match_far_houses())
    assert {expected[each.pk] for each in rows if each not in near} == {False}


def answer_question(mayor, crew, line, answer):
    page = orders.draft_order(mayor, crew.room, streets=line)
    [name] = html.fromstring(page.text).xpath("//input[@type='radio'][@value=$answer]/@name", answer=answer)
    assert not PublicAlert.objects.exists()
    return orders.give_order(mayor, crew.room, streets=line, **{name: answer})


def test_the_author_chooses_among_the_streets_that_a_line_may_mean(crew, mayor):
    zone = answer_question(mayor, crew, "impasse du Lavoir côté impair", "Rue du Lavoir côté impair")
    assert zone.streets == ["Rue du Lavoir côté impair"]
    assert list_texted() == ["Bob", "Dan"]


def test_a_line_that_is_published_unmatched_clears_nobody_and_is_not_asked_about_again(crew, mayor):
    zone = answer_question(mayor, crew, "le bas du village", "-")
    assert ask_all(crew) == ["unknown"] * 4
    assert list_texted() == list(HOMES)
    orders.give_order(mayor, crew.room, zone=zone, streets="le bas du village\nrue du Four")
    assert list_ordered() == ["Ana?", "Bob?", "Cléo", "Dan?"]


def test_each_side_of_a_street_is_ordered_and_sent_home_on_its_own(crew, mayor):
    even, odd = "Rue du Lavoir côté pair", "Rue du Lavoir côté impair"
    zone = orders.give_order(mayor, crew.room, streets=even)
    assert orders.draft_order(mayor, crew.room, zone=zone, row0_side="odd").status_code == 422
    orders.give_order(mayor, crew.room, zone=zone, streets=f"{even}\n{odd}")
    end = orders.order_return(mayor, zone, [even])
    assert ask_all(crew)[:2] == ["return", "leave"]
    assert list_ordered() == ["Bob", "Dan?"]
    assert list_texted(end) == ["Ana", "Dan"]  # Dan's condition now names the odd side alone
    assert list_texted(orders.order_return(mayor, zone)) == ["Bob", "Dan"]


def test_a_drawing_reassures_only_a_sure_address(crew, mayor):
    orders.give_order(mayor, crew.room, to="polygon", polygon=DRAWING)
    doubtful = ["5 route du Col", "50 rue des Tanneurs", "3/52 rue Longue"]
    sure = ["2 rue du Four appt 3", "5 route du Col, Les Rives"]
    assert ask_all(crew, doubtful + sure) == ["unknown"] * 3 + ["none", "leave"]
    page = Client().post(
        reverse("crisis:check_address", args=[crew.room.situation.territory.slug]), {"address": doubtful[1]}
    )
    assert (
        html.fromstring(page.text).xpath("//button[@name='spot']/@value")[0] == "50 Avenue des Tanneurs, 01130 Nantua"
    )


@pytest.mark.parametrize(
    ("answer", "street"),
    [
        ({"spot": "5 Route du Col, Les Rives, 01130 Nantua"}, "Route du Col (Les Rives)"),
        ({"point": "46.15, 5.60041"}, "Route du Col (Les Rives)"),
        ({"spot": "5 Route du Col, Le Haut, 01130 Nantua"}, ""),
        ({"point": "46.16, 5.63"}, ""),
        ({"is_elsewhere": "on"}, ""),
    ],
)
def test_a_member_places_an_address_once_and_a_reload_keeps_it(crew, mayor, answer, street):
    orders.give_order(mayor, crew.room, to="polygon", polygon=DRAWING)
    case = Case.objects.get(name="Dan")
    url = route(crew, "party_place", case.pk)
    assert url in mayor.get(route(crew, "unplaced")).text
    assert client_for(crew.outsider).post(url, answer).status_code in (403, 404)
    assert mayor.post(url, {"address": case.address}).status_code == 422
    mayor.post(url, {"address": case.address, **answer})
    address_towns.load_nantua()
    case.refresh_from_db()
    assert (case.address, case.street, list_unplaced(crew)) == (HOMES["Dan"], street, [])
    assert list_ordered() == ["Dan"] * bool(street)
    orders.give_order(mayor, crew.room, streets="rue du Four")
    assert list_texted() == ["Cléo"]


def test_the_end_of_one_order_is_not_sent_to_whoever_may_be_under_another(crew, mayor):
    zone = orders.give_order(mayor, crew.room, streets="rue du Four")
    orders.give_order(mayor, crew.room, to="polygon", polygon=DRAWING)
    assert list_texted(orders.order_return(mayor, zone)) == ["Cléo"]


@pytest.mark.parametrize("is_team_sent_first", [True, False])
def test_a_placed_address_reaches_the_rescue_team_and_the_search(crew, mayor, is_team_sent_first):
    call = {"text": "Je suis bloqué", "place": "près du pont", "name": "Eva", "is_urgent": "on", "origin": "phone"}
    mayor.post(route(crew, "call"), call)
    case = Case.objects.get()
    steps = [("party_place", {"address": "lavoir 4"}), ("party_team", {"title": "Secours", "to": "Bravo"})]
    for name, fields in reversed(steps) if is_team_sent_first else steps:
        assert mayor.post(route(crew, name, case.pk), fields).status_code == 302
    assert "4 Rue du Lavoir (près du pont)" in Client().get(Team.objects.get().path).text
    assert list(queries.search(crew.room.situation, "4 rue du Lavoir")) == [case]


def test_a_call_for_transport_is_saved_before_its_address_is_questioned(crew, mayor, client):
    orders.give_order(mayor, crew.room, to="polygon", polygon=DRAWING)
    url = reverse("crisis:declare", args=[crew.room.situation.territory.slug])
    answers = {"what": "transport", "name": "Eva", "address": "3/52 rue Longue"}
    receipt = submit(client, url, **answers)
    mentions.catch_up()
    assert list_unplaced(crew) == ["Dan", "Eva"]
    assert client.post(url, {"receipt": "forged"}).status_code == 404
    submit(client, receipt, spot="52 Rue Longue, 01130 Nantua")
    assert list_rows(crew, "Rue Longue") == {"52 Rue Longue, Eva, « 3/52 rue Longue »": []}
    assert Case.objects.get(name="Eva").status == "transport"


def test_a_request_for_help_is_saved_and_its_receipt_leads_to_the_question(crew, client):
    url = f"/t/{crew.room.situation.territory.slug}/evacuation/"
    answers = {"what": "need", "text": "Du pain", "theme": "manger", "phone": "0639980077", "address": HOMES["Dan"]}
    receipt = submit(client, url, **answers)
    [link] = html.fromstring(receipt.text).xpath("//a[.='Vérifier l’adresse']/@href")
    page = client.get(link)
    submit(client, page, spot=html.fromstring(page.text).xpath("//*[@name='spot']/@value")[1])
    assert Need.objects.get().contribution.contacts.get().location.short_label == "5 Route du Col, Les Rives"


def test_a_missing_man_is_at_his_house_not_his_box_and_clearing_it_does_not_find_him(db):
    homes = {"Léa": "Grand'Rue 1", "Luc": "Rue de la Fenderie 8/1", "Zoé": "8 r. Fenderie bte 2"}
    crew = build(address_towns.trooz(), homes)
    mayor = client_for(crew.mayor)
    street = "Rue de la Fenderie"
    orders.give_order(mayor, crew.room, streets=street)
    call = {"text": "Sans nouvelles de son frère", "place": f"{street} 8 bte 3", "is_urgent": "on", "origin": "phone"}
    mayor.post(route(crew, "call"), call)
    man = Case.objects.get(status="help")
    assert (man.number, list_texted()) == (8, ["Luc", "Zoé"])
    assert list_rows(crew, street) == {f"{n} {street}": ["Luc, bte 1", "Zoé, bte 2"] * (n == 8) for n in range(1, 9)}
    mayor.post(route(crew, "door_streets"), {"name": "A", "streets": [street]})
    team = Team.objects.get()
    for door in Case.objects.filter(kind="address", number__in=(3, 8)):
        url = reverse("crisis:door", args=[team.pk, team.link_key, door.pk])
        submit(Client(), url, status="left")
    assert Case.objects.get(pk=man.pk).status == "help"
    orders.give_order(mayor, crew.room, streets="Grand'Rue")
    orders.give_order(mayor, crew.room, kind="confined", streets="Grand'Rue\nRue du Rivage")
    assert list_texted() == []


def test_a_site_evacuates_without_an_address_base_and_follows_it_when_it_comes(db):
    crew = build(address_towns.nantua(has_base=False), HOMES | {"Eva": "Rue du Lavoir, 2"})
    mayor = client_for(crew.mayor)
    orders.give_order(mayor, crew.room, streets="rue du Lavoir côté pair")
    assert list_texted() == ["Ana", "Cléo", "Dan", "Eva"]
    assert list_ordered() == ["Ana", "Cléo?", "Dan?", "Eva"]
    assert list_rows(crew, "rue du Lavoir") == {"rue du Lavoir côté pair": [], "2 rue du Lavoir": ["Ana", "Eva"]}
    mayor.post(route(crew, "door_streets"), {"name": "A", "streets": ["rue du Lavoir"]})
    address_towns.load_nantua()
    assert list_rows(crew, "Rue du Lavoir")["2 Rue du Lavoir"] == ["Ana", "Eva"]
    assert "4bis Rue du Lavoir" in Client().get(Team.objects.get().path).text
    assert ask_all(crew) == ["leave", "none", "none", "unknown"]
    assert (tally.count_cases(crew.room.situation).addresses, Team.objects.get().streets) == (3, ["Rue du Lavoir"])
    assert list_unplaced(crew) == ["Dan"]
    dispatch.queue_next_chunks()
    assert "Aucun ordre ne" in OutgoingSms.objects.filter(number="+33639980002").latest("pk").text
    assert list_texted(orders.order_return(mayor, Zone.objects.get())) == ["Ana", "Dan", "Eva"]


def test_a_reload_lists_what_no_longer_matches_and_clears_nobody(crew, mayor):
    orders.give_order(mayor, crew.room, streets="rue du Lavoir")
    renamed = [(name.replace("Lavoir", "Stade"), *rest) for name, *rest in address_towns.NANTUA_STREETS]
    assert list(address_towns.load_nantua(renamed).lost) == ["Rue du Lavoir"]
    assert ask_all(crew, ["2 rue du Lavoir", "2 rue du Stade"]) == ["leave", "unknown"]
    assert list_ordered() == ["Ana", "Bob", "Dan?"]


def test_the_upgrade_keeps_the_words_and_everybody_whom_an_order_covered(crew, mayor):
    orders.give_order(mayor, crew.room, streets="rue du Lavoir\nrue du Four")
    door_count = Case.objects.filter(kind="address").count()
    for model in (Zone, PublicAlert):
        model.objects.update(stretches=None, streets=["rue du Lavoir (côté pair)", "rue du Four"])
    for model in (each for each in apps.get_models() if issubclass(each, stored.Addressed)):
        model.objects.update(address_parts=None)
    Case.objects.update(door="")
    Case.objects.filter(name="Cléo").update(number=3, street="rue du Four appt")
    lines = []
    refresh.read_missing(lines.append)
    assert lines[-1].endswith("16 sur 16")
    assert dict(AlertSubscriber.objects.filter(address_parts__isnull=False).values_list("name", "address")) == HOMES
    assert ask_all(crew) == ["leave", "leave", "leave", "unknown"]
    assert list(list_rows(crew, "Rue du Four")) == ["1 Rue du Four", "2 Rue du Four, Cléo, appt 3", "3 Rue du Four"]
    assert Case.objects.filter(kind="address").count() == door_count


def test_words_that_are_written_alone_never_keep_their_former_meaning(crew):
    AlertSubscriber.objects.filter(name="Ana").update(address="1 rue du Four")
    address = AlertSubscriber.objects.get(name="Ana").location
    assert (address.line, address.pin) == ("1 Rue du Four", None)


def test_erasing_the_words_erases_their_meaning(crew, mayor):
    place = crew.room.situation.territory
    register_actions.import_people(territory=place, user=crew.mayor, people=[ListedPerson("Eva", HOMES["Ana"])])
    Site.objects.create(town=place, name="Chez Eva", variety="vulnerable", address=HOMES["Ana"], is_open=False)
    orders.give_order(mayor, crew.room, streets="rue du Lavoir")
    erasure.erase_cases(Case.objects.all())
    columns.blank(Contact.objects.all())
    columns.mask(Site.objects.all(), lambda text: text.replace(HOMES["Ana"], "…"))
    for model in (Case, Contact, Site):
        assert "lavoir" not in str(list(model.objects.values())).lower()
        assert set(model.objects.values_list("lat")) == {(None,)}


def test_the_upgrade_lists_both_streets_of_one_line(crew, mayor):
    orders.give_order(mayor, crew.room, streets="rue du Lavoir")
    for model in (Zone, PublicAlert):
        model.objects.update(stretches=None, streets=["rue du Four et rue du Lavoir"])
    refresh.read_missing(lambda line: None)
    assert list_ordered() == ["Ana", "Bob", "Cléo", "Dan?"]
    assert ask_all(crew, ["1 rue du Four", "2 chemin de la Côte"]) == ["leave", "none"]


def test_a_line_that_matched_nothing_is_corrected_without_a_return(crew, mayor):
    kept = {f"street_{zlib.crc32(b'rue du Boulanger')}": "-"}
    orders.give_order(mayor, crew.room, streets="rue du Lavoir\nrue du Boulanger", **kept)
    zone = Zone.objects.get()
    assert orders.draft_order(mayor, crew.room, zone=zone, row1_street="").status_code == 422
    orders.give_order(mayor, crew.room, zone=zone, row1_street="Rue du Four")
    assert Zone.objects.get().streets == ["Rue du Lavoir", "Rue du Four"]
    assert ask_all(crew, ["1 rue du Four", "2 chemin de la Côte"]) == ["leave", "none"]
    assert not list_rows(crew, "rue du Boulanger")


@pytest.mark.parametrize("is_team_sent_first", [False, True])
def test_a_corrected_address_reaches_the_rescue_team(crew, mayor, is_team_sent_first):
    call = {"text": "Je suis bloqué", "place": "2 rue du Lavoir", "name": "Eva", "is_urgent": "on", "origin": "phone"}
    mayor.post(route(crew, "call"), call)
    case = Case.objects.get()
    steps = [
        lambda: new_cases.correct_case(
            case=case, user=crew.mayor, size=1, location=reader.read_address("4 rue du Lavoir", case.territory)
        ),
        lambda: mayor.post(route(crew, "party_team", case.pk), {"title": "Secours", "to": "Bravo"}),
    ]
    for step in reversed(steps) if is_team_sent_first else steps:
        step()
    assert "4 rue du lavoir" in Client().get(Team.objects.get().path).text.lower()


def test_the_history_of_an_unplaced_household_names_no_evacuated_street(crew, mayor):
    orders.give_order(mayor, crew.room, to="polygon", polygon=DRAWING)
    case = Case.objects.first()
    case.is_unlocated = True
    assert [each.text for each in timeline.list_events(case)] == ["peut-être dans la zone"]
