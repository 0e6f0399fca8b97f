"""A shelter and its people through opposite orders, its closing, and the next crisis."""

from dataclasses import replace

import pytest
from django.urls import reverse

from boucle.during.cases import queries
from boucle.during.crisis import actions
from boucle.during.crisis.alerts.subscribers.actions import dispatch
from boucle.during.crisis.models import LogEntry, Shelter
from boucle.during.crisis.shelters.actions import opening
from boucle.during.crisis.shelters.queries import select_offered
from boucle.foundation.core import ids
from boucle.foundation.sms.models import OutgoingSms
from tests.during.crisis.alerts.subscribers.helpers import subscribe
from tests.during.crisis.orders.evacuation_helpers import say
from tests.during.crisis.people.town import check_in, find, tally, url
from tests.factories import situations
from tests.factories.orders import approve, draft_order, draft_return, give_order, order_return
from tests.html_forms import submit
from tests.roles import read_main
from tests.town import town_helpers

pytestmark = [pytest.mark.essential, pytest.mark.usefixtures("gateway")]
COURT, TILLEULS = "chemin de la Court", "rue des Tilleuls"
GAS = {"kind": "confined", "event": "gas"}


def open_hall(crew):
    draft = opening.ShelterDraft("Salle des fêtes", f"2 {TILLEULS}")
    return opening.open_shelter(room=crew.room, user=crew.mayor, draft=draft, form_key=ids.uuid7())[0]


def read_page(mayor, crew, route, *args, **query):
    return read_main(mayor.get(reverse(f"crisis:{route}", args=[crew.room.pk, *args]), query)).text


def start_next_crisis(crew, mayor):
    town_helpers.close(mayor, crew.room.situation)
    crew.room.situation.refresh_from_db()
    situation = situations.situation(crew.room.situation.territory, by=crew.mayor, name="Avalanche")
    return replace(crew, room=actions.get_or_create_room(situation))


def count_calls_to_make():
    return LogEntry.objects.filter(kind="question", settled_by=None, text__contains="responsable").count()


def send_waiting():
    while dispatch.queue_next_chunks():
        pass
    waiting = OutgoingSms.objects.filter(batch__startswith="alert:").exclude(next_at=None)
    texts = dict(waiting.values_list("number", "text"))
    waiting.update(next_at=None, status="sent")
    return texts


def test_the_next_crisis_knows_who_is_still_in_the_shelter_and_its_desk_offers_nobody_twice(crew, mayor):
    zone = give_order(mayor, crew.room, streets=COURT)
    desk = reverse("crisis:shelter", args=[crew.room.pk, Shelter.objects.get().pk])
    for name, house in (("Félix Daumas", 3), ("Rosa Martin", 1)):
        submit(mayor, desk, "Enregistrer l’arrivée", name=name, size=1, address=f"{house} {COURT}")
    order_return(mayor, zone)
    later = start_next_crisis(crew, mayor)
    give_order(mayor, later.room, streets=COURT)
    assert [(find(later, name).status, find(later, name).place) for name in ("Félix", "Rosa")] == [
        ("arrived", "Gymnase")
    ] * 2
    assert [each.name for each in queries.search(later.room.situation, "Rosa Martin")] == ["Rosa Martin"]
    offered = list(select_offered(crew.room.situation, is_by_link=False).values_list("name", flat=True))
    assert [offered.count(name) for name in ("Félix Daumas", "Rosa Martin", "Aimé Feraud")] == [1, 1, 1]


def test_the_call_to_keep_a_shelter_indoors_is_asked_only_while_that_is_its_instruction(crew, mayor):
    hall = open_hall(crew)
    give_order(mayor, crew.room, streets=TILLEULS, **GAS)
    assert count_calls_to_make() == 1
    zone = give_order(mayor, crew.room, streets=TILLEULS)
    assert count_calls_to_make() == 0
    approve(mayor, draft_return(mayor, zone, lifted=[]))
    assert count_calls_to_make() == 1
    opening.close_shelter(shelter=hall, user=crew.mayor)
    assert count_calls_to_make() == 0


def test_an_order_over_the_evacuees_shelter_shows_and_sends_their_new_destination_once(crew, mayor):
    on_the_way, vague, inside = "+33639980021", "+33639980022", "+33639980023"
    for number, address in ((on_the_way, f"1 {COURT}"), (vague, "derrière le stade"), (inside, f"3 {COURT}")):
        subscribe(crew, number, address=address)
    hall = open_hall(crew)
    give_order(mayor, crew.room, streets=COURT, shelter=f"shelter-{hall.pk}")
    desk = reverse("crisis:shelter", args=[crew.room.pk, hall.pk])
    submit(mayor, desk, "Enregistrer l’arrivée", name="Wéry", size=2, phone=inside)
    assert "Salle des f" in send_waiting()[on_the_way]
    draft = draft_order(mayor, crew.room, streets=TILLEULS, **GAS)
    page = mayor.get(reverse("crisis:alert", args=[crew.room.pk, draft.pk]))
    zone = approve(mayor, draft).zone
    sent = send_waiting()
    assert page.context["audience"].conditional_example == sent[vague]
    assert "Gymnase" in sent[on_the_way] and inside not in sent
    assert " ".join(sent[on_the_way].split()) in read_main(page).text
    give_order(mayor, crew.room, streets="route de Grimaud", **GAS)
    assert on_the_way not in send_waiting()
    order_return(mayor, zone)
    assert on_the_way not in send_waiting()
    give_order(mayor, crew.room, streets="place Haute", **GAS)  # where they were sent instead
    assert "Salle des f" in send_waiting()[on_the_way]


