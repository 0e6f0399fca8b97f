"""A report, a request for help and an API proposal run few statements, and share nothing private."""

import re
import uuid

import pytest
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext

from boucle.commons.opendata.actions import keys
from boucle.during.mutual_aid.models import Need
from boucle.during.mutual_aid.needs import actions as needs_actions
from boucle.foundation.core import clock
from boucle.foundation.guard.forms import sign_timestamp
from boucle.foundation.lifecycle import actions, queries, rules
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.situations.actions import load_themes
from boucle.foundation.situations.models import Situation
from boucle.foundation.situations.queries import get_current_situation
from tests import scenes
from tests.factories import rooms
from tests.html_forms import submit

REPORT, ASK = "report/", "neighbours/ask/"
OWN_ANSWERS = {REPORT: {"what": "information"}, ASK: {}}
ANSWERS = {"text": "Des courses à porter", "address": "3 rue du Lac", "theme": "manger"}


@scenes.scene
def crew() -> rooms.Crew:
    load_themes()
    return rooms.crew()


@pytest.fixture
def place(crew):
    return crew.room.situation.territory


def send(place, page, phone, client=None, **answers):
    client = client or Client()
    typed = ANSWERS | OWN_ANSWERS[page] | {"phone": phone} | answers
    response = submit(client, client.get(f"/t/{place.slug}/{page}"), **typed)
    assert response.status_code == 200
    return response


def list_statements(run):
    """Leave out savepoints, and the rate limit and row locks that only PostgreSQL has."""
    return [each["sql"] for each in run if not re.search("SAVEPOINT|accounts_cache|FOR UPDATE", each["sql"])]


@pytest.mark.parametrize(("page", "limit"), [(REPORT, 15), (ASK, 16)])
def test_a_form_and_its_receipt_run_few_statements(place, client, page, limit):
    send(place, page, "0639980001")
    blank = client.get(f"/t/{place.slug}/{page}")
    with CaptureQueriesContext(connection) as run:
        assert submit(client, blank, **ANSWERS, **OWN_ANSWERS[page], phone="0639980002").status_code == 200
    assert len(list_statements(run)) <= limit


def test_an_api_proposal_runs_few_statements(place, client):
    headers = {"Authorization": f"Bearer {keys.create_key(name='partner')}", "Idempotency-Key": "soup"}
    fiche = {"title": "Soupe chaude", "text": "Une soupe servie chaque soir à la salle des fêtes.", "theme": "manger"}
    fiche |= {"territory": place.code, "contact": {"email": "soupe@example.org"}}
    with CaptureQueriesContext(connection) as run:
        response = client.post("/api/v1/fiches", fiche, "application/json", headers=headers)
    assert response.status_code == 201, response.text
    statements = list_statements(run)
    assert len(statements) <= 18
    assert sum("situations_theme" in each for each in statements) <= 2
    assert sum(each["sql"].startswith("SAVEPOINT") for each in run) == 1  # one transaction


@pytest.mark.parametrize("page", [REPORT, ASK])
def test_each_author_of_a_shared_receipt_gets_their_own_reference_and_link(place, page):
    receipts = [send(place, page, f"063998000{number}", due_on="2099-01-01") for number in range(2)]
    assert [any("receipt" in part.name for part in each.templates) for each in receipts] == [True, False]
    rows = [queries.find_by_secret(re.search(r"([^/]+)/</code>", each.text)[1]) for each in receipts]
    assert [[row.reference in each.text for row in rows] for each in receipts] == [[True, False], [False, True]]
    assert all("no-store" in each["Cache-Control"] for each in receipts)


def test_a_receipt_is_not_shared_with_another_deadline_a_repeat_or_a_member(place, crew, client):
    send(place, ASK, "0639980001", due_on="2099-01-01")
    assert "mars" in send(place, ASK, "0639980002", due_on="2099-03-01").text
    assert "<code>" not in send(place, ASK, "0639980001", due_on="2099-01-01").text
    client.force_login(crew.mayor)
    assert send(place, ASK, "0639980003", client, due_on="2099-01-01").templates


def test_a_repeated_request_is_recognised_however_its_number_is_written(place):
    for phone in ("06.39.98.00.01", "+33 6 39 98 00 01", "0639980001", "0199980001"):
        send(place, ASK, phone)
    assert Need.objects.count() == 2


def test_an_emergency_is_stored_if_the_crisis_closes_during_the_request(place, crew, monkeypatch):
    def close_after_reading(territory):
        situation = get_current_situation(territory)
        Situation.objects.update(closed_at=clock.now(), closed_by=crew.mayor)
        return situation

    monkeypatch.setattr(needs_actions.situations_queries, "get_current_situation", close_after_reading)
    content, contact = {"title": "Aide", "text": "Vite"}, actions.ContactDetails(phone="0639980001")
    needs_actions.submit_need(territory=place, content=content, contact=contact, follow=None, alarm="Vite")
    assert get_current_situation(place) is None
    assert Need.objects.get().is_urgent


def test_nothing_is_stored_if_the_callback_of_a_proposal_fails(place):
    content = {"title": "Aide", "text": "Des courses"}
    with pytest.raises(ZeroDivisionError):
        actions.propose(kind="need", territory=place, content=content, by=rules.ANONYMOUS, on_created=lambda _: 1 / 0)
    assert not Contribution.objects.filter(kind="need").exists()


def test_an_emergency_never_shares_the_receipt_of_an_ordinary_request(place):
    """Only the released form makes an emergency of a request: today's sends it to the crisis room."""
    forms = [
        ANSWERS | {"key": uuid.uuid4(), "stamp": sign_timestamp(), "phone": f"063998000{at}", "in_danger": answer}
        for at, answer in enumerate(["no", "yes", "yes", "no"])
    ]
    pages = [Client().post(f"/t/{place.slug}/{ASK}", form).text for form in forms]
    assert ["112" in re.search("<title>[^<]*", page)[0] for page in pages] == [False, True, True, False]
