"""Play the ledger's town through the return, the recovery and an erasure, and show that it catches faults."""

import time
from functools import partial
from types import SimpleNamespace

import pytest

from boucle.after.recovery.actions import households
from boucle.during.cases.losses import Losses
from boucle.during.crisis.alerts.actions import publication
from boucle.during.crisis.shelters.actions import register
from boucle.foundation.core import clock
from boucle.foundation.core.page_cache import middleware
from boucle.foundation.personal_data.actions import erasure
from boucle.foundation.personal_data.models import PendingErasure
from tests.html_forms import submit
from tests.town import aftermath, checks, doors, figures, items, staff, states
from tests.town.ledger import TO_CONFIRM, Ledger
from tests.town.town_helpers import ALL_SEEDS, STEP

pytestmark = [pytest.mark.essential, pytest.mark.usefixtures("gateway")]
HOUSEHOLDS = 6  # those of the two evacuated streets


def evacuate(ledger: Ledger) -> None:
    """Everybody subscribes, and the shelter is outside the zone."""
    known = ledger.residents[:HOUSEHOLDS]
    for resident in known:
        resident.is_careful = True
        resident.size = ledger.town.rng.randint(1, 5)
        resident.state = TO_CONFIRM
        doors.subscribe(ledger, resident)
    url = f"/room/{ledger.crisis.pk}/shelters/"
    submit(ledger.secretary, ledger.secretary.get(url), name="Gymnase", capacity=50, address=f"1 {ledger.streets[3]}")
    doors.give(ledger, *((street, "") for street in ledger.streets[:2]))
    checks.check_pages_match_their_uncached_version(ledger.town, [ledger.commune])


def list_steps(ledger: Ledger) -> list:
    rng = ledger.town.rng
    dead, homeless, sheltered, *others = rng.sample(ledger.residents[:HOUSEHOLDS], HOUSEHOLDS)
    night = [
        *(partial(rng.choice([states.phone, states.declare, states.check_in]), ledger, each) for each in others),
        partial(states.check_in, ledger, sheltered),
        partial(aftermath.die, ledger, dead),
        partial(aftermath.lose_home, ledger, homeless),
        partial(staff.send_alert, ledger.town, ledger.commune, event="storm", steps="Ne prenez pas la route."),
    ]
    rng.shuffle(night)
    later = [
        partial(aftermath.order_return, ledger),
        partial(aftermath.end_emergencies, ledger),
        partial(staff.close_crisis, ledger.town, ledger.commune),
    ]
    recovery = [
        partial(aftermath.start_recovery, ledger),
        partial(aftermath.declare_damage, ledger, sheltered),
        partial(aftermath.rehouse_everybody, ledger),
    ]
    closing_at = rng.randint(1, 3)
    return [*night, *later[:2], *recovery[:closing_at], later[2], *recovery[closing_at:]]


def play(ledger: Ledger) -> None:
    rng = ledger.town.rng
    start = clock.now()
    with ledger.town.telling_its_story():
        evacuate(ledger)
        steps = list_steps(ledger)
        leaver = rng.choice(ledger.residents[:HOUSEHOLDS])
        asked_at = rng.randint(0, len(steps))
        steps.insert(asked_at, partial(aftermath.ask_for_erasure, ledger, leaver))
        for number, step in enumerate(steps):
            with clock.freeze(start + (2 * number + 1) * STEP):
                step()
                checks.check_pages_match_their_uncached_version(ledger.town, [ledger.commune])
            with clock.freeze(start + (2 * number + 2) * STEP):
                states.answer_questions(ledger)
                aftermath.run_worker()
                is_erased = number >= asked_at and not PendingErasure.objects.exists()
                check(ledger, leaver if is_erased else None)
        aftermath.check_erased(leaver)


def check(ledger: Ledger, erased) -> None:
    states.check_states(ledger, {"list": figures.read_list})
    items.check_stored()
    aftermath.check_occupancy(ledger)
    if ledger.crisis.recoveries.exists():
        aftermath.check_files(ledger, erased)


@pytest.mark.parametrize("seed", [0, *(pytest.param(n, marks=pytest.mark.exhaustive) for n in range(1, ALL_SEEDS))])
def test_each_household_is_kept_until_it_is_home_or_erased(front, now, seed):
    play(doors.build_ledger(front, seed, "BE" if seed % 2 else "FR"))


def do_nothing(*args, **kwargs):
    return []


STALE = "is not the same without caches"
FAULTS = {
    "approving an alert leaves cached pages": (
        publication,
        "situations_actions",
        SimpleNamespace(invalidate_pages=do_nothing),
        STALE,
    ),
    "a check-in leaves cached occupancy": (register, "invalidate_pages", do_nothing, STALE),
    "the return is sent to the dead": (Losses, "find", do_nothing, "is told to go home"),
    "the sheltered get no file": (households, "follow_register", lambda recovery: 0, "The files are"),
    "an erasure forgets what came since": (erasure, "_add_newer", do_nothing, "is still in|The files are"),
}


@pytest.mark.parametrize("fault", FAULTS)
@pytest.mark.exhaustive  # tests the checks, not the product
def test_the_ledger_catches_a_planted_fault(front, now, monkeypatch, fault):
    *change, complaint = FAULTS[fault]
    # Cached pages expire at each full minute, which would hide a stale one.
    monkeypatch.setattr(middleware, "time", SimpleNamespace(time=lambda: 0, monotonic=time.monotonic))
    monkeypatch.setattr(*change)
    with pytest.raises(AssertionError, match=complaint):
        play(doors.build_ledger(front, 1, "BE"))
