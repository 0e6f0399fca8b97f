"""One case for each household: across crises, through wrong links, and when its people part."""

from dataclasses import replace
from uuid import uuid4

import pytest
from django.urls import reverse

from boucle.after.lessons.debrief import people
from boucle.during.cases import queries
from boucle.during.cases.actions import crises, links
from boucle.during.cases.models import Case, Listing
from boucle.during.crisis import actions
from boucle.during.crisis.maps import actions as maps_actions
from boucle.during.crisis.models import AlertSubscriber, Shelter, Signal
from boucle.during.crisis.open_items.queries import list_open_items
from boucle.during.crisis.people.actions import mentions, rounds
from boucle.during.crisis.people.views import teams
from boucle.during.crisis.signals.actions import dispatch
from boucle.during.crisis.workspace.actions import closure
from boucle.foundation.core import clock
from boucle.foundation.tasks.models import Task
from tests import scenes
from tests.during.cases.cases_helpers import add, close
from tests.during.crisis.orders.evacuation_helpers import say
from tests.during.crisis.people.town import check_in, evacuate, find, tally, url
from tests.factories import situations
from tests.roles import read_main

pytestmark = [pytest.mark.essential, pytest.mark.engine]


@pytest.fixture
def storm(crew):
    situation = situations.situation(crew.room.situation.territory, by=crew.mayor, name="Tempête")
    return replace(crew, room=actions.get_or_create_room(situation))


def test_a_crisis_that_only_phones_evacuees_has_not_evacuated_them(crew, storm, mayor):
    evacuate(crew)
    say(mayor, find(crew, "Aimé"), "left")
    rounds.start_round(room=storm.room, user=crew.mayor)
    assert find(storm, "Aimé") == find(crew, "Aimé") and find(storm, "Aimé").status == "left"
    assert (tally(crew).evacuated, tally(storm).evacuated, tally(storm).total) == (1, 0, 4)
    assert list(queries.search(storm.room.situation, "camping")) == [find(crew, "Camping")]


def test_a_case_outlives_its_first_crisis_whose_figures_stay_as_they_were(crew, storm, mayor):
    evacuate(crew)
    rounds.start_round(room=storm.room, user=crew.mayor)
    case = find(crew, "Aimé")
    say(mayor, case, "missing")
    before = tally(crew)
    close(crew)
    assert find(storm, "Aimé").situation == storm.room.situation and "Aimé" in mayor.get(url(case)).text
    say(mayor, find(storm, "Aimé"), "deceased")
    assert tally(crew).people == before.people
    items = [item.key for group in list_open_items(kind="party") for item in group.items]
    assert len(items) == len({find(storm, "Félix").pk, find(crew, "Ehpad").pk})
    crew.room.situation = closure.reopen_situation(situation=crew.room.situation, user=crew.mayor)
    assert (find(crew, "Aimé"), tally(crew).total, tally(crew).count("deceased")) == (case, before.total, 1)


def test_the_return_of_a_closed_crisis_is_no_longer_asked_in_the_next(crew, storm, mayor):
    zone = evacuate(crew)
    say(mayor, find(crew, "Aimé"), "left")
    rounds.start_round(room=storm.room, user=crew.mayor)
    maps_actions.end_zone(zone=zone, user=crew.mayor)
    close(crew)
    assert (find(storm, "Aimé").instruction, tally(storm).evacuated, tally(crew).evacuated) == ("", 0, 1)


def test_rows_that_two_crises_made_from_one_record_become_one_case(crew, storm, mayor):
    evacuate(crew)
    own = find(crew, "Aimé")
    fields = {name: getattr(own, name) for name in ("territory", "origin", "key", "kind", "name", "contact")}
    twin = Case.objects.create(situation=storm.room.situation, **fields)
    say(mayor, twin, "hospital")
    assert [crises.reconcile_crises() for _run in range(2)] == [1, 0]
    assert find(crew, "Aimé") == find(storm, "Aimé") and find(crew, "Aimé").status == "hospital"
    assert (tally(crew).total, tally(storm).total, Listing.objects.count()) == (304, 1, 4)


