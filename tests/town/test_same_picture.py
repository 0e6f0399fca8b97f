"""What the list to handle says of a household, the other staff pages and the teams' say too."""

import pytest
from django.test import Client
from django.urls import reverse
from lxml import html

from boucle.during.cases import engine
from boucle.during.cases.models import Case
from boucle.during.crisis.models import Signal, Team
from boucle.during.crisis.people.actions import mentions
from boucle.during.crisis.people.doors import Door
from tests import tiers
from tests.html_forms import submit
from tests.town import checks, door_warnings, doors, partings, staff, states
from tests.town.ledger import Ledger

pytestmark = [pytest.mark.essential, pytest.mark.usefixtures("gateway")]


@pytest.fixture
def ledger(front, now) -> Ledger:
    ledger = doors.build_ledger(front, 1, "FR")
    for resident in ledger.residents[:3]:
        doors.subscribe(ledger, resident)
    doors.give(ledger, (ledger.streets[0], ""))
    return ledger


def open_page(ledger: Ledger, route: str, *args):
    return ledger.secretary.get(reverse(f"crisis:{route}", args=[ledger.crisis.pk, *args]))


def call(ledger: Ledger, **answers) -> None:
    submit(ledger.secretary, open_page(ledger, "call"), caller="own", **answers)
    mentions.catch_up()


def test_a_possible_danger_is_first_on_the_list_of_people_and_on_the_map(ledger):
    resident = ledger.residents[2]
    case = Case.objects.get(name=resident.name)
    link = reverse("crisis:party", args=[ledger.crisis.pk, case.pk])
    assert link not in open_page(ledger, "map").text
    submit(ledger.secretary, states.open_case(ledger, resident), status="warned", note="son mari ne respire plus")
    page = html.fromstring(open_page(ledger, "people").text)
    first = page.xpath("string(//tbody/tr[1])")
    assert resident.name in first and "Danger possible" in first
    assert "Dangers possibles" in page.xpath("string(//*[@id='doubt'])")
    assert link in open_page(ledger, "map").text


def test_an_address_that_cannot_be_placed_is_not_counted_in_the_evacuated_street(ledger):
    def read_status() -> str:
        return checks.read_text(open_page(ledger, "signals")).partition("encore à vérifier")[2].split()[1]

    before = read_status()
    call(ledger, what="need", name="Roux", phone="0639980177", address="7 rue Colin", text="Plus de pain")
    assert read_status() == before
    assert "peut-être hors de la zone" in open_page(ledger, "signals").text


def test_an_emergencys_page_says_how_many_they_are_and_whom_to_ring(ledger):
    resident = ledger.residents[5]
    call(ledger, what="danger", text="Nous sommes bloqués", **partings.describe(resident, 42))
    facts = html.fromstring(open_page(ledger, "signal", Signal.objects.get().pk).text).xpath("//dl")[0]
    assert f"{resident.name}, 42 personnes" in facts.text_content()
    assert facts.xpath(".//a/@href") == [f"tel:0{resident.phone[-9:]}"]


def test_a_groups_list_names_the_commune_of_each_emergency(ledger):
    doors.phone(ledger, ledger.residents[5])
    staff = ledger.town.secretaries
    for reader, is_named in ((staff[ledger.town.group], True), (staff[ledger.commune], False)):
        row = html.fromstring(reader.get("/open-items/").text).xpath("string(//ol[@class='items']/li[1]//small)")
        assert (ledger.commune.name in row) == is_named, row


@pytest.mark.slow
def test_every_warning_and_emergency_of_a_door_is_played():
    played = {each for story in door_warnings.STORIES for each in story.warnings}
    assert {name for name in vars(Door) if name.startswith("may_")} <= played
    assert set(engine.EMERGENCIES) <= {story.status for story in door_warnings.STORIES}


@pytest.mark.slow
@pytest.mark.parametrize("shift", tiers.sample(range(2), [0]))
def test_a_team_reads_of_each_house_what_staff_do_on_its_page_its_sheet_and_at_the_door(front, now, shift):
    """With the other `shift`, those who lived alone share a house."""
    ledger = doors.build_ledger(front, 1, "FR")
    homes = door_warnings.play(ledger, shift)
    staff.open_shelter(ledger.town, ledger.commune, "Gymnase des Cèdres")
    staff.read_sheet(ledger.town, ledger.crisis)
    team, phone = Team.objects.get(name="Alpha"), Client()
    start = phone.get(team.path)
    streets = [phone.get(url) for url in door_warnings.list_street_urls(start)]
    sheet = open_page(ledger, "team_sheet", team.pk)
    people = states.list_rows(ledger, "all")
    for resident, story in homes:
        [listed] = [row for row in people if resident.name in row.text_content()]
        assert door_warnings.read(listed) == story.warnings & door_warnings.SEEN_BY_STAFF, story.name
        row = door_warnings.find_row(streets, resident)
        door = phone.get(door_warnings.find_door_url(row))
        shown = {
            "page": door_warnings.read(row),
            "sheet": door_warnings.read(door_warnings.find_row([sheet], resident)),
            "door": door_warnings.read(html.fromstring(door.text).xpath("//main//*[@class='page-header']")[0]),
        }
        assert shown == dict.fromkeys(shown, story.warnings), story.name
        assert not door_warnings.PRIVATE.search(door.text), story.name
    assert not any(door_warnings.PRIVATE.search(page.text) for page in [*streets, sheet])
    assert all('href="tel:112"' in page.text for page in (start, door))
    grave = {resident.name for resident, story in homes if story.comes_first}
    first = html.fromstring(start.text).xpath("string(//*[@aria-labelledby='emergencies'])")
    assert {resident.name for resident, _story in homes if resident.name in first} == grave
    at_the_top = " ".join(row.text_content() for row in html.fromstring(sheet.text).xpath("//tbody/tr")[: len(grave)])
    assert {name for name in grave if name in at_the_top} == grave
    [calm] = [resident for resident, story in homes if not story.warnings]
    for script in (start, sheet, states.open_case(ledger, calm)):
        assert "hors de la zone, ou à : Gymnase des Cèdres" in " ".join(checks.read_text(script).split())
