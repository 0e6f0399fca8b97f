"""Whom an answer is about, how many they are, and what good news ends."""

from datetime import timedelta

import pytest
from django.urls import reverse

from boucle.during.cases.models import Case
from boucle.during.crisis.models import Message, Signal
from boucle.during.crisis.people.actions import mentions
from boucle.during.crisis.people.display import Row
from boucle.during.crisis.people.timeline import list_needs
from boucle.during.mutual_aid.models import Need
from boucle.during.mutual_aid.register import actions as register_actions
from boucle.during.mutual_aid.register.parser import ListedPerson
from boucle.foundation.core import clock
from boucle.foundation.sms.actions import receive
from boucle.foundation.sms.backends.base import Incoming
from tests.during.crisis.alerts.subscribers.helpers import subscribe
from tests.during.crisis.people.news.helpers import (
    INSIDE,
    LUC,
    OUTSIDE,
    call,
    check_in,
    count,
    find,
    list_items,
    route,
    tell,
)
from tests.factories.open_items import list_unattended
from tests.foundation.sms.helpers import reply
from tests.html_forms import submit
from tests.roles import read_main

pytestmark = pytest.mark.slow


def search(mayor, crew, words):
    return mayor.post(route(crew, "people"), {"query": words}).text


@pytest.mark.parametrize("victim", ["madame Daphné", "Melle Bugle", "Le docteur Edelweiss"])
def test_a_caller_is_not_the_victim_and_a_search_finds_the_call_that_names_her(crew, mayor, victim):
    former = {"text": f"{victim} ne respire plus", "place": OUTSIDE, "name": "Yves Cytise", "phone": "0470000109"}
    mayor.post(route(crew, "call"), former | {"origin": "phone", "is_urgent": "on"})
    mentions.catch_up()
    assert list(Case.objects.filter(status="help").values_list("name", "phones", "address")) == [("", "", OUTSIDE)]
    page = search(mayor, crew, f"Odile {victim.split()[-1]}")
    assert route(crew, "signal", Signal.objects.get().pk) in page
    assert "Absent de la liste" not in page


def test_a_search_ignores_titles_and_reads_notes(crew, mayor):
    for title in ("Melle", "Mademoiselle", "Docteur", "Dr", "Veuve", "Mevrouw"):
        assert find(crew, f"{title} Collard").name == LUC["name"]
    call(crew, "safe", name="Anne Dethier", text="Demande où est son frère Jacques Hubin")
    assert route(crew, "party", find(crew, "Dethier").pk) in search(mayor, crew, "hubin")


@pytest.mark.parametrize("send", [tell, call])
def test_a_neighbours_number_is_kept_but_is_not_that_of_the_people_concerned(crew, send):
    send(crew, "transport", caller="other", phone=LUC["phone"], name="Mme Dewez", address=INSIDE)
    mentions.catch_up()
    case = find(crew, "Dewez")
    assert (case.phones, find(crew, "Collard").status) == ("", "to_warn")
    assert case.updates.get().callback == LUC["phone"]


def test_a_relative_at_the_same_house_is_a_question(crew):
    tell(crew, "safe", name="Sophie Collard", size=4, address=LUC["address"])
    mentions.catch_up()
    assert find(crew, "Sophie").similar_to == find(crew, "Luc")


def test_totals_say_that_a_size_is_unknown_until_somebody_says_how_many(crew, mayor):
    pages = [route(crew, name) for name in ("people", "board", "handover")]
    assert all("taille inconnue" in mayor.get(url).text for url in pages)
    call(crew, "staying", case=find(crew, "Luc").pk, size=3)
    assert count(crew).people == {"refuses": 3}
    assert "taille inconnue" not in mayor.get(pages[0]).text


def test_news_of_one_person_splits_their_household_and_keeps_the_total(crew):
    call(crew, "safe", case=find(crew, "Luc").pk, size=4)
    call(crew, "missing", case=find(crew, "Luc").pk, name="Théo", size=1)
    assert count(crew).people == {"left": 3, "missing": 1}


LIFTS = {
    "form": lambda crew: tell(crew, "transport", **LUC),
    "call": lambda crew: call(crew, "transport", caller="own", **LUC),
    "errand": lambda crew: tell(crew, "need", theme="trajets", **LUC),
    "sms": lambda crew: reply("Transport", LUC["phone"]),
}


