"""The demo library: a day of sessions imported from text, and a method reused elsewhere."""

import pytest
from django.test import Client

from boucle.after.library.models import Article
from boucle.demo import library as demo_library
from boucle.demo import liege_basin
from boucle.foundation.accounts.models import User
from config.translations import insert_no_break_spaces
from tests import scenes
from tests.factories import accounts, library, plans, search

pytestmark = pytest.mark.django_db


@scenes.scene
def coordinator() -> User:
    """The coordinator who seeded the demo library."""
    place = library.place()
    somebody = accounts.coordinator(place)
    demo_library.seed_demo(territory=place, user=somebody)
    search.work()
    return somebody


def test_the_demo_library_is_seeded_fully_and_once(coordinator: User) -> None:
    counted = Article.objects.count()
    demo_library.seed_demo(territory=coordinator.scopes.get().territory, user=coordinator)
    assert Article.objects.count() == counted
    whole = Article.objects.get(type="session", session=None)
    assert [each.contribution.title for each in whole.parts.order_by("position")] == [
        "L’eau quand la pompe s’arrête",
        "Frapper aux portes",
    ]
    assert set(Article.objects.values_list("contribution__state", flat=True)) == {"published"}
    assert Article.objects.get(reuse_of__isnull=False).reuse_of == Article.objects.get(
        contribution__title="Mesurer ce que tient un réservoir, un soir sans pompe"
    )


@pytest.mark.usefixtures("coordinator")
def test_nobody_of_the_demo_is_named_without_agreement() -> None:
    second = Article.objects.get(contribution__title="Frapper aux portes")
    page = Client().get(f"/b/{second.contribution.reference}/").content.decode()
    assert "Odile Marchandot" in page
    assert "aide à domicile" in page
    assert "Solène Brixhe" not in page


def test_a_demo_seeded_before_the_library_existed_gets_its_articles_once() -> None:
    plan = plans.plan()
    accounts.coordinator(plan.territory, email=liege_basin.MEMBERS[0].email)
    progress: list[object] = []
    for _time in range(2):
        liege_basin.seed_library(plan, progress.append)
    count = Article.objects.filter(contribution__territory=plan.territory).count()
    assert progress == [insert_no_break_spaces(f"Bibliothèque : {count} fiches")]
