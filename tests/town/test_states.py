"""Play a French and a Belgian commune against the ledger's six states, and show that the check catches faults."""

from functools import partial

import pytest

from boucle.during.cases import enums
from boucle.during.cases.actions import status
from boucle.during.cases.models import Case
from boucle.during.crisis.people import figures
from boucle.foundation.core import clock
from tests import tiers
from tests.town import doors, items, staff, states
from tests.town import figures as readers
from tests.town.ledger import Ledger
from tests.town.town_helpers import ALL_SEEDS, STEP

pytestmark = [pytest.mark.essential, pytest.mark.usefixtures("gateway")]
HOUSEHOLDS = 7  # few, so that most of them give news twice


def build(front, seed: int) -> Ledger:
    """The French commune's group has a crisis too."""
    ledger = doors.build_ledger(front, seed, "BE" if seed % 2 else "FR")
    for resident in ledger.residents:
        resident.size = ledger.town.rng.randint(1, 5)
    if ledger.town.group != ledger.commune:
        staff.start_crisis(ledger.town, ledger.town.group)
    return ledger


def list_steps(ledger: Ledger):
    """Yield what happens next. Every night has two orders, and a return for a household that had left."""
    rng = ledger.town.rng
    evacuee, *others = ledger.residents[:HOUSEHOLDS]

    def give_news():
        resident = rng.choice([each for each in others if not each.is_sheltered])
        channels = [states.declare, states.declare, states.phone, states.phone, states.check_in, states.go_to_hospital]
        rng.choice(channels)(ledger, resident)

    yield partial(states.declare, ledger, evacuee, "safe")
    yield from [give_news] * 2
    yield partial(states.give, ledger, ledger.streets[0])
    yield partial(states.declare, ledger, evacuee, "safe")
    yield from [give_news] * 3
    yield partial(states.give, ledger, ledger.streets[1])
    yield from [give_news] * 2
    yield partial(states.end, ledger, ledger.orders[0])


def play(ledger: Ledger) -> None:
    start = clock.now()
    with ledger.town.telling_its_story():
        for number, step in enumerate(list_steps(ledger), 1):
            with clock.freeze(start + 2 * number * STEP):
                step()
                items.check_stored()
            with clock.freeze(start + (2 * number + 1) * STEP):
                states.answer_questions(ledger)
                states.check_states(ledger, states.PAGES)
                items.check_stored()
                items.check_awaiting(ledger)
        with clock.freeze(start + (2 * number + 2) * STEP):
            states.check_states(ledger, states.DOCUMENTS)
            if ledger.town.group != ledger.commune:
                states.check_group(ledger)


@pytest.mark.parametrize("seed", [0, *(pytest.param(n, marks=pytest.mark.exhaustive) for n in range(1, ALL_SEEDS))])
def test_the_six_states_are_the_ledgers_everywhere(front, now, seed):
    play(build(front, seed))


def _ask_again(case_ids):
    status.ask_again(cases=Case.objects.filter(pk__in=case_ids), source="order")


FAULTS = {
    "those who have left are to confirm": lambda patch: patch.setitem(enums.STATES, "left", enums.CaseState.TO_CONFIRM),
    "an unknown size is taken for one": lambda patch: patch.setitem(figures.DOUBT_LABELS, "unknown_size", ""),
    "the return loses the evacuees": lambda patch: patch.setattr(status, "record_return", _ask_again),
}


@pytest.mark.parametrize("fault", tiers.sample(FAULTS, ["the return loses the evacuees"]))
@pytest.mark.slow  # tests the checks, not the product
def test_the_ledger_catches_a_planted_fault(front, now, monkeypatch, fault):
    ledger = build(front, 1)
    evacuee = ledger.residents[0]
    monkeypatch.setattr(states, "SIZE_CHANCE", 0)
    states.give(ledger, evacuee.house.street)
    FAULTS[fault](monkeypatch)
    with pytest.raises(AssertionError, match="and the ledger"):
        for number, step in enumerate([partial(states.declare, what="safe"), _end_order], 1):
            with clock.freeze(clock.now() + number * STEP):
                step(ledger, evacuee)
                states.answer_questions(ledger)
                states.check_states(ledger, states.PAGES)


def _end_order(ledger: Ledger, _resident) -> None:
    states.end(ledger, ledger.orders[0])


def test_a_groups_handover_gives_the_figures_of_its_overview(front, now):
    ledger = build(front, 0)
    states.declare(ledger, ledger.residents[0], "missing")
    group = ledger.town.group
    for read in (readers.read_overview, readers.read_handover, readers.read_handover_pdf):
        assert read(ledger.town.secretaries[group], ledger.town.crises[group]) == ledger.count_states() != {}
