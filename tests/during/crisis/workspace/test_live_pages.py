"""What a crisis's live pages share between their readers, and what they never share."""

import re
from datetime import timedelta

import pytest
from django.test import Client
from django.urls import reverse
from playwright.sync_api import expect

from boucle.during.cases.actions import reports
from boucle.during.cases.enums import StatusSource
from boucle.during.crisis.log.actions import entries
from boucle.during.crisis.log.actions.entries import EntryDraft
from boucle.during.crisis.models import CaseAccess, Signal
from boucle.during.crisis.people.actions import new_cases
from boucle.during.crisis.workspace.views.board import FULL_MAP_AGE, MAX_MAP_SIGNALS
from boucle.during.mutual_aid.models import Need
from boucle.foundation.core import clock, ids
from boucle.foundation.live import fragments
from boucle.foundation.live import queries as live_queries
from tests import scenes
from tests.factories import accounts, mutual_aid, rooms
from tests.journeys.links_helpers import sign_in

PAGES = ["crisis:board", "crisis:signals"]
RELOAD = {"Live-Reload": "1"}


@scenes.scene
def crew():
    return rooms.crew()


@pytest.fixture(autouse=True)
def frozen():
    with clock.freeze(clock.now()):
        yield


@pytest.fixture
def read(client, crew):
    client.force_login(crew.phone)
    return lambda route="crisis:board", **query: client.get(reverse(route, args=[crew.room.pk]), query).text


@pytest.fixture
def reload(client, crew):
    client.force_login(crew.phone)

    def get(route="crisis:board", *, by=client, part="1"):
        return by.get(reverse(route, args=[crew.room.pk]), {"part": part}, headers=RELOAD)

    return get


def later(seconds):
    return clock.freeze(clock.now() + timedelta(seconds=seconds))


def add_household(crew):
    draft = new_cases.CaseDraft(kind="household", name="Jo Roux", size=3, address="3 chemin de la Court")
    report = reports.Report(source=StatusSource.STAFF, status="help")
    new_cases.add_case(situation=crew.room.situation, draft=draft, report=report, form_key=ids.uuid7())


def client_for(user):
    client = Client()
    client.force_login(user)
    return client


def test_an_overview_that_nobody_has_rendered_reloads_in_25_statements(crew, reload, django_assert_max_num_queries):
    add_signals(crew, 2, urgency=2)
    add_household(crew)
    mutual_aid.need(crew.room.situation.territory, "Ma mère est inconsciente, elle ne respire plus")
    reload()  # logs the reader, which the next reloads need not do again
    with later(1), django_assert_max_num_queries(25):
        assert "Roux" in reload().text


@pytest.mark.parametrize("route", PAGES)
def test_a_second_reader_costs_eight_statements_and_still_needs_the_right(
    crew, reload, route, django_assert_max_num_queries
):
    add_household(crew)
    mayor = client_for(crew.mayor)
    reload(route, by=mayor)  # logs this reader, which the next reloads need not do again
    with later(1):
        reload(route)
        with django_assert_max_num_queries(8):
            assert "Roux" in reload(route, by=mayor).text
    assert reload(route, by=client_for(crew.outsider)).status_code == 403


@pytest.mark.parametrize("route", PAGES)
def test_a_reload_is_a_second_old_at_most_and_says_which_event_it_includes(crew, reload, route):
    reload(route)
    rooms.signal(crew.room, "La digue déborde")
    is_current = f'data-event="{live_queries.get_last_event_number(crew.room.channel)}"'
    shared = reload(route).text
    assert "La digue déborde" not in shared and is_current not in shared
    with later(1):
        fresh = reload(route).text
    assert "La digue déborde" in fresh and is_current in fresh


def test_the_answer_to_a_members_own_form_is_never_shared(client, crew, reload):
    reload()
    entry = {"uid": ids.uuid7(), "text": "Le pont est-il fermé ?", "kind": "question"}
    url = reverse("crisis:log", args=[crew.room.pk])
    items, log = client.post(f"{url}?back=overview", entry, follow=True).text.split('id="fil"')
    assert "Le pont est-il fermé" in items and "Le pont est-il fermé" in log


