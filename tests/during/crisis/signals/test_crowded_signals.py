"""Signals with many messages, and commands or reports that cross another change."""

import html
import re
from datetime import timedelta

import pytest
from django.urls import reverse

from boucle.commons.moderation.actions.close import close_situation
from boucle.during.crisis.maps import places
from boucle.during.crisis.models import Signal
from boucle.during.crisis.signals.actions import backlog
from boucle.foundation.core import clock, formatting
from tests import scenes
from tests.during.crisis.signals.backlog_helpers import send_twice
from tests.during.crisis.signals.observations_helpers import send
from tests.factories import mutual_aid, rooms, tasks
from tests.roles import read_main


@scenes.scene
def crew():
    return rooms.crew()


@pytest.fixture
def mayor(client, crew):
    client.force_login(crew.mayor)
    return client


def link(route, signal):
    return reverse(f"crisis:{route}", args=[signal.room_id, signal.pk])


def test_every_message_and_its_contact_can_be_reached(crew, mayor):
    send(crew, text="Le pont est inondé, papi y habite", phone="06 39 98 00 01")
    signal = rooms.signal(crew.room, *(f"Le pont est inondé {number}" for number in range(55)))
    crew.room.messages.update(signal=signal, is_urgent=False)
    Signal.objects.filter(pk=signal.pk).update(messages_count=56)
    first = mayor.get(link("signal", signal)).text
    assert f"{link('signal', signal)}?page=2" in first
    second = mayor.get(link("signal", signal), {"page": 2}).text
    assert set(re.findall(r'name="last_message" value="(\d+)"', second)) == {"0"}
    assert "tel:" in (page := mayor.get(html.unescape(re.search(r'href="([^"]*who=1[^"]*)', second)[1])).text)
    assert "06 39 98 00 01" in page
    mayor.post(link("sort_signal", signal), {"last_message": 0})
    assert signal.messages.filter(is_unread=True).count() == 56


@pytest.mark.parametrize(
    "typed", [{"do": "end", "outcome": "Barré & vu"}, {"do": "task", "title": "Barré & vu", "to": "Voirie"}]
)
def test_a_command_on_a_signal_just_grouped_keeps_its_input(crew, mayor, typed):
    first, second, _link = send_twice(crew)
    backlog.group_next_batch()
    page = mayor.post(link("act_on_signal", second), typed).text
    assert 'value="Barré &amp; vu"' in page and link("act_on_signal", first) in page


@pytest.mark.parametrize(("address", "count"), [("98 rue Hugo", 2), ("98 av. Hugo", 1), ("98 Hugo", 1)])
def test_an_emergency_is_not_grouped_with_a_namesake_street(crew, address, count):
    for place in ("98 avenue Hugo", address):
        send(crew, address=place, in_danger="yes")
    backlog.group_next_batch()
    assert Signal.objects.filter(merged_into=None).count() == count


def test_a_closed_crisis_says_so_with_the_time_of_closing(crew, mayor):
    assert "est fermée" not in send(crew)
    with clock.freeze(clock.now() + timedelta(hours=3)):
        closed = close_situation(situation=crew.room.situation, by=crew.mayor)
        assert "est fermée" in send(crew)
        page = mayor.get(reverse("crisis:board", args=[crew.room.pk])).text
    assert re.search(f"depuis le [^<]*{formatting.format_time(closed.closed_at)}", page) and "data-closed" in page


def test_the_map_frames_the_crisis_and_not_the_towns_listings(crew):
    territory, signal = crew.room.situation.territory, places.Place("signal", "", "Arbre", "/", 45.73, 4.91)
    alone, with_listing = (places.build_map(territory, [signal], points) for points in ([], [(45.75, 4.95)]))
    assert with_listing.marks == alone.marks


def test_overdue_tasks_have_their_own_tab(crew, mayor):
    situation = crew.room.situation
    with clock.freeze(clock.now() - timedelta(hours=2)):
        late = tasks.task(situation.territory, situation=situation, due_at=clock.now() + timedelta(hours=1))
    other = tasks.task(situation.territory, situation=situation)
    board = reverse("crisis:tasks", args=[crew.room.pk])
    page = read_main(mayor.get(read_main(mayor.get(board)).get("link", "En retard")["href"])).text
    assert late.title in page and other.title not in page


def test_the_marker_of_a_communes_needs_does_not_count_their_themes(crew):
    needs = [places.Place("need", "", theme, "/", 45.73, 4.91) for theme in ("Manger", "Dormir")]
    assert max(mark.count for mark in places.build_map(crew.room.situation.territory, needs, []).marks) == 1


def test_the_closing_note_is_kept_while_further_messages_are_read(crew, mayor):
    signal = rooms.signal(crew.room, "Le pont est inondé")
    refused = mayor.post(link("act_on_signal", signal), {"do": "end", "outcome": "Barré", "last_message": 0})
    assert 'type="hidden" name="outcome" value="Barré"' in refused.text
    assert 'value="Barré"' in mayor.post(link("sort_signal", signal), {"outcome": "Barré"}).text
    assert not signal.messages.get().is_unread


def test_another_matter_at_the_same_address_is_no_witness_of_an_emergency(crew):
    send(crew, text="Mon mari ne répond plus chez nous", address="5 rue des Réguaires", in_danger="yes")
    send(crew, text="Poubelles renversées chez nous", address="5 rue des Réguaires", in_danger="no")
    backlog.group_next_batch()
    assert Signal.objects.filter(merged_into=None).count() == 2


def test_an_urgent_request_is_late_only_after_its_deadline(crew, mayor):
    need, _secret = mutual_aid.need(crew.room.situation.territory, "Ma mère est inconsciente")
    url = reverse("crisis:board", args=[crew.room.pk])
    assert "En retard" not in mayor.get(url).text
    with clock.freeze(need.deadline + timedelta(minutes=3)):
        assert "En retard" in mayor.get(url).text
