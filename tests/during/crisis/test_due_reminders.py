"""The reminder pass builds only the reports and requests that are due, and misses none."""

from datetime import timedelta
from itertools import product

import pytest
from django.db import transaction

from boucle.during.crisis.models import Escalation, Message, Seat, Signal
from boucle.during.crisis.open_items import due, ringing
from boucle.during.crisis.open_items.actions import escalation
from boucle.during.mutual_aid.enums import Stage
from boucle.during.mutual_aid.models import Need
from boucle.during.mutual_aid.queries import needs
from boucle.foundation.core import clock
from tests import scenes
from tests.during.crisis.open_items_helpers import DROWNING, receive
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
        unfiltered.setattr(due, "TIMINGS", {})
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


def test_sql_and_python_agree_on_when_a_request_began_to_wait(crew):
    need = Need.objects.select_related("contribution").get()
    at = {hours: need.contribution.created_at + timedelta(hours=hours) for hours in range(60)} | {None: None}
    states = [(Stage.WAITING, None, None), (Stage.GOING, None, at[11]), (Stage.WAITING, at[0], None)]
    with clock.freeze(at[10]):
        rows = Need.objects.values_list(needs.build_unattended_since(), flat=True)
        for due_hour, read_hour, state in product((1, 9, 10, 12, 20, 34, 50), (None, 6, 9, 10), states):
            need.due_at, need.acknowledged_at = at[due_hour], at[read_hour]
            need.stage, need.urgent_since, need.attention_at = state
            need.save()
            assert rows.get() == needs.get_unattended_since(need), (due_hour, read_hour, state)