@pytest.mark.parametrize("is_picked", [True, False])
@pytest.mark.parametrize("way", LIFTS)
def test_a_check_in_ends_the_lift_whichever_way_it_was_asked(crew, mayor, gateway, way, is_picked):
    LIFTS[way](crew)
    mentions.catch_up()
    case = find(crew, "Luc")
    assert [each[-1] for each in list_items(crew)] == ["!"]
    check_in(crew, "Famille Collard", 2, case=case.pk if is_picked else "")
    if not is_picked:
        mayor.post(route(crew, "party_link", case.pk), {"other": Case.objects.latest("pk").pk})
    mentions.catch_up()
    assert (list_items(crew), count(crew).people) == ([], {"arrived": 2})


def test_neither_a_check_in_nor_a_form_ends_a_rescue(crew):
    call(crew, "danger", caller="own", **LUC)
    tell(crew, "safe", **LUC)
    mentions.catch_up()
    check_in(crew, "Collard", 1, case=find(crew, "Luc").pk)
    assert (list_items(crew), count(crew).people) == (["signal!"], {"help": 1})


def test_whoever_stayed_behind_is_looked_for_until_they_arrive(crew):
    pk = find(crew, "Luc").pk
    call(crew, "safe", case=pk)
    check_in(crew, "Famille Collard", 3, case=pk, left_behind=1)
    assert count(crew).people == {"arrived": 3, "to_warn": 1}
    check_in(crew, "Luc Collard", 1, case=pk)
    assert (count(crew).people, crew.room.shelters.get().occupancy) == ({"arrived": 4}, 4)


def test_an_sms_that_only_says_left_rings_nobody(crew, gateway):
    reply("Partis", LUC["phone"])
    assert (find(crew, "Luc").status, list_items(crew)) == ("left", [])
    reply("Partis", "+32470000199")
    with clock.freeze(clock.now() + timedelta(days=1)):
        assert not [item for item in list_unattended() if item.key.startswith("signal")]


@pytest.mark.parametrize(
    ("what", "expected", "item"), [("danger", "help", "signal!"), ("transport", "transport", "party!")]
)
def test_a_member_turns_an_sms_into_answers(crew, gateway, what, expected, item):
    reply("Au secours, madame Dewez est coincée", LUC["phone"])
    assert find(crew, "Luc").status == "to_warn"
    call(crew, what, f"?message={Message.objects.get().pk}", name="Dewez", size=2, address=INSIDE, caller="other")
    mentions.catch_up()
    assert (count(crew).people, list_items(crew)) == ({"to_warn": 1, expected: 2}, [item])
    assert (find(crew, "Dewez").phones, find(crew, "Dewez").similar_to) == ("", None)


def test_a_lift_outside_every_order_can_go_to_a_volunteer_without_typing_it_again(crew):
    tell(crew, "transport", name="Gaston", phone="0470000108", address=OUTSIDE)
    case = find(crew, "Gaston")
    call(crew, "need", f"?lift={case.pk}")
    need = Need.objects.get()
    assert (need.case.root_id, need.contribution.theme.slug, need.is_urgent) == (case.pk, "trajets", False)


@pytest.mark.parametrize(
    ("first", "second", "expected"),
    [
        ("safe", "missing", {"left": 3, "missing": 2}),
        ("safe", "staying", {"left": 3, "refuses": 2}),
        ("transport", "safe", {"transport": 3, "left": 2}),
        ("transport", "danger", {"transport": 3, "help": 2}),
    ],
)
def test_linking_news_of_some_of_a_family_leaves_the_others_as_they_were(crew, mayor, first, second, expected):
    for what, size in ((first, 5), (second, 2)):
        tell(crew, what, **LUC, size=size)
        mentions.catch_up()
    part = Case.objects.exclude(similar_to=None).get()
    mayor.post(route(crew, "party_link", part.pk), {"other": part.similar_to_id})
    assert (count(crew).people, count(crew).rows["similar"]) == (expected, 0)


def test_an_sms_that_is_answered_without_a_name_asks_about_its_sender(crew, gateway):
    reply("parti ?", LUC["phone"])
    call(crew, "safe", f"?message={Message.objects.get().pk}")
    assert Case.objects.get(status="left").similar_to == find(crew, "Luc")


