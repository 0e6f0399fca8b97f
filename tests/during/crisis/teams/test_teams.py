"""A team has one record and one link, for its members, its streets and its tasks."""

from dataclasses import replace
from uuid import uuid4

import pytest
from django.test import Client
from django.urls import reverse

from boucle.during.cases.actions.reports import Report
from boucle.during.cases.enums import CaseKind, StatusSource
from boucle.during.crisis import actions
from boucle.during.crisis.maps import actions as maps_actions
from boucle.during.crisis.models import Team
from boucle.during.crisis.people.actions import mentions, new_cases
from boucle.during.crisis.teams.actions import members, tasks, teams
from boucle.during.crisis.workspace.actions import merge
from boucle.during.mutual_aid.models import Need
from boucle.foundation.core import clock
from boucle.foundation.sms import queries as sms_queries
from boucle.foundation.sms.models import OutgoingSms
from boucle.foundation.tasks.actions import TaskDraft
from boucle.foundation.tasks.models import Task
from boucle.foundation.tasks.queries import SIGNER
from boucle.standby.journals import changes, former_rows
from tests import scenes
from tests.during.crisis.orders.evacuation_helpers import give_streets, say
from tests.during.crisis.people.merged_crises_helpers import hand_back
from tests.during.crisis.people.town import evacuate, find, url
from tests.during.mutual_aid.emergencies_helpers import ask
from tests.factories import accounts, rooms, situations
from tests.factories.lesson_pages import client_for
from tests.factories.mutual_aid import staff_path
from tests.roles import read_main

COURT, GRIMAUD = "Chemin de la Court", "Route de Grimaud"


@pytest.fixture
def gateway(monkeypatch):
    monkeypatch.setattr(sms_queries, "has_gateway", lambda: True)
    monkeypatch.setattr(sms_queries, "can_send_links", lambda: True)


def join(crew, role="Équipe A", phone="0639980060"):
    return members.join(room=crew.room, name="Zoé", phone=phone, role=role, form_key=uuid4())


def add_task(crew, title, role="equipe a"):
    return tasks.add_task(room=crew.room, user=crew.mayor, draft=TaskDraft(title=title, role=role))


def post_streets(client, crew, name="EQUIPE A", streets=(COURT,)):
    data = {"name": name, "streets": streets}
    return client.post(reverse("crisis:field_staff", args=[crew.room.pk]), data, follow=True)


def mark(link, door, status):
    """Press a door's button as the page has it now."""
    form = read_main(Client().get(link)).get("region", door)
    hidden = {each.get("name"): each.get("value") for each in form.node.iter("input")}
    Client().post(form["action"], hidden | {"status": status})


def test_streets_given_to_a_team_are_texted_to_those_who_joined_it(crew, mayor, gateway):
    evacuate(crew)
    member = join(crew)
    staff_page = read_main(post_streets(mayor, crew))
    team, sms = Team.objects.get(), OutgoingSms.objects.get()
    assert (team.name, team.streets, sms.number) == ("Équipe A", [COURT], "+33639980060")
    assert COURT in sms.text and sms.text.endswith(team.path)
    assert "SMS · envoi en attente" in staff_page.get("region", "Équipes").text
    page = Client().get(reverse("tasks:entrusted", args=[SIGNER.sign(member.contact_id)]), follow=True)
    assert page.request["PATH_INFO"] == team.path and "3 portes à visiter" in page.text and "ni action" not in page.text
    post_streets(mayor, crew)
    assert OutgoingSms.objects.count() == 1
    post_streets(mayor, crew, "Équipe B")
    assert "une autre équipe reprend" in OutgoingSms.objects.last().text


@pytest.mark.parametrize("phone", ["0639980060", "0465710000"], ids=["no gateway", "landline"])
def test_staff_are_told_when_nobody_could_be_texted(crew, mayor, request, phone):
    if phone.startswith("04"):
        request.getfixturevalue("gateway")
    evacuate(crew)
    join(crew, phone=phone)
    page = post_streets(mayor, crew).text
    assert "personne n’a pu être prévenu" in page and "pas de SMS" in page and not OutgoingSms.objects.exists()


@scenes.scene
def evacuation(crew):
    return evacuate(crew)


