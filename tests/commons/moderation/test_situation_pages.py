"""Situation pages for coordinators and for the public."""

from datetime import timedelta

import pytest
from django.core import mail
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from pytest_django import DjangoAssertNumQueries

from boucle.commons.moderation.actions import situation, situation_review
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.situations.enums import Phase
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.commons.moderation.conftest import SignedIn
from tests.factories import accounts, contributions, library, situations
from tests.html_forms import submit

pytestmark = pytest.mark.django_db

PUBLIC_WEIGHT = 50_000


@scenes.scene
def place() -> Territory:
    return contributions.commune()


def moderation_url(territory: Territory, name: str, *rest: str) -> str:
    return reverse(f"moderation:{name}", args=[territory.slug, *rest])


def test_the_list_of_situations_takes_the_same_queries_with_one_or_ten(place: Territory, signed_in: SignedIn) -> None:
    client = signed_in(accounts.coordinator(place))
    situations.situation(place)
    client.get(reverse("crisis:rooms"))
    with CaptureQueriesContext(connection) as few:
        client.get(reverse("crisis:rooms"))
    for _ in range(9):
        situations.situation(place)
    with CaptureQueriesContext(connection) as many:
        page = client.get(reverse("crisis:rooms"))
    assert len(many) == len(few)
    assert page.text.count("Crisis under way") == 10


def test_texts_phase_and_end_review_change(place: Territory, signed_in: SignedIn) -> None:
    made = situations.situation(place)
    client = signed_in(accounts.coordinator(place))
    page = client.get(moderation_url(place, "situation", made.slug))
    submit(client, page, banner="Le courant revient.", instructions="Une.\nDeux.")
    client.post(moderation_url(place, "situation_phase", made.slug), {"phase": "after"})
    later = clock.today() + timedelta(days=40)
    client.post(moderation_url(place, "situation_end_review", made.slug), {"day": later.isoformat()})
    made.refresh_from_db()
    assert (made.banner, made.instructions, made.phase) == ("Le courant revient.", ["Une.", "Deux."], Phase.AFTER)
    assert made.end_review_on == later


def test_a_stale_form_preserves_the_input_and_can_be_resubmitted(place: Territory, signed_in: SignedIn) -> None:
    made = situations.situation(place)
    coordinator = accounts.coordinator(place)
    client = signed_in(coordinator)
    page = client.get(moderation_url(place, "situation", made.slug))
    situation.update_texts(situation=made, by=coordinator, banner="Une collègue était là.")
    stale = submit(client, page, banner="Le mien.")
    assert stale.status_code == 422
    assert "These texts have changed" in stale.content.decode()
    assert "Le mien." in stale.content.decode()
    submit(client, stale, stale.request["PATH_INFO"])
    made.refresh_from_db()
    assert made.banner == "Le mien."


@pytest.mark.parametrize(
    ("name", "data"),
    [("situation_phase", {"phase": "soon"}), ("situation_end_review", {"day": "2020-01-01"})],
)
def test_an_invalid_phase_or_date_is_rejected_with_a_message(
    place: Territory, signed_in: SignedIn, name: str, data: dict[str, str]
) -> None:
    made = situations.situation(place)
    answer = signed_in(accounts.coordinator(place)).post(moderation_url(place, name, made.slug), data, follow=True)
    assert [each.level_tag for each in answer.context["messages"]] == ["error"]
    assert Situation.objects.get(pk=made.pk).phase == Phase.DURING


def test_only_coordinators_touch_a_situation(place: Territory, signed_in: SignedIn) -> None:
    made = situations.situation(place)
    people = [accounts.stranger(), accounts.referent(place), accounts.coordinator(contributions.commune("Oullins"))]
    for somebody in people:
        client = signed_in(somebody)
        for name in ("situation", "situation_close"):
            assert client.get(moderation_url(place, name, made.slug)).status_code == 403
        for name in ("situation", "situation_phase", "situation_end_review", "situation_close"):
            assert client.post(moderation_url(place, name, made.slug), {"step": "close"}).status_code == 403
    assert not Situation.objects.get(pk=made.pk).is_closed


