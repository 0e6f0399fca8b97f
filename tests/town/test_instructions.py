"""Each household's last message is its own instruction, and nobody was sent another's."""

from functools import partial

import pytest

from boucle.during.crisis.alerts.subscribers.actions import dispatch
from boucle.foundation.core import clock
from boucle.foundation.sms.models import OutgoingSms
from tests.sweeps import channels
from tests.town import doors
from tests.town.ledger import KINDS, PARTS, Ledger, Resident
from tests.town.town_helpers import ALL_SEEDS, QUICK_SEEDS, STEP

pytestmark = [pytest.mark.essential, pytest.mark.usefixtures("gateway")]
SEEDS = [pytest.param(n, marks=[pytest.mark.exhaustive] * (n >= QUICK_SEEDS)) for n in range(ALL_SEEDS)]


def list_steps(ledger: Ledger):
    """Every night has opposite orders and a late subscriber. Most have a base that arrives midway."""
    rng = ledger.town.rng
    late, registered, *others = rng.sample(ledger.residents, 8)
    for resident in others:
        doors.subscribe(ledger, resident)
    doors.register(ledger, registered)

    def draw_line():
        return rng.choice(ledger.streets[:3]), rng.choice(list(PARTS))

    def widen():
        order = rng.choice(ledger.orders)
        unnamed = [each for each in ledger.streets if each not in dict(order.lines)]
        doors.widen(ledger, order, (rng.choice(unnamed), rng.choice(list(PARTS))))

    def end():
        if ledger.orders:  # a return may have lifted the others
            doors.end(ledger, rng.choice(ledger.orders))

    instructions = rng.sample(["leave", "stay", rng.choice(list(KINDS))], 3)
    steps = [*(partial(doors.give, ledger, draw_line(), instruction=each) for each in instructions), widen, end, end]
    steps.insert(rng.randrange(1, len(steps)), partial(doors.subscribe, ledger, late))
    if rng.random() < 0.8:
        steps.insert(rng.randrange(len(steps)), partial(doors.load_base, ledger))
    return steps


def list_right_answers(ledger: Ledger, resident: Resident) -> set[str]:
    """A condition is right only if they are vague, or if no base tells their street from those of the orders.

    Without one, "rue du Moulin Neuf" may be a part of the rue du Moulin.
    """
    own = ledger.get_instruction(resident)
    named = {street for order in (*ledger.orders, *ledger.ended) for street, _part in order.lines}
    is_distinct = resident.house.street in named and not any(
        each.startswith(f"{resident.house.street} ") for each in named
    )
    is_doubtful = resident.is_vague or not (ledger.has_base or is_distinct)
    conditional = {"unsure"} if is_doubtful and ledger.orders else set()
    return conditional | ({own} if own else {"return", "none", ""})


def check(ledger: Ledger, last: dict[Resident, str]) -> None:
    while dispatch.queue_next_chunks():
        pass
    waiting = OutgoingSms.objects.filter(batch__startswith="alert:").exclude(next_at=None)
    for resident in (each for each in ledger.residents if each.has_given_address):
        right = list_right_answers(ledger, resident)
        texts = [each.text for each in waiting.filter(number=resident.phone)]
        assert len(texts) <= 1, f"{resident.name} gets several messages at once: {texts}"
        last[resident] = channels.read(texts[0]) if texts else last.get(resident, "")
        assert last[resident] in right, f"{resident.name} last read “{last[resident]}”, and not one of {right}: {texts}"
    waiting.update(next_at=None, status="sent")


@pytest.mark.parametrize("seed", SEEDS)
def test_each_household_last_read_its_own_instruction(front, now, seed):
    ledger = doors.build_ledger(front, seed, "BE" if seed % 2 else "FR", has_base=False)
    start, last = clock.now(), {}
    with ledger.town.telling_its_story():
        for number, step in enumerate(list_steps(ledger), 1):
            with clock.freeze(start + number * STEP):
                step()
                check(ledger, last)
