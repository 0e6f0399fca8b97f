"""Open pages receive the events broadcast after the last one that they saw."""

import json
from collections.abc import Iterator
from datetime import timedelta

import pytest
from django.db import transaction
from django.test import Client

from boucle.foundation.core import clock
from boucle.foundation.live import actions, middleware, queries

pytestmark = pytest.mark.django_db


@pytest.fixture(autouse=True)
def forgotten_tails(monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    """Start each test with empty buffers, and deliver broadcasts at once."""
    monkeypatch.setattr(queries, "REFRESH_SECONDS", 0)
    queries.buffers.clear()
    yield
    queries.buffers.clear()


def read_events(body: bytes) -> list[tuple[int, dict[str, object]]]:
    blocks = [block for block in body.decode().split("\n\n") if block.startswith("id: ")]
    pairs = (block.split("\n") for block in blocks)
    return [(int(number[4:]), json.loads(data[6:])) for number, data in pairs]


def test_a_page_gets_what_came_after_its_last_event() -> None:
    for word in ("one", "two", "three"):
        actions.broadcast("board 7", word=word)
    assert read_events(queries.render_events("board 7", 1)) == [(2, {"word": "two"}), (3, {"word": "three"})]
    assert read_events(queries.render_events("board 7", 3)) == []
    actions.broadcast("board 7", word="four")
    assert read_events(queries.render_events("board 7", 3)) == [(4, {"word": "four"})]
    assert queries.get_last_event_number("board 7") == 4


def test_channels_are_isolated() -> None:
    actions.broadcast("board 7", word="here")
    assert read_events(queries.render_events("board 8", 0)) == []


def test_a_rolled_back_event_is_not_broadcast() -> None:
    with pytest.raises(ZeroDivisionError), transaction.atomic():
        actions.broadcast("board 7", word="never")
        1 / 0  # noqa: B018
    assert read_events(queries.render_events("board 7", 0)) == []


def test_a_page_too_far_behind_is_reloaded_in_full() -> None:
    with clock.freeze(clock.now() - timedelta(days=1)):
        for word in ("one", "two"):
            actions.broadcast("board 7", word=word)
    assert actions.purge_events() == 1  # the latest stays: it shows how far behind the others are
    assert queries.render_events("board 7", 0) == queries.STALE_EVENT
    assert read_events(queries.render_events("board 7", 2)) == []


def test_only_a_ticket_of_ours_opens_a_channel(client: Client) -> None:
    actions.broadcast("board 7", word="one")
    ticket = queries.sign_ticket("board 7")
    answer = client.get(f"/live/{ticket}/?after=0")
    assert answer["Content-Type"] == "text/event-stream; charset=utf-8"
    assert read_events(answer.content) == [(1, {"word": "one"})]
    assert read_events(client.get(f"/live/{ticket}/?after=0", headers={"Last-Event-ID": "1"}).content) == []
    assert client.get("/live/board 7:forged/").status_code == 404


def test_live_requests_are_served_before_django_and_the_rest_passed_on() -> None:
    actions.broadcast("board 7", word="one")
    heard: list[str] = []
    application = middleware.LiveMiddleware(lambda environ, start: [b"a page"])
    environ = {"PATH_INFO": f"/live/{queries.sign_ticket('board 7')}/", "QUERY_STRING": "after=0"}
    body = application({**environ, "REQUEST_METHOD": "GET"}, lambda status, headers, failure=None: heard.append(status))
    assert heard == ["200 OK"]
    assert read_events(b"".join(body)) == [(1, {"word": "one"})]
    for other in ({**environ, "REQUEST_METHOD": "POST"}, {"PATH_INFO": "/live/x/", "REQUEST_METHOD": "GET"}):
        assert application(other, lambda status, headers, failure=None: None) == [b"a page"]


def test_events_of_a_replaced_database_are_forgotten(db, monkeypatch):
    monkeypatch.setattr(queries, "REFRESH_SECONDS", 0)
    queries.buffers["room"] = queries.EventBuffer()
    queries.buffers["room"].events.append((7, b"id: 7\ndata: {}\n\n"))
    actions.broadcast("room", word="one")
    assert read_events(queries.render_events("room", 0)) == [(1, {"word": "one"})]
