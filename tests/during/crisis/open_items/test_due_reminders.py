"""The reminder pass builds only the reports and requests that are due, and misses none."""

from datetime import timedelta

import pytest
from django.db import transaction

from boucle.during.crisis.models import Escalation, Message, Seat, Signal
from boucle.during.crisis.open_items import ringing
from boucle.during.crisis.open_items.actions import escalation
from boucle.during.mutual_aid.models import Need
from boucle.foundation.core import clock
from tests import scenes
from tests.during.crisis.open_items.open_items_helpers import DROWNING, receive
from tests.factories import contributions, mutual_aid, rooms


@scenes.scene
def crew() -> rooms.Crew:
    contributions.theme()
    crew = rooms.crew()
    for text in (DROWNING, "Arbre couché route de Lyon", "Panne de courant au stade", "Les poubelles débordent"):
        receive(crew.room, text)
    mutual_aid.need(crew.room.situation.territory, "Monter mes courses")
    Need.objects.update(attention_at=clock.now(), due_at=clock.now() + timedelta(minutes=200))
    Signal.objects.filter(title__startswith="Panne").update(is_borderline=True)
    return crew


def play(start, minutes):
    """Return what is recorded after each pass, and undo it all."""
    history = []
    with transaction.atomic():
        for minute in minutes:
            with clock.freeze(start + timedelta(minutes=minute)):
                escalation.escalate_items()
            history.append(set(Escalation.objects.values_list("key", "rounds", "notified_at", "emails__user")))
        transaction.set_rollback(True)
    return history


@pytest.mark.parametrize("staff", ["seated", "lone author", "nobody seated"])
def test_the_same_reminders_leave_as_if_every_item_were_built(crew, monkeypatch, staff):
    if staff == "lone author":
        Seat.objects.exclude(user=crew.mayor).delete()
        Message.objects.filter(text__startswith="Arbre").update(entered_by=crew.mayor)
    if staff == "nobody seated":
        Seat.objects.filter(user=crew.mayor).update(until=clock.now())
        Seat.objects.exclude(user=crew.mayor).delete()
    start, minutes = clock.now(), (0, 16, 60, 120, 201)
    with monkeypatch.context() as unfiltered:
        unfiltered.setattr(escalation, "_postpone", lambda *arguments: None)
        expected = play(start, minutes)
    monkeypatch.setattr(escalation, "RECORDED_AT_ONCE", 2)
    assert play(start, minutes) == expected
    assert len({key for key, *_rest in expected[-1]}) == 5


def test_items_that_were_just_notified_or_await_the_next_digest_are_not_built(crew, monkeypatch):
    escalation.escalate_items()
    with clock.freeze(clock.now() + timedelta(minutes=16)):
        escalation.escalate_items()
        built = []
        monkeypatch.setattr(ringing, "find_due_round", lambda item, *rest: built.append(item.key))
        escalation.escalate_items()
        escalation.escalate_emergencies()
    assert (built, Escalation.objects.count()) == ([], 3)
