"""Automatic event statistics: decisions, delays, silent communes, empty searches and unmet needs."""

from datetime import UTC, datetime, timedelta

import pytest
from django.test import Client
from django.utils import translation
from pytest_django import DjangoAssertNumQueries

from boucle.after.lessons import queries as lessons_queries
from boucle.commons.search.counts import actions as counts_actions
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import registry, rules
from boucle.foundation.lifecycle.enums import Reason
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.situations.enums import Nature
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.factories import accounts, contributions, initiatives, lesson_pages, lessons
from tests.factories import search as search_factories

pytestmark = pytest.mark.django_db

START = datetime(2027, 1, 19, 6, 0, tzinfo=UTC)


@scenes.scene
def place() -> Territory:
    return contributions.commune()


def event(place: Territory, nature: Nature = Nature.REAL) -> Situation:
    with clock.freeze(START):
        return contributions.situation(place, nature=nature)


def submit_fiche(situation: Situation, verb: str = "", after: float = 1.0, place: str = "Bron") -> Contribution:
    """Submit a fiche to an event; decide it `after` hours later, or leave it pending."""
    where = contributions.commune(place)
    with clock.freeze(START + timedelta(minutes=1)):
        row = contributions.proposed(where, situation=situation).contribution
    by = rules.Principal(user=accounts.coordinator(where))
    with clock.freeze(START + timedelta(minutes=1, hours=after)):
        if verb == "publish":
            lifecycle_actions.publish(contribution=row, by=by)
        elif verb == "reject":
            lifecycle_actions.reject(contribution=row, by=by, reason=Reason.UNVERIFIABLE)
        elif verb == "return":
            lifecycle_actions.return_to_author(contribution=row, by=by, question="À quelle heure ?")
    return row


def figures(situation: Situation, room: str, hours: float = 24) -> list[float | None]:
    with clock.freeze(START + timedelta(hours=hours)):
        return [fact.figure for fact in registry.FACT_PROVIDERS[room](situation)]


def test_decisions_delays_and_backlog_are_computed_from_the_event_queue(place: Territory) -> None:
    found = event(place)
    for verb, after in (("publish", 1), ("publish", 2), ("reject", 6), ("return", 3), ("", 0)):
        submit_fiche(found, verb, after)
    submit_fiche(event(place), "publish", 20)
    submit_fiche(event(place, Nature.EXERCISE), "publish", 20)
    assert figures(found, "moderation") == [5, 2, 4, 2, 1, 1, 2.0, None, 1, 0]
    assert figures(found, "moderation", hours=72)[-2:] == [1, 1]


def test_the_90th_percentile_is_shown_from_ten_decisions_on() -> None:
    found = event(contributions.commune())
    for hours in range(1, 11):
        submit_fiche(found, "publish", hours)
    assert figures(found, "moderation")[6:8] == [5.0, 9.0]


def test_communes_without_submissions_are_counted_when_there_are_several() -> None:
    whole, _other = contributions.metropole(), contributions.commune("Oullins")
    found = event(whole)
    submit_fiche(found, "publish")
    silent = registry.FACT_PROVIDERS["moderation"](found)[-1]
    assert (silent.figure, str(silent.unit)) == (1, "sur 2")
    assert "Communes sans contribution" not in [str(one.what) for one in registry.list_facts(event(_other))]


def test_an_event_without_submissions_has_no_queue_statistics(
    django_assert_num_queries: DjangoAssertNumQueries,
) -> None:
    found = event(contributions.commune())
    assert registry.list_facts(found) == []
    with django_assert_num_queries(2):
        assert registry.FACT_PROVIDERS["moderation"](found) == []


