"""The demo library: a day of sessions imported from text, and a method reused elsewhere."""

import pytest
from django.test import Client

from boucle.after.library.models import Article
from boucle.demo import library as demo_library
from boucle.foundation.accounts.models import User
from tests import scenes
from tests.factories import accounts, library, search

pytestmark = pytest.mark.django_db


@scenes.scene
def coordinator() -> User:
    """The coordinator who seeded the demo library."""
    place = library.place()
    somebody = accounts.coordinator(place)
    demo_library.seed_demo(territory=place, user=somebody)
    search.work()
    return somebody


@pytest.mark.usefixtures("coordinator")
def test_the_demo_library_has_sessions_and_a_reuse() -> None:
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
