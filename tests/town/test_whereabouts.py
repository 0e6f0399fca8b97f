"""An order looks for people where they are known to be, and not where they are known not to be."""

from datetime import timedelta

import pytest
from django.urls import reverse
from lxml import html

from boucle.after.recovery.models import VictimFile
from boucle.during.cases.models import Case
from boucle.during.crisis.models import Shelter, Team
from boucle.foundation.core import clock
from tests import tiers
from tests.html_forms import submit
from tests.town import aftermath, checks, doors, figures, items, partings, staff, states
from tests.town.ledger import SAFE, TO_CONFIRM, Ledger
from tests.town.town_helpers import STEP

pytestmark = [pytest.mark.essential, pytest.mark.usefixtures("gateway")]


@pytest.fixture(params=tiers.sample(["without a base", "with a base"], ["without a base"]))
def ledger(front, now, request) -> Ledger:
    """The first street is evacuated, and the fourth has a shelter. The first household is of four."""
    ledger = doors.build_ledger(front, 1, "FR", has_base=request.param == "with a base")
    ledger.residents[0].size = 4
    url = f"/room/{ledger.crisis.pk}/shelters/"
    submit(ledger.secretary, ledger.secretary.get(url), name="Gymnase", capacity=50, address=f"3 {ledger.streets[3]}")
    doors.give(ledger, (ledger.streets[0], ""))
    return ledger


def after(steps: int):
    return clock.freeze(clock.now() + steps * STEP)


def in_an_hour():
    return clock.freeze(clock.now() + timedelta(hours=1))


def call(ledger: Ledger, what: str) -> None:
    url = reverse("crisis:call", args=[ledger.crisis.pk])
    submit(ledger.secretary, url, caller="own", what=what, **partings.describe(ledger.residents[0], 4))


def close(ledger: Ledger) -> None:
    doors.end(ledger, ledger.orders[0])
    staff.close_crisis(ledger.town, ledger.commune)


def evacuate_in_next_crisis(ledger: Ledger, street: str) -> dict:
    ledger.crisis = staff.start_crisis(ledger.town, ledger.commune)
    doors.give(ledger, (street, ""))
    items.check_stored()
    return figures.read_list(ledger.secretary, ledger.crisis)


def rehouse(ledger: Ledger, lodging: str, place: str) -> None:
    call(ledger, "safe")
    with after(1):
        submit(ledger.secretary, states.open_case(ledger, ledger.residents[0]), status="displaced")
        aftermath.start_recovery(ledger)
        aftermath.run_worker()
    with after(2):
        submit(ledger.secretary, VictimFile.objects.get().path, lodging=lodging, lodging_place=place)


@pytest.mark.parametrize(("lodging", "words"), [("temporary", "Gîte communal, 8 "), ("relatives", "chez sa mère, 8 ")])
def test_the_next_order_lists_a_household_where_it_is_rehoused(ledger, lodging, words):
    rehouse(ledger, lodging, words + ledger.streets[1])
    with after(3):
        close(ledger)
    with in_an_hour():
        assert evacuate_in_next_crisis(ledger, ledger.streets[1]) == {TO_CONFIRM: "4"}
        [(title, _words)] = [each for each in staff.read_sheet(ledger.town, ledger.crisis) if "Collard" in each[1]]
        assert Case.objects.get(situation=ledger.crisis, name="Collard").number == 8, title


def test_an_order_does_not_list_a_household_that_is_rehoused_elsewhere(ledger):
    rehouse(ledger, "relatives", f"chez sa sœur, 8 {ledger.streets[2]}")
    with after(3):
        close(ledger)
    with in_an_hour():
        assert evacuate_in_next_crisis(ledger, ledger.streets[1]) == {}


def test_a_lodging_that_names_no_street_is_an_address_to_check(ledger):
    rehouse(ledger, "temporary", "Gîte communal")
    with after(3):
        close(ledger)
    with in_an_hour():
        assert evacuate_in_next_crisis(ledger, ledger.streets[1]) == {}
        page = ledger.secretary.get(reverse("crisis:unplaced", args=[ledger.crisis.pk]))
        assert "Collard" in page.text and "Gîte communal" in page.text


def test_a_household_that_is_rehoused_during_its_crisis_is_asked_again_and_counts_once(ledger):
    rehouse(ledger, "temporary", f"Gîte communal, 8 {ledger.streets[1]}")
    with after(3):
        doors.give(ledger, (ledger.streets[1], ""))
        assert figures.read_list(ledger.secretary, ledger.crisis) == {TO_CONFIRM: "4"}


