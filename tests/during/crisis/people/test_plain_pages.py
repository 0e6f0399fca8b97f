"""What a team, a call taker and whoever closes a crisis must read at once, and only once."""

import re
from datetime import timedelta

import pytest
from django.test import Client
from django.urls import reverse

from boucle.during.cases.enums import CaseKind
from boucle.during.cases.models import Case
from boucle.during.crisis.alerts.engine.own_messages import OwnMessage
from boucle.during.crisis.people.actions import mentions
from boucle.foundation.core import clock
from tests.during.crisis.people.live_list_helpers import register
from tests.during.crisis.people.news.helpers import call
from tests.during.crisis.shelters.shelters_helpers import another_room
from tests.factories import addresses, orders, rooms, tasks
from tests.factories.lesson_pages import client_for
from tests.html_forms import submit
from tests.roles import read_main

pytestmark = pytest.mark.django_db
DOUBT = "Nous allons partir, mais mon mari a du mal à respirer."


@pytest.fixture
def crew():
    crew = rooms.crew()
    addresses.load([(str(n), "", "Rue Basse", "69500", "69029", "Bron", 45.73 + n / 9999, 4.91) for n in (1, 2, 3)])
    register(crew, ("Paul Roy", "2 Rue Basse", (), "fauteuil roulant"))
    mayor = client_for(crew.mayor)
    url = reverse("crisis:reach", args=[crew.room.pk, orders.give_order(mayor, crew.room, streets="Rue Basse").pk])
    submit(mayor, url, url)
    return crew


def test_a_household_is_asked_to_be_counted_in_a_site_and_not_to_be_the_same_as_it(crew):
    call(crew, "staying", name="École des Lilas", address="1 Rue Basse", size=30, kind="site")
    call(crew, "staying", name="Famille Morel", address="1 Rue Basse", size=2)
    mentions.catch_up()
    family = Case.objects.get(name="Famille Morel")
    page = client_for(crew.mayor).get(reverse("crisis:party", args=[crew.room.pk, family.pk]))
    assert "partie des occupants du site École des Lilas" in read_main(page).text
    assert "les compter dans le site" in page.text and family.similar_to.kind == CaseKind.SITE


def test_a_script_does_not_name_the_street_just_before_a_headline_that_does():
    lines = ["Partez", "Inondation : Rue Basse", "Inondation : évacuez la rue Basse"]
    assert len(OwnMessage("fr", "", "", lines, has_free_text=True).script) == 2
    assert len(OwnMessage("fr", "", "", [*lines[:2], "La digue a cédé"], has_free_text=True).script) == 3


def test_the_call_form_leaves_the_focus_alone_while_it_asks_about_a_danger(crew):
    assert "autofocus" in call(crew, "safe", name="Lou Aubert", address="1 Rue Basse").text
    asked = call(crew, "safe", name="Famille Morel", address="3 Rue Basse", text=DOUBT)
    assert "Pas de danger" in asked.text and "autofocus" not in asked.text


def test_closing_lists_people_once_and_says_truly_that_residents_still_see_the_order(crew):
    mayor, situation = client_for(crew.mayor), crew.room.situation
    first = mayor.get(reverse("moderation:situation_close", args=[situation.territory.slug, situation.slug]))
    assert read_main(first).text.count("Paul Roy") == 1 and "Victime" not in read_main(first).text
    second = submit(mayor, first, "Voir le récapitulatif")
    assert "Paul Roy" not in second.text and "y voient toujours les ordres" in second.text
    submit(mayor, second, "Clôturer")
    situation.refresh_from_db()
    assert situation.is_closed and "Rue Basse" in Client().get(f"/t/{situation.territory.slug}/").text


def test_fresh_news_and_a_deadline_that_has_just_passed_are_not_zero_minutes_old(crew):
    call(crew, "danger", name="Famille Morel", address="3 Rue Basse")
    mayor = client_for(crew.mayor)
    due_at = clock.now() - timedelta(seconds=5)
    tasks.task(crew.room.situation.territory, situation=crew.room.situation, due_at=due_at)
    people = read_main(mayor.get(reverse("crisis:people", args=[crew.room.pk]))).text
    items = read_main(mayor.get(reverse("crisis:signals", args=[crew.room.pk]))).text
    assert "à l’instant" in people and not re.search(r"il y a 0\s", people)
    assert "Maintenant" in items and not re.search(r"retard de 0\s", items)


def test_the_overview_lists_another_crisiss_alert_that_residents_see(crew):
    board = client_for(crew.mayor).get(reverse("crisis:board", args=[another_room(crew).pk]))
    assert [alert.room for alert in board.context["alerts"]] == [crew.room]


@pytest.mark.parametrize(("size", "is_cut"), [(1, True), (2, False)])
def test_a_search_says_when_it_shows_only_its_first_people(crew, monkeypatch, size, is_cut):
    monkeypatch.setattr("boucle.during.crisis.people.views.people.PAGE_SIZE", size)
    call(crew, "staying", name="Anne Morel", address="1 Rue Basse")
    call(crew, "staying", name="Luc Morel", address="3 Rue Basse")
    found = submit(client_for(crew.mayor), reverse("crisis:people", args=[crew.room.pk]), query="Morel")
    assert ("Seules les premières personnes" in found.text) == is_cut
