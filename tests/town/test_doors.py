"""Play a French and a Belgian commune against their ledger, and show that it catches faults about orders."""

from functools import partial

import pytest

from boucle.during.cases.actions import links
from boucle.during.crisis.orders.actions import approval, returns
from boucle.foundation.core import clock
from tests import tiers
from tests.town import doors, items
from tests.town.ledger import PARTS, Ledger
from tests.town.town_helpers import ALL_SEEDS, STEP

pytestmark = [pytest.mark.essential, pytest.mark.usefixtures("gateway")]


def list_steps(ledger: Ledger):
    """Yield what happens next.

    Every night has a link, a widening, a return under another order, a subscriber whom nobody can place, a "bis" and a
    late team.
    """
    rng = ledger.town.rng
    first, second, third, _spared = ledger.streets
    known = [ledger.residents[0], ledger.residents[3]]  # at number 3 of the first two streets
    unplaced, bis = ledger.residents[1], ledger.residents[-1]  # both in the first street
    others = rng.sample([each for each in ledger.residents if each not in (*known, unplaced, bis)], 9)
    for resident in (*known, bis):
        resident.is_careful = True
    unplaced.gives_landmark = True
    doors.add_without_address(ledger, known[0])
    for resident in [*known, unplaced, *others[:3]]:
        doors.subscribe(ledger, resident)
    for resident in others[2:5]:
        doors.register(ledger, resident)
    holding_three = [part for part, numbers in PARTS.items() if 3 in numbers]

    def give_news():
        rng.choice([doors.phone, doors.ask_for_transport, doors.subscribe])(ledger, others.pop())

    yield give_news
    yield partial(doors.give, ledger, (first, rng.choice(holding_three)))
    yield partial(doors.link_duplicates, ledger)
    yield give_news
    yield partial(doors.widen, ledger, ledger.orders[0], (second, rng.choice(holding_three)))
    yield give_news
    yield partial(doors.give, ledger, (first, ""), (third, rng.choice(list(PARTS))))
    yield give_news
    yield partial(doors.end, ledger, ledger.orders[0])
    yield partial(doors.link_fragile_relative, ledger, known[0])
    yield partial(call_for_late_team, ledger, bis)


def call_for_late_team(ledger: Ledger, resident) -> None:
    doors.phone(ledger, resident)
    doors.check(ledger)
    items.check_late_team(ledger.town, ledger.crisis, resident.name)


def play(ledger: Ledger) -> None:
    start = clock.now()
    with ledger.town.telling_its_story():
        for number, step in enumerate(list_steps(ledger), 1):
            with clock.freeze(start + number * STEP):
                step()
                doors.check(ledger)
        doors.check_debrief(ledger)


@pytest.mark.parametrize("seed", tiers.sample(range(ALL_SEEDS), [0]))
def test_everybody_has_the_right_door_and_the_right_order(front, now, seed):
    play(doors.build_ledger(front, seed, "BE" if seed % 2 else "FR"))


FAULTS = {
    "linking loses is_fragile": (links, "BORROWED", [each for each in links.BORROWED if each != "is_fragile"]),
    "linking loses the order": (links, "copy_order", lambda source, target: None),
    "widening lists nobody new": (
        approval,
        "_widen_order",
        lambda zone, user, draft: approval._set_area(zone, draft),
    ),
    "a return ignores another order": (returns, "_pass_cases", lambda zone, other: 0),
}


@pytest.mark.parametrize("fault", tiers.sample(FAULTS, ["linking loses the order"]))
@pytest.mark.slow  # tests the checks, not the product
def test_the_ledger_catches_a_planted_fault(front, now, monkeypatch, fault):
    monkeypatch.setattr(*FAULTS[fault])
    with pytest.raises(AssertionError, match=r"is not listed with their order|is not shown as fragile"):
        play(doors.build_ledger(front, 1, "BE"))
