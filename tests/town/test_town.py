"""Play the model town, and show that its checks can fail."""

import time
from types import SimpleNamespace

import pytest
from django.db.models import F

from boucle.during.crisis.signals import routing
from boucle.foundation.core import clock
from boucle.foundation.core.page_cache import middleware
from boucle.foundation.open_items import registry
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories.models import Territory
from tests import tiers
from tests.town import checks, items, residents, staff, world
from tests.town.town_helpers import ALL_SEEDS, QUICK_SEEDS, STEP

pytestmark = pytest.mark.essential

STEPS = 20


def play(town: world.Town, steps: int = STEPS) -> None:
    start = clock.now()
    with town.telling_its_story():
        for step in range(steps):
            with clock.freeze(start + step * STEP):
                if town.rng.random() < 0.5:
                    staff.act(town)
                    checks.check_pages_match_their_uncached_version(town)
                else:
                    residents.act(town)
                checks.check_calls_reach_their_commune(town, town.calls[-1:])
                items.check_stored()
        checks.check_calls_reach_their_commune(town, town.calls)


@pytest.mark.parametrize(
    "seed",
    [
        *range(QUICK_SEEDS),
        *(pytest.param(seed, marks=pytest.mark.exhaustive) for seed in range(QUICK_SEEDS, ALL_SEEDS)),
    ],
)
def test_the_town_holds_its_checks(front, now, seed):
    play(world.build_town(front, seed))


@pytest.mark.slow  # tests the checks, not the product
def test_the_first_check_fails_if_reports_go_to_the_newest_crisis(town, monkeypatch):
    lecques, salinelles, _villevieille = town.communes
    staff.start_crisis(town, lecques)
    staff.start_crisis(town, salinelles)
    monkeypatch.setattr(routing, "find_route", lambda place, *_: routing.Route(place, Situation.objects.latest("pk")))
    residents.report(town, town.households[3])
    with pytest.raises(AssertionError, match=r"of Lecques, went to .*Salinelles"):
        checks.check_calls_reach_their_commune(town, town.calls)


@pytest.mark.slow  # tests the checks, not the product
def test_the_first_check_fails_if_the_chosen_crisis_is_ignored(town, monkeypatch):
    for place in town.places[:3]:
        staff.set_up_flood(town, place)
    find_route = routing.find_route
    monkeypatch.setattr(routing, "find_route", lambda place, content, running, *_: find_route(place, content, running))
    residents.report(town, town.households[3], page="group", crisis=town.crises[town.communes[0]].pk)
    with pytest.raises(AssertionError, match="was for the crisis of Lecques"):
        checks.check_calls_reach_their_commune(town, town.calls)


@pytest.mark.slow  # tests the checks, not the product
def test_the_first_check_fails_if_a_staffed_villages_report_goes_to_its_neighbour(town, monkeypatch):
    salinelles = town.communes[1]
    staff.set_up_flood(town, salinelles)
    monkeypatch.setattr(routing, "_find_last_resort", lambda place: town.crises[salinelles])
    residents.report(town, town.households[3])
    with pytest.raises(AssertionError, match=r"of Lecques, went to .*Salinelles"):
        checks.check_calls_reach_their_commune(town, town.calls)


@pytest.mark.slow  # tests the checks, not the product
def test_the_fourth_check_fails_if_a_change_does_not_reach_the_communes_inside(town, monkeypatch):
    def bump_only(*, territory_ids):
        Territory.objects.filter(pk__in=territory_ids).update(revision=F("revision") + 1)

    # Cached pages expire at each full minute, which would hide the planted fault.
    monkeypatch.setattr(middleware, "time", SimpleNamespace(time=lambda: 0, monotonic=time.monotonic))
    staff.start_crisis(town, town.group)
    checks.check_pages_match_their_uncached_version(town)
    monkeypatch.setattr(territories_actions, "bump_revisions", bump_only)
    staff.send_alert(town, town.group, event="storm", steps="Restez chez vous.")
    with pytest.raises(AssertionError, match="lecques/alerts/ is not the same without caches"):
        checks.check_pages_match_their_uncached_version(town)


WRITES = {"signal": residents.report, "need": residents.ask_for_help, "party": residents.ask_for_transport}


@pytest.mark.parametrize("kind", tiers.sample(WRITES, ["party"]))
@pytest.mark.slow  # tests the checks, not the product
def test_the_fifth_check_fails_if_one_kind_of_item_is_not_written(town, monkeypatch, kind):
    household = town.households[0]
    staff.start_crisis(town, household.commune)
    items.check_stored()
    watchers = registry.get_watchers().items()
    others = {name: [each for each in kinds if each[0].name not in (kind, "case_note")] for name, kinds in watchers}
    monkeypatch.setattr(registry, "get_watchers", lambda: others)
    WRITES[kind](town, household)
    with pytest.raises(AssertionError, match="does not find"):
        checks.check_calls_reach_their_commune(town, town.calls)
    with pytest.raises(AssertionError, match=f"A rebuild would change .*'{kind}:"):
        items.check_stored()
