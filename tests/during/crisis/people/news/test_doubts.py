"""Two crises in one commune, possible duplicates, and numbers whose owner is not known."""

import io

import pytest
from django.urls import reverse
from pypdf import PdfReader

from boucle.during.cases import tally
from boucle.during.cases.models import Case
from boucle.during.crisis.models import Message
from boucle.during.crisis.people.actions import mentions
from boucle.during.crisis.reports import comparison, figures
from boucle.foundation.core import clock
from tests.during.crisis.people.news.helpers import INSIDE, LUC, call, check_in, count, find, route, tell
from tests.during.crisis.shelters.shelters_helpers import another_room
from tests.factories import orders
from tests.html_forms import submit

pytestmark = pytest.mark.slow
DUPONT = {"name": "Dupont", "address": INSIDE, "phone": "0475 11 22 02"}


@pytest.fixture
def accident(crew, mayor):
    room = another_room(crew)
    orders.give_order(mayor, room, streets="Rue du Rivage")
    return room


def read_report(room):
    rows = (comparison.ComparedFigure(each, None) for each in figures.build_people_figures(room, None))
    return {row.figure.name.removeprefix("people."): row.value for row in rows}


def read_totals(mayor, room):
    """Return the words of each page and document that gives the totals, apart from the report."""
    urls = [reverse(f"crisis:{name}", args=[room.pk]) for name in ("board", "people", "handover")]
    pdf = PdfReader(io.BytesIO(mayor.get(f"{urls[-1]}?pdf").content)).pages[0].extract_text()
    urls.append(reverse("moderation:situation_close", args=[room.situation.territory.slug, room.situation.slug]))
    return [" ".join(words.split()) for words in (pdf, *(mayor.get(url).text for url in urls))]


def test_a_danger_goes_to_the_crisis_whose_order_holds_its_address(crew, accident):
    tell(crew, "danger", name="Gilson", size=2, address=INSIDE)
    mentions.catch_up()
    assert Message.objects.get().room == crew.room
    assert (count(crew).count("help"), tally.count_cases(accident.situation).total) == (2, 0)


def test_news_without_an_address_leaves_the_guessed_crisis_once_it_is_linked(crew, mayor, accident):
    luc = find(crew, "Luc")
    tell(crew, "missing", name=LUC["name"])
    mentions.catch_up()
    assert read_report(accident)["shared"] == "1"
    mayor.post(route(crew, "party_link", luc.pk), {"other": Case.objects.get(key__startswith="self:").pk})
    mentions.catch_up()
    assert (count(crew).people, tally.count_cases(accident.situation).total) == ({"missing": 1}, 0)
    assert "shared" not in read_report(crew.room)


def test_every_total_says_how_many_another_crisis_counts_too(crew, mayor, accident):
    check_in(crew, "Mathieu", 3, address="Rue du Rivage 2")
    for room in (crew.room, accident):
        assert all("aussi dans une autre crise : 3" in words for words in read_totals(mayor, room))
        assert read_report(room)["shared"] == "3"
    report = read_report(accident)
    assert (report["sheltered"], report["sheltered_elsewhere"]) == ("non connu", "3")


def test_a_possible_duplicate_is_shown_once_beside_the_figures(crew, mayor):
    luc = find(crew, "Luc")
    call(crew, "transport", case=luc.pk)
    tell(crew, "transport", caller="other", name="M. Collard", address="1 r. de la Fenderie")
    mentions.catch_up()
    report = read_report(crew.room)
    assert [report[name] for name in ("listed", "transport", "repeated")] == ["2", "2", "1"]
    for words in read_totals(mayor, crew.room):
        assert "au moins" not in words and "environ" not in words and "comptées deux fois : 1" in words
    other = Case.objects.get(key__startswith="self:")
    assert "leur propre" not in mayor.get(route(crew, "party", other.pk)).text
    mayor.post(route(crew, "party_link", luc.pk), {"other": other.pk})
    assert read_report(crew.room)["transport"] == "1"


def test_staff_are_asked_whose_number_it_is_unless_the_form_was_queued(crew, mayor):
    blank, answers = mayor.get(route(crew, "call")), DUPONT | {"what": "unheard"}
    question = submit(mayor, blank, **answers)
    assert list(question.context["form"].errors) == ["caller"]
    submit(mayor, question, caller="own")
    assert find(crew, DUPONT["phone"]).name == "Dupont"
    with clock.backdate(clock.now()):
        assert submit(mayor, blank, **answers | {"name": "Hubin"}).status_code == 302


@pytest.mark.parametrize("what", ["danger", "transport", "missing"])
def test_a_call_for_help_is_saved_at_once_and_can_be_called_back(crew, mayor, what):
    call(crew, what, **DUPONT)
    assert 'href="tel:0475112202"' in mayor.get(route(crew, "party", find(crew, "Dupont").pk)).text.replace("+32", "0")
