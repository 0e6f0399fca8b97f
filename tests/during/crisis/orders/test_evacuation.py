"""An evacuation, from the order to the return."""

from datetime import timedelta

import pytest
from django.test import Client
from django.urls import reverse

from boucle.during.cases.enums import CaseState
from boucle.during.cases.models import Case
from boucle.during.crisis.models import CaseAccess, Team
from boucle.during.crisis.open_items.queries import list_open_items
from boucle.during.crisis.workspace import debrief
from boucle.foundation.core import clock
from boucle.foundation.personal_data.actions import erasure
from boucle.foundation.situations.models import Situation
from tests import scenes
from tests.during.crisis.orders.evacuation_helpers import give_streets, read_figures, say
from tests.during.crisis.people import town
from tests.during.crisis.people.town import check_in, evacuate, find, tally, url
from tests.factories import accounts
from tests.factories.lesson_pages import client_for
from tests.roles import read_main

pytestmark = pytest.mark.essential


@scenes.scene
def evacuation(crew):
    return evacuate(crew)


def test_a_zone_lists_its_doors_people_and_sites_with_those_who_cannot_leave_first(crew, mayor, evacuation):
    rows = read_main(mayor.get(reverse("crisis:people", args=[crew.room.pk]))).names("row")
    assert {row.split()[0] for row in rows[:2]} == {"Félix", "Ehpad"} and "À transporter" in rows[0]
    assert len(rows) == 4 and not any("Tilleuls" in row for row in rows)
    assert (tally(crew).open_people, tally(crew).open_addresses) == (304, 4)
    [group] = [each for each in list_open_items(situation=crew.room.situation) if each.kind == "party"]
    assert [item.is_urgent for item in group.items] == [True, True]
    page = read_main(mayor.post(url(find(crew, "Félix"), "party_claim"), follow=True))
    assert "Pris en charge par Mayor" in page.text


def test_an_open_item_says_the_need_and_the_next_step_and_names_the_person_to_logged_readers(crew, evacuation):
    board, felix = reverse("crisis:board", args=[crew.room.pk]), find(crew, "Félix")
    row = read_main(client_for(crew.press).get(board)).get("listitem", "Daumas").text
    assert row.startswith(f"{felix.name} {felix.address} Transport à confirmer") and "véhicule" in row
    assert felix.pk in crew.room.situation.case_accesses.get(user=crew.press).case_ids
    page = client_for(accounts.observer(crew.room.situation.territory)).get(board).text
    assert f"{felix.get_status_display()} · {felix.street}" in page and "Daumas" not in page


def test_the_call_says_the_order_and_where_to_go_and_being_warned_is_not_being_safe(crew, mayor):
    mayor.post(reverse("crisis:round", args=[crew.room.pk]))
    say(mayor, find(crew, "Aimé"), "well", follow=True)
    evacuate(crew)
    page = read_main(mayor.post(reverse("crisis:next_call", args=[crew.room.pk]), follow=True))
    assert page.get("heading", "Aimé Feraud") and "Gymnase" in page.get("region", "À dire").text
    outcomes = page.node.xpath("//input[@name='status']/@value")
    assert "refuses" in outcomes and "well" not in outcomes
    say(mayor, find(crew, "Aimé"), "warned", follow=True)
    assert tally(crew).safe == 0
    assert say(mayor, find(crew, "Aimé"), "arrived", follow=True).status_code == 422
    say(mayor, find(crew, "Aimé"), "arrived", place="chez sa fille", follow=True)
    assert (tally(crew).safe, read_figures(crew)["evacuated"], read_figures(crew)["reached"]) == (1, 1, 1)


def test_a_team_marks_doors_without_an_account_and_corrects_itself_from_an_old_page(crew, mayor, evacuation):
    link, phone = give_streets(mayor, crew), Client(enforce_csrf_checks=True)
    page = read_main(phone.get(link))
    assert "Grimaud" not in page.get("region", "Portes").text and "Gymnase" in page.text
    door = page.get("region", "1 Chemin de la Court")["action"]
    shown = {"seen_at": "", "household": find(crew, "Aimé").pk}
    for mark in ("unanswered", "refuses", "left"):
        assert phone.post(door, {"status": mark, **shown}).status_code == 302
    assert find(crew, "1 Chemin").status == "left" and tally(crew).open_addresses == 3
    assert CaseAccess.objects.filter(team="Équipe 1").exists()
    streets = mayor.get(reverse("crisis:door_streets", args=[crew.room.pk]))
    assert "2 sur 3" in read_main(streets).get("region", "Rues").text and 'class="dots is-success" d="M' in streets.text
    sheet = reverse("crisis:team_sheet", args=[crew.room.pk, Team.objects.get().pk])
    _, care_home = read_main(mayor.get(sheet)).all("row")
    assert care_home.text.startswith("5 Chemin de la Court") and "Ehpad" in care_home.text
    mayor.post(sheet)
    assert phone.get(link).status_code == phone.post(door, {"status": "help"}).status_code == 404


def test_two_sources_that_disagree_keep_the_graver_status_and_show_both(crew, mayor, evacuation):
    stale = find(crew, "Aimé")
    Client().post(f"{give_streets(mayor, crew)}{stale.pk}/", {"status": "refuses"})
    page = read_main(say(mayor, stale, "left", follow=True))
    assert find(crew, "Aimé").status == "refuses" and "une autre source dit" in page.text
    say(mayor, find(crew, "Aimé"), "left", follow=True)
    assert (find(crew, "Aimé").status, find(crew, "Aimé").rival) == ("left", "")


