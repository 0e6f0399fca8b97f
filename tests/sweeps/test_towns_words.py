"""A fact that a town changes is changed wherever it shows: in pages, documents and prepared messages."""

import pytest
from django.test import Client
from django.urls import reverse

from boucle.before.town.risks.advice import get_advice
from tests.sweeps.facts import Town
from tests.sweeps.readings import list_showing, read_site

pytestmark = [pytest.mark.essential, pytest.mark.slow, pytest.mark.usefixtures("db", "gateway")]
NAMESPACES = ("plans", "town", "crisis", "site:territory")
KEEP_THE_PAST = {
    "it is frozen on the day of the adoption": "plans:adopted_pdf",
    "it lists what changed": "plans:entries_history",
}
# Staff may tick "go upstairs" there, among the translated phrases, for a message that they then approve.
# The first route only says what taking shelter can mean.
OFFER_STANDARD_PHRASES = ("crisis:inform", "crisis:change_order", "crisis:give_order", "crisis:write_alert")


def read_everything(town):
    """Return what staff and residents read in calm times and in a flood, by reader and route."""
    texts = {}
    home = reverse("site:territory", args=[town.place.slug])
    starts = [home, reverse("plans:plan", args=[town.plan.slug]), town.url("overview")]
    for reader, client in (("staff", town.client), ("resident", Client())):
        texts |= {(reader, route): text for route, text in read_site(client, starts, NAMESPACES).items()}
    with town.flood() as board:
        for reader, client in (("staff in a flood", town.client), ("resident in a flood", Client())):
            found = read_site(client, [home, board], ("crisis", "site", "situations", "plans:activation"))
            texts |= {(reader, route): text for route, text in found.items()}
    past = {route for routes in KEEP_THE_PAST.values() for route in routes.split()}
    return {place: text for place, text in texts.items() if place[1] not in past}


def test_every_changed_fact_replaces_its_old_value_everywhere():
    town = Town()
    town.type_facts(keeps=True, is_open=True)
    old = town.type_facts()
    town.publish()
    before = read_everything(town)
    new = town.type_facts()
    after = read_everything(town)
    faults = []
    for was, now in zip(old, new, strict=True):
        places = list_showing(before, was.value)
        assert places, f"{was} shows nowhere."
        faults += [f"{was.name} is still in {place}" for place in list_showing(after, was.value)]
        faults += [f"{now.name} is not in {place}" for place in places - list_showing(after, now.value)]
    assert sorted(set(faults)) == []


def test_what_the_questionnaire_and_the_model_wrote_follows_too():
    town = Town()
    town.publish()
    before = read_everything(town)
    town.type_facts()
    after = read_everything(town)
    answers = ["Maison Zarbel", "Halle Zorquin", "2 rue Zimbel", "Camping de la Plage", "04 65 71 00 09"]
    first_words = [*answers, *map(str, get_advice("flood").steps), "à l’étage"]
    assert all(list_showing(before, words) for words in first_words)
    left = [(words, *place) for words in first_words for place in list_showing(after, words)]
    assert [each for each in left if each[0] != "à l’étage" or each[2] not in OFFER_STANDARD_PHRASES] == []
