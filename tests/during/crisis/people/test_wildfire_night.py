"""The wildfire of Le Plan-de-la-Tour, then its heatwave: each person counts once, and their word outranks a guess."""

from datetime import timedelta
from uuid import uuid4

import pytest
from django.conf import settings
from django.test import Client, override_settings
from django.urls import reverse

from boucle.after.lessons.debrief.emergencies import list_emergencies
from boucle.during.cases import queries, tally
from boucle.during.cases.actions import status
from boucle.during.crisis import actions
from boucle.during.crisis.models import Signal, Stay, Team
from boucle.during.crisis.open_items import worklist
from boucle.during.crisis.open_items.queries import select_unattended
from boucle.during.crisis.people.actions import mentions
from boucle.during.crisis.people.queries import select_to_phone
from boucle.during.crisis.shelters.actions import opening
from boucle.during.crisis.teams.actions import members
from boucle.foundation.core import clock
from boucle.foundation.open_items.enums import Rank
from boucle.foundation.open_items.queries import count_possible_dangers
from boucle.foundation.sms.models import OutgoingSms
from boucle.foundation.tasks.models import Task
from boucle.foundation.tasks.queries import build_contact_path
from boucle.foundation.territories.addresses import actions as addresses_actions
from tests import gateways, scenes
from tests.during.crisis.orders.wildfire import CASE
from tests.during.crisis.people.mentions_helpers import answer
from tests.during.crisis.people.wildfire import FAMILY, LUCIE, SCHMIDT, Fire
from tests.during.crisis.signals.observations_helpers import find_link
from tests.factories import orders, situations
from tests.factories.lesson_pages import client_for
from tests.foundation.sms.helpers import reply
from tests.html_forms import list_forms, submit
from tests.roles import read_main
from tests.town import town_helpers

pytestmark = [pytest.mark.essential, pytest.mark.shared, pytest.mark.usefixtures("gateway")]
CALM = "reste à l abri volets fermés"


@scenes.scene
def fire():
    with gateways.serve() as gateway, override_settings(BOUCLE=settings.BOUCLE | gateway.settings):
        return Fire()


def test_a_known_numbers_sms_shows_its_household_at_once_and_adds_nobody(fire):
    before = fire.count().states
    reply("Hilfe! Feuer am Campingplatz", SCHMIDT)
    assert (fire.count().states, count_possible_dangers(fire.situation)) == (before, 1)
    assert "SMS de Jonas Schmidt, 850 route du Muy" in read_main(fire.mayor.get(fire.url("board"))).text
    assert select_unattended().filter(kind="signal", wakes=True).exists()
    page = fire.open_last_signal()
    [team] = [each for each in list_forms(page) if each.node.get("id") == "team"]
    assert team.read()["place"] == ["850 route du Muy"]
    submit(fire.mayor, read_main(page).get("link", "Il s’agit de ce foyer")["href"], "Enregistrer")
    assert (fire.find("Jonas Schmidt").status, fire.count().total) == ("help", sum(before.values()))


def test_only_a_stranger_who_texts_for_help_is_asked_where_they_are(fire):
    for number, is_asked in ((LUCIE, False), ("+33639980777", True)):
        reply("AIDE", number)
        text = OutgoingSms.objects.filter(number=number).latest("pk").text
        assert "112" in text and ("tes-vous" in text) == is_asked and len(text) <= 160


def test_an_sms_about_a_neighbour_asks_whom_it_is_about(fire):
    reply("Je suis partie. M. Olivier ne répond pas, il est peut-être tombé", LUCIE)
    assert fire.count().states["rescue"] == 0
    link = read_main(fire.open_last_signal()).get("link", "Il s’agit de quelqu’un d’autre")["href"]
    submit(fire.mayor, link, "Enregistrer", what="missing", name="Jean Olivier", address="6 chemin des Arbousiers")
    assert (fire.count().states["rescue"], fire.find("Lucie Martin").status) == (1, "to_warn")


def test_a_question_by_sms_is_answered_with_the_senders_own_order(fire):
    reply("on part ou on reste ??", LUCIE)
    assert "Quittez la zone" in OutgoingSms.objects.filter(number=LUCIE).latest("pk").text
    assert fire.find("Lucie Martin").status == "to_warn"
    submit(fire.mayor, fire.open_last_signal(), "Pas de danger")
    assert count_possible_dangers(fire.situation) == 0


