"""Ingest an exercise's injects like any other message."""

from boucle.during.watch import actions
from boucle.during.watch.enums import Origin
from boucle.during.watch.signals.actions.ingest import MessageDraft, ingest_messages
from boucle.foundation.lifecycle.registry import ExerciseNews


def ingest_inject(news: ExerciseNews) -> None:
    """Registered with the lifecycle, and called when an exercise plays an inject."""
    text = f"{news.title}\n\n{news.text}" if news.text else news.title
    draft = MessageDraft(text=text, origin=Origin.INJECT, external_id=news.key)
    ingest_messages(room=actions.get_or_create_room(news.situation), drafts=[draft])
