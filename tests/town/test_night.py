"""Play the model town's night of two crises, and show that its three checks can fail."""

from datetime import timedelta

import pytest

from boucle.during.cases import queries
from boucle.during.cases.actions import links, status
from boucle.during.cases.models import Case
from boucle.foundation.core import clock
from tests.town import dawn, headcounts, news
from tests.town.night import build_night
from tests.town.night_helpers import settle
from tests.town.town_helpers import ALL_SEEDS, QUICK_SEEDS, STEP

pytestmark = pytest.mark.essential

STEPS = 25


@pytest.mark.parametrize(
    "seed",
    [
        *range(QUICK_SEEDS),
        *(pytest.param(seed, marks=pytest.mark.exhaustive) for seed in range(QUICK_SEEDS, ALL_SEEDS)),
    ],
)
def test_the_night_holds_its_checks(front, now, gateway, seed):
    night, start = build_night(front, seed), clock.now()
    with night.town.telling_its_story():
        for step in range(1, STEPS):
            with clock.freeze(start + step * STEP):
                settle(night, news.act(night))
        for household in (each for each, truth in night.truths.items() if truth.is_named):
            headcounts.check_found(night, household)
        with clock.freeze(start + STEPS * STEP):
            dawn.call_for_late_team(night)
            dawn.order_out_the_silent(night)


@pytest.mark.slow  # tests the checks, not the product
def test_each_check_fails_if_the_product_breaks(front, now, monkeypatch):
    night = build_night(front, 0)
    household = night.households[4]
    monkeypatch.setattr(night.town.rng, "choice", lambda choices: choices[0])
    news.declare(night, household)
    settle(night, household)
    with monkeypatch.context() as broken, pytest.raises(AssertionError, match="does not find"):
        broken.setattr(queries, "search", lambda situation, query: Case.objects.none())
        headcounts.check_found(night, household)
    with monkeypatch.context() as broken, clock.freeze(clock.now() + timedelta(seconds=2)):
        broken.setattr(status, "ask_again", lambda **kwargs: [])
        news.evacuate(night, night.crises[0])
        night.attribute_rows(None)
        with pytest.raises(AssertionError, match="wrongly safe"):
            headcounts.check_safe(night)
    monkeypatch.setattr(links, "propose_links", lambda situation, cases: None)
    news.check_in(night, household)
    night.attribute_rows(household)
    with pytest.raises(AssertionError, match="counts twice"):
        headcounts.check_counted_once(night)
