"""Seed the planning method that the plan follows, and eleven fictional people's ratings of each method on two axes."""

from collections.abc import Iterator
from functools import partial
from random import Random

from boucle.before.plans.approaches import actions as approaches_actions
from boucle.before.plans.models.placement import AXIS_LIMIT
from boucle.demo.plans.context import SeedContext, SeedStep, days_ago

CHOSEN_DAYS_AGO = 330
PLACED_DAYS_AGO_RANGE = (70, 20)
APPROACH_CODE = "strategic"
PEOPLE, SEED, SPREAD = 11, 20, 18
MEANS = {"norms": (-72, -66), "outreach": (-28, -18), "strategic": (30, 34), "lab": (70, 64), "": (8, -12)}


def list_steps(context: SeedContext) -> Iterator[SeedStep]:
    yield SeedStep(
        days_ago(CHOSEN_DAYS_AGO),
        partial(approaches_actions.choose_approach, plan=context.plan, user=context.coordinator, code=APPROACH_CODE),
    )
    rng = Random(SEED)
    for number in range(PEOPLE):
        points = {code: (_sample_coordinate(rng, x), _sample_coordinate(rng, y)) for code, (x, y) in MEANS.items()}
        place = partial(
            approaches_actions.save_placements,
            plan=context.plan,
            token=f"personne inventée {number}",
            points=points,
        )
        yield SeedStep(days_ago(rng.uniform(*PLACED_DAYS_AGO_RANGE)), place)


def _sample_coordinate(rng: Random, mean: int) -> int:
    return max(-AXIS_LIMIT, min(AXIS_LIMIT, round(rng.gauss(mean, SPREAD))))
