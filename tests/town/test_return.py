"""Play the model town from its first order to the return and the closing, and show that the checks can fail."""

import pytest
from django.db.models import Q

from boucle.during.cases import queries
from boucle.during.crisis.group import queries as group_queries
from boucle.during.crisis.models import Zone
from boucle.during.crisis.people import unaccounted
from boucle.during.crisis.workspace import key_figures
from boucle.foundation.core import clock
from tests.town import agreement, checks, news, orders
from tests.town.night import Night, build_night
from tests.town.night_helpers import settle
from tests.town.town_helpers import ALL_SEEDS, STEP

pytestmark = pytest.mark.essential

STEPS = 8
QUICK_SEEDS = 1


def act(night: Night) -> None:
    rng = night.town.rng
    if rng.random() < 0.5:
        household = rng.choice(night.households)
        rng.choice([news.declare, news.phone, news.check_in, news.visit])(night, household)
        settle(night, household)
        return
    step = rng.choice([orders.give, orders.give, orders.widen, orders.widen, orders.end_first_street])
    before = agreement.list_unaccounted(night)
    step(night, rng.choice(night.crises))
    check_orders(night, before)


def check_orders(night: Night, before: set[int]) -> None:
    settle(night)
    agreement.check_nobody_is_hidden(night, before)
    for household in night.town.rng.sample(night.households, 2):
        agreement.check_address(night, household)


@pytest.mark.parametrize(
    "seed",
    [
        *range(QUICK_SEEDS),
        *(pytest.param(seed, marks=pytest.mark.exhaustive) for seed in range(QUICK_SEEDS, ALL_SEEDS)),
    ],
)
def test_the_town_holds_its_checks_through_the_return_and_the_closing(front, now, seed):
    night = build_night(front, seed)
    times = (clock.freeze(at) for at in [clock.now() + step * STEP for step in range(1, 30)])
    with night.town.telling_its_story():
        with next(times):
            orders.give(night, night.crises[seed % 2], "evacuated")
            check_orders(night, set())
        for step in range(STEPS):
            with next(times):
                act(night)
                if step % 3 == 0:
                    agreement.check_figures_agree(night, night.town.rng.choice(night.crises))
        for order in (each for each in night.orders if each.streets):  # a return may lift a later one
            with next(times):
                before = agreement.list_unaccounted(night)
                orders.end(night, order, len(order.streets))
                check_orders(night, before)
        for crisis in night.crises:
            with next(times):
                agreement.check_figures_agree(night, crisis)
                orders.close(night, crisis)
                agreement.check_figures_agree(night, crisis)
                agreement.check_address(night, night.households[1])
                for order in (each for each in night.orders if each.crisis == crisis):
                    agreement.check_evacuation_is_followed(night, order)
        with next(times):
            checks.check_pages_match_their_uncached_version(night.town, night.town.communes[:1])


@pytest.mark.parametrize("is_lifted", [False, True])
def test_closing_the_crisis_forgets_nobody_who_was_told_to_leave(front, now, is_lifted):
    night = build_night(front, 0)
    crisis = night.crises[0]
    orders.give(night, crisis, "evacuated")
    settle(night)
    [order] = night.orders
    household = next(filter(order.holds, night.households))
    news.phone(night, household)
    settle(night, household)
    if is_lifted:
        orders.end(night, order, 1)
    orders.close(night, crisis)
    agreement.check_evacuation_is_followed(night, order)


@pytest.mark.slow  # tests the checks, not the product
def test_each_check_fails_if_the_product_breaks(front, now, monkeypatch):
    night = build_night(front, 0)
    crisis = night.crises[0]
    orders.give(night, crisis, "evacuated")
    [order] = night.orders
    household, before = next(filter(order.holds, night.households)), agreement.list_unaccounted(night)
    with monkeypatch.context() as broken, pytest.raises(AssertionError, match="disagrees with itself"):
        broken.setattr(unaccounted.Unaccounted, "doors", 0)
        agreement.check_figures_agree(night, crisis)
    with monkeypatch.context() as broken:
        broken.setattr(queries, "IS_NOT_OUT", Q(pk=0))
        broken.setattr(Zone, "save", lambda zone, **kwargs: None)  # the alert is lifted, and the zone stays
        orders.end(night, order, 1)
    with pytest.raises(AssertionError, match="is told “leave”"):
        agreement.check_address(night, household)
    with pytest.raises(AssertionError, match="order hid no"):
        agreement.check_nobody_is_hidden(night, before)


def test_the_groups_total_counts_once_whom_two_rooms_look_for_and_its_check_can_fail(front, now, monkeypatch):
    night = build_night(front, 1)
    group = night.crises[1]
    for crisis in night.crises:
        orders.give(night, crisis, "evacuated")
        settle(night)
    agreement.check_figures_agree(night, group)
    for module in (group_queries, key_figures):
        monkeypatch.setattr(module, "list_commune_crises", lambda situation: [])
    with pytest.raises(AssertionError, match="The rooms look for"):
        agreement.check_figures_agree(night, group)