def test_an_order_also_concerns_those_who_called_before_it(crew, mayor):
    for name, address in (("Morvan", "2 route de Grimaud"), ("Hamon", "2 rue des Tilleuls")):
        add(mayor, crew, name, "well", address=address)
    evacuate(crew)
    assert [(find(crew, name).status, find(crew, name).street) for name in ("Morvan", "Hamon")] == [
        ("to_warn", "Route de Grimaud"),
        ("well", ""),
    ]


@scenes.scene
def evacuation(crew):
    return evacuate(crew)


def test_undoing_a_link_gives_back_the_phone_and_the_order(crew, mayor, evacuation):
    outside = add(mayor, crew, "Roux", "well", phone="06 39 98 11 11", address="2 rue des Tilleuls")
    inside = add(mayor, crew, "Roux", "transport", phone="06 39 98 22 22", address="2 route de Grimaud")
    columns = ("phones", "address", "instruction", "street", "status", "headcount")
    before = list(Case.objects.filter(name="Roux").values_list(*columns))
    mayor.post(url(outside, "party_link"), {"other": inside.pk})
    assert (find(crew, "Roux").status, find(crew, "Roux").instruction) == ("transport", "leave")
    mayor.post(url(outside, "party_unlink"), {"other": inside.pk})
    assert list(Case.objects.filter(name="Roux").values_list(*columns)) == before


def test_a_namesake_does_not_hide_the_true_duplicate(crew, mayor):
    namesake, first = add(mayor, crew, "Léa Morvan"), add(mayor, crew, "Famille Le Goff", phone="06 39 98 11 11")
    again = add(mayor, crew, "Léa Morvan", phone="06 39 98 11 11")
    assert again.similar_to == namesake
    mayor.post(url(again, "party_unlink"), {"other": namesake.pk})
    assert Case.objects.get(pk=again.pk).similar_to == first


def test_the_safe_count_takes_the_lower_reading_until_somebody_answers(crew, mayor, evacuation):
    mayor.post(url(find(crew, "Camping")), {"expected": 140, "left": 136, "arrived": 0, "missing": 0})
    stay = check_in(crew, "Camping des Pins", 96)
    assert (tally(crew).safe, tally(crew).in_doubt, tally(crew).evacuated) == (136, 96, 136)
    assert sum(tally(crew).states.values()) == tally(crew).total
    assert "en double : 96" in read_main(mayor.get(reverse("crisis:people", args=[crew.room.pk]))).text
    assert "en double : 96" in read_main(mayor.get(reverse("crisis:board", args=[crew.room.pk]))).text
    mayor.post(url(stay, "party_unlink"), {"other": find(crew, "Camping").pk})
    assert (tally(crew).safe, tally(crew).in_doubt) == (232, 0)


def test_nobody_is_surely_safe_while_a_lookalike_is_in_danger(crew, mayor):
    add(mayor, crew, "Morvan", "left", 3)
    add(mayor, crew, "Morvan", "help")
    assert (tally(crew).safe, tally(crew).in_doubt) == (0, 3)


def split(mayor, case, **fields):
    return mayor.post(url(case, "party_split"), {"form_key": uuid4(), "size": 1, "status": "hospital", **fields})


def test_a_family_splits_and_is_put_together_again(crew, mayor, evacuation):
    family, key = add(mayor, crew, "Morvan", "transport", 3, address="2 route de Grimaud"), uuid4()
    assert split(mayor, family, name="Tous", size=3).status_code == 422
    for _attempt in range(2):
        split(mayor, family, name="Yann", place="CHU", form_key=key)
    assert (tally(crew).total, tally(crew).count("hospital"), find(crew, "Morvan").status) == (304, 1, "transport")
    page = read_main(mayor.get(url(find(crew, "Yann"), "party_same")))
    assert page.get("listitem", "Morvan").get("button", "Réunir")
    mayor.post(url(find(crew, "Yann"), "party_link"), {"other": family.pk})
    assert (find(crew, "Morvan").headcount, tally(crew).total) == (3, 304)


def test_a_registered_person_leaves_their_sheltered_household_for_hospital(crew, mayor, evacuation):
    stay, listed = check_in(crew, "Feraud", 3), find(crew, "Aimé")
    mayor.post(url(listed, "party_link"), {"other": stay.pk})
    split(mayor, listed, member=listed.pk)
    found = {each.name: (each.status, each.headcount) for each in Case.objects.filter(pk__in=[stay.pk, listed.pk])}
    assert found == {"Aimé Feraud": ("hospital", 1), "Feraud": ("arrived", 2)}
    assert Shelter.objects.get().occupancy == 2


