"""The demo data: seeded in parts that are atomic and run once."""

from collections import Counter
from datetime import UTC, datetime

import pytest
from django.core.management import CommandError, call_command

from boucle.demo import story
from boucle.demo.villeurbanne import listings, shedding
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.situations import actions as situations_actions
from boucle.foundation.situations.models import Theme
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories.models import Territory
from tests.factories import library


class InterruptedSeedError(Exception):
    """Somebody pressed Ctrl+C."""


def test_the_demo_has_at_least_one_hundred_and_fifty_distinct_fiches() -> None:
    titles = [row["title"] for row in listings.list_rows()]
    assert len(titles) >= 150
    assert [title for title, count in Counter(titles).items() if count > 1] == []


def test_the_fiches_cover_every_theme(db: None) -> None:
    situations_actions.load_themes()
    leaves = Theme.objects.filter(children__isnull=True)
    assert {row["theme"] for row in listings.list_rows()} == set(leaves.values_list("slug", flat=True))


@pytest.mark.parametrize(("month", "year"), [(1, 2026), (5, 2026), (7, 2027), (12, 2027)])
def test_the_load_shedding_is_in_a_january_before_the_rest_of_the_story(month: int, year: int) -> None:
    with clock.freeze(datetime(2027, month, 20, 12, tzinfo=UTC)):
        assert (shedding.get_start().year, shedding.get_start().month) == (year, 1)


def test_an_interrupted_part_leaves_nothing_and_a_finished_part_runs_once(db: None) -> None:
    def create_user() -> None:
        User.objects.create_user("once@boucle.example")

    def break_off() -> None:
        create_user()
        raise InterruptedSeedError

    part = story.Part("users", create_user)
    with pytest.raises(InterruptedSeedError):
        story.seed_part(story.Part(part.name, break_off))
    assert (story.list_missing([part]), User.objects.count()) == ([part], 0)
    for _time in range(2):
        story.seed_part(part)
    assert (story.list_missing([part]), User.objects.count()) == ([], 1)


def test_nothing_is_added_to_an_earlier_demo(db: None) -> None:
    assert story.list_missing() == list(story.PARTS)
    territories_actions.open_territory(territory=library.place())
    assert story.list_missing() == []


def test_the_demo_refuses_a_database_that_is_not_its_own_in_one_line(db: None) -> None:
    with pytest.raises(CommandError) as error:
        call_command("demo", only_make=True)
    assert "BOUCLE_DEMO=1" in str(error.value)
    assert "\n" not in str(error.value)
    assert not Territory.objects.exists()
