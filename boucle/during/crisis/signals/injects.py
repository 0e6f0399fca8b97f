"""Ingest an exercise's injects (scripted events) like any other incoming message."""

from typing import Any

from boucle.before.plans.models import Played
from boucle.during.crisis import actions
from boucle.during.crisis.enums import Origin
from boucle.during.crisis.signals.actions.ingest import MessageDraft, ingest_messages


def ingest_inject(*, played: Played, **kwargs: Any) -> None:
    inject = played.inject
    text = f"{inject.title}\n\n{inject.text}" if inject.text else inject.title
    draft = MessageDraft(text=text, origin=Origin.INJECT, external_id=f"inject:{played.pk}")
    ingest_messages(room=actions.get_or_create_room(played.activation.situation), drafts=[draft])
