"""Helpers that `test_backlog.py` shares with other tests."""

from boucle.during.crisis.models import Signal
from boucle.during.crisis.signals.actions import backlog
from tests.during.crisis.signals.observations_helpers import find_link, send
from tests.factories.rooms import Crew


def send_twice(crew: Crew) -> tuple[Signal, Signal, str]:
    """Return a grouped report's signal, then the signal and private link of a similar report that still waits."""
    send(crew)
    backlog.group_next_batch()
    link = find_link(send(crew))
    first, second = Signal.objects.order_by("pk")
    return first, second, link
