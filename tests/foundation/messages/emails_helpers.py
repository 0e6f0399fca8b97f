"""Helpers that `test_emails.py` shares with other tests."""

from typing import Any

from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.messages import actions
from boucle.foundation.messages.models import OutgoingEmail

FACTS = {"title": "Soupe <chaude>", "reference": "7Q4K2ZB", "territory": "Bron", "path": "/f/7Q4K2ZB/"}


def queue_email(contact: Contact, template: str = "receipt", **more: Any) -> OutgoingEmail:
    given: dict[str, Any] = {"dedupe": f"{template}:1", "once": {"private_path": "/follow/abc/"}, "language": "en"}
    return actions.enqueue_email(template=template, contact=contact, context=FACTS, **{**given, **more})
