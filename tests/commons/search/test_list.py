"""Lists: which rows, in which order, page after page."""

import random
from datetime import timedelta
from typing import Any

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext

from boucle.commons.search.counts import queries as counts_queries
from boucle.commons.search.lists import clusters, pagination, parser
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import rules
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.situations.enums import Nature
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.factories import accounts, contributions, search

pytestmark = pytest.mark.django_db
SIZE = 20


@scenes.scene
def place() -> Territory:
    return contributions.commune()


@pytest.fixture
def time(monkeypatch: pytest.MonkeyPatch) -> search.Clock:
    return search.Clock(monkeypatch)


@scenes.scene
def titles(place: Territory) -> list[str]:
    """Those of 45 published fiches around Bron, a minute apart, freshest first: three pages."""
    referent, chance, begun = accounts.coordinator(place), random.Random(7), clock.now() - timedelta(hours=1)
    for index in range(45):
        point = {"lat": 45.733 + chance.gauss(0, 0.003), "lon": 4.913 + chance.gauss(0, 0.003)}
        with clock.freeze(begun + timedelta(minutes=index)):
            contributions.contribution(State.PUBLISHED, decider=referent, title=f"Fiche {index}", **point)
    search.work()
    return [f"Fiche {index}" for index in reversed(range(45))]


def many(time: search.Clock, number: int, **options: Any) -> list[str]:
    """Titles of that many published fiches, freshest first."""
    referent = accounts.coordinator(contributions.metropole())
    for index in range(number):
        time.later(minutes=1)
        contributions.contribution(State.PUBLISHED, decider=referent, title=f"Fiche {index}", **options)
    search.work()
    return [f"Fiche {index}" for index in reversed(range(number))]


def test_a_published_fiche_is_listed_wherever_its_commune_lies() -> None:
    row = search.published(title="Soupe de la gare", lat=45.733, lon=4.913)
    for place in (contributions.commune(), contributions.metropole()):
        [shown] = pagination.get_page(search.build_filter(place)).rows
        assert (shown.reference, shown.title, shown.territory) == (row.reference, "Soupe de la gare", "Bron")
        assert shown.contribution == row
        assert shown.own == row.initiative
    assert search.titles(contributions.commune("Oullins")) == []


@pytest.mark.parametrize(
    "state",
    [state for state in State if state != State.PUBLISHED],
    ids=[state for state in State if state != "published"],
)
def test_what_is_not_published_is_on_no_list(state: State) -> None:
    contributions.contribution(state, title="Soupe")
    search.work()
    assert search.titles(contributions.commune()) == []
    assert search.titles(contributions.commune(), q="soupe") == []
    assert pagination.get_page(search.build_filter(contributions.commune())).total == 0


def test_a_withdrawn_fiche_disappears_from_lists_before_the_worker_runs() -> None:
    made = contributions.proposed(title="Soupe", lat=45.733, lon=4.913)
    by = rules.Principal(user=accounts.coordinator(made.contribution.territory))
    row = lifecycle_actions.publish(contribution=made.contribution, by=by)
    search.work()
    asked: list[dict[str, object]] = [{}, {"q": "soupe"}, {"ou": "Bron"}]
    assert [search.titles(contributions.commune(), **entered) for entered in asked] == [["Soupe"]] * 3
    lifecycle_actions.withdraw(contribution=row, by=rules.Principal(secret=made.secret))
    assert [search.titles(contributions.commune(), **entered) for entered in asked] == [[]] * 3
    search.work()
    assert pagination.get_page(search.build_filter(contributions.commune())).total == 0


def test_the_freshest_comes_first_and_a_confirmation_moves_a_fiche_back_up(time: search.Clock) -> None:
    first, second, third = (search.published(title=title) for title in ("A", "B", "C") if time.later(minutes=1) is None)
    place = contributions.commune()
    assert search.titles(place) == ["C", "B", "A"]
    time.later(minutes=1)
    lifecycle_actions.verify(contribution=first, by=rules.Principal(user=accounts.coordinator(place)))
    search.work()
    assert search.titles(place) == ["A", "C", "B"]
    assert {second.state, third.state} == {State.PUBLISHED}


