"""After any sequence of up to four pieces of news, the state and the head count are the ledger's.

Staff answer none of Boucle's questions, apart from the one that a shelter's desk is asked.
"""

import itertools
import random
from collections import Counter
from contextlib import nullcontext
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta

import pytest
from django.urls import reverse

from boucle.during.cases import queries, tally
from boucle.during.cases.actions import links
from boucle.during.cases.engine import standing
from boucle.during.cases.enums import STATES
from boucle.during.cases.models import Case
from boucle.during.crisis.open_items import worklist
from boucle.during.crisis.people.actions import mentions
from boucle.foundation.core import clock
from tests import tiers
from tests.during.crisis.alerts.subscribers.helpers import subscribe
from tests.factories import addresses, orders, rooms
from tests.factories.lesson_pages import client_for
from tests.html_forms import submit
from tests.sweeps import news
from tests.sweeps.news import PIECES, Home

pytestmark = pytest.mark.essential
STREET = "Rue Haute"
HOUSEHOLDS = 10  # in one scene
SURNAMES = "Aubert Bouzid Castel Dumont Espinas Fournier Garrigue Haddad Imbert Jourdan".split()
START = datetime(2027, 1, 4, tzinfo=UTC)


@dataclass
class Update:
    pk: int
    status: str
    source: str
    at: datetime
    seen_at: datetime | None
    place = ""
    counts = is_displaced = is_notified = None
    is_unanswered = asks_visit = False


def test_the_order_in_which_news_arrives_and_its_repeats_change_nothing():
    said = {"help": news.RESCUE, "transport": news.TRANSPORT, "refuses": news.STAYS, "left": news.SAFE}
    said |= {"hospital": news.CASUALTY, "warned": news.TO_CONFIRM}
    facts = standing.CaseContext(kind="household", instruction="leave", largest_entry=news.SIZE)
    choices = list(itertools.product(said, (False, True)))
    wrong = []
    for sequence in itertools.chain(*(itertools.product(choices, repeat=count) for count in range(1, 5))):
        home = Home(None, "", "", "")
        updates = []
        shown_at = None
        for number, (status, has_seen) in enumerate(sequence):
            at = START + timedelta(minutes=number)
            updates.append(Update(-number, status, "call", at, shown_at if has_seen else None))
            home.state = said[status] if has_seen else home.state
            home.hear(said[status])
            shown_at = at if home.state == said[status] else shown_at
        late_and_twice = [*reversed(updates), *updates]
        found = {STATES[standing.compute_standing(facts, each, START).status] for each in (updates, late_and_twice)}
        wrong += [sequence] * (found != {home.state})
    assert wrong[:3] == []


class Scene:
    """One street is evacuated. Each of its households has subscribed, and a team has its doors."""

    def __init__(self, twilio):
        self.crew = rooms.crew()
        self.place = self.crew.room.situation.territory
        self.mayor = client_for(self.crew.mayor)
        self.repeats = 0
        numbers = range(1, HOUSEHOLDS + 1)
        addresses.load([(str(n), "", STREET, "69500", "69029", "Bron", 45.73 + n / 9999, 4.91) for n in numbers])
        self.homes = [Home(self, f"Lou {SURNAMES[n - 1]}", f"+336399802{n:02}", f"{n} {STREET}") for n in numbers]
        for home in self.homes:
            subscribe(self.crew, home.phone, name=home.name, address=home.address)
        self.shelter = self.crew.room.shelters.create(territory=self.place, name="Gymnase", opened_at=clock.now())
        orders.give_order(self.mayor, self.crew.room, streets=STREET)
        submit(self.mayor, self.url("door_streets"), name="Alpha", streets=STREET)
        self.calls = twilio.ring()
        for call in self.calls.values():
            call.listen()
        self.now = self.ordered_at = clock.now()

    def url(self, route, *args):
        return reverse(f"crisis:{route}", args=[self.crew.room.pk, *args])

    def play(self, home, names, rng):
        for name in (each for each in names if PIECES[each].applies(home)):
            self.now += timedelta(seconds=20)
            self.repeats = rng.randrange(2)
            home.story.append(name + ", twice" * self.repeats)
            with clock.freeze(self.now), news.sending_twice() if self.repeats else nullcontext():
                PIECES[name].give(home)
                mentions.catch_up()
                self.check(home)
        if home.story and rng.randrange(2):
            self._send_late_form(home)

    def _send_late_form(self, home):
        """Good news that was written before all the rest arrives last."""
        home.story.append("a late form")
        state = (
            home.state
            if any(not each.startswith(("sms: a", "voice: heard")) for each in home.story[:-1])
            else news.SAFE
        )
        with clock.freeze(self.now), clock.backdate(self.ordered_at + timedelta(seconds=1)):
            PIECES["form: safe"].give(home)
        home.state = state
        with clock.freeze(self.now):
            mentions.catch_up()
            self.check(home)

    def check(self, home):
        true = Counter()
        for each in self.homes:
            true[each.state] += each.heads
        shown = +Counter(tally.count_cases(self.crew.room.situation).states)
        assert shown == true, f"After {home.story}, {home.name} is {home.state}."
        items = worklist.select_items(self.crew.room.situation).filter(kind__in=("signal", "case_note"))
        assert items.count() >= sum(each.has_words_to_read for each in self.homes), (
            f"After {home.story}, words are lost."
        )


def list_scenes():
    """Every pair of pieces, then a seeded draw of longer sequences."""
    rng = random.Random(0)
    pairs = list(itertools.product(PIECES, repeat=2))
    longer = [tuple(rng.choices(list(PIECES), k=4)) for _sequence in range(len(pairs))]
    rng.shuffle(pairs)
    mixed = list(itertools.chain(*zip(pairs, longer, strict=True)))
    return [mixed[start : start + HOUSEHOLDS] for start in range(0, len(mixed), HOUSEHOLDS)]


SCENES = list_scenes()


@pytest.mark.parametrize("number", tiers.sample(range(len(SCENES)), range(2)))
def test_each_sequence_of_news_gives_the_ledgers_state_and_head_count(db, gateway, twilio, number):
    scene, rng = Scene(twilio), random.Random(number)
    for home, names in zip(scene.homes, SCENES[number], strict=False):  # the last scene has homes to spare
        scene.play(home, names, rng)


@pytest.mark.parametrize(("kind", "sheltered"), [("site", 28), ("site", 20), ("household", 28), ("household", 20)])
def test_a_group_is_home_once_staff_say_so_however_many_were_sheltered(db, gateway, twilio, kind, sheltered):
    scene = Scene(twilio)
    who = {"name": "Résidence des Tilleuls", "address": f"1 {STREET}", "phone": "0639980777"}
    submit(scene.mayor, scene.url("call"), "Enregistrer", what="transport", kind=kind, size=30, **who)
    case = Case.objects.get(name=who["name"])
    submit(scene.mayor, scene.url("party_split", case.pk), name="Deux résidents", size=2, status="hospital")
    page = scene.url("party", case.pk)
    submit(scene.mayor, page, **{"left": 28} if kind == "site" else {"status": "left"})
    submit(scene.mayor, scene.url("shelter", scene.shelter.pk), "Enregistrer l’arrivée", size=sheltered, **who)
    links.link(case=case, other=Case.objects.get(stays__isnull=False))
    orders.order_return(scene.mayor, scene.crew.room.zones.get())
    away = queries.select_cases(scene.crew.room.situation).filter(queries.IS_NOT_HOME, name=who["name"])
    assert away.exists()
    submit(scene.mayor, page, status="well")
    assert not away.all().exists()
