"""Each kind of crisis can be started. Each entrance for residents fits it, and what they type reaches a work list."""

import itertools

import pytest
from django.test import Client
from django.urls import reverse
from lxml import html

from boucle.before.plans.models import Scenario
from boucle.during.cases import tally
from boucle.during.crisis.open_items.queries import list_open_items
from boucle.during.crisis.people.actions import mentions
from boucle.during.crisis.workspace.forms import StartForm
from boucle.foundation.core import clock
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories import actions as territories_actions
from tests import tiers
from tests.factories import accounts, contributions, orders, plan_active, plans, situations
from tests.factories.lesson_pages import client_for
from tests.foundation.sms.helpers import reply
from tests.html_forms import list_forms, submit

pytestmark = [pytest.mark.essential, pytest.mark.usefixtures("db", "gateway")]
ALWAYS = {"danger", "missing", "need", "information"}
UNDER_AN_ORDER = {"transport", "staying", "safe"}
WORDS = "Je n’ai plus rien à manger"
GROUPS = 6  # of events, so that CI can run a sample


@pytest.fixture
def place():
    situations.loaded()
    return territories_actions.open_territory(territory=contributions.commune())


def list_events(place):
    """Take the hazards and the model situations from the start form itself."""
    choices = StartForm(territory=place, scenarios=list(Scenario.objects.all())).fields["event"].choices
    grouped = ([each[0] for each in label] if isinstance(label, list) else [value] for value, label in choices)
    return list(filter(None, itertools.chain(*grouped)))


def start(mayor, place, event):
    Situation.objects.running().update(closed_at=clock.now(), closed_by=accounts.coordinator(place))
    page = mayor.get(reverse("crisis:start", args=[place.slug]))
    assert submit(mayor, page, nature="real", event=event).status_code == 302, f"{event} cannot be started."
    return Situation.objects.running().get()


def list_entrances(place, crisis):
    """Return each form in which a resident can write, within two links of the home page and the crisis's page."""
    visitor = Client()
    seen = {f"/t/{place.slug}/", reverse("moderation:situation_public", args=[place.slug, crisis.slug])}
    pages = {url: visitor.get(url) for url in seen}
    for _depth in range(2):
        links = {each for page in pages.values() for each in html.fromstring(page.text).xpath("//main//a/@href")}
        wanted = ("/neighbours/", "/neighbours/ask/", "/evacuation/", "/report/")
        pages |= {url: visitor.get(url) for url in links - pages.keys() if url.endswith(wanted)}
    forms = {url: [each for each in list_forms(page) if "text" in each.node.inputs] for url, page in pages.items()}
    return {url: found[0] for url, found in forms.items() if found}


def list_answers(form):
    return set(form.node.xpath(".//input[@name='what']/@value"))


def find_in_work_list(crisis, marker):
    items = [item for group in list_open_items(situation=crisis, limit=999) for item in group.items]
    mayor = client_for(accounts.coordinator(crisis.territory))
    listed = sorted(items, key=lambda item: (marker in item.title, item.since), reverse=True)
    return any(marker in mayor.get(item.url).text for item in listed[:3])


def check_entrances(place, crisis, expected):
    entrances = list_entrances(place, crisis)
    neighbours = entrances.pop(reverse("mutual_aid:ask", args=[place.slug]))
    assert not list_answers(neighbours), "“Demander un coup de main” is not the neighbours’ request."
    assert entrances and all(list_answers(each) == expected for each in entrances.values())
    theme = neighbours.node.xpath(".//*[@name='theme']//option[@value!='']/@value | .//input[@name='theme']/@value")[0]
    attempts = [(neighbours, {"in_danger": "no", "theme": theme})]
    attempts += [(next(iter(entrances.values())), {"what": each}) for each in sorted(expected)]
    for number, (form, answer) in enumerate(attempts):
        marker = f"repère{crisis.pk}x{len(expected)}x{number}z"
        fresh = next(each for each in list_forms(Client().get(form.page_url)) if "text" in each.node.inputs)
        who = {"name": f"Ana {marker[-6:]}", "phone": f"06399{crisis.pk % 100:02}{len(expected)}{number:02}"}
        submit(Client(), fresh, text=f"{WORDS} {marker}", address=f"{number + 1} rue Haute", **who, **answer)
        mentions.catch_up()
        assert find_in_work_list(crisis, marker), f"In {crisis}, the words sent with {answer} reach nobody."
    reply(f"{WORDS} sms{crisis.pk}x{len(expected)}z", f"+3363998{crisis.pk % 100:02}{len(expected):02}")
    assert find_in_work_list(crisis, f"sms{crisis.pk}x{len(expected)}z")


@pytest.mark.parametrize("has_plan", tiers.sample([False, True], [True]))
@pytest.mark.parametrize("group", tiers.sample(range(GROUPS), [0]))
@pytest.mark.slow  # each crisis takes a few seconds
def test_each_crisis_starts_and_offers_residents_the_answers_that_fit_it(place, group, has_plan):
    mayor = client_for(accounts.coordinator(place))
    if has_plan:
        plan_active.scenario(plans.plan(place))
    events = list_events(place)
    assert len(events) > 2 * GROUPS
    for event in events[group::GROUPS]:
        crisis = start(mayor, place, event)
        check_entrances(place, crisis, ALWAYS)
        assert not tally.count_cases(crisis).safe


@pytest.mark.parametrize("kind", ["evacuated", "confined", "ready"])
def test_under_an_order_residents_may_say_where_they_are_and_their_words_are_still_read(place, kind):
    mayor = client_for(accounts.coordinator(place))
    crisis = start(mayor, place, "confinement-sanitaire")
    orders.give_order(mayor, crisis.room, streets="rue Haute", kind=kind)
    check_entrances(place, crisis, ALWAYS | UNDER_AN_ORDER)


def test_a_round_for_everybody_asks_residents_for_news(place):
    mayor = client_for(accounts.coordinator(place))
    crisis = start(mayor, place, "confinement-sanitaire")
    check_entrances(place, crisis, ALWAYS)
    submit(mayor, reverse("crisis:round", args=[crisis.pk]), is_for_all="all")
    assert list_answers(list_entrances(place, crisis)[f"/t/{place.slug}/evacuation/"]) == ALWAYS | UNDER_AN_ORDER
