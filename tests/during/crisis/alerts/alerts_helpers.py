"""Helpers that `test_alerts.py` shares with other tests."""

from datetime import timedelta
from typing import Any

from boucle.during.crisis.alerts.actions import publication
from boucle.during.crisis.alerts.actions.publication import AlertDraft
from boucle.during.crisis.models import PublicAlert
from boucle.foundation.core import clock, ids
from tests.factories.rooms import Crew

LOUD = "Le ruisseau déborde rue du Thier"


def draft(hours: float = 3, headline: str = LOUD, **fields: Any) -> AlertDraft:
    text = {"language": "fr", "event": "Inondation", "headline": headline, "description": "", "steps": ["Montez."]}
    now = clock.now()
    return AlertDraft(ids.uuid7(), [text], now, now + timedelta(hours=hours), **{"event": "flood", **fields})


def write(crew: Crew, **fields: Any) -> PublicAlert:
    return publication.create_alert(room=crew.room, user=crew.press, draft=draft(**fields))


def send(crew: Crew, **fields: Any) -> PublicAlert:
    return publication.approve_alert(alert=write(crew, **fields), user=crew.mayor, role="Mayor")