def test_a_site_is_counted_by_head_up_to_the_debrief(crew, mayor, evacuation):
    site, counts = find(crew, "Camping"), {"expected": 240, "left": 230, "arrived": 200, "missing": 2}
    assert mayor.post(url(site), counts | {"left": 239}).status_code == 422
    mayor.post(url(site), counts)
    say(mayor, find(crew, "Félix"), "deceased", follow=True)
    found = read_figures(crew)
    assert [found[name] for name in ("evacuated", "missing", "deceased", "hospital")] == [230, 2, 1, 0]
    assert [found[name] for name in CaseState.values] == [2, 62, 8 + 1, 0, 1, 230]
    assert (found["listed"], found["age"]) == (304, 1)
    facts = {str(fact.what): fact.figure for fact in debrief.list_facts(crew.room.situation)}
    assert facts["Personnes évacuées"] == 230 and facts["Décès recensés"] == 1


def test_a_shelter_proposes_a_link_and_a_person_confirms_it(crew, mayor, evacuation):
    stay, listed = check_in(crew, "FERAUD Aime", size=2), find(crew, "Aimé")
    assert (listed.status, tally(crew).total) == ("to_warn", 306)
    assert read_main(mayor.get(url(listed))).get("region", "À faire").get("listitem", "FERAUD")
    mayor.post(url(listed, "party_link"), {"other": stay.pk})
    assert (find(crew, "Aimé").status, find(crew, "Aimé").place, tally(crew).total) == ("arrived", "Gymnase", 305)
    answer = read_main(mayor.post(reverse("crisis:people", args=[crew.room.pk]), {"query": "feraud"}))
    assert "Gymnase" in answer.get("row").text
    mayor.post(url(listed, "party_unlink"), {"other": stay.pk})
    assert (find(crew, "Aimé").status, tally(crew).total) == ("to_warn", 306)


def test_residents_give_their_news_once_and_never_clear_somebody_else(crew, mayor, evacuation):
    page, resident = reverse("crisis:declare", args=["bron"]), Client(enforce_csrf_checks=True)
    form = resident.get(page).context["form"]
    news = {"key": form["key"].value(), "status": "left", "name": "Aimé Feraud", "address": "1 chemin de la Court"}
    for _attempt in range(2):
        assert resident.post(page, news | {"size": "2"}).status_code == 200
    assert (tally(crew).self_declared, find(crew, "Aimé").status) == (2, "to_warn")
    assert resident.post(page, {"status": "transport"}).status_code == 422
    answer = resident.post(page, {"status": "transport", "phone": "0639", "size": "deux, et un chien"})
    assert "urgent" in answer.text and Case.objects.latest("pk").status == "transport"


def test_a_growing_zone_keeps_what_is_known_and_the_return_is_an_order(crew, mayor):
    first = evacuate(crew, "chemin de la Court")
    say(mayor, find(crew, "Aimé"), "left", follow=True)
    second = evacuate(crew, "chemin de la Court", "rue des Tilleuls")
    assert (find(crew, "Aimé").status, find(crew, "Odile").status) == ("left", "transport")
    for zone, instruction in ((first, "leave"), (second, "return")):
        mayor.post(reverse("crisis:act_on_zone", args=[crew.room.pk, zone.pk]), {"end": 1})
        assert find(crew, "Aimé").instruction == instruction
    assert (find(crew, "Aimé").status, find(crew, "Odile").status, tally(crew).addresses) == ("left", "transport", 4)
    assert "Vous pouvez rentrer" in mayor.get(url(find(crew, "Aimé"))).text and read_figures(crew)["evacuated"] == 1


def test_a_call_for_help_from_a_door_counts_even_if_it_arrives_after_the_return(crew, mayor, evacuation):
    zone = evacuation
    door = f"{give_streets(mayor, crew)}{find(crew, '1 Chemin').pk}/"
    mayor.post(reverse("crisis:act_on_zone", args=[crew.room.pk, zone.pk]), {"end": 1})
    Client().post(door, {"status": "help"})
    assert (tally(crew).addresses, tally(crew).count("help")) == (4, 1)


def test_names_are_for_members_are_logged_and_are_purged(crew, mayor, evacuation):
    case = find(crew, "Aimé")
    assert client_for(crew.outsider).get(url(case)).status_code == 403
    say(client_for(crew.phone), case, "left", note="Chez Berthe", follow=True)
    log = reverse("crisis:people_accesses", args=[crew.room.pk])
    assert "Telephone" in read_main(mayor.get(log)).text and client_for(crew.phone).get(log).status_code == 403
    Situation.objects.update(closed_at=clock.now(), closed_by=crew.mayor)
    crew.room.zones.update(ended_at=clock.now())  # an order in force keeps its names
    with clock.freeze(clock.now() + timedelta(days=31)):
        erasure.purge_expired()
    page = mayor.get(url(case)).text
    assert "Feraud" not in page and "Berthe" not in page and tally(crew).evacuated == 1


def test_an_exercise_lists_doors_and_sites_but_nobody_real(db):
    crew = town.build(is_exercise=True)
    evacuate(crew)
    assert set(Case.objects.values_list("kind", flat=True)) == {"address", "site"}
