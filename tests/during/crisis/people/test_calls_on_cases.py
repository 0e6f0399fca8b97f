"""In a crisis, welfare calls and alert calls read and write the case, and nothing else."""

from datetime import timedelta

from django.urls import reverse

from boucle.during.cases.actions import reports
from boucle.during.crisis import actions
from boucle.during.crisis.maps import actions as maps_actions
from boucle.during.crisis.open_items.queries import list_open_items
from boucle.during.mutual_aid.calls import actions as calls_actions
from boucle.during.mutual_aid.calls.in_crisis import actions as in_crisis
from boucle.during.mutual_aid.models import Callee, Campaign, RegisteredPerson
from boucle.foundation.core import clock
from tests.during.crisis.orders.evacuation_helpers import say
from tests.during.crisis.people.rounds_helpers import start_round
from tests.during.crisis.people.town import evacuate, find, tally, url
from tests.factories import mutual_aid, situations
from tests.factories.open_items import list_unattended

WELFARE, ORDER, LIFTED = "de l’eau", "Quittez la zone", "Fin de l’évacuation"


def record(mayor, name, outcome, **data):
    callee = Callee.objects.filter(contact__name__contains=name).latest("pk")
    return mayor.post(reverse("mutual_aid:one_call", args=[callee.pk]), {"outcome": outcome, **data}, follow=True)


def list_items(name):
    items = (item for group in list_open_items() for item in group.items)
    return [item for item in items if item.person and name in item.person.title]


def list_escalated():
    return [item.person.record.contact.name for item in list_unattended(is_urgent=True)]


def ring_everybody(mayor, room):
    """Answer that all is well to each call that is due, and return the page of each by first name."""
    pages = {}
    while "calling" in (path := mayor.post(reverse("crisis:next_call", args=[room.pk])).url):
        page = mayor.get(path)
        pages[page.context["case"].name.split()[0]] = page.text
        mayor.post(page.request["PATH_INFO"], {"status": "well"})
    return pages


def test_a_storms_round_knows_what_the_fire_knows(crew, mayor):
    evacuate(crew, "chemin de la Court", "rue des Tilleuls")
    say(mayor, find(crew, "Aimé"), "hospital")
    say(mayor, find(crew, "Félix"), "arrived", place="Gymnase")  # he has no phone
    say(mayor, find(crew, "Odile"), "left")
    storm = actions.get_or_create_room(situations.situation(crew.room.situation.territory, by=crew.mayor, name="Vent"))
    for _round in range(2):
        mayor.post(reverse("crisis:round", args=[storm.pk]))
    pages = ring_everybody(mayor, storm)
    assert list(pages) == ["Paul"] and ORDER in pages["Paul"] and WELFARE not in pages["Paul"]
    assert (find(crew, "Paul").status, tally(crew).safe) == ("warned", 2)
    assert (list_items("Aimé"), list_items("Félix"), len(list_items("Paul"))) == ([], [], 1)


def test_somebody_back_home_gets_the_welfare_script(crew, mayor):
    start_round(mayor, crew)
    maps_actions.end_zone(zone=evacuate(crew, "chemin de la Court"), user=crew.mayor)
    assert LIFTED in mayor.get(url(find(crew, "Aimé"))).text
    say(mayor, find(crew, "Aimé"), "well")
    start_round(mayor, crew)
    page = mayor.get(url(find(crew, "Aimé"))).text
    assert WELFARE in page and LIFTED not in page


def test_unanswered_calls_escalate_once_for_each_person_until_somebody_goes(crew, mayor):
    start_round(mayor, crew)
    for name in ("Odile", "Paul", "Paul"):
        say(mayor, find(crew, name), "unanswered")
    assert list_escalated() == ["Odile Roux"]
    assert "Visite nécessaire" in record(mayor, "Paul", "again").text
    assert crew.room.entries.filter(priority=1).count() == 1
    start_round(mayor, crew)
    assert sorted(list_escalated()) == ["Odile Roux", "Paul Blanc"]
    mayor.post(url(find(crew, "Paul"), "party_claim"))
    say(mayor, find(crew, "Odile"), "help")
    assert list_escalated() == ["Odile Roux"] and [item.owner for item in list_items("Paul")] == ["Mayor"]


def test_a_persons_own_word_does_not_stop_the_calls_which_are_missed_if_nobody_makes_them(crew, mayor):
    start_round(mayor, crew)
    for name in ("Odile", "Paul"):
        say(mayor, find(crew, name), "well")
    reports.record(case=find(crew, "Aimé"), report=reports.Report(source="self", status="well"))
    assert mutual_aid.items("idle_campaign") == []
    with clock.freeze(clock.now() + timedelta(hours=3)):
        assert len(mutual_aid.items("idle_campaign")) == 1
        assert [item.status for item in mutual_aid.items("welfare_call", unattended=True)] == ["à visiter"]
        assert WELFARE in ring_everybody(mayor, crew.room)["Aimé"]
        assert mutual_aid.items("idle_campaign") == []


def test_a_campaigns_released_routes_lead_to_the_list_of_people(crew, mayor):
    start_round(mayor, crew)
    campaign = Campaign.objects.get()
    assert mayor.get(reverse("mutual_aid:campaign", args=[campaign.pk])).url.endswith("/people/")
    record(mayor, "Odile", "later")
    page = mayor.post(reverse("mutual_aid:next_call", args=[campaign.pk]), follow=True)
    assert page.context["case"].name == "Aimé Feraud"
    for outcome in ("emergency", "again", "visit", "fine"):
        assert record(mayor, "Paul", outcome).context["case"].status == "help"
    record(mayor, "Paul", "referred", knows_emergency="1")
    assert find(crew, "Paul").status == "well" and record(mayor, "Aimé", "visit").context["case"].needs_visit


def test_a_campaign_hands_its_people_to_a_crisis_and_takes_them_back(crew, mayor):
    situations.set_closed(is_closed=True)
    place, people = crew.room.situation.territory, RegisteredPerson.objects.all()
    summer = calls_actions.start_campaign(territory=place, user=crew.mayor, name="Été", script="", people=people)
    record(mayor, "Aimé", "emergency", heard="Volets fermés")
    record(mayor, "Odile", "again")
    situations.set_closed(is_closed=False)
    start_round(mayor, crew)
    assert "Volets fermés" in mayor.get(url(find(crew, "Aimé"))).text
    assert sorted(list_escalated()) == ["Aimé Feraud", "Odile Roux"]
    say(mayor, find(crew, "Paul"), "well")
    situations.set_closed(is_closed=True)
    in_crisis.follow_crises()
    kept = summer.callees.order_by("pk").values_list("outcome", "case__status")
    assert list(kept) == [("emergency", "help"), ("visit", None), ("visit", None), ("fine", None)]
    assert sorted(list_escalated()) == ["Aimé Feraud", "Odile Roux"]
