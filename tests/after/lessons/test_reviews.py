"""Reviews held during or after an event, each with a reliability meter."""

from datetime import timedelta
from typing import Any

import pytest
from django.db import IntegrityError, transaction
from django.test import Client
from pytest_django import DjangoAssertNumQueries

from boucle.after.lessons import catalogue
from boucle.after.lessons.catalogue import validity
from boucle.after.lessons.enums import ReviewFormat
from boucle.after.lessons.models import Review
from boucle.after.lessons.reviews import actions as reviews_actions
from boucle.after.lessons.steps.actions import lessons as steps_lessons
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.rules import ForbiddenError, NotAllowedError
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.factories import accounts, contributions, lesson_pages, lessons

pytestmark = pytest.mark.django_db


@scenes.scene
def place() -> Territory:
    return lesson_pages.opened()


def create_review(place: Territory, **fields: Any) -> Review:
    known = {
        "review_format": ReviewFormat.INTRA,
        "held_on": clock.today(),
        "changed": "Deux personnes au standard.",
        **fields,
    }
    return reviews_actions.create_review(territory=place, **{"user": accounts.coordinator(place), **known})


def test_every_question_of_the_meter_has_a_label() -> None:
    assert tuple(name for name, _words in catalogue.VALIDITY_QUESTIONS) == validity.QUESTIONS
    assert len(validity.QUESTIONS) == 11


def test_the_meter_counts_the_criteria_that_are_met() -> None:
    assert validity.compute_score(["purpose", "purpose", "unknown"]) == 1
    grades = [validity.compute_grade(validity.QUESTIONS[:number]) for number in (0, 5, 6, 8, 9, 11)]
    assert grades == ["thin", "thin", "fair", "fair", "solid", "solid"]


def test_a_review_is_written_while_the_crisis_lasts_and_read_by_everybody(place: Territory) -> None:
    client = lesson_pages.client_for(accounts.coordinator(place))
    event = contributions.situation(place)
    here = f"/t/{place.slug}/lessons/"
    lesson_pages.page(client, f"{here}work/review/")
    form_data = {"format": "intra", "held_on": clock.today().isoformat(), "people": "7", "event": event.pk}
    assert (
        "les changements décidés ou les enseignements" in client.post(f"{here}work/review/", form_data).content.decode()
    )
    sent = {**form_data, "changed": "Deux personnes au standard.", "answers": ["residents", "records"]}
    assert client.post(f"{here}work/review/", sent).status_code == 302
    assert Review.objects.get().lines == ["Deux personnes au standard."]
    page = lesson_pages.page(Client(), f"{here}reviews/")
    for words in ("Revue pendant la crise", "7 personnes", "Fiabilité : 2 sur 11", "Deux personnes au standard."):
        assert words in page
    assert Client().get("/t/nulle-part/lessons/reviews/").status_code == 404


def test_only_lesson_managers_can_write_a_review(place: Territory) -> None:
    stranger = accounts.coordinator(contributions.commune("Oullins"))
    with pytest.raises(ForbiddenError):
        create_review(place, user=stranger)
    path = f"/t/{place.slug}/lessons/work/review/"
    assert lesson_pages.client_for(stranger).get(path).status_code == 403
    assert "Aucune revue" in lesson_pages.page(Client(), f"/t/{place.slug}/lessons/reviews/")


def test_an_invalid_review_is_rejected(place: Territory) -> None:
    closed = contributions.situation(place, closed_at=clock.now(), closed_by=accounts.coordinator(place))
    for fields in ({"changed": " "}, {"held_on": clock.today() + timedelta(days=1)}, {"event": closed}):
        with pytest.raises(NotAllowedError):
            create_review(place, **fields)
    assert not Review.objects.exists()


def test_the_same_form_twice_is_one_review(place: Territory) -> None:
    key = "8f2b7c8e-61c0-4b53-9d2e-0c2f5ad01a12"
    assert create_review(place, form_key=key) == create_review(place, form_key=key)


def test_the_database_rejects_an_empty_review(place: Territory) -> None:
    row = create_review(place)
    for fields in ({"changed": ""}, {"format": "party"}):
        with pytest.raises(IntegrityError), transaction.atomic():
            Review.objects.filter(pk=row.pk).update(**fields)


