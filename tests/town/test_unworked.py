"""Play a night on which nobody works the queue. Its figures stay within their doubt, and end up the ledger's."""

from dataclasses import replace

import pytest

from boucle.during.cases.actions import reports, sites
from boucle.foundation.core import clock
from tests import tiers
from tests.town import doors, figures, items
from tests.town.town_helpers import ALL_SEEDS, STEP
from tests.town.unworked import Unworked

pytestmark = [pytest.mark.essential, pytest.mark.usefixtures("gateway")]
STEPS = 14


def play(front, seed: int) -> None:
    """The address base is there from the start, arrives midway, or never does."""
    ledger = doors.build_ledger(front, seed, "BE" if seed % 2 else "FR", has_base=seed % 3 == 2)
    start = clock.now()
    with ledger.town.telling_its_story():
        night = Unworked(ledger)
        for step in range(1, STEPS):
            with clock.freeze(start + step * STEP):
                if step == STEPS // 2 and seed % 3 == 1:
                    doors.load_base(ledger)
                night.act()
                night.check_within_doubt()
                items.check_stored()
        with clock.freeze(start + STEPS * STEP):
            night.answer_questions()
            true = {state: str(count) for state, count in night.count().items()}
            for read in (figures.read_overview, figures.read_report):
                assert read(ledger.secretary, ledger.crisis) == true
            items.check_awaiting(ledger)


@pytest.mark.parametrize("seed", tiers.sample(range(ALL_SEEDS), [78]))
def test_the_figures_of_an_unworked_night_stay_within_their_doubt(front, now, seed):
    play(front, seed)


def _let_the_detector_decide(patch):
    build = reports.build_update

    def build_guess(row, root, report):
        return build(row, root, replace(report, status="help") if build(row, root, report).is_flagged else report)

    patch.setattr(reports, "build_update", build_guess)


FAULTS = {
    "the detector sets a status": _let_the_detector_decide,
    "campers are added to their site": lambda patch: patch.setattr(sites, "attach_by_address", lambda *_: None),
}


@pytest.mark.parametrize("fault", FAULTS)
@pytest.mark.exhaustive  # tests the checks, not the product
def test_the_checks_catch_a_planted_fault(front, now, monkeypatch, fault):
    FAULTS[fault](monkeypatch)
    with pytest.raises(AssertionError, match="and the ledger"):
        play(front, 0)
