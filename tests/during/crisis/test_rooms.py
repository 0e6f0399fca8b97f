"""A room: who enters, who sits there, what is numbered."""

from datetime import datetime

import pytest
from django.core.exceptions import PermissionDenied
from django.db import DatabaseError, transaction
from django.test import Client
from django.urls import reverse

from boucle.during.crisis import actions, queries
from boucle.during.crisis.enums import EntryKind
from boucle.during.crisis.log.actions import entries
from boucle.during.crisis.log.actions.entries import EntryDraft
from boucle.during.crisis.models import LogEntry
from boucle.foundation.lifecycle.rules import NotAllowedError
from tests import scenes
from tests.factories import rooms
from tests.factories.rooms import Crew

pytestmark = pytest.mark.essential


@scenes.scene
def crew() -> Crew:
    return rooms.crew()


def test_the_rooms_of_a_territory_are_for_those_who_see_everything_in_it(crew: Crew) -> None:
    address = reverse("crisis:rooms")
    client = Client()
    client.force_login(crew.phone)
    assert crew.room.situation.name in client.get(address).content.decode()
    client.force_login(crew.outsider)
    assert client.get(address).status_code == 403


def test_somebody_fills_one_role_at_a_time(crew: Crew) -> None:
    actions.take_seat(room=crew.room, user=crew.phone, role="Radio")
    seats = {seat.user: seat.role for seat in queries.list_seats(crew.room)}
    assert seats[crew.phone] == "Radio" and len(seats) == 4
    with pytest.raises(NotAllowedError):
        actions.take_seat(room=crew.room, user=crew.phone, role=" ")


def test_entries_are_numbered_without_gaps_and_resending_is_idempotent(crew: Crew) -> None:
    draft = EntryDraft("Le pont est coupé")
    first = entries.create_entry(room=crew.room, draft=draft, user=crew.phone, role="Telephone")
    with pytest.raises(NotAllowedError):
        entries.create_entry(room=crew.room, draft=EntryDraft("On évacue", kind=EntryKind.DECISION), user=crew.mayor)
    assert entries.create_entry(room=crew.room, draft=draft, user=crew.phone) == first
    assert entries.create_entry(room=crew.room, draft=EntryDraft("Il pleut"), user=crew.mayor).number == 2
    with pytest.raises(PermissionDenied):
        entries.create_entry(room=crew.room, draft=EntryDraft("Bonjour"), user=crew.outsider)


def test_the_database_refuses_to_change_an_entry(crew: Crew) -> None:
    entry = entries.create_entry(room=crew.room, draft=EntryDraft("Le pont est coupé"), user=crew.phone)
    for change in (lambda: LogEntry.objects.filter(pk=entry.pk).update(text="…"), entry.delete):
        with pytest.raises(DatabaseError), transaction.atomic():
            change()


@pytest.mark.parametrize("now", ["2026-07-15T03:00Z", "2026-07-15T20:00Z"])
def test_an_hour_that_is_still_to_come_is_of_the_evening_before(now: str) -> None:
    moment = entries.resolve_happened_at(datetime.fromisoformat("2026-07-15T23:00Z"), datetime.fromisoformat(now))
    assert moment == datetime.fromisoformat("2026-07-14T23:00Z")
