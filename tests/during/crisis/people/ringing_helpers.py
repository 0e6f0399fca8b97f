"""Helpers that `test_ringing.py` shares with other tests."""

from boucle.during.crisis.enums import Origin
from boucle.during.crisis.signals.actions import ingest


def receive(crew, text, **options):
    return ingest.ingest_messages(room=crew.room, drafts=[ingest.MessageDraft(text, Origin.RESIDENT, **options)])[0]
