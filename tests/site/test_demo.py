"""The demo data: complete, varied, seeded once."""

from collections import Counter

import pytest
from django.core.management import CommandError, call_command

from boucle.before.plans.models import Plan
from boucle.demo import liege_basin, seed
from boucle.demo.plans import plan
from boucle.foundation.accounts.enums import Post
from boucle.foundation.accounts.models import Scope, User
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.situations import actions as situations_actions
from boucle.foundation.situations.models import Situation, Theme
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.models import Territory
from tests.factories import demo as demo_factories


class InterruptedSeedError(Exception):
    """Somebody pressed Ctrl+C."""


def interrupt(sentence: str) -> None:
    raise InterruptedSeedError


def test_the_demo_has_at_least_one_hundred_and_fifty_distinct_fiches() -> None:
    titles = [row["title"] for row in seed.iter_fiche_rows()]
    assert len(titles) >= 150
    assert [title for title, count in Counter(titles).items() if count > 1] == []


def test_a_partial_demo_samples_the_whole_data_set() -> None:
    rows = list(seed.iter_fiche_rows())
    assert seed.sample_evenly(rows, None) == rows
    assert seed.sample_evenly(rows, 2) == [rows[0], rows[len(rows) // 2]]
    assert seed.sample_evenly(rows, 10_000) == rows


def test_the_full_demo_covers_every_theme(db: None) -> None:
    situations_actions.load_themes()
    leaves = Theme.objects.filter(children__isnull=True)
    assert {row["theme"] for row in seed.iter_fiche_rows()} == set(leaves.values_list("slug", flat=True))


def test_the_demo_is_seeded_atomically_and_once(db: None) -> None:
    demo_factories.load_reference_data()
    with pytest.raises(InterruptedSeedError):
        seed.seed_fiches(progress=interrupt)
    assert not seed.is_seeded()
    assert not Situation.objects.exists()
    situation = seed.seed_fiches(limit=3)
    assert seed.is_seeded()
    assert seed.seed_fiches(limit=3) == situation
    assert (Contribution.objects.count(), Scope.objects.count()) == (3, len(seed.MEMBERS))


def test_the_plan_demo_is_seeded_atomically(db: None) -> None:
    def break_off(sentence: str) -> None:
        if sentence != plan.get_plan_name():
            raise InterruptedSeedError

    demo_factories.load_belgian_reference_data()
    with pytest.raises(InterruptedSeedError):
        liege_basin.seed_all(progress=break_off)
    assert (Plan.objects.count(), User.objects.count()) == (0, 0)


def test_the_demo_shows_every_state_and_root_theme_and_stays_in_the_basin(db: None) -> None:
    situation = demo_factories.seed_fiches()
    fiches = Contribution.objects.select_related("theme", "territory")
    assert {fiche.state for fiche in fiches} == set(State)
    assert {fiche.theme.parent_id for fiche in fiches if fiche.theme} == roots()
    assert {fiche.situation_id for fiche in fiches} == {situation.pk}
    assert [fiche.title for fiche in fiches if not in_basin(fiche, situation.territory)] == []


def roots() -> set[int]:
    return set(Theme.objects.filter(parent__isnull=True).values_list("pk", flat=True))


def in_basin(fiche: Contribution, basin: Territory) -> bool:
    if not territories_queries.is_within(fiche.territory_id, basin.pk):
        return False
    return (
        fiche.lat is None
        or fiche.lon is None
        or territories_queries.contains_point(fiche.territory, fiche.lat, fiche.lon)
    )


def test_the_demo_has_three_referents_and_one_coordinator(db: None) -> None:
    demo_factories.seed_fiches(1)
    assert Counter(Scope.objects.values_list("post", flat=True)) == {Post.REFERENT: 3, Post.COORDINATOR: 1}


def test_the_demo_refuses_a_database_that_is_not_its_own_in_one_line(db: None) -> None:
    with pytest.raises(CommandError) as error:
        call_command("demo", only_make=True)
    assert "BOUCLE_DEMO=1" in str(error.value)
    assert "\n" not in str(error.value)
    assert not Territory.objects.exists()