def test_a_situation_is_managed_where_it_was_activated(signed_in: SignedIn) -> None:
    outer, inner = contributions.metropole(), contributions.commune()
    made = situations.situation(outer)
    client = signed_in(accounts.coordinator(outer))
    assert client.get(moderation_url(inner, "situation", made.slug)).status_code == 404
    assert made.name in client.get(moderation_url(inner, "situations"), follow=True).text


def test_the_public_page_shows_instructions_and_available_fiches(place: Territory, signed_in: SignedIn) -> None:
    made = situations.situation(place)
    row = contributions.contribution(State.PUBLISHED, territory=place, situation=made)
    hidden = contributions.proposed(place, situation=made).contribution
    sheet = library.article(territory=place).contribution  # on another list than the one that the figures lead to
    Contribution.objects.filter(pk=sheet.pk).update(situation=made)
    page = signed_in().get(moderation_url(place, "situation_public", made.slug))
    text = page.content.decode()
    assert "1 listing" in text
    assert page.status_code == 200
    assert "Do not take the lift." in text
    assert row.title in text
    assert hidden.title not in text
    assert 'class="ribbon"' not in text
    assert len(page.sent_content) < PUBLIC_WEIGHT


def test_the_public_page_takes_the_same_queries_with_many_fiches(place: Territory, signed_in: SignedIn) -> None:
    made = situations.situation(place)
    page, client = moderation_url(place, "situation_public", made.slug), signed_in()
    contributions.contribution(State.PUBLISHED, territory=place, situation=made)
    client.get(page)
    with CaptureQueriesContext(connection) as few:
        client.get(page)
    for _ in range(6):
        contributions.contribution(State.PUBLISHED, territory=place, situation=made)
    with CaptureQueriesContext(connection) as many:
        client.get(page)
    assert len(many) <= len(few)


def test_the_public_page_is_the_same_for_everybody_until_something_changes(
    place: Territory, signed_in: SignedIn
) -> None:
    made = situations.situation(place)
    first = signed_in().get(moderation_url(place, "situation_public", made.slug))
    assert first["Cache-Control"] == "public, max-age=0, must-revalidate"
    situation.update_texts(situation=made, by=accounts.coordinator(place), banner="Le courant revient.")
    second = signed_in().get(moderation_url(place, "situation_public", made.slug))
    assert second["ETag"] != first["ETag"]


def test_an_exercise_is_marked_and_an_unknown_situation_is_not_found(place: Territory, signed_in: SignedIn) -> None:
    made = situations.exercise(place)
    page = signed_in().get(moderation_url(place, "situation_public", made.slug)).content.decode()
    assert 'class="ribbon"' in page
    assert 'class="ribbon"' in page
    assert 'content="noindex"' in page
    assert signed_in().get(moderation_url(place, "situation_public", "inconnue")).status_code == 404
    neighbour = contributions.commune("Oullins")
    assert signed_in().get(moderation_url(neighbour, "situation_public", made.slug)).status_code == 404


def test_coordinators_are_emailed_once_when_the_end_review_is_due(place: Territory) -> None:
    coordinator = accounts.coordinator(place, email="camille@bron.example")
    made = situations.situation(place, by=coordinator, end_review_on=clock.today())
    situations.situation(place, by=coordinator)
    assert situation_review.send_end_review_reminders() == 1
    assert situation_review.send_end_review_reminders() == 0
    assert [email.to for email in mail.outbox] == [["camille@bron.example"]]
    assert made.name in mail.outbox[0].subject
    assert reverse("moderation:situation", args=[place.slug, made.slug]) in str(mail.outbox[0].body)


def test_parent_coordinators_are_emailed_when_the_territory_has_none() -> None:
    outer, inner = contributions.metropole(), contributions.commune()
    coordinator = accounts.coordinator(outer, email="camille@bron.example")
    situations.situation(inner, by=coordinator, end_review_on=clock.today())
    situation_review.send_end_review_reminders()
    assert [email.to for email in mail.outbox] == [["camille@bron.example"]]


def test_looking_for_reminders_takes_one_query(django_assert_num_queries: DjangoAssertNumQueries) -> None:
    with django_assert_num_queries(1):
        assert situation_review.send_end_review_reminders() == 0
