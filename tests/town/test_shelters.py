"""Shelters and their people, through opposite orders, a closing, the recovery and the next crisis."""

from collections.abc import Callable
from functools import partial

import pytest

from boucle.foundation.core import clock
from tests import tiers
from tests.town import aftermath, doors, shelter_checks, shelters, staff
from tests.town.shelters import Sheltering
from tests.town.town_helpers import ALL_SEEDS, STEP

pytestmark = [pytest.mark.essential, pytest.mark.usefixtures("gateway")]


def list_steps(scene: Sheltering) -> list[Callable[[], object]]:
    """One household stays on the road all night, and one is only said to be at the second shelter."""
    ledger = scene.ledger
    rng = ledger.town.rng
    gym, foyer = scene.halls
    sheltered, rehoused, heard_of, _on_the_road = rng.sample(scene.households, 4)
    arrivals = [
        *(partial(shelters.check_in, scene, each, gym) for each in (sheltered, rehoused, *scene.campers)),
        partial(shelters.say_at, scene, heard_of, foyer),
    ]
    night = [
        partial(shelters.give, scene, gym.house.street, "stay"),
        partial(shelters.give, scene, gym.house.street, "leave"),
        partial(shelters.give, scene, foyer.house.street, rng.choice(["stay", "leave"])),
        partial(shelters.give, scene, ledger.streets[0], "stay"),
        partial(shelters.close_hall, scene, foyer),
        partial(end_an_order, scene),
        partial(end_an_order, scene),
    ]
    rng.shuffle(arrivals)
    rng.shuffle(night)
    return [
        partial(shelters.evacuate, scene),
        partial(shelters.count_campers, scene),
        *arrivals,
        *night,
        *[partial(end_an_order, scene)] * 4,
        partial(aftermath.start_recovery, ledger),
        partial(shelters.rehouse, scene, rng.choice(scene.campers)),
        partial(shelters.rehouse, scene, rehoused),
        partial(evacuate_in_next_crisis, scene),
    ]


def end_an_order(scene: Sheltering) -> None:
    ledger = scene.ledger
    if ledger.orders:
        doors.end(ledger, ledger.town.rng.choice(ledger.orders))


def evacuate_in_next_crisis(scene: Sheltering) -> None:
    ledger = scene.ledger
    staff.close_crisis(ledger.town, ledger.commune)
    if not ledger.has_base:  # or the lodging might be in any street
        doors.load_base(ledger)
    ledger.crisis = staff.start_crisis(ledger.town, ledger.commune)
    shelters.evacuate(scene)


@pytest.mark.parametrize("seed", tiers.sample(range(ALL_SEEDS), [0]))
def test_shelters_and_their_people_follow_each_order(front, now, seed):
    # The French town has a base: without one, its "rue du Moulin" may be the "rue du Moulin Neuf".
    ledger = doors.build_ledger(front, seed, "BE" if seed % 2 else "FR", has_base=seed % 4 != 1)
    start = clock.now()
    with ledger.town.telling_its_story():
        scene = shelters.build(ledger)
        for number, step in enumerate(list_steps(scene)):
            with clock.freeze(start + (2 * number + 1) * STEP):
                step()
            with clock.freeze(start + (2 * number + 2) * STEP):
                shelter_checks.check(scene)
        with clock.freeze(start + (2 * number + 3) * STEP):
            doors.give(ledger, (ledger.streets[1], ""))
            shelter_checks.check_lodging_of_campers(scene)
