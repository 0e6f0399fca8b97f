"""Helpers that `test_attention.py` shares with other tests."""

from boucle.during.crisis.enums import Origin
from boucle.during.crisis.models import Signal
from boucle.during.crisis.signals.actions import ingest, verification
from boucle.during.crisis.signals.actions.ingest import MessageDraft


def receive(crew, text, origin=Origin.PHONE, **options):
    [message] = ingest.ingest_messages(room=crew.room, drafts=[MessageDraft(text, origin, **options)])
    return Signal.objects.get(pk=message.signal_id)


def deny(crew, signal):
    verification.deny_signal(signal=signal, user=crew.checker, evidence=verification.Evidence(note="Patrouille"))