def test_an_observers_fragment_has_no_buttons_and_takes_none_from_the_others(crew, reload):
    signal = rooms.signal(crew.room, "Cave inondée")
    button = f'{signal.pk}/sort/"'
    observer = client_for(accounts.observer(crew.room.situation.territory))
    assert button not in reload("crisis:signals", by=observer).text
    assert button in reload("crisis:signals").text
    assert button not in reload("crisis:signals", by=observer).text


@pytest.mark.parametrize("route", PAGES)
def test_each_reader_of_a_shared_name_is_logged_and_an_observer_gets_none(crew, reload, route):
    add_household(crew)
    observer = client_for(accounts.observer(crew.room.situation.territory))
    assert "Roux" in reload(route).text and "Roux" in reload(route, by=client_for(crew.checker)).text
    assert "Roux" not in reload(route, by=observer).text
    assert set(CaseAccess.objects.values_list("user", flat=True)) == {crew.phone.pk, crew.checker.pk}


def test_each_language_has_its_own_fragment(client, crew, reload):
    entries.create_entry(room=crew.room, draft=EntryDraft("Point"))
    assert "Last hour" not in reload(part="map").text
    client.cookies["language"] = "en"
    assert "Last hour" in reload(part="map").text


def test_the_map_is_in_the_page_and_has_its_own_reload(crew, read, reload):
    add_signals(crew, 1, lat=45.74, lon=4.91)
    pages = [read(), reload(part="map").text, reload().text]
    assert ["room-map" in each for each in pages] == [True, True, False]
    assert reload(by=client_for(crew.outsider), part="map").status_code == 403


def add_signals(crew, count, **fields):
    at = clock.now() - timedelta(minutes=1)
    fields = {"title": "Eau", "first_at": at, "last_at": at, "unread_since": at, "attention_at": at, **fields}
    Signal.objects.bulk_create(Signal(room=crew.room, source_count=1, **fields) for _ in range(count))


@pytest.mark.parametrize("route", PAGES)
def test_emergencies_that_were_read_never_hide_a_new_one_of_their_rank(crew, read, route):
    in_an_hour = clock.now() + timedelta(hours=1)
    add_signals(crew, 60, urgency=2, is_guessed=True, unread_since=None, attention_at=in_an_hour)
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
    assert "7 autres lieux sur la carte complète" in page
    assert read("crisis:map").count("<tr data-lat") == MAX_MAP_SIGNALS + 8


def test_only_a_crowded_map_is_kept_for_a_few_seconds(crew, read):
    read()
    add_signals(crew, 1, lat=45.74, lon=4.91, urgency=2, title="Sur le toit")
    assert "<title>Sur le toit" in read()
    add_signals(crew, MAX_MAP_SIGNALS + 6, lat=45.73, lon=4.91)
    read()
    add_signals(crew, 1, lat=45.74, lon=4.92, urgency=2, title="Dans la cave")
    with clock.freeze(clock.now() + FULL_MAP_AGE):
        assert "<title>Dans la cave" in read()


def test_a_page_that_was_given_an_older_fragment_asks_again(crew, page, live_server):
    sign_in(page, live_server, crew.mayor)
    url = reverse("crisis:board", args=[crew.room.pk])
    older = page.request.get(f"{url}?part=1").text()
    page.route(re.compile("part=1"), lambda route: route.fulfill(body=older), times=1)
    page.goto(url)
    mutual_aid.need(crew.room.situation.territory, "Ma mère est inconsciente, elle ne respire plus")
    expect(page.locator("#oublis")).to_contain_text("elle ne respire plus", timeout=15_000)  # before the next period


@pytest.mark.parametrize("route", PAGES)
@pytest.mark.parametrize(
    ("headers", "arrival", "is_shared"), [(RELOAD, 0.9, True), (RELOAD, 1, False), ({}, -0.1, True), ({}, 0, False)]
)
def test_requests_that_waited_share_what_was_fresh_when_they_arrived(
    crew, client, read, route, headers, arrival, is_shared
):
    read(route)
    add_household(crew)
    queued = {fragments.ARRIVED_AT: clock.now() + timedelta(seconds=arrival)}
    with later(5):
        page = client.get(reverse(route, args=[crew.room.pk]), headers=headers, **queued).text
    assert ("Jo Roux" not in page) is is_shared