def test_two_sms_of_one_conversation_are_one_household(crew, gateway):
    for words in ("transport", f"{INSIDE}, Mme Smet, on est 3"):
        reply(words, "+32470000177")
    call(crew, "transport", f"?message={Message.objects.latest('pk').pk}", name="Mme Smet", size=3)
    check_in(crew, "Smet", 3, case=find(crew, "Smet").pk)
    assert (count(crew).people, list_items(crew)) == ({"to_warn": 1, "arrived": 3}, [])


def test_a_subscriber_who_texts_for_help_is_listed_by_name_without_the_worker(crew, gateway):
    subscribe(crew, "+32470000113", name="Dumas", address=OUTSIDE)
    received = [Incoming("+32470000113", "aide", gateway_id="1")]
    receive.record_events(received)
    receive.dispatch_emergencies(received)
    assert (find(crew, "Dumas").address, list_items(crew)) == (OUTSIDE, ["signal!"])


def test_a_form_without_its_first_answer_is_not_typed_again(crew):
    tell(crew, "", name="Mertens", size=3, address=INSIDE)
    page = call(crew, "safe", f"?message={Message.objects.get().pk}")
    case = find(crew, "Mertens")
    assert (case.headcount, case.address, case.status, list_items(crew)) == (3, INSIDE, "left", [])
    assert "Évacuez maintenant" not in page.text


def test_a_reunited_family_keeps_its_total_when_one_goes_missing(crew):
    pk = find(crew, "Luc").pk
    call(crew, "transport", case=pk, size=5)
    check_in(crew, "Collard", 3, case=pk, left_behind=2)
    check_in(crew, "Collard", 2, case=pk)
    call(crew, "missing", case=pk, name="Léa", size=1)
    assert count(crew).people == {"arrived": 4, "missing": 1}


def test_an_alarming_sms_asks_about_the_registered_person_who_has_that_number(crew, mayor, gateway):
    person = ListedPerson("René Evrard", OUTSIDE, ("0470000114",), "oxygène")
    register_actions.import_people(territory=crew.room.situation.territory, user=crew.mayor, people=[person])
    reply("plus de courant mon oxygene est arrete je respire mal", "+32470000114")
    assert not Case.objects.filter(status="help")
    page = read_main(mayor.get(route(crew, "signal", Signal.objects.get().pk)))
    assert f"SMS de René Evrard · {OUTSIDE}" in page.text
    submit(mayor, page.get("link", "Il s’agit de ce foyer")["href"], "Enregistrer")
    asked = find(crew, "Evrard")
    assert (asked.status, asked.address, asked.remarks) == ("help", OUTSIDE, "oxygène")


def test_an_open_errand_does_not_swallow_a_one_word_sms(crew, gateway):
    tell(crew, "need", theme="manger", text="du pain et du lait svp", **LUC)
    mentions.catch_up()
    reply("transport", LUC["phone"])
    assert (find(crew, "Luc").status, list_items(crew)) == ("transport", ["need", "signal!"])


def test_whoever_stayed_behind_keeps_her_name_in_her_familys_history(crew, mayor):
    check_in(crew, "Karim Ziani", 2, left_behind=1, address=INSIDE)
    tell(crew, "danger", caller="other", name="Fatima Ziani", size=1, address=INSIDE)
    mentions.catch_up()
    assert find(crew, "Fatima") == find(crew, "Karim")
    assert "Fatima Ziani" in " ".join(list_needs(Row(find(crew, "Karim"))))


@pytest.mark.parametrize(("was_sheltered", "others"), [("", {"arrived": 3}), ("on", {"arrived": 2, "to_warn": 1})])
def test_separating_one_of_a_parted_household_keeps_the_others_as_they_were(crew, client, was_sheltered, others):
    pk = find(crew, "Luc").pk
    check_in(crew, "Famille Collard", 3, case=pk, left_behind=1)
    client.force_login(crew.mayor)
    hugo = {"name": "Hugo", "size": 1, "status": "hospital", "was_sheltered": was_sheltered}
    client.post(reverse("crisis:party_split", args=[crew.room.pk, pk]), hugo)
    assert count(crew).people == {"hospital": 1, **others}
