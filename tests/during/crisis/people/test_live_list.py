"""Who is on the list: late arrivals, doubtful addresses, free text and searches."""

import pytest
from django.urls import reverse

from boucle.before.town.records import types
from boucle.before.town.records.actions import editing
from boucle.before.town.records.sets import TownEntries
from boucle.during.cases import queries
from boucle.during.cases.actions import reports
from boucle.during.cases.models import Case
from boucle.during.crisis.alerts.subscribers import queries as subscribers_queries
from boucle.during.crisis.alerts.subscribers.actions import subscriptions
from boucle.during.crisis.enums import AlertChannel
from boucle.during.crisis.models import Shelter
from boucle.during.crisis.orders.actions import releases
from boucle.during.crisis.shelters import queries as shelters_queries
from boucle.during.crisis.shelters.head_counts import parse_head_count
from boucle.during.mutual_aid.models import RegisteredPerson
from boucle.during.mutual_aid.register import actions as register_actions
from boucle.during.mutual_aid.register.parser import ListedPerson
from boucle.foundation.territories.addresses import reader
from boucle.foundation.territories.queries import revision_cache
from tests import scenes
from tests.during.crisis.people import town
from tests.during.crisis.people.live_list_helpers import register
from tests.factories import addresses
from tests.html_forms import submit

pytestmark = pytest.mark.essential


def correct(crew, name, address, remarks=""):
    person = RegisteredPerson.objects.get(contact__name=name)
    register_actions.save_person(
        person=person, listed=ListedPerson(name, address, person.phones, remarks), user=crew.mayor
    )


def describe(name):
    case = Case.objects.filter(name=name).first()
    return case and (case.status, case.instruction, case.is_unlocated, case.street)


@scenes.scene
def evacuation(crew):
    return town.evacuate(crew)


def test_somebody_registered_after_the_order_is_listed_at_once(crew, evacuation):
    register(
        crew, ("Zoé Tardif", "3 chemin de la Court", ("0639980011",), "alitée"), ("Léo Loin", "2 rue des Tilleuls", ())
    )
    assert describe("Zoé Tardif") == ("transport", "leave", False, "Chemin de la Court") and not describe("Léo Loin")


def test_a_site_added_after_the_order_is_listed_at_once(crew, evacuation):
    stakes = TownEntries(crew.room.situation.territory, types.BY_CONTENT["stakes"])
    editing.add_entry(
        entry_set=stakes,
        user=crew.mayor,
        fields={"name": "Crèche", "variety": "school", "address": "1 chemin de la Court"},
    )
    assert describe("Crèche")[1] == "leave"


def test_a_late_subscriber_is_listed_once_even_if_they_sign_up_twice(crew, evacuation):
    details = subscriptions.Details(
        territory=crew.room.situation.territory,
        channel=AlertChannel.CALL,
        destination="+33465710012",
        language="fr",
        name="Noé",
        location=reader.read_address("5 chemin de la Court", crew.room.situation.territory),
    )
    subscriptions.enrol(details, user=crew.mayor)
    again = subscriptions._create_subscriber(details)
    subscriptions.confirm_code(subscriber=again, code=subscribers_queries.compute_code(again))
    assert Case.objects.get(name="Noé").key == f"subscriber:{again.pk}"


def test_a_corrected_address_lists_somebody_or_releases_them(crew, evacuation):
    correct(crew, "Paul Blanc", "5 chemin de la Court")
    correct(crew, "Aimé Feraud", "2 rue des Tilleuls")
    assert describe("Paul Blanc") == ("to_warn", "leave", False, "Chemin de la Court")
    assert describe("Aimé Feraud")[1:3] == ("", False)
    releases.remove_from_zone(case=town.find(crew, "Paul"), user=crew.mayor)
    correct(crew, "Paul Blanc", "5 chemin de la Court", "a un chien")
    assert describe("Paul Blanc")[1] == ""


@pytest.mark.parametrize("has_base", [True, False])
def test_a_street_that_only_resembles_an_evacuated_one_is_never_taken_for_it(crew, has_base):
    names = ("Avenue Jean Moulin", "Allée du Moulin", "Rue du Bel-Air", "Rue du Bon-Air")
    if has_base:
        addresses.load([("1", "", name, *town.BRON, 45.73 + at / 100, 4.91) for at, name in enumerate(names)])
    else:
        crew.room.situation.territory.streets.all().delete()
        revision_cache.entries.clear()  # the scene may have just been built, with its streets
    homes = {
        "Ivo": "1 allée du Moulin",
        "Kim": "1 rue du Bon-Air",
        "Eva": "Résidence Les Acacias",
        "Jo": "1 av. J. Moulin",
    }
    register(crew, *((name, address, ("0639980021",)) for name, address in homes.items()))
    town.evacuate(crew, "avenue Jean Moulin", "rue du Bel-Air")
    assert describe("Eva")[2:] == (True, "")
    assert describe("Jo")[2:] == ((False, "Avenue Jean Moulin") if has_base else (True, ""))
    alike = [describe(name) and describe(name)[2:] for name in ("Ivo", "Kim")]
    assert alike == ([None, None] if has_base else [(True, ""), (True, "")])


