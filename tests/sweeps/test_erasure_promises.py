"""Whatever delays an erasure, its confirmation says beforehand what will be erased at once: all, some or nothing."""

from uuid import uuid4

import pytest
from django.db.models import Q
from django.urls import reverse

from boucle.during.cases.actions.reports import Report
from boucle.during.cases.enums import CaseKind, StatusSource
from boucle.during.crisis.people.actions import new_cases
from boucle.during.mutual_aid.calls import actions as calls_actions
from boucle.during.mutual_aid.register import actions as register_actions
from boucle.during.mutual_aid.register.parser import ListedPerson
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.personal_data import queries, registry
from boucle.foundation.personal_data.models import PendingErasure
from tests import scenes, tiers
from tests.factories import contributions, rooms
from tests.factories.lesson_pages import client_for
from tests.foundation.personal_data import canary
from tests.html_forms import submit
from tests.roles import read_main

pytestmark = pytest.mark.django_db
SOURCES = {each.key: each for each in [*registry.ROLES.values(), *registry.TABLES.values()]}
REASONS = {f"{key} {at}": hold.reason for key, source in SOURCES.items() for at, hold in enumerate(source.holds)}
UNPLAYED = {"writer", "initiatives.Report"}  # the scene's person has reported no listing
SELECTIONS = ("everything", "the held rows", "the other rows")
CASES = [f"{name}: {selection}" for name in REASONS if name.split()[0] not in UNPLAYED for selection in SELECTIONS]
IN_CI = ["listed 1: everything", "tasks.Task 1: everything", "caller 0: the other rows"]
PROMISES = {
    "nothing": ("Rien ne sera effacé maintenant", "l’effacement attendra"),
    "some": ("Les autres le seront maintenant",),
}


@scenes.scene
def crew():
    contributions.theme("hebergement")
    contributions.theme()
    made = rooms.crew()
    canary.live_through_a_crisis(made)
    canary.subscribe(made.room.situation.territory, made.mayor)
    name_in_a_neighbours_records(made)
    return made


def name_in_a_neighbours_records(crew):
    """Such a row is found as a mention, and its hold delays only itself."""
    place, words = crew.room.situation.territory, f"Sa fille est {canary.NAME}"
    contributions.contribution(State.PUBLISHED, territory=place, text=words)
    canary.call(crew, words, name="Lou Aubert", phone="06 39 98 00 12", place="2 rue Basse")
    neighbour = ListedPerson("Lou Aubert", "2 rue Basse", ("06 39 98 00 12",), words)
    [row] = register_actions.import_people(territory=place, user=crew.mayor, people=[neighbour])
    calls_actions.start_campaign(
        territory=place, user=crew.mayor, name="Suite", script="", people=[row.person], situation=crew.room.situation
    )
    draft = new_cases.CaseDraft(kind=CaseKind.HOUSEHOLD, name="Max Gris", size=1)
    report = Report(source=StatusSource.STAFF, status="left", user=crew.mayor, note=words, place=words)
    new_cases.add_case(situation=crew.room.situation, draft=draft, report=report, form_key=uuid4())


def erase(crew, keys):
    """Return the confirmation's words, its button, and how much of the selection is erased once it is pressed."""
    client = client_for(crew.mayor)
    url = reverse("site:person_data", args=[crew.room.situation.territory.slug])
    found = submit(client, url, "Rechercher cette personne", who=canary.PHONE)
    review = submit(client, found, "Effacer la sélection", keys=keys)
    page = read_main(review)
    [button] = [words for words in ("Effacer définitivement", "Programmer l’effacement") if words in page.text]
    submit(client, review, button)
    waiting = {key for pending in PendingErasure.objects.all() for key in pending.keys}
    if not waiting:
        return page.text, button, "all"
    return page.text, button, "nothing" if waiting >= set(keys) else "some"


def check_promise(text, button, erased):
    promised = [amount for amount, sentences in PROMISES.items() if any(each in text for each in sentences)]
    assert (promised or ["all"]) == [erased]
    assert (button == "Programmer l’effacement") == (erased == "nothing")


def list_keys(crew):
    found = queries.find_person(crew.room.situation.territory, phone=canary.PHONE)
    return [each.key for each in found.results if not each.kept]


@pytest.fixture
def released(monkeypatch):
    """No hold applies, until a test puts one back."""
    for source in SOURCES.values():
        monkeypatch.setitem(vars(source), "holds", [])


@pytest.mark.parametrize("case", tiers.sample(CASES, IN_CI))
def test_the_confirmation_says_what_a_hold_leaves(crew, released, monkeypatch, case):
    name, selection = case.split(": ")
    source = name.split()[0]
    keys = list_keys(crew)
    held = [key for key in keys if key.partition(":")[0] == source]
    assert held, "The scene has no such row."
    hold = registry.Hold(lambda: Q(pk__isnull=False), REASONS[name])
    monkeypatch.setitem(vars(SOURCES[source]), "holds", [hold])
    chosen = dict(zip(SELECTIONS, [keys, held, sorted(set(keys) - set(held))], strict=True))[selection]
    text, button, erased = erase(crew, chosen)
    check_promise(text, button, erased)
    assert erased != "nothing" or REASONS[name] is registry.EMERGENCY or str(REASONS[name]) in text
    assert erased != "all" or selection == "the other rows"


@pytest.mark.exhaustive
def test_without_a_hold_the_erasure_is_final(crew, released):
    text, button, erased = erase(crew, list_keys(crew))
    check_promise(text, button, erased)
    assert erased == "all"
