"""Anonymous visitors share the rendering of a blank form, but never its tokens."""

import pytest
from django.test.signals import template_rendered

from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.territories.actions import bump_revision
from tests.factories import rooms
from tests.html_forms import read_form, submit

ANSWERS = {"address": "3 rue du Lac", "phone": "0639980001", "theme": "manger"}


@pytest.fixture
def crew(front):
    return rooms.crew()


@pytest.fixture(params=["report/", "neighbours/ask/"])
def url(request, crew):
    return f"/t/{crew.room.situation.territory.slug}/{request.param}"


def is_rendered(visitor, url, **options):
    templates = []

    def note(template, **_others):
        templates.append(template)

    template_rendered.connect(note)
    assert visitor.get(url, **options).status_code == 200
    return bool(templates)


def test_visitors_of_a_cached_form_each_have_their_own_tokens(front, url):
    visitors = [front.open() for _ in range(3)]
    assert [is_rendered(front.open(), url) for _ in range(2)] == [True, False]
    pages = [visitor.get(url) for visitor in visitors]
    assert len({visitor.cookies["csrftoken"].value for visitor in visitors}) == 3
    assert len({read_form(page, "text")["key"][0] for page in pages}) == 3
    answers = ANSWERS | ({"what": "need"} if url.endswith("report/") else {})
    for number, (visitor, page) in enumerate(zip(visitors, pages, strict=True)):
        assert "no-store" in page["Cache-Control"] and "ETag" not in page
        assert submit(visitor, page, **answers, text=f"La cave numéro {number} est inondée").status_code == 200
    assert Contribution.objects.filter(text__startswith="La cave numéro").count() == 3


def test_the_token_of_a_cached_form_matches_its_visitor_s_cookie(front, url):
    front.open().get(url)
    visitor = front.open()
    token = read_form(visitor.get(url), "text")["csrfmiddlewaretoken"]
    sign_up = url.split("/report/")[0].split("/neighbours/")[0] + "/alerts/sign-up/"  # it has the strict check
    assert visitor.post(sign_up, {"csrfmiddlewaretoken": token}).status_code == 422
    assert front.open().post(sign_up, {"csrfmiddlewaretoken": token}).status_code == 403


def test_the_form_is_rendered_again_after_a_change_in_another_language_and_for_a_member(front, url, crew):
    visitor = front.open()
    visitor.get(url)
    assert is_rendered(visitor, url, headers={"Accept-Language": "en"})
    bump_revision(territory_id=crew.room.situation.territory_id)
    assert [is_rendered(visitor, url) for _ in range(2)] == [True, False]
    assert is_rendered(front.open(crew.mayor), url)
