"""The map, the queue and the list each say where somebody in danger is, and what is wrong."""

from unittest.mock import Mock

import pytest
from django.urls import reverse

from boucle.during.cases.models import Case
from boucle.during.crisis.open_items import worklist
from boucle.during.crisis.people import figures
from boucle.during.crisis.signals.actions import outcomes
from boucle.foundation.core.errors import NotAllowedError
from tests.during.cases.cases_helpers import add
from tests.during.crisis.orders.evacuation_helpers import say
from tests.during.crisis.people.town import evacuate, find, tally, url
from tests.factories import accounts
from tests.factories.lesson_pages import client_for
from tests.roles import read_main

NOTE = "N’ose plus descendre l’escalier"


@pytest.fixture
def odile(crew, mayor):
    mayor.post(reverse("crisis:round", args=[crew.room.pk]))
    say(mayor, find(crew, "Odile"), "help", note=NOTE, follow=True)
    return find(crew, "Odile")


def get(client, crew, route, **query):
    return client.get(reverse(f"crisis:{route}", args=[crew.room.pk]), query)


def test_an_emergency_without_a_signal_is_on_the_map_or_counted_beside_it(crew, mayor, odile):
    page = read_main(get(mayor, crew, "map"))
    assert page.node.xpath("//tr[@data-shape='danger']//a/@href") == [url(odile)]
    assert "Odile" not in page.text
    Case.objects.filter(pk=odile.pk).update(lat=None, lon=None)
    page = read_main(get(mayor, crew, "map"))
    missing = page.node.xpath("//*[@id='unlocated']//a/@href")
    assert missing[0] == url(odile)
    assert page.get("link", "hors carte").text.startswith(f"{len(missing)} ")


def test_the_map_says_who_is_in_a_zone_and_folds_its_form(crew, mayor):
    evacuate(crew)
    page = read_main(get(mayor, crew, "map"))
    assert "Personnes vulnérables : 2" in page.text and "Sites sensibles : 2" in page.text
    assert "panel" in page.node.get_element_by_id("zone-form").classes


def test_the_queue_opens_a_case_with_its_news_and_marks_only_its_row(crew, mayor, odile):
    page = get(mayor, crew, "signals").text
    assert all(each in page for each in (NOTE, "sous oxygène", "room-map", "opens-first"))
    assert "opens-first" in get(mayor, crew, "signals", part=1, open=url(odile)).text
    assert "opens-first" not in get(mayor, crew, "signals", part=1, open=url(find(crew, "Paul"))).text


def test_the_list_gives_needs_and_no_record_number(crew, mayor, odile):
    row = read_main(get(mayor, crew, "people")).get("row", "Odile").text
    assert f"{NOTE} · sous oxygène" in row and "n°" not in row


def test_an_observer_gets_neither_their_home_nor_their_needs(crew, odile):
    observer = client_for(accounts.observer(crew.room.situation.territory))
    for route in ("board", "map", "signals", "people"):
        page = get(observer, crew, route).text
        assert not any(each in page for each in (NOTE, "oxygène", "spot-danger")), route


def test_a_streets_visits_are_explained_by_the_overviews_doors(crew, mayor):
    evacuate(crew, "chemin de la Court")
    Case.objects.filter(pk=find(crew, "1 Chemin").pk).update(status="left")
    assert tally(crew).open_addresses == 2
    page = read_main(get(mayor, crew, "field_staff"))
    assert "visites restantes : 3 sur 3 (portes à vérifier : 2, foyers ou sites : 1)" in page.text


def test_a_case_opened_from_the_queue_leads_back_to_it(crew, mayor, odile):
    queue, paul = reverse("crisis:signals", args=[crew.room.pk]), find(crew, "Paul")
    assert url(odile, "party_team") in mayor.get(queue).text
    assert "from_queue" in mayor.get(url(paul), headers={"referer": f"http://testserver{queue}?page=1"}).text
    assert "from_queue" not in mayor.get(url(paul)).text
    assert mayor.post(url(paul), {"status": "well", "source": "call", "from_queue": "1"}).url == queue


def test_the_counts_say_where_an_emergency_and_its_task_went(crew, mayor, odile):
    mayor.post(url(odile, "party_team"), {"title": "Aller la chercher", "to": "Navette"})
    page = read_main(get(mayor, crew, "board"))
    assert "1 urgence (dont 1 en cours)" in page.text
    tasks = get(mayor, crew, "tasks")
    assert read_main(tasks).get("link", "Actions du plan 1") and "Aller la chercher" in tasks.text
    assert '<progress value="0" max="1"' in tasks.text


def test_the_missing_do_not_read_as_further_people(crew, mayor):
    add(mayor, crew, "Famille Petit", "missing", size=3)
    assert " ".join(figures.describe_unsettled(tally(crew)).split()) == "À secourir : 3, dont 3 disparus"


def test_duplicates_in_two_states_are_mentioned_once(crew, mayor):
    add(mayor, crew, "Famille Petit", "help", size=2)
    add(mayor, crew, "Famille Petit", "transport", size=2)
    assert tally(crew).repeated == 2
    assert read_main(get(mayor, crew, "board")).text.count("comptées deux fois : 2") == 1


def test_an_address_stays_in_its_column_when_the_name_is_not_known(crew, mayor, odile):
    Case.objects.filter(pk=odile.pk).update(name="")
    row = read_main(get(mayor, crew, "people")).get("row", "Nom inconnu")
    assert row.node.xpath("td")[1].text_content() == odile.full_address


def test_a_refusal_to_leave_comes_before_routine_work_that_is_due_sooner(crew, mayor):
    evacuate(crew)
    case = find(crew, "Aimé")
    say(mayor, case, "refuses")
    rows = worklist.list_rows(worklist.select_items(crew.room.situation))
    refusal, *routine = [row.stored for row in rows if not row.label]
    assert refusal.case_id == case.pk
    assert routine[0].late_from < refusal.late_from


def test_a_rows_heading_is_only_the_name(crew, mayor, odile):
    page = read_main(get(mayor, crew, "board"))
    assert page.node.xpath(f"//strong/a[@href='{url(odile)}']/text()") == [odile.name]
    assert odile.full_address in page.get("listitem", odile.name).text


def test_refused_news_stays_in_its_form(mayor, odile, monkeypatch):
    monkeypatch.setattr(outcomes, "record_from_page", Mock(side_effect=NotAllowedError("Fiche effacée")))
    response = say(mayor, odile, "left", note="Partie chez sa fille")
    assert response.status_code == 422
    assert "Fiche effacée" in response.text and "Partie chez sa fille" in response.text