def call(mayor, crew, text, case="", **fields):
    fields = {"text": text, "origin": "phone", "is_urgent": "on", "case": case, **fields}
    mayor.post(reverse("crisis:call", args=[crew.room.pk]), fields)
    return Signal.objects.latest("pk")


def act(mayor, signal, **fields):
    return mayor.post(reverse("crisis:act_on_signal", args=[signal.room_id, signal.pk]), fields)


def test_undoing_a_wrong_pick_puts_the_emergency_back_at_the_typed_address(crew, mayor, evacuation):
    wrong = find(crew, "Aimé")
    signal = call(mayor, crew, "Je suis bloquée chez moi", wrong.pk, place="2 route de Grimaud")
    act(mayor, signal, do="disown", other=wrong.pk)
    case = signal.messages.get().case
    assert (case.status, case.street, case.number, find(crew, "Aimé").status) == (
        "help",
        "Route de Grimaud",
        2,
        "to_warn",
    )


def test_a_team_sent_from_a_case_gets_the_messages_that_its_page_showed(crew, mayor, evacuation):
    signal = call(mayor, crew, "Il est tombé", find(crew, "Aimé").pk)
    signal.messages.update(is_unread=True)
    link = read_main(mayor.get(url(find(crew, "Aimé")))).get("link", "Envoyer une équipe")["href"]
    mayor.post(link, {"title": "Aller voir", "to": "Équipe A"})
    assert signal.tasks.exists() and not signal.messages.get().is_unread


def test_a_search_that_found_nobody_is_on_the_case(crew, mayor):
    case = add(mayor, crew, "Keller")
    signal = call(mayor, crew, "Elle a disparu", case.pk)
    act(mayor, signal, do="end", **{f"case{case.pk}-status": "unknown", f"case{case.pk}-place": "vue au pont"})
    assert Signal.objects.get().ended_at and find(crew, "Keller").status == "help"
    assert "vue au pont" in read_main(mayor.get(url(case))).get("region", "Tout ce que l’on sait").text


def test_the_next_crisis_finds_the_missing_and_the_injured_of_a_closed_one(crew, storm, mayor):
    missing, _injured = add(mayor, crew, "Eva Keller", "missing"), add(mayor, crew, "Tom Keller", "hospital")
    add(mayor, crew, "Zoé Keller", "well")
    close(crew)
    assert queries.search(storm.room.situation, "keller").count() == 3
    storm.room.situation.activated_at = clock.now()
    assert [each.name for each in queries.search(storm.room.situation, "keller")] == ["Eva Keller", "Tom Keller"]
    call(mayor, storm, "Elle a été vue au pont", missing.pk)
    assert (find(storm, "Eva").pk, tally(storm).total, tally(crew).total, tally(crew).count("missing")) == (
        missing.pk,
        1,
        3,
        1,
    )


def test_nobody_goes_home_into_the_zone_of_a_closed_crisis(crew, storm, mayor):
    second = evacuate(storm, "chemin de la Court")
    evacuate(crew, "chemin de la Court")
    close(crew)
    maps_actions.end_zone(zone=second, user=crew.mayor)
    assert find(storm, "Aimé").instruction == "leave"


def test_closing_keeps_a_doubt_doubtful(crew, storm, mayor):
    for each in (crew, storm):
        evacuate(each)
    add(mayor, crew, "Félix Daumas", "left")
    close(crew)
    assert [(tally(each).safe, tally(each).in_doubt) for each in (crew, storm)] == [(0, 1), (0, 1)]


def test_a_household_says_where_each_part_is(crew, mayor):
    family = add(mayor, crew, "Morel", "left", 3, place="Gap")
    mayor.post(url(family, "party_link"), {"other": check_in(crew, "Morel", 2).pk})
    page = read_main(mayor.get(url(family))).text
    assert "En sécurité parti (en centre d’accueil : 2, Gap : 1)" in page and "2 sur 3 en centre d’accueil" in page


