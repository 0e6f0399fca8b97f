"""Each figure stays true, or leads to the people whom it doubts, as news of one household comes from several sides."""

import pytest

from boucle.during.cases.actions import links, reports, status
from boucle.during.cases.enums import CaseKind, CaseState, StatusSource
from boucle.during.cases.models import Case
from boucle.during.crisis.maps import actions as maps_actions
from boucle.during.crisis.models import Zone
from boucle.during.crisis.people import unaccounted
from boucle.during.crisis.people.actions import mentions
from boucle.during.crisis.people.display import Row
from tests import scenes
from tests.during.crisis.people.news import helpers
from tests.factories import open_items
from tests.factories.lesson_pages import client_for

pytestmark = pytest.mark.essential


@scenes.scene
def flood():
    return helpers.build_flood()


def list_site(crew, name, size):
    helpers.call(crew, "transport", name=name, size=size, address=helpers.INSIDE)
    Case.objects.filter(name=name).update(kind=CaseKind.SITE)
    return helpers.find(crew, name)


def record_departures(crew, site, left):
    counts = {"left": left, "arrived": 0, "missing": 0}
    reports.record_counts(site=site, expected=site.headcount, counts=counts, user=crew.mayor, seen_at=site.status_at)


def test_a_relatives_alarm_does_not_find_a_missing_person(flood):
    helpers.tell(flood, "missing", name="Mme Simon", size=1, address=helpers.INSIDE)
    helpers.tell(flood, "danger", name="Yvonne Simon", size=1, address=helpers.INSIDE, text="Elle ne décroche pas")
    mentions.catch_up()
    links.link(case=Case.objects.get(name="Mme Simon"), other=Case.objects.get(name="Yvonne Simon"))
    assert (helpers.count(flood).count("missing"), Case.objects.get(name="Mme Simon").rival) == (1, "help")
    assert len(open_items.list_unattended(is_urgent=True)) == 1


def test_a_site_needs_no_transport_once_a_shelter_has_all_its_people(flood):
    site = list_site(flood, "Les Tilleuls", 24)
    record_departures(flood, site, 20)
    helpers.check_in(flood, "Les Tilleuls", 20, case=site.pk)
    assert helpers.count(flood).states[CaseState.TRANSPORT] == 4
    helpers.check_in(flood, "Les Tilleuls, second car", 4, case=site.pk)
    states = helpers.count(flood).states
    assert (states[CaseState.TRANSPORT], states[CaseState.SAFE], helpers.list_items(flood)) == (0, 24, [])


def test_a_round_of_calls_keeps_a_sites_departures(flood):
    site = list_site(flood, "Camping", 12)
    record_departures(flood, site, 12)
    status.ask_again(cases=Case.objects.filter(pk=site.pk), source=StatusSource.ROUND)
    assert Row(helpers.find(flood, "Camping")).counts["left"] == 12


def test_a_row_gives_how_many_of_a_split_family_remain(flood):
    helpers.call(flood, "transport", name="Peeters", size=5, address=helpers.INSIDE)
    helpers.check_in(flood, "Peeters Luc", 3, case=helpers.find(flood, "Peeters").pk)
    [item] = open_items.list_items("party")
    assert item.person.title.startswith("Peeters, 2 personnes sur 5")


def test_those_who_count_as_without_news_for_a_doubt_are_named_there(flood):
    helpers.call(flood, "transport", name="Emma Peeters", size=2, address=helpers.INSIDE)
    helpers.tell(flood, "safe", name="Peeters Emma", size=2, address=helpers.INSIDE)
    mentions.catch_up()
    assert helpers.count(flood).in_doubt == 2
    assert "Peeters Emma" in client_for(flood.mayor).get(helpers.route(flood, "people") + "?show=no_news").text
    assert "Peeters Emma" in [row.title for row in unaccounted.load_unaccounted(flood.room.situation, limit=9).rows]


def test_the_return_is_no_contact_and_leaves_the_list_readable(flood):
    record_departures(flood, list_site(flood, "Camping", 12), 12)
    helpers.tell(flood, "safe", name="Anne Dewez", size=1, address="Rue de la Fenderie 3")
    mentions.catch_up()
    oldest_at = helpers.count(flood).oldest_at
    maps_actions.end_zone(zone=Zone.objects.get(), user=flood.mayor)
    assert helpers.count(flood).oldest_at == oldest_at is not None
    assert "Pas encore rentrés" in client_for(flood.mayor).get(helpers.route(flood, "people")).text
