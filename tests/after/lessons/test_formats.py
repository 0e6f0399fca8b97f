"""Debrief formats as guided forms: on the page, and printed with space to write and a QR code."""

import pytest
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext

from boucle.after.lessons import catalogue
from boucle.after.lessons.enums import ReviewFormat
from boucle.after.lessons.reviews import views as reviews_views
from boucle.foundation.lifecycle.registry import Fact
from boucle.foundation.situations.enums import Nature
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.factories import accounts, contributions, lesson_pages

pytestmark = pytest.mark.django_db


@scenes.scene
def place() -> Territory:
    return lesson_pages.opened()


def test_each_format_has_roles_times_questions_and_room_to_write() -> None:
    assert [form.name for form in catalogue.FORMATS] == ReviewFormat.values
    for form in catalogue.FORMATS:
        assert len(form.roles) >= 3
        begins = [at for at, _step in form.agenda]
        assert (begins[0], begins[-1] + form.steps[-1].minutes) == (0, form.minutes)
        assert sum(step.lines for step in form.steps) >= 15
        assert sum(len(step.questions) for step in form.steps) >= 3


def test_a_format_page_shows_roles_questions_and_a_print_link(place: Territory) -> None:
    page = lesson_pages.page(Client(), f"/t/{place.slug}/lessons/formats/debrief/")
    for words in ("Qui fait quoi", "Qu’avez-vous vu, à quelle heure ?", "45 min", "formats/debrief.pdf"):
        assert words in page
    assert "Rédiger la revue" not in page
    coordinator = lesson_pages.client_for(accounts.coordinator(place))
    assert "Rédiger la revue" in lesson_pages.page(coordinator, f"/t/{place.slug}/lessons/formats/debrief/")


def test_a_coordinator_can_show_event_statistics_beside_the_questions(place: Territory) -> None:
    event = contributions.situation(place)
    contributions.proposed(place, situation=event)
    coordinator = lesson_pages.client_for(accounts.coordinator(place))
    path = f"/t/{place.slug}/lessons/formats/intra/?event={event.slug}"
    assert "no-store" in coordinator.get(path)["Cache-Control"]
    page = lesson_pages.page(coordinator, path)
    for words in ("Fiches déposées", event.name, f"formats/intra.pdf?event={event.slug}"):
        assert words in page
    bare = contributions.situation(place)
    assert "Aucun chiffre n’est disponible pour cet événement." in lesson_pages.page(
        coordinator, f"/t/{place.slug}/lessons/formats/intra/?event={bare.slug}"
    )


def test_event_statistics_are_neither_shown_to_nor_computed_for_others(place: Territory) -> None:
    event = contributions.situation(place, nature=Nature.EXERCISE)
    contributions.proposed(place, situation=event)
    here = f"/t/{place.slug}/lessons/formats/intra"
    for client in (Client(), lesson_pages.client_for(accounts.coordinator(contributions.commune("Oullins")))):
        page = lesson_pages.page(client, f"{here}/?event={event.slug}")
        assert [words in page for words in ("Fiches déposées", event.name)] == [False, False]
        asked = []
        for query in ("", f"?event={event.slug}"):
            with CaptureQueriesContext(connection) as queries:
                assert client.get(f"{here}.pdf{query}").status_code == 200
            asked.append(len(queries))
        assert asked[0] == asked[1]


@pytest.mark.parametrize("name", ReviewFormat.values)
def test_a_format_is_printed(place: Territory, name: str) -> None:
    event = contributions.situation(place)
    coordinator = lesson_pages.client_for(accounts.coordinator(place))
    for client, query in ((Client(), ""), (coordinator, f"?event={event.slug}")):
        answer = client.get(f"/t/{place.slug}/lessons/formats/{name}.pdf{query}")
        assert (answer.status_code, answer["Content-Type"]) == (200, "application/pdf")
        assert answer.content.startswith(b"%PDF-")


def test_printing_an_unknown_format_or_territory_returns_404(place: Territory) -> None:
    assert Client().get(f"/t/{place.slug}/lessons/formats/dance.pdf").status_code == 404
    assert Client().get("/t/nulle-part/lessons/formats/debrief.pdf").status_code == 404


def test_the_printout_contains_the_event_its_statistics_and_the_schedule(place: Territory) -> None:
    event = contributions.situation(place, nature=Nature.EXERCISE)
    facts = [Fact("Fiches", 12.0, "fiches", "/"), Fact("Délai", 1.5, "h", "/"), Fact("Neuf", None, "h", "/")]
    sheet = reviews_views.build_worksheet(catalogue.FORMATS[0], place, event, facts, "https://bron.example/t/bron/")
    agenda, figures = (part.blocks[0].rows for part in sheet.parts[2:4])
    assert figures == [("Fiches", "12 fiches"), ("Délai", "1,5 h"), ("Neuf", "–")]
    assert (sheet.state, sheet.audience, sheet.address) == (event.name, "Exercice", "https://bron.example/t/bron/")
    assert [row[0] for row in agenda] == ["0 h 00", "0 h 15", "0 h 45", "1 h 30", "1 h 45", "2 h 45", "3 h 15"]


def test_a_long_duration_is_displayed_in_hours() -> None:
    assert [reviews_views.format_duration(minutes) for minutes in (45, 90, 210)] == ["45 min", "90 min", "3 h 30"]