def test_whoever_stayed_behind_is_one_person_at_the_desk_and_at_the_door(fire):
    addresses_actions.load_addresses(paths=[CASE / "adresses-83.csv"])
    before = fire.count()
    page = fire.check_in(name="Claire Fabre", size=1, left_behind=1)
    submit(fire.mayor, page, do="same")
    submit(fire.mayor, fire.url("door_streets"), name="Alpha", streets=True)
    sheet = Client().get(Team.objects.get().path, {"street": fire.find("Julien Fabre").street})
    [door] = [each for each in list_forms(sheet) if "Julien Fabre" in each.node.get("data-label", "")]
    submit(Client(), door, status="refuses")
    found = fire.count()
    assert (found.total, found.repeated) == (before.total, before.repeated)
    assert (found.states["stays"], found.safe) == (1, 1)


def test_campers_are_counted_within_their_site(fire):
    before = fire.count().total
    submit(fire.mayor, fire.url("party", fire.find("Camping Les Chênes-Lièges").pk), left=120, arrived=0, missing=0)
    for name, size in (("Famille Vos", 5), ("Jonas Schmidt", 4)):
        fire.check_in(name=name, size=size, address="850 rte du Muy")
    found = fire.count()
    assert (found.total, found.safe, found.evacuated, found.count("arrived")) == (before, 120, 120, 9)


def test_a_callers_choice_stands_and_they_are_asked_about_their_note(fire):
    case = fire.find("Paul Martin")
    page = submit(fire.mayor, fire.url("party", case.pk), status="warned", note=CALM, follow=True)
    assert (fire.find("Paul Martin").status, fire.count().states["rescue"]) == ("warned", 0)
    assert not select_unattended().filter(kind="case_note").exists()
    with clock.freeze(clock.now() + timedelta(minutes=6)):
        assert select_unattended().filter(kind="case_note", wakes=True).exists()
    submit(fire.mayor, page, "Pas de danger")
    assert not worklist.select_items(fire.situation).filter(kind="case_note").exists()


def test_a_member_or_a_team_who_is_asked_may_confirm_the_danger(fire):
    words = "Sa femme est inconsciente et ne respire plus"
    page = submit(fire.mayor, fire.url("call"), "Enregistrer", what="staying", caller="own", text=words, **FAMILY)
    assert fire.count().states["rescue"] == 0
    submit(fire.mayor, fire.url("call"), "Enregistrer", what="safe", name="Ana Roy", text=words)
    page = fire.mayor.get(page.url)
    submit(fire.mayor, page, "Oui, à secourir")
    assert fire.count().states["rescue"] == 1
    submit(fire.mayor, fire.url("door_streets"), name="Alpha", streets=True)
    team = Team.objects.get()
    door = reverse("crisis:door", args=[team.pk, team.link_key, fire.find("Karim Benali").pk])
    submit(Client(), submit(Client(), door, status="warned", note=words, follow=True), "Oui, à secourir")
    assert fire.find("Karim Benali").status == "help"


def test_somebody_reached_under_an_order_to_stay_in_is_safe(fire):
    before = fire.count().states["no_news"]
    submit(fire.mayor, fire.url("party", queries.select_cases(fire.situation).get(size=42).pk), status="warned")
    assert (fire.count().states["no_news"], fire.count().safe) == (before - 42, 42)


@pytest.mark.parametrize(("answer", "state"), [("arrived", "safe"), ("sought", "rescue")])
def test_the_desk_is_asked_once_about_a_household_to_rescue(fire, answer, state):
    fire.fill_in("danger", text="Le feu est dans le jardin", **FAMILY)
    mentions.catch_up()
    page = fire.check_in(name="Martin Paul", size=2)
    assert "Le feu est dans le jardin" in page.text
    page = submit(fire.mayor, page, do=answer, follow=True)
    assert (fire.count().states[state], "Tous arrivés" in page.text) == (2, False)
    assert Signal.objects.get().is_open == (state == "rescue")


def test_a_corrected_call_for_help_is_to_rescue_again(fire):
    link = find_link(fire.fill_in("danger", text="Nous sommes bloqués", **FAMILY).text)
    mentions.catch_up()
    submit(fire.mayor, fire.url("party", fire.find("Paul Martin").pk), status="left")
    assert fire.count().safe == 2
    change = read_main(Client().get(link)).get("link", "Corriger")["href"]
    submit(Client(), change, text="Personne n’est venu")
    assert (fire.count().states["rescue"], fire.count().safe) == (2, 0)


def test_a_residents_words_are_read_and_can_become_a_request(fire):
    fire.fill_in("staying", name="Linh Nguyen", address="2 rue des Oliviers", text="Il nous faudrait du lait")
    [row] = worklist.list_rows(worklist.select_items(fire.situation).filter(kind="case_note"), fire.situation)
    page = fire.mayor.get(row.item.url)
    form = fire.mayor.get(read_main(page).get("link", "bénévole")["href"])
    assert "Il nous faudrait du lait" in form.text
    submit(fire.mayor, page, answer="read")
    assert not worklist.select_items(fire.situation).filter(kind="case_note").exists()


