"""Record phone calls and field reports entered by an agent."""

from datetime import timedelta
from typing import Any

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.during.crisis import events, rules
from boucle.during.crisis.enums import Channel, Direction, Origin, Priority
from boucle.during.crisis.log.actions import entries
from boucle.during.crisis.log.actions.entries import EntryDraft
from boucle.during.crisis.models import Message, Room
from boucle.during.crisis.signals.actions import attention, quotations
from boucle.during.crisis.signals.actions.ingest import MessageDraft, ingest_messages
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, ids
from boucle.foundation.lifecycle.enums import Purpose
from boucle.foundation.lifecycle.models import Contact

CONTACT_RETENTION = timedelta(days=90)  # after the situation's expected end


@transaction.atomic
def record_call(
    *, room: Room, user: User, form_data: dict[str, Any], role: str = "", is_logged: bool = False
) -> Message:
    """Store a call as a message, from a `CallForm`'s cleaned data. Idempotent on the form's `key`."""
    rules.check_operate(room, user)
    key = str(form_data.get("key") or ids.uuid7())
    existing = room.messages.select_related("signal").filter(origin=form_data["origin"], external_id=key).first()
    if existing is not None:
        return existing
    draft = MessageDraft(
        text=form_data["text"],
        origin=Origin(form_data["origin"]),
        said_at=clock.acted_at(),
        external_id=key,
        author=form_data["phone"] if any(map(str.isdigit, form_data["phone"])) else form_data["name"],
        place=form_data["place"],
        location=form_data.get("location"),
        contact=create_sender_contact(room, name=form_data["name"], phone=form_data["phone"]),
        is_urgent=form_data["is_urgent"],
        entered_by=user,
    )
    message = ingest_messages(room=room, drafts=[draft])[0]
    events.call_recorded.send(Message, message=message, choice=form_data.get("case"))
    attention.mark_typed(message)
    if is_logged:
        log_message(message=message, user=user, role=role, is_urgent=message.is_urgent)
    return message


def create_sender_contact(room: Room, *, name: str = "", phone: str = "") -> Contact | None:
    if not phone and not name:
        return None
    until = max(room.situation.end_review_on, clock.today()) + CONTACT_RETENTION
    return Contact.objects.create(
        purpose=Purpose.SENDER,
        name=name,
        phone=phone,
        consent_at=clock.now(),
        keep_until=until,
    )


def log_message(*, message: Message, user: User, role: str = "", is_urgent: bool = False) -> None:
    """Copy a message to the log, leaving out who sent it. Idempotent."""
    is_call = message.origin in (Origin.PHONE, Origin.FIELD)
    place = message.place or message.signal.place
    draft = EntryDraft(
        f"{message.text} ({place})" if place and place not in message.text else message.text,
        uid=quotations.build_entry_uid(message.pk),
        happened_at=message.said_at,
        direction=Direction.IN,
        channel=Channel.PHONE if is_call else Channel.WEB,
        sender=_("A team in the field") if message.origin == Origin.FIELD else message.get_origin_display(),
        priority=Priority.URGENT if is_urgent else Priority.NORMAL,
        signal=message.signal,
    )
    entries.create_entry(room=message.room, draft=draft, user=user, role=role)
