"""What a crisis's pages share between their readers, and what never waits for it."""

import re
from datetime import timedelta
from functools import partial

import pytest
from django.test import Client
from django.urls import reverse
from playwright.sync_api import expect

from boucle.during.crisis.board.views import MAX_MAP_SIGNALS, RUSH_EMERGENCIES
from boucle.during.crisis.log.actions import entries
from boucle.during.crisis.log.actions.entries import EntryDraft
from boucle.during.crisis.models import Signal
from boucle.during.mutual_aid.models import Need
from boucle.foundation.core import clock, ids
from boucle.foundation.live import actions as live_actions
from boucle.foundation.live import queries as live_queries
from boucle.foundation.live import summaries
from tests import scenes
from tests.factories import accounts, mutual_aid, rooms
from tests.journeys.links_helpers import sign_in

PAGES = ["crisis:board", "crisis:signals"]


@scenes.scene
def crew():
    return rooms.crew()


@pytest.fixture(autouse=True)
def refreshes(monkeypatch):
    """The work given to the background thread, which could not see a test's transaction."""
    queued = []
    monkeypatch.setattr(summaries.refresher, "submit", lambda *call: queued.append(partial(*call)))
    with clock.freeze(clock.now()):
        yield queued


@pytest.fixture
def read(client, crew):
    client.force_login(crew.phone)
    return lambda route="crisis:board", **query: client.get(reverse(route, args=[crew.room.pk]), query).content.decode()


@pytest.fixture
def rush(crew, read):
    for count in (1, 60):
        for route in PAGES:
            read(route)
        for _ in range(count):
            live_actions.broadcast(crew.room.channel, what="overview")


def later(seconds):
    return clock.freeze(clock.now() + timedelta(seconds=seconds))


@pytest.mark.parametrize("route", PAGES)
def test_a_second_reader_costs_few_statements_and_still_needs_the_right(
    crew, read, route, django_assert_max_num_queries
):
    rooms.signal(crew.room, "Cave inondée")
    read(route)
    other, url = Client(), reverse(route, args=[crew.room.pk])
    other.force_login(crew.mayor)
    with django_assert_max_num_queries(22):  # four of them list the teams that can be sent
        assert "Cave inondée" in other.get(url).content.decode()
    other.force_login(crew.outsider)
    assert other.get(url).status_code == 403


def test_an_observers_summary_has_no_buttons_and_takes_none_from_the_others(crew, read, refreshes):
    signal = rooms.signal(crew.room, "Cave inondée")
    button = f'formaction="{signal.pk}/sort/"'
    observer, url = Client(), reverse("crisis:signals", args=[crew.room.pk])
    observer.force_login(accounts.observer(crew.room.situation.territory))
    for count in (1, 60):
        assert button not in observer.get(url).text
        assert button in read("crisis:signals")
        for _ in range(count):
            live_actions.broadcast(crew.room.channel, what="overview")
    with later(summaries.MAX_AGE_SECONDS + 1):
        observer.get(url)
        assert refreshes
        for refresh in refreshes:
            refresh()
        assert button not in observer.get(url).text


def test_each_language_has_its_own_summary(client, crew, read):
    entries.create_entry(room=crew.room, draft=EntryDraft("Point"))
    assert "Last hour" not in read()
    client.cookies["language"] = "en"
    assert "Last hour" in read()


def test_a_change_shows_at_once_after_a_calm_and_the_next_within_a_second(crew, read):
    read()
    rooms.signal(crew.room, "La digue déborde")
    assert "La digue déborde" in read()
    entries.create_entry(room=crew.room, draft=EntryDraft("La digue a cédé"))
    is_current = f'data-event="{live_queries.get_last_event_number(crew.room.channel)}"'
    assert is_current not in read(part=1)
    with later(1):
        assert is_current in read(part=1) and "La digue a cédé" in read(part=1)


def test_a_change_without_an_event_shows_within_five_seconds(crew, read):
    read()
    Signal.objects.create(room=crew.room, title="Cave inondée", first_at=clock.now(), last_at=clock.now())
    assert "Cave inondée" not in read()
    with later(5):
        assert "Cave inondée" in read()


@pytest.mark.parametrize("route", PAGES)
def test_in_a_rush_the_next_summary_is_computed_once_in_the_background(crew, read, rush, refreshes, route):
    rooms.signal(crew.room, "Cave inondée")
    with later(6):
        assert "Cave inondée" not in read(route)
        queued = list(refreshes)
        read(route)
        assert refreshes == queued
        for refresh in queued:
            refresh()
        assert "Cave inondée" in read(route)


