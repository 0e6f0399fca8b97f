"""Pagination and counts of lesson lists."""

import re

import pytest
from django.test import Client

from boucle.after.lessons.register import views
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.factories import lesson_pages, lessons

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
        assert "Tous (5)" in page
        seen += re.findall(r'<h2 class="as-h3"><a href="/l/(\w+)/', page)
    assert sorted(seen) == sorted(row.contribution.reference for row in rows)


def test_a_filtered_register_preserves_its_group_across_pages(
    place: Territory, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(views, "PAGE_SIZE", 2)
    for _ in range(3):
        lessons.lesson(territory=place)
    page = Client().get(f"/t/{place.slug}/lessons/?show=open").content.decode()
    assert '<a href="?show=open&amp;page=2" rel="next">' in page
