"""Log pages: writing, searching, printing and exporting entries."""

from datetime import datetime, timedelta
from typing import Any
from zoneinfo import ZoneInfo

import orjson
import pytest
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext
from django.urls import reverse

from boucle.during.crisis.enums import Channel, Direction, EntryKind, Priority
from boucle.during.crisis.log.actions import entries
from boucle.during.crisis.log.actions.entries import EntryDraft
from boucle.during.crisis.models import LogEntry
from boucle.foundation.core import clock
from boucle.foundation.situations.models import Situation
from tests import scenes
from tests.factories import rooms
from tests.factories.rooms import Crew

PARIS = ZoneInfo("Europe/Paris")


@scenes.scene
def crew() -> Crew:
    return rooms.crew()


@scenes.scene
def evening(crew: Crew) -> list[LogEntry]:
    """Six entries of one evening."""
    caller = {"direction": Direction.IN, "channel": Channel.PHONE, "sender": "Riverain"}
    asked = write(crew, "Combien de lits au gymnase ?", kind=EntryKind.QUESTION, recipient="Sports")
    return [
        asked,
        write(crew, "La rivière déborde", priority=Priority.URGENT, asked_roles=["Mayor", "Élus"], **caller),
        write(crew, "On évacue", kind=EntryKind.DECISION, sender="Mayor", reason="L’eau monte", rests_on="ligne 2"),
        write(crew, "Couvertures pour 20 h", kind=EntryKind.PROMISE),
        write(crew, "Quarante lits", settles=asked, **caller),
        write(crew, "=HYPERLINK(1) dans un message", channel=Channel.WEB),
    ]


def write(crew: Crew, text: str, **more: Any) -> LogEntry:
    return entries.create_entry(room=crew.room, draft=EntryDraft(text, **more), user=crew.phone, role="phone")


@pytest.fixture
def phone(crew: Crew, client: Client) -> Client:
    client.force_login(crew.phone)
    return client


@pytest.fixture
def address(crew: Crew) -> str:
    return reverse("crisis:log", args=[crew.room.pk])


def find_numbers(client: Client, address: str, query: dict[str, Any]) -> list[int]:
    answer = client.get(address, query)
    assert answer.status_code == 200
    return [line.entry.number for line in answer.context["lines"]]


def test_an_entry_is_written_without_scripts_and_listed_first(crew: Crew, phone: Client, address: str) -> None:
    write(crew, "Il pleut")
    page = phone.get(address)
    uid = page.context["form"]["uid"].value()
    for _press in range(2):
        assert phone.post(address, {"uid": uid, "text": "Le pont est coupé"}).status_code == 302
    text = phone.get(address).content.decode()
    assert crew.room.entries.count() == 2
    assert text.index("Le pont est coupé") < text.index("Il pleut")
    phone.force_login(crew.outsider)
    assert phone.get(address).status_code == 403


def test_a_decision_without_a_reason_is_rejected_and_the_input_preserved(phone: Client, address: str) -> None:
    answer = phone.post(address, {"text": "On évacue la rue basse", "kind": "decision", "rests_on": "ligne 4"})
    page = answer.content.decode()
    assert answer.status_code == 422
    assert "Une décision doit préciser son auteur et son motif." in page
    assert "On évacue la rue basse</textarea>" in page and 'value="ligne 4"' in page


def test_at_three_in_the_morning_eleven_in_the_evening_is_the_day_before(
    crew: Crew, phone: Client, address: str
) -> None:
    with clock.freeze(datetime(2026, 7, 16, 3, tzinfo=PARIS)):
        phone.post(address, {"text": "Appel de la veille", "happened_at": "2026-07-16T23:00"})
        phone.post(address, {"text": "Horloge en avance", "happened_at": "2026-07-16T03:20"})
        page = phone.get(address).content.decode()
    late, ahead = crew.room.entries.order_by("number")
    assert late.happened_at == datetime(2026, 7, 15, 23, tzinfo=PARIS)
    assert ahead.happened_at == ahead.written_at
    assert "15 juillet, 23\u00a0h" in page and page.count("écrite à") == 2  # one of them renders new entries