def test_a_theme_holds_the_themes_below_it() -> None:
    themes = [contributions.theme()]
    child = themes[0].children.first()
    if child is None:
        from boucle.foundation.situations.models import Theme

        child = Theme.objects.create(slug="soupe-de-nuit", name_fr="Soupe", name_en="Soup", parent=themes[0])
    search.published(title="Under", theme=child.slug)
    search.published(title="Over", theme=themes[0].slug)
    search.published(title="Without", theme="")
    place = contributions.commune()
    assert sorted(search.titles(place, theme=child.slug)) == ["Under"]
    assert sorted(search.titles(place, theme=themes[0].slug)) == ["Over", "Under"]
    assert sorted(search.titles(place)) == ["Over", "Under", "Without"]


@pytest.mark.parametrize("nature", [Nature.EXERCISE, Nature.TEST])
def test_an_exercise_is_only_ever_on_the_list_of_its_situation(place: Territory, nature: Nature) -> None:
    drill = contributions.situation(place, nature=nature)
    search.published(title="Exercice", situation=drill, lat=45.733, lon=4.913)
    search.published(title="Vraie", lat=45.733, lon=4.913)
    for entered in ({}, {"q": "exercice vraie"}, {"ou": "Bron"}, {"zone": "4.8,45.6,5.0,45.9"}, {"theme": "manger"}):
        assert search.titles(place, **entered) == ["Vraie"]
        assert search.titles(place, **entered, situation=drill.slug) == ["Exercice"]
    assert [row.title for row in counts_queries.list_latest(place)] == ["Vraie"]
    assert [cluster.count for cluster in clusters.list_clusters(search.build_filter(place))] == [1]


def test_a_situation_lists_its_fiches_within_its_territory_only() -> None:
    place, other = contributions.commune(), contributions.commune("Oullins")
    flood = contributions.situation(contributions.metropole())
    for where in (place, other):
        search.published(title=where.name, situation=flood, territory=where)
    search.published(title="Hors situation")
    assert search.titles(place, situation=flood.slug) == ["Bron"]
    assert sorted(search.titles(contributions.metropole(), situation=flood.slug)) == ["Bron", "Oullins"]
    assert len(search.titles(contributions.metropole())) == 3


def test_pages_hold_every_row_once_forward_and_back(place: Territory, titles: list[str]) -> None:
    first = pagination.get_page(search.build_filter(place))
    assert (first.previous, first.total, first.is_more) == ("", 45, False)
    assert [title for page in search.walk(first) for title in page] == titles
    second = search.follow(place, first.next)
    third = search.follow(place, second.next)
    assert third.next == ""
    back = search.follow(place, third.previous)
    assert [row.title for row in back.rows] == [row.title for row in second.rows]
    start = search.follow(place, back.previous)
    assert [row.title for row in start.rows] == titles[:SIZE]
    assert (start.previous, bool(start.next)) == ("", True)


@pytest.mark.parametrize("entered", [{}, {"q": "fiche"}, {"ou": "Bron"}, {"q": "fiche", "tri": "fraicheur"}])
def test_rows_published_between_two_pages_repeat_and_skip_nothing(
    place: Territory, titles: list[str], entered: dict[str, str]
) -> None:
    referent = accounts.coordinator(place)
    page = pagination.get_page(search.build_filter(place, **entered))
    seen = [row.title for row in page.rows]
    while page.next:
        search.published(title="Nouvelle fiche", lat=45.7331, lon=4.9131, decider=referent)
        page = search.follow(place, page.next)
        seen += [row.title for row in page.rows if row.title != "Nouvelle fiche"]
    assert sorted(seen) == sorted(titles)