def test_a_stuck_background_thread_hides_nothing_for_long(crew, read, rush):
    rooms.signal(crew.room, "Cave inondée")
    with later(15):
        assert "Cave inondée" in read()


@pytest.mark.parametrize("route", PAGES)
def test_in_a_rush_an_urgent_signal_shows_at_once(crew, read, rush, route):
    rooms.signal(crew.room, "Une personne est coincée, elle ne respire plus")
    assert "elle ne respire plus" in read(route)


def test_in_a_rush_an_urgent_request_shows_at_once(crew, read, rush):
    mutual_aid.need(crew.room.situation.territory, "Ma mère est inconsciente, elle ne respire plus")
    assert "elle ne respire plus" in read()


@pytest.mark.parametrize(("kind", "is_open_item"), [("note", False), ("question", True)])
def test_in_a_rush_a_member_sees_their_own_change_at_once(client, crew, read, rush, kind, is_open_item):
    with later(0.1):
        entry = {"uid": ids.uuid7(), "text": "Le pont est fermé", "kind": kind}
        response = client.post(reverse("crisis:log", args=[crew.room.pk]), entry)
        items, log = read(part=1).split("next-state")
    assert entry["text"] in log
    assert (entry["text"] in items) == (summaries.SAVED_COOKIE in response.cookies) == is_open_item


def test_the_signals_that_i_hold_are_not_shared(client, crew, read):
    signal = rooms.signal(crew.room, "Cave inondée")
    Signal.objects.filter(pk=signal.pk).update(holder=crew.phone, held_until=clock.now() + timedelta(hours=1))
    assert "Cave inondée" in read("crisis:signals", held="me")
    client.force_login(crew.mayor)
    assert "Cave inondée" not in read("crisis:signals", held="me")


def add_signals(crew, count, **fields):
    at = clock.now() - timedelta(minutes=1)
    fields = {"title": "Eau", "first_at": at, "last_at": at, "unread_since": at, "attention_at": at, **fields}
    Signal.objects.bulk_create(Signal(room=crew.room, source_count=1, **fields) for _ in range(count))


def test_an_emergency_behind_a_full_list_shows_at_once_and_rebuilds_nothing(
    crew, client, read, request, django_assert_max_num_queries
):
    add_signals(crew, 60, urgency=2)
    request.getfixturevalue("rush")
    last_page = partial(read, "crisis:signals", page=3)
    last_page()
    rooms.signal(crew.room, "Une personne est coincée, elle ne respire plus")
    with django_assert_max_num_queries(23):
        assert re.search(r"61\surgences.*\(61\).*elle ne respire plus", read(part=1), re.DOTALL)
        read("crisis:signals", part=1)
    assert "elle ne respire plus" in last_page()


@pytest.mark.parametrize("route", PAGES)
def test_emergencies_in_hand_never_hide_a_new_one(crew, read, request, route):
    add_signals(crew, 60, urgency=2, unread_since=None, attention_at=clock.now() + timedelta(hours=1))
    request.getfixturevalue("rush")
    rooms.signal(crew.room, "Une personne est coincée, elle ne respire plus")
    assert "elle ne respire plus" in read(route)


def test_urgent_requests_in_hand_never_hide_a_new_one(crew, read):
    for number in range(51):
        mutual_aid.need(crew.room.situation.territory, f"Courses {number}", email="")
    Need.objects.update(urgent_since=clock.now(), acknowledged_at=clock.now(), attention_at=None, owner=crew.mayor)
    mutual_aid.need(crew.room.situation.territory, "Ma mère est inconsciente, elle ne respire plus")
    assert "elle ne respire plus" in read()


def test_a_crowded_overview_map_keeps_dangers_and_closed_roads_and_counts_the_rest(crew, read):
    add_signals(crew, MAX_MAP_SIGNALS + 6, lat=45.73, lon=4.91)
    add_signals(crew, 1, lat=45.74, lon=4.91, urgency=2, title="Sur le toit")
    add_signals(crew, 1, lat=45.75, lon=4.91, topic="road", verification_level="confirmed", title="Pont fermé")
    page = read()
    assert "<title>Sur le toit" in page and "<title>Pont fermé" in page
    assert "7 autres signalements sur la carte complète" in page
    assert read("crisis:map").count("<tr data-lat") == MAX_MAP_SIGNALS + 8


