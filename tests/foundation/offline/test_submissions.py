"""A submission from an outbox is applied once, at its original time and in its author's name."""

import threading
import uuid
from datetime import timedelta

import pytest
from django.db import OperationalError, connection, transaction
from django.test import Client

from boucle.during.crisis.models import LogEntry
from boucle.during.mutual_aid.models import Need
from boucle.foundation.core import clock
from boucle.foundation.live.models import Channel
from boucle.foundation.offline import actions, queries
from boucle.foundation.offline.models import Receipt
from tests import scenes
from tests.factories import rooms
from tests.factories.rooms import Crew


@scenes.scene
def crew() -> Crew:
    return rooms.crew()


def send(client: Client, crew: Crew, key: object, text: str = "Le pont est coupé", age: object = 600_000):
    headers = {
        "Outbox-Key": str(key),
        "Outbox-Age": str(age),
        "Outbox-User": queries.compute_user_fingerprint(crew.phone),
    }
    return client.post(f"/room/{crew.room.pk}/log/", {"text": text}, headers=headers)


def test_a_submission_waits_for_its_author_and_is_applied_once_at_its_time(client: Client, crew: Crew) -> None:
    key = uuid.uuid4()
    assert send(client, crew, key).status_code == 401
    client.force_login(crew.mayor)
    assert send(client, crew, key).status_code == 401
    client.force_login(crew.phone)
    assert send(client, crew, "no key").status_code == send(client, crew, key, age="soon").status_code == 400
    assert send(client, crew, key, text="").status_code == 422
    assert send(client, crew, key).json() == send(client, crew, key).json()
    entry = LogEntry.objects.get()
    assert round((entry.written_at - entry.happened_at) / timedelta(minutes=1)) == 10
    assert actions.purge_receipts() == 0
    with clock.freeze(clock.now() + timedelta(days=31)):
        assert actions.purge_receipts() == 1


def test_a_server_error_after_the_write_leaves_neither_write_nor_receipt(
    crew: Crew, monkeypatch: pytest.MonkeyPatch
) -> None:
    def fail(*arguments: object) -> None:
        raise OperationalError

    client = Client(raise_request_exception=False)
    client.force_login(crew.phone)
    monkeypatch.setattr("boucle.during.crisis.log.views.redirect", fail)
    assert send(client, crew, uuid.uuid4()).status_code == 503
    assert (LogEntry.objects.count(), Receipt.objects.count()) == (0, 0)


def test_an_incomplete_request_for_help_is_accepted_if_it_waited(client: Client, crew: Crew) -> None:
    def ask(age: int):
        data = {"text": "Il me faut de l’eau", "phone": "06 00 00 00 01"}
        return client.post("/t/bron/neighbours/ask/", data, headers={"Outbox-Key": key, "Outbox-Age": str(age)})

    key = str(uuid.uuid4())
    assert ask(0).status_code == 422
    receipt = ask(60_000).json()["html"]
    assert "/neighbours/need/" in receipt == ask(70_000).json()["html"]
    assert Need.objects.count() == 1


def test_the_urls_of_earlier_service_workers_serve_the_only_one(client: Client) -> None:
    paths = ("/service-worker.js", "/room/offline.js", "/plans/offline.js", "/alerts/push-worker.js")
    responses = [client.get(path) for path in paths]
    assert len({response.content for response in responses}) == 1
    assert {(each["Content-Type"], each["Cache-Control"]) for each in responses} == {
        ("text/javascript; charset=utf-8", "no-cache")
    }


@pytest.mark.django_db(transaction=True)
@pytest.mark.only_on("sqlite", reason="only SQLite has one write lock")
@pytest.mark.parametrize(("status", "is_kept"), [(200, True), (422, True), (503, False)])
def test_the_write_lock_is_taken_at_the_first_write(status, is_kept):
    def apply():
        assert not Channel.objects.exists() and not connection.connection.in_transaction
        connection.cursor().executemany("INSERT INTO live_channel (name, last) VALUES (%s, 0)", [["a"]])
        assert connection.connection.in_transaction
        return {"status": status}

    actions.apply_once(key=uuid.uuid4(), apply=apply)
    assert not connection.connection.in_transaction
    assert (Channel.objects.exists(), Receipt.objects.exists()) == (is_kept, status == 200)


@pytest.mark.django_db(transaction=True)
@pytest.mark.only_on("sqlite", reason="only SQLite has one write lock")
def test_an_action_still_reads_under_the_lock_even_after_the_commit():
    is_locked = []

    @transaction.atomic(savepoint=False)
    def act():
        Channel.objects.exists()
        is_locked.append(connection.connection.in_transaction)

    def apply():
        transaction.on_commit(act)
        act()
        return {"status": 200}

    actions.apply_once(key=uuid.uuid4(), apply=apply)
    assert is_locked == [True, True]


@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize("status", [200, 409])
def test_of_two_copies_sent_at_once_the_slower_is_undone_and_gets_the_same_answer(status):
    key = uuid.uuid4()

    def send_faster():
        actions.apply_once(key=key, apply=lambda: {"status": 200, "html": Channel.objects.create(name="faster").name})
        connection.close()

    def apply_slowly():
        other = threading.Thread(target=send_faster)
        other.start()
        other.join()
        return {"status": status, "html": Channel.objects.create(name="slower").name}

    assert actions.apply_once(key=key, apply=apply_slowly) == ({"status": 200, "html": "faster"}, True)
    assert Channel.objects.get().name == "faster"