def test_everything_is_streamed_in_the_order_of_the_list(
    place: Territory, titles: list[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    from boucle.commons.search.lists import pagination

    monkeypatch.setattr(pagination, "CHUNK_SIZE", 7)
    assert [row.title for row in pagination.iter_all_rows(search.build_filter(place))] == titles


def test_a_tampered_cursor_leads_to_the_first_page_with_a_message(place: Territory, titles: list[str]) -> None:
    cursor = pagination.get_page(search.build_filter(place)).next.removeprefix("?apres=")
    forged = ("A" if cursor[0] != "A" else "B") + cursor[1:]
    for entered in (forged, "x", "é", cursor[:-3], "A" * 5000, "....", "=" * 8):
        asked, sentences = parser.parse_filter({"apres": entered}, place)
        assert [row.title for row in pagination.get_page(asked).rows] == titles[:SIZE]
        assert len(sentences) == 1
    asked, sentences = parser.parse_filter({"apres": cursor, "q": "fiche"}, place)
    assert len(sentences) == 1
    assert asked.after is None


def test_a_page_costs_three_queries_whatever_its_size(time: search.Clock) -> None:
    many(time, 5)
    place = contributions.commune()
    for entered in ({}, {"theme": "manger"}, {"public": "families", "ouvert": "1"}):
        asked = search.build_filter(place, **entered)
        with CaptureQueriesContext(connection) as run:
            page = pagination.get_page(asked)
            [row.contribution.territory.name + str(row.theme) + str(row.own) for row in page.rows]
        assert len(run) == (3 if page.rows else 2), [query["sql"] for query in run.captured_queries]


def test_counts_stop_at_a_thousand(time: search.Clock, monkeypatch: pytest.MonkeyPatch) -> None:
    from boucle.commons.search.lists import pagination, sorting

    for module in (pagination, sorting):
        monkeypatch.setattr(module, "COUNT_LIMIT", 4)
    many(time, 6)
    page = pagination.get_page(search.build_filter(contributions.commune()))
    assert (page.total, page.is_more) == (4, True)


def test_a_list_can_be_narrowed_to_what_was_checked_lately(time: search.Clock) -> None:
    search.published(title="Ancienne")
    time.later(days=10)
    search.published(title="Récente")
    place = contributions.commune()
    assert search.titles(place, depuis=7) == ["Récente"]
    assert search.titles(place, depuis=30) == ["Récente", "Ancienne"]
    assert search.titles(place, depuis=7, q="ancienne") == []


@scenes.scene
def few_that_give(place: Territory) -> list[str]:
    """Titles of the three that offer something, among 60 published a minute apart, freshest first."""
    referent, begun = accounts.coordinator(contributions.metropole()), clock.now() - timedelta(hours=2)
    for index in range(60):
        options = {"side": "give" if index % 25 == 7 else "need", "lat": 45.733, "lon": 4.913}
        with clock.freeze(begun + timedelta(minutes=index)):
            contributions.contribution(State.PUBLISHED, decider=referent, title=f"Fiche {index}", **options)
    search.work()
    return ["Fiche 57", "Fiche 32", "Fiche 7"]


@pytest.mark.parametrize("entered", [{}, {"ou": "Bron", "tri": "fraicheur"}])
def test_a_scan_with_few_matches_ends_its_page_and_the_next_one_resumes(
    place: Territory, few_that_give: list[str], monkeypatch: pytest.MonkeyPatch, entered: dict[str, str]
) -> None:
    from boucle.commons.search.lists import sorting

    for name in ("MAX_SCANNED_ROWS", "FIRST_SCAN_SIZE", "MAX_SCAN_SIZE", "MAX_SORTED_ROWS"):
        monkeypatch.setattr(sorting, name, 3)
    asked = search.build_filter(place, cote="give", **entered)
    pages = search.walk(pagination.get_page(asked))
    assert [title for page in pages for title in page] == few_that_give
    assert len(pages) > 1
    assert [row.title for row in pagination.iter_all_rows(asked)] == few_that_give
    assert pagination.get_page(asked).total == 3
    last = pagination.get_page(asked)
    while last.next:
        last = search.follow(place, last.next)
    seen = [row.title for row in last.rows]
    while last.previous:
        last = search.follow(place, last.previous)
        seen = [row.title for row in last.rows] + seen
    assert seen == few_that_give


def test_filters_of_a_kind_narrow_every_order(place: Territory, time: search.Clock) -> None:
    for side in ("need", "give", "both"):
        time.later(minutes=1)
        search.published(title=f"Soupe {side}", side=side, lat=45.733, lon=4.913)
    search.published(title="Soupe partout", side="need", territory=contributions.metropole())
    for entered in ({}, {"q": "soupe"}, {"ou": "Bron"}, {"zone": "4.9,45.7,4.95,45.75"}, {"q": "soupe", "ou": "Bron"}):
        asked = search.build_filter(contributions.metropole(), cote="give", **entered)
        page = pagination.get_page(asked)
        assert ({row.title for row in page.rows}, page.total) == ({"Soupe give", "Soupe both"}, 2), entered
        assert sum(cluster.count for cluster in clusters.list_clusters(asked)) == 2
    assert sorted(search.titles(place, cote="need")) == ["Soupe both", "Soupe need"]
