"""Wherever the danger detector reads a resident, calm words alarm nobody, and grave words reach those who can act.

The list of entrances is checked against the code, so a new reader of residents' words has to join it.
"""

import re
import sys
from pathlib import Path
from urllib.parse import urljoin

import pytest
from django.urls import reverse
from lxml import html

import boucle
from boucle.commons.moderation.actions import reminders
from boucle.during.cases.models import Case
from boucle.during.crisis.open_items.actions import escalation
from boucle.during.crisis.people.actions import mentions
from boucle.foundation.danger import detector
from boucle.foundation.lifecycle.models import ContactReading, Contribution
from boucle.foundation.messages.models import OutgoingEmail
from boucle.foundation.sms.models import OutgoingSms
from tests import scenes, tiers
from tests.factories import open_items, search
from tests.factories.lesson_pages import client_for
from tests.html_forms import normalize
from tests.sweeps import entrances, routes
from tests.sweeps.entrances import ENTRANCES, PHONE, QUEUE

NOT_SWEPT = {
    "staff type what it reads": "crisis.shelters.paper crisis.signals.actions.attention plans.activation.replies",
    "it reads the notes on a case, which the sweep of news plays": "cases.actions.reports",
    "a report about a neighbour rings whatever its words": "mutual_aid.matching.actions.reports",
    "it only decides whether an invalid form is kept": "crisis.signals.reporting.forms",
    "it only loads the detector": "server.preload",
}
RUNS_DETECTOR = re.compile(r"\bdetector\.(may_be_in_danger|is_plain_danger|reports_danger|grade_text)\b")
# Each text is calm for any reader, although it holds a word of danger.
CALM = [
    "Je suis cas contact, je ne peux pas sortir. Il me faut du pain et du lait, à laisser devant la porte.",
    "Infirmières à domicile\nPrises de sang et contrôle des anticorps.",
    "Je ne sors plus. Qui peut passer à la pharmacie ?",
    "Pas de blessé, il faudrait une bâche pour le garage.",
]
# The detector flags it, but not beyond doubt. That is too little to alarm anybody about a listing.
TYPO = "Il y a une faute de frappe dans l'adresse"
GRAVE = "Je suis cas contact, je ne peux pas sortir. Mon bébé ne respire plus."
WAYS_TO_BE_REACHED = {"email": "maelle@example.org", "phone": "06 39 98 00 42"}


@scenes.scene
def town():
    return entrances.build_town()


@pytest.fixture
def readers(monkeypatch):
    """Collect the modules that run the detector."""
    found = set()
    score = detector._score

    def note_reader(text):
        frame = sys._getframe(1)
        while frame.f_globals["__name__"] == detector.__name__:
            frame = frame.f_back
        found.add(shorten(frame.f_globals["__name__"]))
        return score(text)

    monkeypatch.setattr(detector, "_score", note_reader)
    return found


def shorten(module):
    return module.split(".", maxsplit=2)[2]


def list_modules_that_run_the_detector():
    root = Path(boucle.__file__).parent
    paths = [path for path in root.rglob("*.py") if RUNS_DETECTOR.search(path.read_text("utf-8"))]
    return {shorten(".".join(path.relative_to(root.parent).with_suffix("").parts)) for path in paths}


def write(town, entrance, words, **typed):
    """Send the words, do the worker's next few seconds, and return the page that their author reads."""
    response = entrance.write(town, words, **typed)
    assert response is None or response.status_code < 400
    search.work()
    mentions.catch_up()
    escalation.escalate_emergencies()
    return "" if response is None else response.text


def list_alarms(town):
    raised = {
        PHONE: OutgoingSms.objects.filter(number=town.mayor.phone),
        QUEUE: Contribution.objects.filter(kind="initiative", is_urgent=True),
    }
    return [name for name, rows in raised.items() if rows.exists()]


def count_emails(user):
    return OutgoingEmail.objects.filter(user=user).count()


def read_with_contacts(client, url):
    """Read a page, after following its link to the contact details if it has one."""
    page = client.get(url)
    if links := html.fromstring(page.text).xpath("//main//a/@href[contains(., 'who=')]"):
        page = client.get(urljoin(url, links[0]))
    return normalize(page.text)


def test_each_module_that_runs_the_detector_has_an_entrance():
    swept = {module for entrance in ENTRANCES.values() for module in entrance.readers.split()}
    assert list_modules_that_run_the_detector() == swept | routes.list_named(NOT_SWEPT)


def test_each_route_that_accepts_a_call_for_help_is_an_entrance():
    posted = routes.list_routes("POST")
    accepting = {name for name, route in posted.items() if getattr(route.view, "accepts_help_requests", False)}
    assert accepting
    assert accepting <= {entrance.route for entrance in ENTRANCES.values()} <= posted.keys()


def test_the_detector_flags_the_typo_and_no_calm_text():
    assert [text for text in (*CALM, TYPO) if detector.may_be_in_danger(text)] == [TYPO]
    assert detector.may_be_in_danger(f"{entrances.TITLE}\n{TYPO}")


@pytest.mark.parametrize("calm", tiers.sample(range(len(CALM)), [0]))
@pytest.mark.parametrize("name", ENTRANCES)
def test_calm_words_alarm_nobody_and_grave_words_do(town, gateway, readers, name, calm):
    """The grave words come second, so an earlier message that day must not silence them."""
    entrance = ENTRANCES[name]
    texts = [TYPO, *CALM[1:]] if entrance.is_about_listing else CALM
    write(town, entrance, texts[calm])
    assert list_alarms(town) == []

    emails = count_emails(town.referent)
    receipt = write(town, entrance, GRAVE)
    assert list_alarms(town) == [entrance.alarm]
    assert set(entrance.readers.split()) <= readers

    reminders.remind_moderators()
    is_referent_told = count_emails(town.referent) > emails
    assert is_referent_told == entrance.is_about_listing
    assert is_referent_told or "référent" not in receipt


@pytest.mark.parametrize("way", tiers.sample(WAYS_TO_BE_REACHED, ["email"]))
@pytest.mark.parametrize("name", [name for name, entrance in ENTRANCES.items() if entrance.asks_who])
def test_each_page_about_a_call_for_help_says_how_to_reach_its_author(town, name, way):
    """Its author may be a witness, so the person in danger has no name."""
    given = WAYS_TO_BE_REACHED[way]
    known = list(Case.objects.values_list("pk", flat=True))
    write(town, ENTRANCES[name], GRAVE, **{way: given})
    urls = {item.url for item in open_items.list_unattended(wakes=True)}
    urls |= {reverse("crisis:party", args=[town.room.pk, case.pk]) for case in Case.objects.exclude(pk__in=known)}
    mayor = client_for(town.mayor)
    assert urls
    assert [url for url in urls if given not in read_with_contacts(mayor, url)] == []
    assert ContactReading.objects.filter(reader=town.mayor).exists()
