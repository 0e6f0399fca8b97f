"""Log entries sent by a browser, however long it queued them."""

import io
from dataclasses import replace
from typing import Any
from uuid import uuid4

import pytest
from django.test import Client
from django.urls import reverse

from boucle.during.crisis.log.actions.entries import EntryDraft
from boucle.during.crisis.log.actions.submission import submit_entry
from boucle.during.crisis.models import LogEntry
from boucle.foundation.core.attachments import Attachment
from tests import scenes
from tests.during.crisis.log.offline_helpers import import_entries
from tests.factories import rooms
from tests.factories.rooms import Crew


@scenes.scene
def crew() -> Crew:
    return rooms.crew()


@pytest.fixture
def phone(crew: Crew, client: Client) -> Client:
    client.force_login(crew.phone)
    return client


def send(client: Client, crew: Crew, *lines: Any) -> list[dict[str, Any]]:
    address = reverse("crisis:sync_entries", args=[crew.room.pk])
    answer = client.post(address, {"lines": lines}, content_type="application/json")
    assert answer.status_code == 200, answer.content
    told: list[dict[str, Any]] = answer.json()["lines"]
    return told


def test_a_rejected_entry_never_loses_the_others(crew: Crew, phone: Client) -> None:
    first, wrong, last = (str(uuid4()) for _ in range(3))
    told = send(
        phone,
        crew,
        {"uid": first, "text": "Le pont est coupé", "happened_at": "2026-07-15T23:00:00+02:00"},
        {"uid": wrong, "text": "On évacue", "kind": "decision"},
        {"uid": last, "text": "Le gymnase ouvre", "priority": 1, "asked_roles": ["Mayor"]},
        "rien",
    )
    assert [(each["uid"], each["number"]) for each in told] == [(first, 1), (wrong, None), (last, 2), (None, None)]
    assert [bool(each["refusal"]) for each in told] == [False, True, False, True]
    entry = LogEntry.objects.get(uid=last)
    assert (entry.written_by, entry.role, entry.asked_roles) == (crew.phone, "phone", ["mayor"])


def test_resent_entries_keep_their_number(crew: Crew, phone: Client) -> None:
    line = {"uid": str(uuid4()), "text": "Le pont est coupé"}
    assert send(phone, crew, line, line) == send(phone, crew, line, line)
    assert crew.room.entries.count() == 1


def test_an_entry_settles_one_of_the_same_log(crew: Crew, phone: Client) -> None:
    asked, answered = {"uid": str(uuid4()), "text": "Combien de lits ?", "kind": "question"}, str(uuid4())
    unknown, told = {"uid": str(uuid4()), "text": "Trente lits", "settles": 9}, {"uid": answered, "text": "Quarante"}
    assert [each["number"] for each in send(phone, crew, asked, unknown, told | {"settles": 1})] == [1, None, 2]
    assert LogEntry.objects.get(uid=answered).settles == LogEntry.objects.get(uid=asked["uid"])


def test_invalid_entries_and_signed_out_users_get_an_error(crew: Crew, phone: Client) -> None:
    address = reverse("crisis:sync_entries", args=[crew.room.pk])
    assert phone.post(address, "{", content_type="application/json").status_code == 400
    assert phone.post(address, {"lines": [{}] * 501}, content_type="application/json").status_code == 413
    phone.force_login(crew.outsider)
    assert phone.post(address, {"lines": []}, content_type="application/json").status_code == 403
    phone.logout()
    assert phone.post(address, {"lines": []}, content_type="application/json").status_code == 401


@pytest.mark.parametrize(
    "change",
    [
        {"priority": 1},
        {"sender": "SDIS"},
        {"kind": "question"},
        {"asked_roles": ["Mayor"]},
        {"happened_at": "2026-01-05T23:00"},
    ],
    ids=str,
)
def test_the_same_words_with_other_details_are_another_entry(crew, phone, change):
    line = {"uid": str(uuid4()), "text": "Le pont est coupé"}
    answers = send(phone, crew, line, line | change, line | change, line)
    assert [each["number"] for each in answers] == [1, 2, 2, 1]


def test_a_photo_added_after_going_back_is_kept_once(crew):
    draft = EntryDraft("Le pont est coupé")
    illustrated = replace(draft, files=[Attachment("pont.jpg", "image/jpeg", b"photo")])
    for each in (draft, illustrated, illustrated):
        submit_entry(room=crew.room, draft=each, user=crew.phone)
    assert [each.files.count() for each in crew.room.entries.order_by("number")] == [0, 1]


def test_a_line_that_arrived_is_not_added_again_from_the_file_of_a_phone_whose_clock_is_wrong(crew, phone):
    uid = uuid4()
    send(phone, crew, {"uid": str(uid), "text": "Le pont est coupé"})
    file = io.BytesIO(f"uid;when;text\n{uid};2026-01-05T23:00;Le pont est coupé\n".encode())
    [row] = import_entries(room=crew.room, file=file, name="a.csv", user=crew.mayor, role="")
    assert row.is_duplicate
    assert crew.room.entries.count() == 1