@pytest.mark.parametrize(
    ("query", "numbers"),
    [
        ({}, [6, 5, 4, 3, 2, 1]),
        ({"kind": "decision"}, [3]),
        ({"direction": "in"}, [5, 2]),
        ({"channel": "web"}, [6]),
        ({"urgent": "1"}, [2]),
        ({"open": "1"}, [4, 3]),
        ({"role": "élus"}, [2]),
        ({"role": "Élus"}, [2]),
        ({"role": "phone"}, [6, 5, 4, 3, 2, 1]),
        ({"tick": "Mayor"}, [2]),
        ({"tick": "phone"}, []),
        ({"words": "riviere riverain"}, [2]),
        ({"before": "3"}, [2, 1]),
        ({"since": "2099-01-01T00:00"}, []),
        ({"until": "2099-01-01T00:00", "kind": "promise"}, [4]),
    ],
)
def test_the_query_string_filters_the_entries(
    evening: list[LogEntry], phone: Client, address: str, query: dict[str, str], numbers: list[int]
) -> None:
    assert find_numbers(phone, address, query) == numbers


def test_an_invalid_filter_is_reported_and_shows_nothing(evening: list[LogEntry], phone: Client, address: str) -> None:
    for query in ({"since": "hier"}, {"kind": "rien"}, {"before": "x"}):
        answer = phone.get(address, query)
        assert answer.status_code == 400 and answer.context["lines"] == []
        assert phone.get(address, {**query, "format": "csv"}).status_code == 400


def test_old_entries_are_paginated(crew: Crew, phone: Client, address: str) -> None:
    for number in range(1, 53):
        write(crew, f"Ligne {number}")
    answer = phone.get(address)
    assert len(answer.context["lines"]) == 50
    assert find_numbers(phone, address + answer.context["older"], {}) == [2, 1]


def test_query_count_does_not_grow_with_entries(crew: Crew, phone: Client, address: str) -> None:
    def count() -> int:
        with CaptureQueriesContext(connection) as asked:
            phone.get(address)
        return len(asked)

    first = write(crew, "Combien de lits ?", kind=EntryKind.QUESTION, asked_roles=["Mayor"])
    write(crew, "Quarante", settles=first)
    few = count()
    for number in range(8):
        asked = write(crew, f"Question {number}", kind=EntryKind.QUESTION, asked_roles=["Mayor"])
        write(crew, "Réponse", settles=asked)
    assert count() == few


def test_the_export_has_the_same_entries_and_escapes_formulas(
    evening: list[LogEntry], phone: Client, address: str
) -> None:
    answer = phone.get(address, {"channel": "web", "format": "csv"})
    head, row = b"".join(answer.streaming_content).decode("utf-8-sig").strip().split("\r\n")
    assert len(head.split(";")) == len(row.split(";")) == 25
    assert row.startswith("6;") and ";'=HYPERLINK(1) dans un message;" in row
    told = phone.get(address, {"format": "json"})
    whole = b"".join(told.streaming_content)
    read = orjson.loads(whole)
    assert read["exercise"] is False
    assert [(line["number"], line["settled_by"]) for line in read["lines"]][-2:] == [(2, []), (1, [5])]


def test_the_printout_is_in_chronological_order(evening: list[LogEntry], phone: Client, address: str) -> None:
    assert find_numbers(phone, address, {"format": "print", "direction": "in"}) == [2, 5]


def test_an_exercise_is_marked_on_the_page_on_paper_and_in_each_file(db: None, client: Client) -> None:
    crew = rooms.crew(is_exercise=True)
    client.force_login(crew.phone)
    write(crew, "Le pont est coupé")
    address = reverse("crisis:log", args=[crew.room.pk])
    for query in ({}, {"format": "print"}):
        assert "Exercice" in client.get(address, query).content.decode()
    for form, mark in (("csv", b";exercice;Telephone\r\n"), ("json", b'"exercise":true')):
        answer = client.get(address, {"format": form})
        assert "exercice-" in answer["Content-Disposition"]
        assert mark in b"".join(answer.streaming_content)


def test_a_closed_situation_is_read_and_not_written(crew: Crew, phone: Client, address: str) -> None:
    entry = write(crew, "Le pont est coupé")
    Situation.objects.filter(pk=crew.room.pk).update(closed_at=clock.now() + timedelta(0), closed_by=crew.mayor)
    page = phone.get(address).content.decode()
    assert entry.text in page and '<form id="line"' not in page
    assert phone.post(address, {"text": "Encore"}).status_code == 422


def test_a_capital_with_an_accent_is_found_without_it(phone: Client, address: str) -> None:
    phone.post(address, {"text": "Évacuation du CŒUR de ville"})
    assert len(find_numbers(phone, address, {"words": "evacuation coeur"})) == 1