def test_a_page_has_the_emergencies_of_every_street_then_the_tasks_then_the_doors(crew, mayor, evacuation):
    team = teams.assign_streets(room=crew.room, user=crew.mayor, name="Équipe A", streets=[COURT, GRIMAUD])
    say(mayor, find(crew, "Aimé"), "help")
    own, other = add_task(crew, "Barrer le quai"), add_task(crew, "Ouvrir le gymnase", "Équipe B")
    page = read_main(Client().get(team.path, {"street": GRIMAUD}))
    assert page.names("heading")[1:5] == ["Urgences", "Actions", "Barrer le quai", "Portes"]
    assert "Aimé Feraud" in page.get("region", "Urgences").text and "Ouvrir le gymnase" not in page.text
    assert set(crew.room.situation.case_accesses.get(team=team.name).case_ids) >= {find(crew, "Aimé").pk}
    for task in (own, other):
        Client(enforce_csrf_checks=True).post(team.path, {"task": task.pk, "do": "finish"})
    assert list(Task.objects.open()) == [other]


def test_whoever_has_a_teams_link_can_add_their_mobile_until_it_is_replaced(crew, mayor, gateway):
    task = add_task(crew, "Barrer le quai", "Équipe A")
    team = Team.objects.get()
    form = {"name": "Zoé", "phone": "06 39 98 00 60", "form_key": uuid4()}
    assert Client().post(f"{team.path}join/", form).url == team.path
    assert task.entrusted.get().contact == team.members.get().contact
    mayor.post(reverse("crisis:team_sheet", args=[crew.room.pk, team.pk]), {"replace": 1})
    assert Client().get(team.path).status_code == Client().get(f"{team.path}join/").status_code == 404
    assert OutgoingSms.objects.get().text.endswith(Team.objects.get().path)


def test_a_role_of_the_room_is_not_a_team(crew):
    add_task(crew, "Rédiger le communiqué", "Press")
    assert not Team.objects.exists()


def test_a_door_and_its_household_are_one_line_with_one_mark(crew, mayor, evacuation):
    link = give_streets(mayor, crew)
    door = Team.objects.get().path + f"{find(crew, '1 Chemin').pk}/"
    Client().post(door, {"status": "warned"})  # from a page that did not name him
    assert find(crew, "Aimé").status == "to_warn"
    mark(link, "1 Chemin de la Court, Aimé Feraud", "refuses")
    assert (find(crew, "Aimé").status, find(crew, "1 Chemin").status) == ("refuses", "warned")
    mark(link, "1 Chemin de la Court, Aimé Feraud", "left")
    assert (find(crew, "Aimé").status, find(crew, "1 Chemin").status) == ("left", "left")
    assert "visite sur place, Équipe 1" in mayor.get(url(find(crew, "Aimé"))).text


def test_a_doors_mark_leaves_a_household_that_is_known_to_be_elsewhere(crew, mayor, evacuation):
    say(mayor, find(crew, "Aimé"), "hospital")
    mark(give_streets(mayor, crew), "1 Chemin de la Court", "help")
    assert (find(crew, "Aimé").status, find(crew, "1 Chemin").status) == ("hospital", "help")


def test_each_household_of_a_block_of_flats_has_its_own_mark(crew, mayor, evacuation):
    draft = new_cases.CaseDraft(kind=CaseKind.HOUSEHOLD, name="Famille Sow", address="1 chemin de la Court")
    report = Report(source=StatusSource.CALL, status="warned", user=crew.mayor)
    new_cases.add_case(situation=crew.room.situation, draft=draft, report=report, form_key=uuid4())
    link = give_streets(mayor, crew)
    Client().post(f"{link}{find(crew, '1 Chemin').pk}/", {"status": "left"})
    mark(link, "Famille Sow", "left")
    assert (find(crew, "Sow").status, find(crew, "Aimé").status) == ("left", "to_warn")
    assert "3 portes à visiter" in Client().get(link).text


def test_a_team_checks_its_unvisited_doors_after_the_return(crew, mayor, evacuation):
    zone = evacuation
    link = give_streets(mayor, crew)
    maps_actions.end_zone(zone=zone, user=crew.mayor)
    page = Client().get(link).text
    assert "3 portes à visiter" in page and "Gymnase" not in page and "Refuse de partir" not in page
    mark(link, "1 Chemin de la Court", "well")
    assert find(crew, "Aimé").status == "well" and "2 portes à visiter" in Client().get(link).text