def test_a_shelter_that_nobody_may_leave_keeps_its_own_people_and_not_their_neighbours(crew, mayor):
    numbers = {"Wéry": "+33639980021", "Bouzid": "+33639980022", "Collard": "+33639980023"}
    for name, number in numbers.items():
        subscribe(crew, number, name=name, address=f"8 {COURT}")
    hall = open_hall(crew)
    zone = give_order(mayor, crew.room, streets=COURT, shelter=f"shelter-{hall.pk}")
    desk = reverse("crisis:shelter", args=[crew.room.pk, hall.pk])
    submit(mayor, desk, "Enregistrer l’arrivée", name="Wéry", size=2, phone=numbers["Wéry"])
    opening.open_shelter(
        room=crew.room, user=crew.mayor, draft=opening.ShelterDraft("Foyer", "1 place Haute"), form_key=ids.uuid7()
    )
    say(mayor, find(crew, "Bouzid"), "arrived", place="au foyer")
    give_order(mayor, crew.room, streets=TILLEULS, **GAS)
    send_waiting()
    order_return(mayor, zone)
    sent = send_waiting()
    assert [name for name, number in numbers.items() if number in sent] == ["Bouzid"]
    pages = {name: read_main(mayor.get(url(find(crew, name)))).text for name in numbers}
    assert [name for name in numbers if "gardez tout le monde" in pages[name]] == ["Wéry", "Collard"]
    assert [name for name in numbers if "Demandez où se trouve ce foyer" in pages[name]] == ["Collard"]
    assert [name for name in numbers if "pouvez rentrer chez vous" in pages[name]] == ["Bouzid", "Collard"]


def test_somebody_only_said_to_be_in_a_shelter_that_nobody_may_leave_is_not_sent_home(crew, mayor):
    number = "+33639980021"
    subscribe(crew, number, name="Bouzid", address=f"8 {COURT}")
    zone = give_order(mayor, crew.room, streets=COURT, shelter=f"shelter-{open_hall(crew).pk}")
    say(mayor, find(crew, "Bouzid"), "arrived", place="à la salle des fêtes")
    give_order(mayor, crew.room, streets=TILLEULS, **GAS)
    send_waiting()
    order_return(mayor, zone)
    assert number not in send_waiting()
    page = read_main(mayor.get(url(find(crew, "Bouzid")))).text
    assert "gardez tout le monde" in page and "pouvez rentrer" not in page


def test_a_shelter_to_evacuate_is_something_to_move_and_not_one_more_person(crew, mayor):
    check_in(crew, "Morvan", 2)
    give_order(mayor, crew.room, streets="place Haute", shelter="none")
    counted = tally(crew)
    assert (counted.total, counted.unknown_sizes, counted.rows["transport"]) == (2, 0, 1)
    assert "Gymnase" in read_page(mayor, crew, "people", show="transport")


@pytest.mark.parametrize("is_other_crisis", [False, True])
def test_the_list_sends_nobody_home_while_another_order_holds_their_street(crew, mayor, is_other_crisis):
    zone = give_order(mayor, crew.room, streets=COURT)
    say(mayor, find(crew, "Aimé"), "left")
    order_return(mayor, zone)
    if is_other_crisis:
        other = give_order(mayor, start_next_crisis(crew, mayor).room, streets=COURT)
    else:
        other = give_order(mayor, crew.room, streets=COURT, **GAS)
    for page in (read_page(mayor, crew, "people", show="return"), read_main(mayor.get(url(find(crew, "Aimé")))).text):
        assert "Ne doit pas encore rentrer" in page
        assert "à prévenir du retour" not in page and "Peut rentrer" not in page
    assert "Évacuation levée" not in read_page(mayor, crew, "people")
    assert is_other_crisis or "Doit rester à l’abri" in read_main(mayor.get(url(find(crew, "Félix")))).text
    order_return(mayor, other)
    assert "à prévenir du retour" in read_page(mayor, crew, "people", show="return")


def test_somebody_said_to_be_at_a_shelter_is_no_longer_shown_there_once_it_closes(crew, mayor):
    zone = give_order(mayor, crew.room, streets=COURT)
    say(mayor, find(crew, "Aimé"), "arrived", place="au gymnase")
    say(mayor, find(crew, "Félix"), "arrived", place="chez son fils")
    order_return(mayor, zone)
    opening.close_shelter(shelter=Shelter.objects.get(), user=crew.mayor)
    case = find(crew, "Aimé")
    assert (case.status, case.place, case.is_to_notify) == ("left", "", True)
    assert (find(crew, "Félix").place, tally(crew).safe) == ("chez son fils", 2)


def test_a_sites_headcount_alone_warns_nobody_and_its_row_gives_its_state_once(crew, mayor):
    give_order(mayor, crew.room, streets="route de Grimaud")
    page = url(find(crew, "Camping"))
    submit(mayor, page, expected=60)
    assert (find(crew, "Camping").status, find(crew, "Camping").headcount) == ("to_warn", 60)
    submit(mayor, page, expected=60, left=50)
    assert "À confirmer À confirmer" not in read_page(mayor, crew, "people")