def test_a_household_is_corrected_but_not_below_its_registers(crew, mayor, evacuation):
    hikers = add(mayor, crew, "Randonneur", "missing")
    mayor.post(url(hikers, "party_correct"), {"name": "Deux randonneurs", "size": 2, "address": ""})
    mayor.post(url(find(crew, "Aimé"), "party_correct"), {"size": 3})
    assert (tally(crew).count("missing"), find(crew, "Aimé").headcount, find(crew, "Deux").pk) == (2, 3, hikers.pk)
    assert mayor.post(url(check_in(crew, "Hamon", 4), "party_correct"), {"size": 2}).status_code in (409, 422)


def test_a_teams_answer_and_its_note_end_the_emergency(crew, mayor):
    case = add(mayor, crew, "Marcel Caron", "transport", address="2 rue des Tilleuls")
    mayor.post(url(case, "party_team"), {"title": "Aller le chercher", "to": "Voirie"})
    task = Task.objects.get()
    Task.objects.update(status="done", ended_at=clock.now())
    task.refresh_from_db()
    dispatch.ingest_rescue_outcome(task=task, user=None, note="RAS")
    prefix = f"task{task.pk}case{case.pk}"
    answer = {f"{prefix}-status": "left", f"{prefix}-seen_at": case.status_at.isoformat()}
    teams.save_task_news(task=task, user=None, data=answer)
    assert find(crew, "Caron").status == "left" and Signal.objects.get().ended_at
    assert "RAS" in read_main(mayor.get(url(case))).get("region", "Tout ce que l’on sait").text


def test_the_place_that_came_with_a_wrong_pick_goes_with_it(crew, mayor):
    case = add(mayor, crew, "Thi Nguyen", address="2 rue des Tilleuls")
    signal = call(mayor, crew, "Mon père est coincé sous un mur", case.pk)
    assert signal.place == case.address
    act(mayor, signal, do="disown", other=case.pk)
    assert (Signal.objects.get().place, signal.messages.get().case.address) == ("", "")


def test_those_in_a_shelter_pass_to_the_open_crisis_as_theirs_closes(crew, storm, mayor):
    zone = evacuate(crew)
    stay = check_in(crew, "Gérard Fournier", 2)
    maps_actions.end_zone(zone=zone, user=crew.mayor)
    close(crew)
    assert list(queries.search(storm.room.situation, "fournier")) == [stay] and tally(storm).safe == 2


def test_the_debrief_counts_a_sites_missing_people_by_head(crew, mayor):
    evacuate(crew, "route de Grimaud")
    mayor.post(url(find(crew, "Camping")), {"expected": 36, "left": 34, "arrived": 0, "missing": 2})
    add(mayor, crew, "Petit", "missing", 2)
    assert sum(each.count for each in people.list_unreached(crew.room)) == 4


def test_a_team_is_sent_to_somebody_who_does_not_answer(crew, mayor):
    rounds.start_round(room=crew.room, user=crew.mayor)
    say(mayor, find(crew, "Odile"), "unanswered")
    to_do = read_main(mayor.get(url(find(crew, "Odile")))).get("region", "À faire")
    assert to_do.get("listitem", "Visite").get("link", "Envoyer une équipe")


def test_a_registered_subscriber_is_one_person(crew, mayor):
    same = {"name": "Aimé Feraud", "address": "1 chemin de la Court", "destination": "+33639980001"}
    dates = {"created_at": clock.now(), "confirmed_at": clock.now()}
    AlertSubscriber.objects.create(
        territory=crew.room.situation.territory, channel="sms", language="fr", **same, **dates
    )
    evacuate(crew)
    assert (mentions.catch_up(), tally(crew).total, tally(crew).rows["similar"]) == (1, 304, 0)


def test_a_link_lends_fragility_and_an_order_and_unlinking_takes_them_back(crew, mayor):
    zone = evacuate(crew)
    kept = add(mayor, crew, "Famille Zola")
    other = add(mayor, crew, "Émile Zola")
    Case.objects.filter(pk=other.pk).update(is_fragile=True, instruction="leave", zone=zone)
    linked = links.link(case=kept, other=other)
    assert (linked, linked.is_fragile, linked.instruction, linked.zone) == (kept, True, "leave", zone)
    links.separate(case=kept, other=other)
    kept.refresh_from_db()
    assert (kept.is_fragile, kept.instruction) == (False, "")
