"""The return leaves everybody's state, doubt and whereabouts as they were."""

import pytest
from django.urls import reverse

from boucle.during.cases.actions import links, reports
from boucle.during.cases.enums import CaseState, StatusSource
from boucle.during.crisis.maps import actions as maps_actions
from boucle.during.crisis.models import Shelter, Stay, Zone
from boucle.during.crisis.orders.actions import returns
from boucle.during.crisis.people import timeline
from boucle.during.crisis.people.display import Row
from boucle.during.crisis.people.queries import select_to_phone
from tests import scenes
from tests.during.crisis.orders.evacuation_helpers import say
from tests.during.crisis.people import town
from tests.during.crisis.people.news import helpers
from tests.during.crisis.people.town import find, tally, url
from tests.roles import read_main

pytestmark = pytest.mark.essential
HOME = "2 route de Grimaud"
PIERRE = {"name": "Hansenne Pierre", "size": 2, "address": "1 place Haute", "whereabouts": "à Verviers"}


@scenes.scene
def evacuation(crew):
    return town.evacuate(crew)


def order_return(crew):
    maps_actions.end_zone(zone=Zone.objects.get(), user=crew.mayor)


def declare(crew, name, status):
    reports.record(case=find(crew, name), report=reports.Report(source=StatusSource.SELF, status=status))


def check_out(mayor, crew):
    page = helpers.route(crew, "shelter", Shelter.objects.get().pk)
    mayor.post(page, {"do": "leave", "household": Stay.objects.get().pk})
    assert Shelter.objects.get().occupancy == 0


def open_not_home(mayor, crew):
    return read_main(mayor.get(reverse("crisis:people", args=[crew.room.pk]), {"show": "return"}))


def read_status(crew, name):
    return Row(find(crew, name)).status.replace("\xa0", " ")


def test_those_who_refused_to_leave_still_count(crew, mayor, evacuation):
    say(mayor, find(crew, "3 Chemin"), "refuses")
    before = tally(crew).total
    order_return(crew)
    assert (tally(crew).total, tally(crew).states[CaseState.STAYS]) == (before, 1)
    say(mayor, find(crew, "3 Chemin"), "well")
    assert tally(crew).states[CaseState.STAYS] == 0


def test_their_own_word_stays_a_doubt_until_somebody_reaches_them(crew, mayor, evacuation):
    declare(crew, "Aimé", "left")
    order_return(crew)
    case = find(crew, "Aimé")
    assert (tally(crew).safe, tally(crew).self_declared) == (1, 1)
    assert Row(case).is_to_notify and case in select_to_phone(crew.room.situation)
    assert "Sans nouvelles" not in [each.title for each in timeline.list_events(case)]
    say(mayor, case, "warned")
    assert (tally(crew).safe, tally(crew).self_declared) == (1, 0)


def test_a_relative_without_news_is_not_taken_for_their_own_word(crew, evacuation):
    declare(crew, "Aimé", "left")
    order_return(crew)
    declare(crew, "Aimé", "to_warn")
    assert (find(crew, "Aimé").state, tally(crew).safe) == (CaseState.TO_CONFIRM, 0)


def test_a_return_that_is_undone_keeps_the_self_declared_evacuated(crew, evacuation):
    declare(crew, "Aimé", "left")
    order_return(crew)
    returns.undo_return(zone=evacuation)
    assert (tally(crew).safe, tally(crew).evacuated) == (0, 1)


def test_not_home_yet_counts_everybody_who_left_until_they_are_at_home(crew, mayor, evacuation):
    mayor.post(url(find(crew, "Camping")), {"expected": 40, "left": 38, "arrived": 4, "missing": 2})
    for name in ("Ehpad", "Aimé"):
        say(mayor, find(crew, name), "left")
    order_return(crew)
    declare(crew, "Aimé", "well")
    page = open_not_home(mayor, crew)
    assert page.all("link", "Pas encore rentrés 101") and page.get("row", "Camping")
    assert "Chez soi et va bien" in mayor.get(url(find(crew, "Aimé"))).text
    say(mayor, find(crew, "Aimé"), "well")
    assert open_not_home(mayor, crew).all("link", "Pas encore rentrés 100")


def test_a_household_is_not_shown_in_the_shelter_that_it_left(crew, mayor, evacuation):
    helpers.check_in(crew, "Dupont", 2, address="1 chemin de la Court")
    check_out(mayor, crew)
    order_return(crew)
    assert read_status(crew, "Dupont") == "En sécurité, parti"


@pytest.mark.parametrize("said", ["", "Gymnase"])
def test_a_site_is_not_shown_in_the_shelter_that_it_left(crew, mayor, evacuation, said):
    say(mayor, find(crew, "Ehpad"), "left", place=said)
    links.link(case=town.check_in(crew, "Résidents", 62), other=find(crew, "Ehpad"))
    order_return(crew)
    assert "arrivés : 62 sur 62" in open_not_home(mayor, crew).get("row", "Ehpad").text
    check_out(mayor, crew)
    assert (read_status(crew, "Ehpad"), tally(crew).safe) == ("En sécurité, parti", 62)


@pytest.mark.parametrize("order", [1, -1])
def test_news_of_a_relative_may_be_of_those_left_behind(crew, order):
    steps = [
        lambda: helpers.check_in(crew, "Hansenne Julie", 3, left_behind=2),
        lambda: helpers.call(crew, "safe", **PIERRE),
    ]
    for step in steps[::order]:
        step()
    assert tally(crew).rows["similar"] == 1


def test_a_parted_family_keeps_both_its_places_and_then_its_address(crew, mayor, evacuation):
    helpers.check_in(crew, "Hansenne Julie", 3, left_behind=2)
    helpers.call(crew, "safe", **PIERRE | {"address": HOME, "phone": "0639980077", "caller": "own"})
    mayor.post(url(find(crew, "Pierre"), "party_link"), {"other": find(crew, "Julie").pk})
    places = "(en centre d’accueil : 3, à Verviers : 2)"
    assert read_status(crew, "Julie") == f"En sécurité, parti {places}"
    order_return(crew)
    assert (read_status(crew, "Julie"), tally(crew).safe) == (f"En sécurité, parti {places}", 5)
    assert find(crew, "Julie").name in read_main(mayor.get(helpers.route(crew, "people"), {"show": "safe"})).text
    check_out(mayor, crew)
    case = find(crew, "Julie")
    assert (case.address, case.phones, read_status(crew, "Julie")) == (HOME, "+33639980077", "En sécurité, parti")


def test_the_split_form_does_not_call_its_name_optional(crew, mayor):
    page = mayor.get(url(town.check_in(crew, "Dupont", 3), "party_split"))
    assert page.context["form"].fields["name"].required
