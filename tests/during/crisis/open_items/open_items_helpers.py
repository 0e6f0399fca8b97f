"""Helpers that `test_open_items.py` shares with other tests."""

from boucle.during.crisis.enums import Origin
from boucle.during.crisis.signals.actions import ingest
from boucle.during.crisis.signals.actions.ingest import MessageDraft

DROWNING = "Mme Brindavoine se noie au 3 rue des Essais"


def receive(room, text, **options):
    return ingest.ingest_messages(room=room, drafts=[MessageDraft(text, Origin.PHONE, **options)])[0].signal