def test_searches_without_results_are_counted_from_the_first_day_to_the_last(place: Territory) -> None:
    found = event(place)
    first = START.date()
    counted = {(place.pk, "groupe electrogene", first): 5, (place.pk, "glace", first): 1}
    counted[(place.pk, "glace", first + timedelta(days=1))] = 1
    counted[(place.pk, "glace", first - timedelta(days=1))] = 50
    counted[(contributions.commune("Oullins").pk, "glace", first)] = 70
    counts_actions.save_empty_searches(counted)
    assert figures(found, "search", hours=1) == [6, 1]
    assert figures(found, "search", hours=48) == [7, 1]
    by = accounts.coordinator(place)
    Situation.objects.filter(pk=found.pk).update(closed_at=START + timedelta(hours=2), closed_by=by)
    assert figures(Situation.objects.get(pk=found.pk), "search", hours=48) == [6, 1]


def test_public_searches_are_not_counted_for_an_exercise(place: Territory) -> None:
    counts_actions.save_empty_searches({(place.pk, "glace", START.date()): 9})
    assert figures(event(place, Nature.EXERCISE), "search") == []


def test_unanswered_calls_and_themes_without_offers_count_as_unmet_needs() -> None:
    place = initiatives.metropole()
    found = event(place)
    initiatives.published(place, situation=found, theme="recharge")
    initiatives.published(place, situation=found, side="give", theme="manger")
    initiatives.published(place, situation=found, side="both", theme="manger", is_full=True)
    initiatives.published(place, situation=event(place), side="give")
    initiatives.proposed(place, situation=found, side="give")
    found.themes.set([contributions.theme(slug) for slug in ("recharge", "manger", "eau")])
    assert figures(found, "initiatives") == [2, 1, 1]


def test_query_count_does_not_grow_with_fiches(
    place: Territory,
    django_assert_num_queries: DjangoAssertNumQueries,
) -> None:
    found = event(place)
    for verb in ("publish", "reject", "return", ""):
        for _number in range(3):
            submit_fiche(found, verb)
    for room, most in (("moderation", 7), ("search", 1), ("initiatives", 4)):
        with django_assert_num_queries(most):
            registry.FACT_PROVIDERS[room](found)


def test_event_statistics_are_cached_across_lessons_until_something_changes(
    django_assert_num_queries: DjangoAssertNumQueries,
) -> None:
    found = event(contributions.metropole())
    submit_fiche(found)
    with clock.freeze(START + timedelta(hours=24)):
        before = count_submitted(found)
        with django_assert_num_queries(0):
            assert count_submitted(found) == before == 1
    submit_fiche(found)
    with clock.freeze(START + timedelta(hours=24, minutes=1)):
        assert count_submitted(found) == 2
    submit_fiche(found, "publish")
    with clock.freeze(START + timedelta(hours=24, minutes=1)):
        search_factories.work()
        assert count_submitted(Situation.objects.get(pk=found.pk)) == 3


def test_statistics_are_cached_per_language() -> None:
    found, _other = event(contributions.metropole()), contributions.commune("Oullins")
    submit_fiche(found)
    with clock.freeze(START + timedelta(hours=24)):
        assert str(lessons_queries.get_event_facts(found)[-1].unit) == "sur 2"
        with translation.override("en"):
            assert str(lessons_queries.get_event_facts(found)[-1].unit) == "out of 2"
    assert lessons_queries.get_event_facts(None) == ()


def count_submitted(situation: Situation) -> float | None:
    return next(fact.figure for fact in lessons_queries.get_event_facts(situation) if fact.what == "Fiches déposées")


def test_a_lesson_shows_event_statistics_and_their_links_to_local_coordinators() -> None:
    place = lesson_pages.opened()
    found = event(place)
    submit_fiche(found, "publish", 2)
    row = lessons.lesson(territory=place, event=found)
    path, dashboard = f"/l/{row.contribution.reference}/", f"/t/{place.slug}/dashboard/?situation={found.slug}"
    public = lesson_pages.page(Client(), path)
    assert "Du dépôt à la première décision, médiane" in public
    assert "2 heures" in public
    assert dashboard not in public
    assert dashboard in lesson_pages.page(lesson_pages.client_for(lessons.manager(row)), path)
    assert dashboard in lesson_pages.page(lesson_pages.client_for(lessons.manager(row)), f"{path}analyse/")
