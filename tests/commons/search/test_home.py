"""Home page counts, duplicate detection and searches without results."""

import json
from datetime import timedelta

import pytest

from boucle.commons.moderation.queries import dashboard
from boucle.commons.search.counts import actions as counts_actions
from boucle.commons.search.counts import queries as counts_queries
from boucle.commons.search.fulltext import similarity
from boucle.commons.search.models import EmptySearch, Searcher, Visit
from boucle.foundation.core import clock, counters, page_cache
from boucle.foundation.situations.enums import Nature
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.factories import contributions, search

pytestmark = pytest.mark.django_db


@scenes.scene
def place() -> Territory:
    return contributions.commune()


def test_themes_are_counted_with_what_is_below_them_and_what_is_open(place: Territory) -> None:
    search.published(theme="manger", hours="24/7")
    search.published(theme="manger", hours="")
    search.published(theme="manger", territory=contributions.commune("Oullins"))
    lines = {line.theme.slug: line for line in counts_queries.list_theme_counts(place)}
    assert (lines["manger"].count, lines["manger"].is_more, lines["manger"].open_count) == (2, False, 1)
    assert sum(line.count for line in lines.values()) == 2
    drill = contributions.situation(place, nature=Nature.EXERCISE)
    assert sum(line.count for line in counts_queries.list_theme_counts(place, drill)) == 0


def test_a_home_counts_fiches_and_communes() -> None:
    search.published()
    search.published()
    search.published(territory=contributions.commune("Oullins"))
    assert counts_queries.count_totals(contributions.metropole()) == counts_queries.Totals(3, False, 2)
    assert counts_queries.count_totals(contributions.commune()) == counts_queries.Totals(2, False, 1)


def test_the_latest_are_the_freshest() -> None:
    for title in "ABCD":
        search.published(title=title)
    assert [row.title for row in counts_queries.list_latest(contributions.commune())] == ["D", "C", "B"]


def test_a_duplicate_is_detected_with_the_reason(place: Territory) -> None:
    search.published(title="Recharge de téléphones, salle des Tilleuls", text="Six multiprises sur groupe.")
    search.published(title="Soupe chaude", text="À midi.", lat=45.733, lon=4.913)
    [same] = similarity.list_similar("Recharge de téléphone à la salle des Tilleuls", "Apportez un câble", place)
    assert (same.row.title, same.is_public, same.why) == (
        "Recharge de téléphones, salle des Tilleuls",
        True,
        same.why,
    )
    assert same.why
    [near] = similarity.list_similar("Une soupe", "Tous les jours", place, contributions.theme(), (45.7331, 4.9131))
    assert (near.row.title, near.distance_m is not None and near.distance_m < 50) == ("Soupe chaude", True)
    assert similarity.list_similar("Garde d’enfants", "Le soir", place) == []
    assert similarity.list_similar("", "", place) == []


def test_pending_fiches_are_compared_on_request_only_and_never_with_themselves(place: Territory) -> None:
    waiting = contributions.proposed(title="Prêt de couvertures").contribution
    assert similarity.list_similar("Prêt de couvertures", "", place) == []
    [found] = similarity.list_similar("Prêt de couvertures", "", place, include_waiting=True)
    assert (found.row.title, found.is_public) == ("Prêt de couvertures", False)
    assert similarity.list_similar("Prêt de couvertures", "", place, include_waiting=True, exclude=waiting.pk) == []
    exercise = contributions.situation(place, nature="exercise")
    assert similarity.list_similar("Prêt de couvertures", "", place, situation=exercise, include_waiting=True) == []


def searched(place: Territory, q: str, people: int) -> None:
    """Search as this many people, each from a different IP address; the last one searches three times."""
    for address in [f"192.0.2.{number + 1}" for number in range(people)] + [f"192.0.2.{people}"] * 2:
        counts_actions.record_empty_search(territory=place, q=q, address=address)
    counters.flush()


def dump_stored_data() -> str:
    stored = [list(model.objects.values()) for model in (EmptySearch, Searcher)]
    return json.dumps(stored, default=str)


def test_a_failed_search_by_fewer_than_five_people_is_not_stored() -> None:
    place = contributions.commune()
    for day in range(6):  # always the same person
        with clock.freeze(clock.now() + timedelta(days=day)):
            searched(place, "Jeanne Zzyzx", 1)
    searched(place, "jeanne zzyzx !", 4)
    assert EmptySearch.objects.count() == 0
    assert "zzyzx" not in dump_stored_data() and "192.0.2" not in dump_stored_data()
    searched(place, "Jeanne ZZYZX", 5)
    searched(place, "jeanne zzyzx", 6)
    assert sum(EmptySearch.objects.values_list("count", flat=True)) == 6


def test_a_failed_search_is_counted_by_day_without_personal_data() -> None:
    place = contributions.commune()
    for q in ("Piscine", "appelez le 06 12 34 56 78", "moi@exemple.fr piscine", "0612345678"):
        searched(place, q, 5)
    assert dict(EmptySearch.objects.values_list("words", "count")) == {"piscine": 5, "appelez": 5}


def test_searchers_are_purged_after_a_fortnight_and_old_rare_terms_at_once() -> None:
    place, today = contributions.commune(), clock.today()
    searched(place, "piscine", 5)
    searched(place, "rare", 4)
    counts_actions.save_empty_searches({(place.pk, "ancien", today): 4})
    counts_actions.purge_searchers()
    assert set(EmptySearch.objects.values_list("words", flat=True)) == {"piscine"}
    assert Searcher.objects.count() == 9
    with clock.freeze(clock.now() + timedelta(days=14)):
        counts_actions.purge_searchers()
    assert (Searcher.objects.count(), EmptySearch.objects.count()) == (0, 1)


def test_a_failed_search_is_shown_from_five_people_on_here_and_above() -> None:
    place, today = contributions.commune(), clock.today()
    counts_actions.save_empty_searches({(place.pk, "piscine", today): 4, (place.pk, "rare", today): 4})
    counts_actions.save_empty_searches({(place.pk, "piscine", today): 1})
    counts_actions.save_empty_searches({(place.pk, "ancien", today - timedelta(days=40)): 9})
    for territory in (place, contributions.metropole()):
        found = dashboard.list_zero_result_searches(territory)
        assert [(search.words, search.times) for search in found] == [("piscine", 5)]
    assert dashboard.list_zero_result_searches(contributions.commune("Oullins")) == []


def test_visits_are_added_up_by_day() -> None:
    place, today = contributions.commune(), clock.today()
    for _ in range(3):
        counters.increment(page_cache.VISITS_COUNTER, (place.pk, today))
    counters.flush()
    counters.increment(page_cache.VISITS_COUNTER, (place.pk, today))
    counters.flush()
    assert list(Visit.objects.values_list("count", flat=True)) == [4]
    assert dashboard.list_daily_visits(contributions.metropole())[-1] == dashboard.DailyVisits(today, 4)


def test_a_count_that_cannot_be_saved_stays_buffered(monkeypatch: pytest.MonkeyPatch) -> None:
    place, today = contributions.commune(), clock.today()

    def fails(counts: object) -> None:
        raise OSError

    with monkeypatch.context() as patch:
        patch.setitem(counters.writers, page_cache.VISITS_COUNTER, fails)
        counters.increment(page_cache.VISITS_COUNTER, (place.pk, today))
        counters.flush()
    counters.flush()
    assert Visit.objects.get().count == 1