def test_a_dispatcher_sends_a_team_from_a_case_a_signal_and_a_request(crew, gateway):
    join(crew)
    ask(
        crew.room.situation.territory,
        is_news="1",
        what="need",
        text="Au secours",
        name="Ana Roy",
        phone="0639980052",
        address="7 rue Haute",
    )
    mentions.catch_up()
    signal, dispatcher = rooms.signal(crew.room, "Un arbre barre la route"), client_for(crew.phone)
    signal_path = reverse("crisis:signal", args=[crew.room.pk, signal.pk])
    for path in (url(find(crew, "Ana")), staff_path(Need.objects.get()), signal_path):
        assert read_main(dispatcher.get(path)).get("link", "Envoyer une équipe")
    for path in (url(find(crew, "Ana"), "party_team"), reverse("crisis:act_on_signal", args=[crew.room.pk, signal.pk])):
        page = dispatcher.post(path, {"do": "task", "title": "Aller voir", "to": "equipe a"}, follow=True)
        assert "en attente d’envoi pour 1 personne" in page.text
    assert [task.role for task in Task.objects.all()] == ["Équipe A", "Équipe A"]
    texts = OutgoingSms.objects.filter(number="+33639980060").values_list("text", flat=True)
    assert [each.endswith(Team.objects.get().path) for each in texts] == [True, True]
    task = signal.tasks.get()
    dispatcher.post(reverse("tasks:move", args=[task.uid]), {"do": "drop", "reason": "Mauvaise équipe"})
    assert signal.tasks.get().status == "dropped"


def test_a_reader_is_told_who_can_send_a_team(crew):
    signal = rooms.signal(crew.room, "Un arbre barre la route")
    reader = client_for(accounts.referent(crew.room.situation.territory, rights=frozenset({"see"})))
    page = read_main(reader.get(reverse("crisis:signal", args=[crew.room.pk, signal.pk])))
    assert "Demandez à Mayor" in page.text and not page.all("link", "Envoyer une équipe")
    data = {"do": "task", "title": "Aller voir", "to": "Équipe A"}
    assert reader.post(reverse("crisis:act_on_signal", args=[crew.room.pk, signal.pk]), data).status_code == 403


def test_merged_crises_have_one_team_of_a_name_and_both_links_work(crew):
    situation = situations.situation(crew.room.situation.territory, by=crew.mayor, name="Tempête")
    twin = replace(crew, room=actions.get_or_create_room(situation))
    links = [join(crew).team.path, join(twin, "equipe A").team.path]
    task = add_task(twin, "Barrer le quai")
    merge.merge_situations(duplicate=situation, into=crew.room.situation, user=crew.mayor)
    team = Team.objects.get(merged_into=None)
    assert team.members.count() == task.entrusted.count() == 2
    assert all("Barrer le quai" in Client().get(link).text for link in links)
    teams.dismiss_team(team=team, user=crew.mayor)
    assert [Client().get(link).status_code for link in links] == [404, 404]


def test_an_earlier_laptops_door_teams_and_field_members_join_the_sites_teams(crew):
    team, room_id = join(crew).team, crew.room.pk
    door_team = {"id": 900, "situation_id": room_id, "name": "EQUIPE A", "streets": f'["{COURT}"]', "link_key": "old"}
    journal = [["watch.DoorTeam", None, door_team]]
    for pk, role in ((901, "equipe a"), (902, "Voirie")):
        contact = join(crew).contact
        contact.team_member.delete()
        member = {"id": pk, "room_id": room_id, "contact_id": contact.pk, "role": role, "form_key": uuid4().hex}
        journal.append(["watch.FieldMember", None, member | {"joined_at": f"{clock.now():%Y-%m-%d %H:%M:%S}"}])
    hand_back(*map(changes.parse_change, former_rows.add_teams(journal)))
    teams_now = [(each.name, each.streets, each.members.count()) for each in Team.objects.filter(merged_into=None)]
    assert sorted(teams_now) == [("Voirie", [], 1), ("Équipe A", [COURT], 2)]
    assert Client().get("/doors/900/old/").context["team"] == team
    assert Client().get(Team.objects.get(name="Voirie").path).status_code == 200
