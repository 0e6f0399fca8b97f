"""Anonymous visitors share the rendering of a blank form, but never its tokens."""

import re

import pytest
from django.test import Client, RequestFactory

from boucle.foundation.guard.rules import CSRF_FAILED
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.server.front.blank_forms import BlankForms
from boucle.foundation.server.front.bridge import Response
from boucle.foundation.territories.actions import bump_revision
from tests import scenes
from tests.factories import rooms

HIDDEN_FIELD = re.compile(r'<input type="hidden" name="(\w+)" value="([^"]*)"')
ANSWERS = {"address": "3 rue du Lac", "phone": "0639980001", "in_danger": "no", "theme": "manger"}


@scenes.scene
def crew() -> rooms.Crew:
    return rooms.crew()


@pytest.fixture(params=["report/", "neighbours/ask/"])
def url(request, crew):
    return f"/t/{crew.room.situation.territory.slug}/{request.param}"


def test_two_visitors_of_a_cached_form_each_submit_their_own(url):
    visitors = [Client(enforce_csrf_checks=True) for _ in range(3)]
    pages = [visitor.get(url) for visitor in visitors]
    assert [bool(page.templates) for page in pages] == [True, False, False]
    for number, (visitor, page) in enumerate(zip(visitors, pages, strict=True)):
        assert "no-store" in page["Cache-Control"]
        form = {**dict(HIDDEN_FIELD.findall(page.text)), **ANSWERS, "text": f"La cave numéro {number} est inondée"}
        response = visitor.post(url, form)
        assert response.status_code < 400
        assert CSRF_FAILED not in response.wsgi_request.META
    assert Contribution.objects.filter(text__startswith="La cave numéro").count() == 3


def test_the_form_is_rendered_again_after_a_change_in_another_language_and_for_a_member(url, crew, client):
    client.get(url)
    assert client.get(url, headers={"Accept-Language": "en"}).templates
    bump_revision(territory_id=crew.room.situation.territory_id)
    assert client.get(url).templates
    client.force_login(crew.mayor)
    assert client.get(url).templates


def test_the_servers_copy_gives_a_new_visitor_a_cookie_and_tokens_of_their_own(url, client):
    page, copies, answer, visitor = client.get(url), BlankForms(), Response(None), Client(enforce_csrf_checks=True)
    cookies = [("Set-Cookie", each.output(header="")) for each in page.cookies.values()]
    copies.note(url, page.wsgi_request.META, Response(None, 200, [*page.items(), *cookies]))
    copies[url].write(RequestFactory().get(url).META, answer)
    visitor.cookies.load(dict(answer.headers)["Set-Cookie"])
    tokens, cookie = dict(HIDDEN_FIELD.findall(answer.body.decode())), visitor.cookies["csrftoken"]
    assert cookie.value != page.cookies["csrftoken"].value and cookie["httponly"] and tokens["key"] not in page.text
    response = visitor.post(url, {**tokens, **ANSWERS, "text": "La cave est inondée"})
    assert response.status_code < 400 and CSRF_FAILED not in response.wsgi_request.META