@pytest.mark.parametrize("is_closed", [True, False])
def test_those_of_a_forgotten_shelter_are_phoned_in_the_heatwave(fire, is_closed):
    fire.check_in(name="Simone Giraud", size=1, phone="0465711003")
    orders.order_return(fire.mayor, fire.evacuation)
    if is_closed:
        town_helpers.close(fire.mayor, fire.situation)
    with clock.freeze(clock.now() + timedelta(days=13)):
        mayor = client_for(fire.crew.mayor)
        heat = actions.get_or_create_room(situations.situation(fire.place, name="Canicule")).situation
        submit(mayor, reverse("crisis:round", args=[heat.pk]))
        status.expire_statuses()
        assert "Simone Giraud" in {each.name for each in select_to_phone(heat)}
        assert tally.count_cases(heat).safe == 0
        assert select_unattended().filter(kind="shelter").exists()
        submit(mayor, fire.url("shelter", fire.shelter.pk), do="confirm")
        assert not select_unattended().filter(kind="shelter").exists()


def test_a_stay_does_not_lapse_while_its_street_is_evacuated_or_its_desk_confirms_it(fire):
    fire.check_in(**FAMILY)
    now = clock.now()
    with clock.freeze(now + timedelta(days=5)):
        assert fire.count().safe == 2
        orders.order_return(client_for(fire.crew.mayor), fire.evacuation)
    with clock.freeze(now + timedelta(days=9)):
        assert fire.count().safe == 0
        submit(client_for(fire.crew.mayor), fire.url("shelter", fire.shelter.pk), do="confirm")
        assert fire.count().safe == 2


def test_following_somebody_apart_changes_only_the_size_of_their_line(fire):
    fire.check_in(**FAMILY | {"size": 3}, needs="Un chien")
    before = Stay.objects.values().get()
    submit(fire.mayor, fire.url("party_split", fire.find("Paul Martin").pk), name="Léa Martin", status="missing")
    assert Stay.objects.values().get() == before | {"size": 2}


def test_without_a_base_a_household_met_at_the_door_outlasts_its_streets_mark(fire):
    before = fire.count().total
    submit(fire.mayor, fire.url("door_streets"), name="Alpha", streets=True)
    sheet = Client().get(Team.objects.get().path, {"street": fire.find("Paul Martin").street})
    form = read_main(sheet).get("link", "Ajouter un foyer")["href"]
    filled = Client().get(form)
    for _copy in range(2):
        submit(Client(), filled, status="refuses", house="22", name="Peyre", size=2)
    submit(Client(), form, status="transport")
    doors = fire.count().open_addresses
    submit(Client(), form, status="left")
    assert fire.count().open_addresses == doors
    [street] = [each for each in list_forms(sheet) if each.node.get("action") == form]
    assert all("Toutes les portes" in each.text_content() for each in street.node.xpath(".//button[@name='status']"))
    submit(Client(), street, status="left")
    found = fire.count()
    assert (found.total, found.states["stays"], fire.find("Peyre").number) == (before + 4, 2, 22)
    assert found.open_addresses == doors - 1
    assert queries.select_cases(fire.situation).filter(status="transport", source="door").count() == 1


def test_a_residents_words_may_be_about_somebody_else(fire):
    fire.fill_in("safe", text="La dame du 6 est encore chez elle, on l'entend taper au mur", **FAMILY)
    mentions.catch_up()
    page = fire.mayor.get(fire.url("party", fire.find("Paul Martin").pk))
    form = read_main(page).get("link", "Il s’agit de quelqu’un d’autre")["href"]
    submit(fire.mayor, form, "Enregistrer", what="danger", address="6 chemin des Arbousiers", size=1)
    assert (fire.count().states["rescue"], fire.find("Paul Martin").status) == (1, "left")
    assert "taper au mur" in Signal.objects.get().title
    assert not worklist.select_items(fire.situation).filter(kind="case_note").exists()


def test_arrivals_who_gave_no_home_may_be_campers(fire):
    submit(fire.mayor, fire.url("party", fire.find("Camping Les Chênes-Lièges").pk), left=118, arrived=0, missing=0)
    before = fire.count().repeated
    fire.check_in(name="Maria Lopez", size=3)
    fire.check_in(name="Ana Roy", size=2, address="9 chemin des Arbousiers")
    assert fire.count().repeated == before + 3


