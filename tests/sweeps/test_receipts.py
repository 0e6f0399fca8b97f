"""A receipt, on a page or by email, gives a contribution's true state: awaiting review, published, or neither."""

import re
from collections import namedtuple
from datetime import timedelta

import pytest
from django.core import mail
from django.test import Client
from django.urls import reverse
from lxml import html

from boucle.commons.opendata.actions import keys
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import jobs, registry, rules
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.messages.jobs import send_all_due
from boucle.together.consultations.enums import Method
from boucle.together.consultations.models import Consultation
from boucle.together.directory.mapping import actions as mapping_actions
from tests import html_forms, scenes, tiers
from tests.commons.opendata import api_helpers
from tests.factories import consultations, contributions, dominos, plans, rooms
from tests.factories.lesson_pages import client_for
from tests.sweeps import exchanges, filling

pytestmark = pytest.mark.django_db
EMAIL = "auteur@boucle.example"
CLAIMS = {
    "awaits review": re.compile(
        r"en relecture|Après relecture|référents? (?:\w+ )?(?:re)?li(?:t|sent)\b|relit chaque texte"
    ),
    "is published": re.compile(r"est en ligne|est (?:maintenant )?publiée? sur le site|\bPubliée?\b"),
}
Entrance = namedtuple("Entrance", "kind route is_reviewed", defaults=[True])
# Where an author gets a receipt, for each kind that gives them a private page.
ENTRANCES = [
    Entrance("actor", "directory:present"),
    Entrance("challenge", "dominos:contest"),
    Entrance("idea", "consultations:idea_new"),
    Entrance("initiative", "initiatives:propose"),
    Entrance("need", "mutual_aid:ask", is_reviewed=False),
    Entrance("note", "plans:propose"),
    Entrance("observation", "crisis:report_signal", is_reviewed=False),
    Entrance("offer", "mutual_aid:offer_help", is_reviewed=False),
    Entrance("sheet", "library:propose"),
    Entrance("statement", "consultations:submit_statement"),
    Entrance("testimony", "lessons:testify"),
]
REVIEWED = [each for each in ENTRANCES if each.is_reviewed]
WITH_OWN_RECEIPT = [each for each in REVIEWED if each.kind in ("challenge", "initiative", "statement")]
Town = namedtuple("Town", "place mayor urls")


@scenes.scene
def town():
    contributions.theme()
    crew = rooms.crew()
    place = crew.room.situation.territory
    budget = {"title": "Budget", "text": "Équipements", "budget": "1000", "ideas_until": clock.today() + timedelta(9)}
    new_budget = reverse("consultations:budget_new", args=[place.slug])
    html_forms.submit(client_for(crew.mayor), new_budget, access="public", **budget)
    ideas = Consultation.objects.get()
    opinions = consultations.consultation(Method.OPINIONS, territory=place, user=crew.mayor)
    opinions.is_open_to_statements = True
    opinions.save()
    consultations.open_round(opinions)
    arguments = {
        "consultations:idea_new": [ideas.contribution.reference],
        "consultations:submit_statement": [consultations.participant(opinions)[1]],
        "dominos:contest": [dominos.town(place).slug, "pump"],
        "plans:propose": [plans.section(plans.plan(place, user=crew.mayor)).contribution.reference],
    }
    urls = {each.route: reverse(each.route, args=arguments.get(each.route, [place.slug])) for each in ENTRANCES}
    urls["dominos:contest"] += "?figure=people"
    return Town(place, crew.mayor, urls)


def read_claims(text):
    return {claim for claim, words in CLAIMS.items() if words.search(" ".join(text.split()))}


def read_page(response):
    assert response.status_code == 200
    return read_claims(" ".join(html.fromstring(response.text).xpath("//main//text()")))


def read_emails():
    with clock.freeze(clock.now() + html_forms.READING_TIME):
        while jobs.process_outbox():
            pass
        send_all_due()
    return [read_claims(each.body) for each in mail.outbox if each.to == [EMAIL]]


def send(town, entrance):
    """Fill in the form, with an email address if it takes one. Return the contribution, and how to send it again."""
    client = exchanges.open_client(None, {})
    [form] = [
        each for each in exchanges.get(client, town.urls[entrance.route]).forms if each.node.xpath("ancestor::main")
    ]
    for field in form.node.xpath(".//input[@name='email']"):
        field.set("value", EMAIL)
    with clock.freeze(clock.now() + html_forms.READING_TIME):
        *_refused, (_form, exchange) = filling.submit(client, form, form.buttons[-1], entrance.route)
    assert not exchange.is_refused, exchange.explain()
    return Contribution.objects.filter(kind=entrance.kind).latest("pk"), client, exchange


def send_again(client, exchange):
    request = exchange.response.wsgi_request
    with clock.freeze(clock.now() + html_forms.READING_TIME):
        return client.post(exchange.url, dict(request.POST.lists()))


def test_every_kind_with_a_private_page_has_an_entrance():
    assert [each.kind for each in ENTRANCES] == sorted(
        code for code, kind in registry.KINDS.items() if kind.follow_name
    )


@pytest.mark.parametrize("entrance", ENTRANCES, ids=lambda each: each.kind)
def test_a_new_contributions_receipt_says_whether_it_awaits_review(town, entrance):
    row, _client, exchange = send(town, entrance)
    true = {"awaits review"} if entrance.is_reviewed else set()
    assert not row.is_public
    assert read_page(exchange.response) == true
    has_email = "email" in exchange.response.wsgi_request.POST
    is_unquoted = entrance.kind == "testimony"  # it is read, but without its author's consent nothing appears
    assert read_emails() == [set() if is_unquoted else true] * has_email


@pytest.mark.parametrize("state", tiers.sample([State.PUBLISHED, State.REJECTED], [State.PUBLISHED]))
@pytest.mark.parametrize("entrance", tiers.sample(REVIEWED, WITH_OWN_RECEIPT), ids=lambda each: each.kind)
def test_a_form_that_is_sent_again_after_the_decision_no_longer_says_that_it_awaits_review(town, entrance, state):
    """A phone that lost the answer sends its form again, perhaps the next day."""
    row, client, exchange = send(town, entrance)
    contributions.advance_to_state(row, state, rules.ANONYMOUS, town.mayor)
    claims = read_page(send_again(client, exchange))
    assert Contribution.objects.filter(kind=entrance.kind).latest("pk") == row
    assert claims == ({"is published"} if state == State.PUBLISHED else set())


@pytest.mark.parametrize("may_publish", [False, True])
def test_a_profile_that_staff_enter_is_announced_in_its_true_state(town, may_publish, monkeypatch):
    actor = mapping_actions.save_stakeholder(territory=town.place, user=town.mayor, name="Cantine", role="company")
    if not may_publish:
        monkeypatch.setattr(mapping_actions.rules, "can_move", lambda *_arguments: False)
    url = reverse("directory:map_consent", args=[town.place.slug, actor.pk])
    consent = {"presentation": "Des repas.", "note": "Par téléphone", "agrees": True, "email": EMAIL}
    html_forms.submit(client_for(town.mayor), url, **consent)
    assert Contribution.objects.get(kind="actor").is_public == may_publish
    assert set().union(*read_emails()) == {"is published" if may_publish else "awaits review"}


def test_a_proposal_by_the_api_is_announced_as_awaiting_review(town):
    key = keys.create_key(name="Mairie", territory=town.place, per_hour=5)
    assert api_helpers.post(Client(), key, api_helpers.SOUP | {"contact": {"email": EMAIL}}).status_code == 201
    assert read_emails() == [{"awaits review"}]
