"""Pagination and counts of lesson lists."""

import re

import pytest
from django.test import Client

from boucle.after.lessons.register import views
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.factories import lesson_pages, lessons
from tests.roles import read_main

pytestmark = pytest.mark.django_db


@scenes.scene
def place() -> Territory:
    return lesson_pages.opened()


def test_the_register_holds_every_lesson_and_counts_them_all(place: Territory, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(views, "PAGE_SIZE", 2)
    rows = [lessons.lesson(territory=place) for _ in range(5)]
    seen: list[str] = []
    for number in (1, 2, 3):
        page = Client().get(f"/t/{place.slug}/lessons/?page={number}").content.decode()
        register = read_main(page).get("region", "Tous les enseignements")
        assert re.match(r"Tous les enseignements\s*5", register.text)
        seen += [row.get("link")["href"].split("/")[2] for row in register.all("listitem")]
    assert sorted(seen) == sorted(row.contribution.reference for row in rows)


def test_a_filtered_register_preserves_its_group_across_pages(
    place: Territory, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(views, "PAGE_SIZE", 2)
    for _ in range(3):
        lessons.lesson(territory=place)
    page = Client().get(f"/t/{place.slug}/lessons/?show=open").content.decode()
    assert read_main(page).get("link", "Suivant")["href"] == "?show=open&page=2"