@pytest.mark.parametrize(
    ("written", "count"),
    [
        ("4", 4),
        ("deux", 2),
        ("2 adultes et 1 enfant de 8 ans", 3),
        ("Deux adultes, 2 enfants (3 et 5 ans)", 4),
        ("4 dont 2 enfants", 4),
        ("2 adults and one child", 3),
        ("moi et ma mère (92 ans)", None),
        ("92 ans", None),
        ("3 ou 4", None),
        ("0", None),
        ("06 39 98 00 01", None),
    ],
)
def test_a_head_count_is_the_true_number_or_none(written, count):
    assert parse_head_count(written) == count


def test_an_unclear_number_of_people_is_kept_as_unknown(crew, client, evacuation):
    url = f"/t/{crew.room.situation.territory.slug}/evacuation/"

    def send(name, status, size):
        return submit(client, url, name=name, what=status, size=size, address="1 chemin de la Court")

    send("Bob", "safe", "2 adultes et 1 enfant de 8 ans")
    send("Cy", "transport", "moi et ma mère (92 ans)")
    bob, cy = (Case.objects.get(name=name) for name in ("Bob", "Cy"))
    assert (bob.status, bob.headcount, cy.status, cy.headcount) == ("left", 3, "transport", 1)
    assert "8 ans" in bob.updates.get().note and "92 ans" in cy.updates.get().note and cy.is_at_least


def test_one_tolerant_search_serves_relatives_the_desk_and_duplicates(crew, evacuation):
    register(crew, ("Awa N'Diaye", "1 chemin de la Court", ()))
    for name in ("Yann Le Goff", "Łucja Dupont"):
        town.check_in(crew, name)
    assert town.check_in(crew, "Famille Ndiaye").similar_to == town.find(crew, "Awa")
    wanted = {
        "ndiaye awa": "Awa N'Diaye",
        "Legoff": "Yann Le Goff",
        "Lucja": "Łucja Dupont",
        "Mme Dupond": "Łucja Dupont",
    }
    for query, name in wanted.items():
        assert [each.name for each in queries.search(crew.room.situation, query)] == [name]
    assert shelters_queries.search_households(list(Shelter.objects.all()), "legoff").get().name == "Yann Le Goff"
    found = queries.search(crew.room.situation, "3, chemin de la court")
    assert sorted(each.name for each in found) == ["", "Félix Daumas"] and not queries.search(
        crew.room.situation, "Durand"
    )


def test_a_listed_site_follows_its_record_until_staff_count_it(crew, evacuation):
    stakes = TownEntries(crew.room.situation.territory, types.BY_CONTENT["stakes"])
    camp = stakes.select().get(variety="camp")
    editing.update_entry(
        entry_set=stakes, entry=camp, user=crew.mayor, fields={"name": "Camping du Lac", "people": 250}
    )
    town.evacuate(crew, "route de Grimaud")
    case = Case.objects.get(name__startswith="Camping")
    assert (case.name, case.headcount) == ("Camping du Lac", 250)
    counts = {"left": 10, "arrived": 0, "missing": 0}
    reports.record_counts(site=case, expected=180, counts=counts, user=crew.mayor, seen_at=None)
    editing.update_entry(entry_set=stakes, entry=camp, user=crew.mayor, fields={"people": 300})
    assert Case.objects.get(pk=case.pk).headcount == 180


@pytest.mark.parametrize(("words", "field"), [("Zidane", "name"), ("99 quai Haut", "address"), ("0639987777", "text")])
def test_a_vain_search_fills_the_report_of_a_missing_person(crew, mayor, words, field):
    url = reverse("crisis:people", args=[crew.room.pk])
    assert f'name="sought" value="{words}"' in mayor.post(url, {"query": words}).text
    page = mayor.post(f"{url}add/?missing=1", {"sought": words})
    assert page.status_code == 200
    assert page.context["form"][field].value() == words
    assert page.context["form"]["what"].value() == "missing"
