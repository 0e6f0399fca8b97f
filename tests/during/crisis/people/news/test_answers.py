"""Where each answer of the crisis form goes, and what its receipt says."""

from uuid import uuid4

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext

from boucle.during.cases.actions import status
from boucle.during.cases.models import COMPUTED, Case
from boucle.during.crisis.models import Message
from boucle.during.crisis.people.actions import mentions
from boucle.during.crisis.signals import classifier
from boucle.during.mutual_aid.models import Need
from tests.during.crisis.people.news.helpers import INSIDE, LUC, OUTSIDE, call, count, find, list_items, route, tell
from tests.factories import orders
from tests.html_forms import read_form, submit

pytestmark = pytest.mark.essential

ROUTES = [
    ("danger", OUTSIDE, "help", ["signal!"]),
    ("missing", OUTSIDE, "missing", ["party!"]),
    ("transport", INSIDE, "transport", ["party!"]),
    ("transport", "la ferme du pont", "transport", ["party!"]),
    ("transport", OUTSIDE, "transport", ["party"]),
    ("staying", INSIDE, "refuses", ["party"]),
    ("staying", OUTSIDE, "well", []),
    ("safe", INSIDE, "left", []),
    ("need", OUTSIDE, None, ["need"]),
    ("information", INSIDE, None, ["signal"]),
    ("", INSIDE, None, ["signal"]),
]


@pytest.mark.parametrize("send", [tell, call])
@pytest.mark.parametrize(("what", "address", "expected", "items"), ROUTES)
def test_the_first_answer_decides_with_or_without_the_worker(crew, monkeypatch, send, what, address, expected, items):
    monkeypatch.delattr(classifier, "classify_texts")
    send(crew, what, address=address, name="Bouzid", size="2 adultes et 2 enfants")
    for _has_run in range(2):
        listed = Case.objects.filter(name="Bouzid").values_list("status", "headcount")
        assert list(listed) == ([(expected, 4)] if expected else [])
        assert list_items(crew) == items
        mentions.catch_up()


@pytest.mark.parametrize("what", ["danger", "safe", "need", "information"])
def test_each_receipt_gives_the_order_of_its_own_address(crew, what):
    for address, order in ((INSIDE, "leave"), (OUTSIDE, "none"), ("la ferme du pont", "unknown")):
        assert f'data-order="{order}"' in tell(crew, what, address=address).text


def test_a_receipt_is_the_same_whoever_is_listed(crew):
    call(crew, "missing", **LUC)
    assert tell(crew, "safe", **LUC).text == tell(crew, "safe", name="Zoé Inconnue", address=LUC["address"]).text


@pytest.mark.parametrize("send", [tell, call])
def test_a_half_filled_call_for_help_is_saved(crew, send):
    send(crew, "danger")
    send(crew, "transport", phone="047", size="toute la famille", email="x", caller="own")
    words_to_read = ["case_note"] if send is tell else []
    assert list_items(crew) == [*words_to_read, "party!", "signal!"]
    assert "toute la famille" in Case.objects.get(phones="047", is_at_least=True).updates.get().note


@pytest.mark.parametrize("what", ["safe", "staying", "transport", "need", "information"])
def test_alarming_words_ring_at_once_whatever_the_answer_and_set_no_status(crew, what):
    tell(crew, what, address=OUTSIDE, text="Mon père ne respire plus, au secours")
    assert sum(each.endswith("!") for each in list_items(crew)) == 1
    mentions.catch_up()
    assert not Case.objects.filter(status="help")


@pytest.mark.parametrize("send", [tell, call])
def test_a_form_sent_twice_counts_once_and_one_filled_in_again_is_new(crew, send):
    key = uuid4()
    for what in ("information", "information", "danger", "danger", "missing", "missing", "need", "need"):
        send(crew, what, key=key, address=OUTSIDE)
    assert (Message.objects.count(), Need.objects.count()) == (2, 1)
    assert count(crew).people == {"to_warn": 1, "help": 1, "missing": 1}


def test_two_households_in_danger_who_write_nothing_stay_apart(crew):
    for address in (INSIDE, "Rue de la Fenderie 7"):
        tell(crew, "danger", address=address, size=2)
    mentions.catch_up()
    assert (list_items(crew), count(crew).count("help")) == (["signal!"] * 2, 4)


def test_good_news_is_in_doubt_until_it_is_compared(crew, mayor):
    tell(crew, "safe", **LUC, size=4)
    row = Case.objects.filter(is_uncompared=True)
    saved = row.values(*COMPUTED).get()
    status.refresh([row.get().pk])
    assert row.values(*COMPUTED).get() == saved
    assert (count(crew).safe, count(crew).in_doubt) == (0, 4)
    assert "pas encore rapprochées" in mayor.get(route(crew, "people")).text
    mentions.catch_up()
    assert (count(crew).safe, count(crew).total, count(crew).evacuated) == (4, 4, 4)


BUDGETS = {"safe": 15, "staying": 15, "transport": 15, "missing": 15, "information": 20, "danger": 21, "need": 21}


@pytest.mark.parametrize("what", BUDGETS)
def test_an_answer_takes_few_statements_and_reads_no_case(crew, client, what):
    url = f"/t/{crew.room.situation.territory.slug}/evacuation/"
    page, answers = client.get(url), {"what": what, "theme": "manger" if what == "need" else "", "size": 3}
    submit(client, page, **answers, **LUC)
    with CaptureQueriesContext(connection) as captured:
        submit(client, page, **answers, name="Bouzid", phone="0470000102", address=INSIDE)
    statements = [each["sql"] for each in captured]
    assert len(statements) <= BUDGETS[what]
    assert not any(f'FROM "{Case._meta.db_table}"' in each for each in statements)


def test_every_former_page_shows_the_one_form(crew, client, mayor):
    slug = crew.room.situation.territory.slug
    pages = [client.get(f"/t/{slug}/{each}/") for each in ("report", "evacuation")]
    pages += [mayor.get(url, follow=True) for url in (route(crew, "add_party"), f"/t/{slug}/neighbours/board/new/")]
    assert [read_form(page, "what").get("what") for page in pages] == [
        ["information"],
        None,
        ["unheard"],
        ["need"],
    ]


def test_a_lift_queued_on_the_former_request_form_is_an_emergency_in_the_zone(crew, client):
    url = f"/t/{crew.room.situation.territory.slug}/neighbours/ask/"
    client.post(url, {"text": "La voiture ne démarre pas", "theme": "trajets", "in_danger": "no", **LUC})
    assert (list_items(crew), find(crew, "Collard").status) == (["need!"], "transport")


def test_an_errand_is_listed_only_once_an_order_holds_its_address(crew, mayor):
    tell(crew, "need", text="Des sacs de sable", name="Gaston", size=2, address=OUTSIDE)
    assert (mentions.catch_up(), mentions.catch_up(), count(crew).open_people) == (1, 0, 1)
    orders.give_order(mayor, crew.room, streets="Sur les Heids")
    mentions.catch_up()
    assert (find(crew, "Gaston").is_evacuating, count(crew).open_people) == (True, 3)