@pytest.mark.parametrize(("street", "state"), [(1, TO_CONFIRM), (2, SAFE)])
def test_evacuees_are_no_longer_safe_once_their_hosts_must_leave(ledger, street, state):
    call(ledger, "safe")
    place = f"chez sa sœur, 8 {ledger.streets[1]}"
    with after(1):
        submit(ledger.secretary, states.open_case(ledger, ledger.residents[0]), status="left", place=place)
    with after(2):
        doors.widen(ledger, ledger.orders[0], (ledger.streets[street], ""))
        assert figures.read_list(ledger.secretary, ledger.crisis) == {state: "4"}
        assert place in checks.read_text(states.open_case(ledger, ledger.residents[0]))


@pytest.mark.parametrize(("sheltered", "is_to_visit"), [(4, False), (3, True)])
def test_evacuating_a_shelter_sends_no_team_to_its_occupants_homes(ledger, sheltered, is_to_visit):
    resident = ledger.residents[0]
    call(ledger, "transport")
    with after(1):
        partings.check_in_some(ledger, resident, sheltered)
        states.answer_questions(ledger)
        staff.read_sheet(ledger.town, ledger.crisis)
        team = Team.objects.get(name="Alpha")
        before = html.fromstring(ledger.town.front.open().get(team.path).text)
    with after(2):
        doors.give(ledger, (ledger.streets[3], ""), shelter="none")
        page = html.fromstring(ledger.town.front.open().get(team.path).text)
    [line] = page.xpath(f"//ul[contains(@class, 'doors')]/li[contains(., '{resident.name}')]")
    said = " ".join(line.text_content().split())
    assert page.xpath("string(//a[contains(., 'à visiter')])") == before.xpath("string(//a[contains(., 'à visiter')])")
    assert ("dans un centre à évacuer" in said) != is_to_visit, said
    assert ("3 sur 4" in said) == ("3 sur 4" in before.text_content()), said


def test_the_next_order_keeps_a_households_size_and_tells_of_its_casualty(ledger):
    resident = ledger.residents[0]
    doors.subscribe(ledger, resident)
    call(ledger, "safe")
    doors.link_duplicates(ledger)
    with after(1):
        submit(ledger.secretary, states.open_case(ledger, resident), status="hospital", place="hôpital de Menton")
    with after(2):
        close(ledger)
    with in_an_hour():
        assert evacuate_in_next_crisis(ledger, ledger.streets[0]) == {TO_CONFIRM: "4"}
        case = Case.objects.get(situation=ledger.crisis, name=resident.name)
        page = ledger.secretary.get(reverse("crisis:party", args=[ledger.crisis.pk, case.pk]))
        assert "hôpital de Menton" in page.text
        [sheet] = [words for _title, words in staff.read_sheet(ledger.town, ledger.crisis) if resident.name in words]
        assert "pas à son domicile aux dernières nouvelles" in sheet and "Menton" not in sheet


def test_a_shelter_that_closes_inside_a_zone_takes_no_more_arrivals(ledger):
    with after(1):
        doors.give(ledger, (ledger.streets[3], ""), shelter="none")
    shelter = Shelter.objects.get()
    with after(2):
        staff.close_shelter(ledger.town, shelter)
        page = ledger.secretary.get(reverse("crisis:shelter", args=[ledger.crisis.pk, shelter.pk]))
    assert "Ce centre est fermé" in page.text and "Ne refusez personne" not in page.text
    assert "dans la zone évacuée" in page.text
    with after(3):
        submit(ledger.secretary, page, name="Roux", size=2)
        work = checks.read_text(ledger.secretary.get(reverse("crisis:signals", args=[ledger.crisis.pk])))
    assert "Centre fermé" in work and "rouvrir" not in work


def test_an_order_lists_an_earlier_caller_whose_address_is_unsure(ledger):
    with after(1):
        close(ledger)
    with in_an_hour():
        ledger.crisis = staff.start_crisis(ledger.town, ledger.commune)
        caller = {"name": "Roux", "phone": "0639980177", "address": "derrière l’église", "text": "Plus de pain"}
        submit(
            ledger.secretary, reverse("crisis:call", args=[ledger.crisis.pk]), caller="own", what="missing", **caller
        )
        doors.give(ledger, (ledger.streets[1], ""))
        case = Case.objects.get(situation=ledger.crisis, name="Roux")
        assert (case.instruction, case.is_unlocated) == ("leave", True)
