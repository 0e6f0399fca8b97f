"""Authors' private pages, shared by every kind that has them."""

import re

import pytest
from django.test import Client
from django.urls import reverse

from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import registry, rules
from boucle.foundation.situations.enums import Nature
from boucle.foundation.situations.models import Situation
from tests.factories import contributions

pytestmark = pytest.mark.django_db
KINDS = ("initiative", "note", "testimony", "sheet", "actor")


def follow_path(kind: str, secret: str) -> str:
    return reverse(registry.get_kind(kind).follow_name, args=[secret])


@pytest.mark.parametrize("kind", KINDS)
def test_private_link_pages_are_neither_cached_nor_indexed(client: Client, kind: str) -> None:
    path = follow_path(kind, contributions.proposed(kind=kind).secret)
    pages = [client.get(path + step) for step in ("", "revise/", "erase/")] + [client.post(f"{path}erase/")]
    pages.append(client.get(path))  # it opens nothing any more
    assert [page.status_code for page in pages[:4]] == [200] * 4
    assert pages[4].status_code in (404, 410)
    assert all("no-store" in page["Cache-Control"] and page["X-Robots-Tag"] == "noindex" for page in pages)


@pytest.mark.parametrize("kind", KINDS)
def test_the_private_page_of_an_exercise_is_marked_as_such(client: Client, kind: str) -> None:
    """Whatever the territory's current situation."""
    place = contributions.commune()
    exercise = contributions.situation(place, nature=Nature.EXERCISE)
    made = contributions.proposed(place, kind=kind, situation=exercise)
    Situation.objects.filter(pk=exercise.pk).update(territory=contributions.commune("Oullins"))
    html = client.get(follow_path(kind, made.secret)).content.decode()
    assert re.search(r'<body class="[^"]*\bexercise"', html)


@pytest.mark.parametrize("kind", KINDS)
def test_the_private_page_shows_the_message_of_a_referent_and_how_to_answer(client: Client, kind: str) -> None:
    made = contributions.proposed(kind=kind)
    by = rules.Principal(user=contributions.default_decider(made.contribution.territory))
    lifecycle_actions.return_to_author(contribution=made.contribution, by=by, question="À quelle heure ?")
    path = follow_path(kind, made.secret)
    html = client.get(path).content.decode()
    assert "À quelle heure ?" in html
    assert f'href="{path}revise/"' in html