def test_an_unread_call_for_help_of_somebody_who_has_arrived_is_no_longer_a_declared_danger(fire):
    fire.fill_in("danger", text="Nous sommes bloqués à l’étage", **FAMILY)
    mentions.catch_up()
    opening.set_check_in_link(shelter=fire.shelter, user=fire.crew.mayor, is_enabled=True)
    fire.shelter.refresh_from_db()
    desk = reverse("crisis:shelter_link", args=[fire.shelter.pk, fire.shelter.link_key])
    page = submit(Client(), desk, "Enregistrer l’arrivée", follow=True, **FAMILY)
    submit(Client(), page, do="arrived")
    [row] = worklist.list_rows(worklist.select_items(fire.situation).filter(kind="signal"), fire.situation)
    assert worklist.select_items(fire.situation).get(kind="signal").rank == Rank.POSSIBLE_DANGER
    assert "pris en charge depuis" in row.item.status


def test_the_debrief_dates_an_emergency_from_its_sms_and_its_reading_from_the_answer(fire):
    start = clock.now()
    with clock.freeze(start):
        reply("Il nous faudrait une voiture", LUCIE)
        fire.fill_in("transport", name="Ana Roy", address="9 chemin des Arbousiers", text="Pas de voiture")
    with clock.freeze(later := start + timedelta(minutes=59)):
        link = read_main(fire.open_last_signal()).get("link", "Il s’agit de ce foyer")["href"]
        submit(fire.mayor, link, "Enregistrer", what="transport")
        submit(fire.mayor, fire.url("party", fire.find("Ana Roy").pk), answer="read")
    asked = [each for each in list_emergencies(fire.crew.room) if each.case and each.case.source != "order"]
    assert [(each.came_at, each.read_at) for each in asked] == [(start, later)] * 2


def test_a_polite_word_does_not_hide_an_answer(fire):
    reply("Transport svp", LUCIE)
    assert fire.find("Lucie Martin").status == "transport"


def test_a_pitch_number_is_not_a_home_so_its_campers_may_count_twice(fire):
    submit(fire.mayor, fire.url("party", fire.find("Camping Les Chênes-Lièges").pk), left=118, arrived=0, missing=0)
    before = fire.count().repeated
    fire.check_in(name="Maria Lopez", size=3, address="camping, emplacement 12")
    assert fire.count().repeated == before + 3


def test_somebody_listed_in_doubt_who_lives_outside_enters_no_figure_until_there_is_news(fire):
    before = fire.count()
    unsure = queries.select_cases(fire.situation).filter(queries.IS_UNSURE, instruction="leave").exclude(phones="")[0]
    submit(fire.mayor, fire.url("party", unsure.pk), "Habite hors de la zone")
    fire.give("rue du Moulin", zone=fire.evacuation)
    assert (fire.count().total, fire.count().unsure) == (before.total, before.unsure - 1)
    assert unsure not in [*select_to_phone(fire.situation), *queries.select_unplaced(fire.situation)]
    submit(fire.mayor, fire.url("party", unsure.pk), status="help")
    assert fire.count().states["rescue"] == before.states["rescue"] + 1


@pytest.mark.parametrize(("found", "expected"), [("arrived", "arrived"), ("left", "missing")])
def test_a_team_sent_for_a_missing_person_ends_the_search_only_by_finding_them(fire, found, expected):
    case = fire.find("Paul Martin")
    submit(fire.mayor, fire.url("party", case.pk), status="missing")
    member = members.join(room=fire.crew.room, name="Zoé", phone="0639980060", role="Navette", form_key=uuid4())
    submit(fire.mayor, fire.url("party_team", case.pk), title="Le chercher", to="Navette")
    page = Client().get(build_contact_path(member.contact))
    answer(Client(), page, found, "Gymnase", do="finish", task=Task.objects.get(is_rescue=True).pk)
    assert fire.find("Paul Martin").status == expected


def test_the_question_about_lookalikes_of_different_sizes_gives_each_answers_total(fire):
    fire.fill_in("safe", name="Ana Roy", address="9 chemin des Arbousiers", size=3)
    fire.fill_in("safe", name="Ana Roy", size=1)
    mentions.catch_up()
    page = read_main(fire.mayor.get(fire.url("party", fire.find("Ana Roy").pk)))
    assert page.get("button", "Réunir (3 en tout)") and page.get("button", "Distinguer (4 en tout)")


def test_the_call_form_says_whose_note_it_asks_about(fire):
    submit(fire.mayor, fire.url("party", fire.find("Paul Martin").pk), status="warned", note="Il ne respire plus")
    assert "Paul Martin" in read_main(fire.mayor.get(fire.url("call"))).text