def test_a_long_preview_is_rendered_once_with_every_message_and_no_token(crew, client, read):
    rooms.signal(crew.room, *(f"La cave est inondée <{number}>" for number in range(8)))
    read("crisis:signals")
    response = client.get(reverse("crisis:signals", args=[crew.room.pk]))
    assert "crisis/signals/timeline.html" not in [each.name for each in response.templates]
    timeline = response.text.split('class="conversation"')[1].split("</ol>")[0]
    assert all(f"&lt;{number}&gt;" in timeline for number in range(8)) and "csrf" not in timeline


def test_the_latest_urgent_request_shows_behind_older_emergencies(crew, read, request):
    add_signals(crew, 60, urgency=2)
    request.getfixturevalue("rush")
    mutual_aid.need(crew.room.situation.territory, "Ma mère est inconsciente, elle ne respire plus")
    assert "elle ne respire plus" in read().partition("Dernières urgences")[2]


def test_in_a_rush_the_latest_emergencies_reload_alone_for_those_who_may_read_them(
    crew, client, read, django_assert_max_num_queries
):
    add_signals(crew, RUSH_EMERGENCIES - 2, urgency=2)
    mutual_aid.need(crew.room.situation.territory, "Mon père est inconscient, il ne respire plus")
    assert "data-rush" not in read()
    mutual_aid.need(crew.room.situation.territory, "Ma mère est inconsciente, elle ne respire plus")
    url = re.search(r'data-url="([^"]+)" data-rush', read())[1]
    with django_assert_max_num_queries(10):
        assert "elle ne respire plus" in client.get(url).text
    client.force_login(crew.outsider)
    assert client.get(url).status_code == 403


def test_an_overloaded_server_renews_a_summary_in_the_background_but_shows_a_new_version(rf, refreshes):
    def get(value, version=0):
        request = rf.get("/", **{summaries.OVERLOADED: True})
        return summaries.Reader(request, "room", 1).get("figure", lambda: value, version=version)

    get("first")
    with later(summaries.OVERLOAD_AGES.due):
        assert get("second") == "first"
        refreshes.pop()()
        assert [get("third"), get("fourth", version=1)] == ["second", "fourth"]
        with later(summaries.MAX_RUSH_AGE_SECONDS):
            assert get("fifth", version=1) == "fifth"


def test_an_overview_that_cannot_reload_still_shows_a_new_emergency(crew, page, live_server):
    sign_in(page, live_server, crew.mayor)
    page.route(re.compile("part=1"), lambda route: route.abort())
    page.goto(reverse("crisis:board", args=[crew.room.pk]))
    expect(page.locator("#oublis")).to_contain_text("Aucun")
    mutual_aid.need(crew.room.situation.territory, "Ma mère est inconsciente, elle ne respire plus")
    expect(page.locator("#oublis")).to_contain_text("elle ne respire plus", timeout=20_000)
    expect(page.locator("#oublis")).not_to_contain_text("Aucun")


@pytest.mark.parametrize("route", PAGES)
def test_a_reload_sends_the_rows_only_when_they_have_changed(crew, client, route):
    def reload(page):
        kept = " ".join(re.findall(r"<!--section (\w+)-->", page))
        return client.get(reverse(route, args=[crew.room.pk]), {"part": 1}, headers={"Live-Sections": kept}).text

    client.force_login(crew.phone)
    rooms.signal(crew.room, "Cave inondée")
    first = reload("")
    assert "Cave inondée" in first and "Cave inondée" not in reload(first)
    rooms.signal(crew.room, "Une personne est coincée, elle ne respire plus")
    assert "elle ne respire plus" in reload(first)


@pytest.mark.parametrize("waiting", [4, 5, 6])
def test_a_new_emergency_shows_whether_or_not_the_overview_has_room(crew, read, request, waiting):
    add_signals(crew, waiting, urgency=2)
    request.getfixturevalue("rush")
    rooms.signal(crew.room, "Une personne est coincée, elle ne respire plus")
    assert "elle ne respire plus" in read(part=1)


def test_in_a_rush_a_full_queue_is_renewed_and_reloaded_less_often(crew, read, request, refreshes):
    add_signals(crew, 60, urgency=2)
    request.getfixturevalue("rush")
    with later(summaries.MAX_AGE_SECONDS + 1):
        assert " data-full>" in read("crisis:signals", part=1) and not refreshes
    with later(summaries.LAGGING_AGE_SECONDS):
        read("crisis:signals", part=1)
        assert len(refreshes) == 1
