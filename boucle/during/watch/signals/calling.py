"""What a caller or a team in the field says, typed by an agent while they speak."""

from datetime import timedelta
from typing import Any
from uuid import NAMESPACE_URL, uuid5

from django import forms
from django.db import transaction
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.during.watch import rules
from boucle.during.watch.enums import Channel, Direction, Origin, Priority
from boucle.during.watch.log import lines
from boucle.during.watch.log.lines import LineDraft
from boucle.during.watch.models import Message, Room
from boucle.during.watch.signals.arriving import MessageDraft, receive_messages
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, ids
from boucle.foundation.core.fields import LineField, PhoneField, TextField
from boucle.foundation.lifecycle.enums import Purpose
from boucle.foundation.lifecycle.models import Contact

KEPT = timedelta(days=90)  # after the day on which the situation should end


class CallForm(forms.Form):
    text = TextField(
        label=gettext_lazy("What do they say?"),
        max_length=2000,
        widget=forms.Textarea(attrs={"rows": 2, "autofocus": True}),
        error_messages={"required": gettext_lazy("Write what they say, in a few words.")},
    )
    place = LineField(label=gettext_lazy("Where is it?"), max_length=200, required=False)
    phone = PhoneField(label=gettext_lazy("Their number"), required=False)
    name = LineField(label=gettext_lazy("Their name"), max_length=80, required=False)
    origin = forms.ChoiceField(
        label=gettext_lazy("Who speaks?"),
        choices=[(Origin.PHONE, Origin.PHONE.label), (Origin.FIELD, Origin.FIELD.label)],
        widget=forms.RadioSelect,
        initial=Origin.PHONE,
    )
    is_urgent = forms.BooleanField(label=gettext_lazy("Somebody is, or may be, in danger"), required=False)
    key = forms.UUIDField(widget=forms.HiddenInput, initial=ids.uuid7, required=False)


@transaction.atomic
def note_call(*, room: Room, user: User, typed: dict[str, Any], role: str = "", is_logged: bool = False) -> Message:
    """`typed`: what a `CallForm` holds; the same key again gives the message that is there."""
    rules.check_enter(room, user)
    key = str(typed.get("key") or ids.uuid7())
    there = room.messages.select_related("signal").filter(origin=typed["origin"], external_id=key).first()
    if there is not None:
        return there
    draft = MessageDraft(
        text=typed["text"],
        origin=Origin(typed["origin"]),
        external_id=key,
        author=typed["phone"] or typed["name"],
        place=typed["place"],
        contact=keep_caller(room, typed),
        is_urgent=typed["is_urgent"],
    )
    message = receive_messages(room=room, drafts=[draft])[0]
    if is_logged:
        log_message(message=message, user=user, role=role, is_urgent=message.is_urgent)
    return message


def keep_caller(room: Room, typed: dict[str, Any]) -> Contact | None:
    if not typed["phone"] and not typed["name"]:
        return None
    until = max(room.situation.end_review_on, clock.today()) + KEPT
    return Contact.objects.create(
        purpose=Purpose.SENDER, name=typed["name"], phone=typed["phone"], consent_at=clock.now(), keep_until=until
    )


def log_message(*, message: Message, user: User, role: str = "", is_urgent: bool = False) -> None:
    """Writes what was said in the log, without who said it: twice, it is one line."""
    is_call = message.origin in (Origin.PHONE, Origin.FIELD)
    place = message.place or message.signal.place
    draft = LineDraft(
        f"{message.text} ({place})" if place and place not in message.text else message.text,
        uid=uuid5(NAMESPACE_URL, f"boucle:watch:message:{message.pk}"),
        happened_at=message.said_at,
        direction=Direction.IN,
        channel=Channel.PHONE if is_call else Channel.WEB,
        sender=_("A team in the field") if message.origin == Origin.FIELD else message.get_origin_display(),
        priority=Priority.URGENT if is_urgent else Priority.NORMAL,
        signal=message.signal,
    )
    lines.write_line(room=message.room, draft=draft, user=user, role=role)
