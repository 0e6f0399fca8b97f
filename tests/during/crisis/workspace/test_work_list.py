"""The one list of what a crisis has to handle: its rows, tabs, search and released URLs."""

import pytest
from django.urls import reverse

from boucle.during.crisis.enums import MessageCategory, Urgency, VerificationLevel
from boucle.during.crisis.models import Signal
from boucle.during.crisis.signals.actions import triage
from boucle.during.crisis.workspace.views.open_items import MAX_QUOTED, PAGE_SIZE
from boucle.during.mutual_aid.enums import Stage
from boucle.during.mutual_aid.models import Need
from boucle.foundation.core import clock
from tests import scenes
from tests.factories import contributions, mutual_aid, news, rooms
from tests.roles import read_main, read_page

TRAPPED = "Mon père est coincé dans la cave"


@scenes.scene
def crew():
    return rooms.crew()


@pytest.fixture
def url(client, crew):
    client.force_login(crew.phone)
    return reverse("crisis:signals", args=[crew.room.pk])


@pytest.fixture
def read(client, url):
    return lambda **query: read_page(client.get(url, {"part": 1, **query}))


def list_rows(page):
    return page.names("listitem")


def add_signal(crew, *texts):
    signal = rooms.signal(crew.room, *texts)
    Signal.objects.filter(messages=None).delete()  # those that the factory emptied
    return signal


def get_current_tabs(page):
    return [link.text for link in page.get("navigation", "Vues").all("link") if link["aria-current"]]


def test_signals_requests_and_households_are_rows_of_one_list_and_a_declared_danger_is_not_possible(crew, client, url):
    rooms.signal(crew.room, "Arbre couché route de Lyon")
    mutual_aid.need(crew.room.situation.territory, "Des couvertures pour quatre")
    news.record_call(crew.room, crew.phone, text=TRAPPED, is_urgent=True)
    first, *others = list_rows(read_page(client.get(url, {"part": 1})))
    assert TRAPPED in first and "Danger signalé" in first
    assert sorted("Arbre" in each for each in others) == [False, True] and "couvertures" in " ".join(others)
    page = read_main(client.get(url))
    assert page.get("region", TRAPPED) and "possible" not in page.text


def test_a_signal_moves_through_the_tabs(crew, read):
    signal = rooms.signal(crew.room, "Arbre couché route de Lyon")

    def find_tabs():
        return [tab for tab in ("waiting", "ongoing", "done") if "Arbre couché" in read(tab=tab).text]

    assert find_tabs() == ["waiting"]
    triage.assign_task(signal=signal, user=crew.mayor, title="Tronçonner", to="Voirie")
    assert find_tabs() == ["ongoing"]
    Signal.objects.update(ended_at=clock.now(), outcome="Route dégagée")
    assert find_tabs() == ["done"] and "Route dégagée" in read(tab="done").text


def test_the_last_tab_holds_dismissed_signals_and_ended_requests_of_this_town_only(crew, read):
    for text in ("Le barrage a cédé", "Bravo à tous", "Arbre couché"):
        rooms.signal(crew.room, text)
    Signal.objects.filter(title__contains="barrage").update(verification_level=VerificationLevel.DENIED)
    Signal.objects.filter(title__contains="Bravo").update(reading=MessageCategory.NOISE, is_sorted=True)
    mutual_aid.need(crew.room.situation.territory, "Des couvertures pour quatre")
    mutual_aid.need(contributions.commune("Oullins"), "Des couvertures ailleurs")
    Need.objects.update(stage=Stage.MET, ended_at=clock.now())
    assert [each.split()[1] for each in list_rows(read(tab="done"))] == ["couvertures", "à", "barrage"]


def test_the_search_finds_signals_and_requests_with_open_ones_first(crew, read):
    add_signal(crew, "Arbre couché", "Il bloque le Lavoir")
    rooms.signal(crew.room, "Plus de courant")
    mutual_aid.need(crew.room.situation.territory, "Des couvertures rue du Lavoir")
    Need.objects.update(stage=Stage.MET, ended_at=clock.now())
    assert [each.split()[0] for each in list_rows(read(q="lavoir"))] == ["Arbre", "Des"]
    assert [each.split()[0] for each in list_rows(read(q="lavoir", over=1))] == ["Des"]
    assert "ne contient ces mots" in read(q="100%\x00").text


@pytest.mark.parametrize(
    ("query", "tab"),
    [
        ({"reading": "damage", "urgency": 2, "held": "nobody", "page": "0"}, "En attente"),
        ({"tab": "poem", "kind": "poem", "page": "99"}, "En attente"),
        ({"held": "me"}, "En cours"),
        ({"over": 1, "page": "99"}, "Terminés"),
        ({"rung": "denied"}, "Terminés"),
    ],
)
def test_a_released_query_string_leads_to_the_matching_tab(read, query, tab):
    assert get_current_tabs(read(**query)) == [tab]


@pytest.mark.parametrize(("kind", "tab"), [("", "En attente"), ("need", "En attente"), ("task", "Actions du plan")])
def test_the_released_list_of_a_crisis_leads_to_this_one(crew, client, url, kind, tab):
    response = client.get(reverse("crisis:open_items"), {"situation": crew.room.pk, "kind": kind}, follow=True)
    assert response.wsgi_request.path == (reverse("crisis:tasks", args=[crew.room.pk]) if kind == "task" else url)
    assert get_current_tabs(read_main(response)) == [tab]


def test_a_plain_report_is_marked_as_read_from_its_row(crew, client, url, read):
    signal = add_signal(crew, "Arbre couché", "Il bloque le Lavoir")
    page = read()
    assert "Arbre couché" in page.text and "Il bloque le Lavoir" in page.text
    action = page.get("button", "Marquer comme lu")["formaction"]
    response = client.post(action, {"back": "tab=waiting&page=1", "last_message": signal.messages.latest("pk").pk})
    assert response.url == f"{url}?tab=waiting&page=1#s{signal.pk}"
    assert not signal.messages.filter(is_unread=True).exists()


def test_a_row_cannot_mark_as_read_an_emergency_or_messages_that_it_does_not_show(crew, read):
    add_signal(crew, *(f"Arbre couché {number}" for number in range(MAX_QUOTED + 1)))
    news.record_call(crew.room, crew.phone, text=TRAPPED, is_urgent=True)
    rooms.signal(crew.room, "Une personne est coincée, elle ne respire plus")
    assert len(list_rows(read())) == 3 and read().all("button") == []


def test_the_next_page_has_the_rest(crew, read):
    dates = {"first_at": clock.now(), "last_at": clock.now()}
    rows = [Signal(room=crew.room, title=f"Cave {at}", urgency=Urgency.LOW, **dates) for at in range(PAGE_SIZE + 2)]
    Signal.objects.bulk_create(rows)
    first, second = list_rows(read()), list_rows(read(page=2))
    assert (len(first), len({*first, *second})) == (PAGE_SIZE, PAGE_SIZE + 2)
