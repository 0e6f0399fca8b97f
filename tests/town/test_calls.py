"""Residents phone about each other. Once staff have answered its questions, Boucle counts the people of the ledger."""

from collections import Counter
from dataclasses import dataclass

import pytest
from django.urls import reverse

from boucle.during.cases import queries, tally
from boucle.during.cases.models import Case
from boucle.during.crisis.people.actions import mentions
from boucle.during.crisis.people.answers import Answers
from boucle.foundation.core import clock
from tests.html_forms import submit
from tests.town import checks, doors, staff
from tests.town.ledger import Ledger, Resident
from tests.town.town_helpers import ALL_SEEDS, STEP

pytestmark = [pytest.mark.essential, pytest.mark.usefixtures("gateway")]

STEPS = 14
TITLES = ("", "madame ", "Melle ", "Docteur ", "famille ", "Mevrouw ")
STATES = {"help": "rescue", "missing": "rescue", "transport": "transport", "refuses": "stays", "to_warn": "no news"}
STATES |= dict.fromkeys(("left", "arrived", "well"), "safe")
# What may truly happen next. Only a member ends a rescue, and only a check-in a lift.
NEXT = {
    "no news": ("danger", "missing", "transport", "staying", "safe", "need", "information", "shelter"),
    "safe": ("danger", "transport", "safe", "information"),
    "stays": ("danger", "transport", "staying"),
    "transport": ("danger", "transport", "shelter", "shelter"),
    "rescue": ("danger", "information"),
}


@dataclass
class Home:
    resident: Resident
    size: int
    state: str = "no news"
    is_listed: bool = False
    is_counted: bool = False  # somebody has said how many they are
    is_sheltered: bool = False


class Evening:
    def __init__(self, ledger: Ledger):
        self.ledger = ledger
        self.rng = ledger.town.rng
        self.homes = [Home(each, self.rng.randint(1, 5)) for each in ledger.residents[:6]]
        self.owners: dict[int, Home] = {}
        for home in self.homes:
            home.resident.is_careful = True
        subscriber = self.homes[1]
        doors.subscribe(ledger, subscriber.resident)
        doors.give(ledger, (ledger.streets[0], ""))
        subscriber.is_listed = True
        self.shelter = staff.open_shelter(ledger.town, ledger.commune, "Gymnase")
        self.answer_questions(subscriber)

    def url(self, route, *args):
        return reverse(f"crisis:{route}", args=[self.ledger.crisis.pk, *args])

    def describe(self, home: Home) -> dict:
        return {
            "name": self.rng.choice(TITLES) + home.resident.name,
            "address": self.ledger.write_address(home.resident),
        }

    def act(self) -> None:
        home = self.rng.choice([each for each in self.homes if not each.is_sheltered] or self.homes)
        what = "information" if home.is_sheltered else self.rng.choice(NEXT[home.state])
        if what == "shelter":
            self.check_in(home)
        else:
            self.speak(home, what)
        self.answer_questions(home)

    def check_in(self, home: Home) -> None:
        self.ledger.town.note(f"{home.resident.name} check in.")
        submit(self.ledger.secretary, self.url("shelter", self.shelter.pk), size=home.size, **self.describe(home))
        home.state = "safe"
        home.is_listed = home.is_counted = home.is_sheltered = True

    def speak(self, home: Home, what: str) -> None:
        speaker = self.rng.choice([home, self.rng.choice(self.homes)])
        size = self.rng.choice([home.size, f"{home.size} personnes", ""])
        resident_page = self.ledger.town.front.open(), f"/t/{self.ledger.commune.slug}/evacuation/"
        visitor, url = self.rng.choice([resident_page, (self.ledger.secretary, self.url("call"))])
        self.ledger.town.note(f"{speaker.resident.name} says “{what}” of {home.resident.name} ({size}) at {url}.")
        who = {"caller": "own" if speaker is home else "other", "phone": speaker.resident.phone, "size": size}
        words = f"Merci de rappeler demain, dossier {next(self.ledger.town.numbers)}"
        page = submit(visitor, visitor.get(url), what=what, text=words, **who, **self.describe(home))
        assert page.status_code == 200, checks.read_text(page)
        must_leave = bool(self.ledger.list_orders(home.resident))
        states = {"danger": "rescue", "missing": "rescue", "transport": "transport", "safe": "safe"}
        states["staying"] = "stays" if must_leave else "safe"
        if what in states or (what == "need" and must_leave):
            home.state = states.get(what, home.state)
            home.is_listed = True
            home.is_counted |= bool(size)

    def answer_questions(self, actor: Home) -> None:
        mentions.catch_up()
        for pk in Case.objects.filter(queries.IS_NAMED).values_list("pk", flat=True):
            self.owners.setdefault(pk, actor)
        for _question in range(STEPS):
            if case := Case.objects.exclude(similar_to=None).first():
                is_same = self.owners[case.pk] is self.owners[case.similar_to_id]
                staff.compare(self.ledger.secretary, self.ledger.crisis, case, case.similar_to_id, is_same=is_same)

    def check(self) -> None:
        listed = [home for home in self.homes if home.is_listed]
        true = sum((Counter({home.state: home.size if home.is_counted else 1}) for home in listed), Counter())
        found = tally.count_cases(self.ledger.crisis)
        shown = sum((Counter({STATES[status]: heads}) for status, heads in found.people.items()), Counter())
        assert (shown, found.safe) == (true, true["safe"]), f"Boucle counts {shown}, and the ledger {true}."
        unknown = sum(not home.is_counted for home in listed)
        assert found.unknown_sizes == unknown, f"{unknown} households are of unknown size."
        for case in Case.objects.exclude(phones=""):
            owner = self.owners[case.pk].resident
            assert case.phones == owner.phone, f"{owner.name} has somebody else's number."


def play(front, seed: int) -> None:
    evening = Evening(doors.build_ledger(front, seed, "BE" if seed % 2 else "FR"))
    start = clock.now()
    with evening.ledger.town.telling_its_story():
        for step in range(1, STEPS):
            with clock.freeze(start + step * STEP):
                evening.act()
                evening.check()


@pytest.mark.parametrize("seed", [0, 1, *(pytest.param(n, marks=pytest.mark.exhaustive) for n in range(2, ALL_SEEDS))])
def test_the_counts_of_people_equal_the_ledgers(front, now, seed):
    play(front, seed)


@pytest.mark.parametrize(
    ("fault", "failure"), [({"size": 1}, "Boucle counts|unknown size"), ({"is_own": True}, "number")]
)
def test_the_ledger_catches_a_guessed_count_and_a_caller_taken_for_the_victim(front, now, monkeypatch, fault, failure):
    monkeypatch.setattr("boucle.during.crisis.people.forms.news.Answers", lambda **answers: Answers(**answers | fault))
    with pytest.raises(AssertionError, match=failure):
        play(front, 1)
