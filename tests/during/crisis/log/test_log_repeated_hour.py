"""The night when summer time ends, 2 a.m. to 3 a.m. comes twice."""

from datetime import UTC, datetime

import pytest
from django.test import Client
from django.urls import reverse

from boucle.during.crisis.models import LogEntry
from boucle.foundation.core import clock
from tests.factories import rooms

pytestmark = pytest.mark.django_db


def utc(hour: int, minute: int) -> datetime:
    return datetime(2026, 10, 25, hour, minute, tzinfo=UTC)


@pytest.mark.parametrize(
    ("now", "happened_at", "due_at"),
    [(utc(0, 40), utc(0, 30), utc(0, 50)), (utc(1, 10), utc(0, 30), utc(1, 50)), (utc(1, 40), utc(1, 30), utc(1, 50))],
)
def test_an_event_takes_the_latest_occurrence_and_a_deadline_the_next(
    client: Client, now: datetime, happened_at: datetime, due_at: datetime
) -> None:
    with clock.freeze(now):
        crew = rooms.crew()
        client.force_login(crew.phone)
        data = {"text": "Rappeler", "kind": "promise", "happened_at": "2026-10-25T02:30", "due_at": "2026-10-25T02:50"}
        client.post(reverse("crisis:log", args=[crew.room.pk]), data)
    assert LogEntry.objects.values_list("happened_at", "due_at").get(text="Rappeler") == (happened_at, due_at)
