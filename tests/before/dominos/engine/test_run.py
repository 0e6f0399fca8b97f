"""The engine against the naive reference implementation, on hundreds of small territories."""

from hypothesis import given, settings

from boucle.before.dominos.engine import run
from tests.before.dominos.engine import slow, towns
from tests.before.dominos.engine.run_helpers import HORIZON, MORE, cases
from tests.before.dominos.engine.slow import Case


@settings(max_examples=150 * MORE)
@given(cases())
def test_the_engine_agrees_with_its_definition(case: Case) -> None:
    losses = run.run(towns.build_model(case), towns.outages(*case.outages), HORIZON)
    assert towns.downs(losses) == slow.downs(case)


@settings(max_examples=50 * MORE)
@given(cases(lag=0, refills=(0,)))
def test_the_engine_agrees_with_its_definition_where_everything_moves_at_once(case: Case) -> None:
    losses = run.run(towns.build_model(case), towns.outages(*case.outages), HORIZON)
    assert towns.downs(losses) == slow.downs(case)


@settings(max_examples=150 * MORE)
@given(cases(changing=True))
def test_the_engine_agrees_with_its_definition_with_mid_run_changes(case: Case) -> None:
    losses = run.run(towns.build_model(case), towns.outages(*case.outages), HORIZON, later=towns.build_changes(case))
    assert towns.downs(losses) == slow.downs(case)