def test_a_line_of_a_review_becomes_a_lesson_and_each_shows_the_other(place: Territory) -> None:
    coordinator, event = accounts.coordinator(place), contributions.situation(place)
    review = create_review(
        place, user=coordinator, event=event, changed="- Deux personnes au standard.\n- Un plan de secours."
    )
    client, own = lesson_pages.client_for(coordinator), f"/t/{place.slug}/lessons/reviews/{review.pk}/"
    begin = f"/t/{place.slug}/lessons/work/new/?review={review.pk}&line=2"
    assert begin.replace("&", "&amp;") in lesson_pages.page(client, own)
    form = lesson_pages.page(client, begin)
    assert 'value="Un plan de secours."' in form
    sent = client.post(begin, {"title": "Un plan de secours.", "raw": "Un plan de secours.", "event": event.pk})
    row = review.lessons.get()
    assert sent.headers["Location"] == f"/l/{row.contribution.reference}/"
    assert row.event == event
    assert f"/l/{row.contribution.reference}/" in lesson_pages.page(client, own)
    public = lesson_pages.page(Client(), own)
    assert "Aucun enseignement publié n’en a encore été tiré." in public
    assert row.contribution.reference not in public
    steps_lessons.publish_lesson(
        lesson=steps_lessons.revise_lesson(lesson=row, user=coordinator, content=lessons.ANALYSIS), user=coordinator
    )
    assert f"/l/{row.contribution.reference}/" in lesson_pages.page(Client(), own)
    assert own in lesson_pages.page(Client(), f"/l/{row.contribution.reference}/")
    assert Client().get(f"/t/{place.slug}/lessons/reviews/{review.pk + 1}/").status_code == 404


def test_an_existing_lesson_can_be_linked_to_the_review_that_raised_it(place: Territory) -> None:
    row = lessons.lesson(territory=place)
    review = create_review(place)
    client, path = lesson_pages.client_for(lessons.manager(row)), f"/l/{row.contribution.reference}/learn-from/"
    assert "revue pendant la crise" in lesson_pages.page(client, path)
    refused = client.post(path, {})
    assert refused.status_code == 422
    assert "Indiquez une référence, ou choisissez une revue." in refused.content.decode()
    assert client.post(path, {"review": review.pk}).status_code == 302
    assert list(review.lessons.all()) == [row]


def test_a_commune_cannot_read_the_drafts_of_a_wider_territory(place: Territory) -> None:
    review, around, metropole = create_review(place), contributions.metropole(), {}
    for title, is_public in (("Brouillon de la métropole", False), ("Publié par la métropole", True)):
        row = metropole[is_public] = lessons.lesson(territory=around, title=title, is_public=is_public)
        steps_lessons.set_review(lesson=row, user=lessons.manager(row), review=review)
    own = lessons.lesson(territory=place, title="Brouillon de la commune", is_public=False)
    steps_lessons.set_review(lesson=own, user=lessons.manager(own), review=review)
    here = f"/t/{place.slug}/lessons/reviews/"
    titles = ("Brouillon de la métropole", "Brouillon de la commune", "Publié par la métropole")
    readers = (
        (Client(), [False, False, True]),
        (lesson_pages.client_for(accounts.coordinator(place)), [False, True, True]),
        (lesson_pages.client_for(accounts.coordinator(around)), [True, True, True]),
    )
    for client, read in readers:
        for path in (here, f"{here}{review.pk}/"):
            page = lesson_pages.page(client, path)
            assert [title in page for title in titles] == read


def test_a_linked_draft_lesson_of_another_territory_stays_hidden(place: Territory) -> None:
    row, around = lessons.lesson(territory=place), contributions.metropole()
    draft = lessons.lesson(territory=around, title="Brouillon de la métropole", is_public=False)
    steps_lessons.link_source(lesson=draft, user=lessons.manager(draft), source=row.contribution)
    lesson = lessons.published(place)
    steps_lessons.link_source(lesson=draft, user=lessons.manager(draft), source=lesson.contribution)
    for path in (f"/l/{row.contribution.reference}/", f"/testimonies/{lesson.contribution.reference}/"):
        own, wide = (
            lesson_pages.page(lesson_pages.client_for(accounts.coordinator(at)), path) for at in (place, around)
        )
        assert ["Brouillon de la métropole" in page for page in (own, wide)] == [False, True]


def test_a_review_held_elsewhere_raises_no_lesson_here(place: Territory) -> None:
    row = lessons.lesson(territory=place)
    elsewhere = create_review(lesson_pages.opened("Oullins"))
    with pytest.raises(NotAllowedError):
        steps_lessons.set_review(lesson=row, user=lessons.manager(row), review=elsewhere)
    around = create_review(contributions.metropole())
    assert steps_lessons.set_review(lesson=row, user=lessons.manager(row), review=around).review == around


def test_query_count_does_not_grow_with_reviews_and_their_lessons(
    place: Territory, django_assert_max_num_queries: DjangoAssertNumQueries
) -> None:
    for _number in range(4):
        row = lessons.lesson(territory=place)
        steps_lessons.set_review(lesson=row, user=lessons.manager(row), review=create_review(place))
    with django_assert_max_num_queries(9):
        Client().get(f"/t/{place.slug}/lessons/reviews/")
