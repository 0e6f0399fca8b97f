"""Keep the contact details of a caller, and copy a message to the log."""

from datetime import timedelta

from django.utils.translation import gettext as _

from boucle.during.crisis.enums import Channel, Direction, Origin, Priority
from boucle.during.crisis.log.actions import entries
from boucle.during.crisis.log.actions.entries import EntryDraft
from boucle.during.crisis.models import Message, Room
from boucle.during.crisis.signals.actions import quotations
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.enums import Purpose
from boucle.foundation.lifecycle.models import Contact

CONTACT_RETENTION = timedelta(days=90)  # after the situation's expected end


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
